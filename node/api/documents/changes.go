package documents

import (
	"context"

	"github.com/getkin/kin-openapi/openapi3"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc/changes"
)

// ChangeFeed lists the documents in the context's access scope that changed after a position.
// Errors: Invalid, Conflict (the position has expired), Unavailable.
type ChangeFeed func(ctx context.Context, q changes.Query) (changes.ChangeList, error)

// Routes returns the API route of the change feed.
func (feed ChangeFeed) Routes() []api.Route {
	return []api.Route{{
		Method: "GET", Path: api.Prefix + "/changes", Perm: auth.Read, Long: true, Handle: feed.list,
		Summary: "List the documents that changed since a position", Answer: changes.ChangeList{},
		Query: []api.Query{
			{
				Name: "since", About: "The value of next in an earlier response, or now to skip all past changes. Default: list every document.",
				Schema: openapi3.NewStringSchema().WithMaxLength(128),
			},
			{
				Name: "limit", About: "Maximum number of changes. Default: 100.",
				Schema: openapi3.NewIntegerSchema().WithMin(1).WithMax(changes.MaxLimit),
			},
			waitParameter("How long to wait for a change if there is none, such as 30s, at most 5m."),
		},
	}}
}

// list responds with one page of the change feed, as JSON.
func (feed ChangeFeed) list(c *api.Request) error {
	wait, err := parseWait(c)
	if err != nil {
		return err
	}
	page, err := feed(c.DetachedContext(), changes.Query{Since: c.Query("since"), Limit: c.QueryInt("limit"), Wait: wait})
	if err != nil {
		return err
	}
	return c.JSON(page)
}
