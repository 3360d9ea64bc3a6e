package filing

import (
	"fmt"
	"net/url"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

// Routes adds the routes for held documents to those that every kind has.
func (c connection) Routes() []api.Route {
	const action, summary = "filing.decide", "Decide about files that are newer than a restored backup"
	decide := func(r *api.Request, name string, d HeldDecision) error {
		documents := "all"
		if !d.All {
			documents = fmt.Sprint(d.Documents)
		}
		err := saveDecision(r.Context(), c.site, name, d)
		if err == nil {
			r.SetAuditDetail("keep " + d.Keep + ": " + documents)
		}
		return err
	}
	router := named.Router(c.site, c)
	return append(c.standardConnection.Routes(),
		router.API(api.Route{Method: "GET", Path: "/held", Summary: "List the documents whose files are newer than a restored backup", Answer: HeldDocuments{}},
			func(r *api.Request, name string) (any, error) {
				system, err := connect.StoredSystem[Filing](c.site.State, connect.FilingKind, name)
				held := undecided(r.Context(), c.site, system)
				addFiles(r.Context(), c.site, system, held.Documents)
				return held, err
			}),
		router.API(api.Route{Method: "POST", Path: "/decide", Action: action, Summary: summary, Body: HeldDecision{}},
			func(r *api.Request, name string) (any, error) {
				return nil, decide(r, name, *r.Input().(*HeldDecision))
			}),
		router.Form("/decide", action, summary, func(r *api.Request, name string, form url.Values, _ *ui.SectionPage) error {
			d := HeldDecision{Keep: form.Get("keep"), All: form.Get("document") == "all"}
			if !d.All {
				d.Documents = []doc.ID{doc.ID(form.Get("document"))}
			}
			return decide(r, name, d)
		}),
	)
}
