// Package workers serves the routes that invite remote workers and report the queue length.
package workers

import (
	"context"
	"net/http"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

// Pool manages this node's remote workers.
type Pool interface {
	// Invite creates an API key and returns the command that starts a remote worker with it. Errors: Invalid,
	// Unavailable.
	Invite(ctx context.Context, name, by string) (doc.JoinToken, error)
}

// Invitation is the request body that names the API key for remote workers.
type Invitation struct {
	Name string `json:"name"`
}

// Queue is the queue length for autoscalers that start workers, and the backlog of the language models.
type Queue struct {
	Waiting int            `json:"waiting"` // documents queued or being processed by a worker, including calls of POST /extract
	LLM     doc.LLMBacklog `json:"llm"`
}

// Routes returns the API routes and the form for remote workers. depth returns the queue length by priority, and
// unstored the number of files from POST /extract that the cluster has yet to read.
func Routes(pool Pool, depth func(context.Context) (map[doc.Priority]int, error), unstored func() int, backlog func() doc.LLMBacklog) []api.Route {
	return []api.Route{
		{Method: "POST", Path: "/api/v1/workers", Perm: auth.Members, Action: "key.create", Summary: "Invite remote workers", Body: Invitation{}, Answer: doc.JoinToken{}, Status: http.StatusCreated, Handle: func(r *api.Request) error {
			t, err := pool.Invite(r.Context(), r.Input().(*Invitation).Name, r.Principal().String())
			if err != nil {
				return err
			}
			return r.JSON(t)
		}},
		{Method: "GET", Path: "/api/v1/queue", Perm: auth.Known, Summary: "Get the queue length", Answer: Queue{}, Handle: func(r *api.Request) error {
			waiting, err := depth(r.Context())
			if err != nil {
				return err
			}
			q := Queue{Waiting: unstored(), LLM: backlog()}
			for _, n := range waiting {
				q.Waiting += n
			}
			return r.JSON(q)
		}},
		{Method: "POST", Path: "/cluster/workers", Perm: auth.Members, Page: true, Action: "key.create", Summary: "Invite remote workers", Handle: func(r *api.Request) error {
			form, err := r.Form()
			if err != nil {
				return err
			}
			t, err := pool.Invite(r.Context(), form.Get("name"), r.Principal().String())
			if r.Audit(err) != nil {
				return err
			}
			return r.Render(ui.PageInvite, ui.Invite{Frame: r.Frame("cluster"), Worker: true, Command: t.Command, Note: t.Note})
		}},
	}
}
