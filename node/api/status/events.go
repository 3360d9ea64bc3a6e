package status

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"time"

	"github.com/gofiber/fiber/v3"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/openapi"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
)

func (s *server) statusRoutes() []api.Route {
	rs := []api.Route{
		{
			Method: "GET", Path: api.Prefix + "/events", Perm: auth.Read, Handle: s.events, Long: true, Media: "text/event-stream",
			Summary: "Stream document events",
			Query:   []api.Query{{Name: "id", About: "Only events of the document with this ID.", Schema: openapi.PathSchema("id")}},
		},
		{Method: "GET", Path: api.Prefix + "/overview", Perm: auth.StatusRead, Handle: s.overview, Summary: "Get document counts", Answer: doc.Overview{}},
		{Method: "GET", Path: api.Prefix + "/status", Perm: auth.StatusRead, Handle: s.status, Summary: "Get the node's status", Answer: api.NodeStatus{}},
	}
	return rs
}

// events streams changes. A client that comes back after a break gets no
// replay: hello tells it to look at the current state, which is all it missed.
func (s *server) events(c *api.Request) error {
	ctx, cancel := context.WithCancel(c.DetachedContext())
	ch, err := s.ports.Events.Subscribe(ctx, doc.ID(c.Query("id")))
	if err != nil {
		cancel()
		return err
	}
	c.SetHeader(fiber.HeaderContentType, "text/event-stream")
	c.SetHeader("X-Accel-Buffering", "no") // proxies must not collect events
	if c.Method() == fiber.MethodHead {
		cancel()
		return nil
	}
	f := &feed{events: ch, still: c.AccessCheck(), beat: c.Config().Heartbeat}
	c.StreamEvents(func(w *bufio.Writer) { // runs on after this handler: uses nothing of c
		defer cancel()
		f.run(ctx, w)
	})
	return nil
}

// feed writes one event stream.
type feed struct {
	events <-chan doc.Event
	still  func() bool
	beat   time.Duration
}

// recheck is how long credentials are believed between two events.
const recheck = time.Second

// run writes until the subscription ends, the client is gone, or the
// credentials do not hold any more.
func (f *feed) run(ctx context.Context, w *bufio.Writer) {
	tick := time.NewTicker(f.beat)
	defer tick.Stop()
	if _, err := fmt.Fprint(w, "retry: 2000\nevent: hello\ndata: {}\n\n"); err != nil || w.Flush() != nil {
		return
	}
	checked := time.Now()
	for {
		text := []byte(": beat\n\n")
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
			checked = time.Time{}
		case e, ok := <-f.events:
			if !ok {
				return
			}
			text = encodeEvent(e)
		}
		if time.Since(checked) >= recheck {
			if !f.still() {
				return
			}
			checked = time.Now()
		}
		if _, err := w.Write(text); err != nil || w.Flush() != nil {
			return
		}
	}
}

func encodeEvent(e doc.Event) []byte {
	kind := "revision"
	if e.Stage != "" {
		kind = "progress"
	}
	data, err := json.Marshal(e)
	if err != nil {
		panic("api: an event does not marshal: " + err.Error()) // plain strings and numbers always do
	}
	return fmt.Appendf(nil, "id: %s-%d\nevent: %s\ndata: %s\n\n", e.ID, e.Revision, kind, data)
}

func (s *server) overview(c *api.Request) error {
	o, err := s.ports.Status.Overview(c.Context())
	if err != nil {
		return err
	}
	return c.JSON(o)
}

func (s *server) status(c *api.Request) error {
	st, err := s.nodeStatus(c)
	if err != nil {
		return err
	}
	return c.JSON(st)
}

func (s *server) nodeStatus(c *api.Request) (api.NodeStatus, error) {
	st, err := s.ports.Status.Status(c.Context())
	if s.ports.Member != nil {
		st.Standing = s.ports.Member.Standing()
	}
	return st, err
}
