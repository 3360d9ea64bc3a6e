package exports

import (
	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accounting"
	"github.com/recto-edge/recto/node/review/recheck"
)

// Faults serves the list of documents whose stored amounts are wrong.
type Faults struct{ Finder recheck.Finder }

// Routes returns the route of the list.
func (h Faults) Routes() []api.Route {
	return []api.Route{{
		Method: "GET", Path: "/api/v1/export/faults", Perm: auth.Read, Sees: "document.export", Long: true,
		Query:   []api.Query{{Name: "after", About: "Continue after the document with this ID: the member next of the previous page."}},
		Summary: "List the documents whose stored amounts are wrong", Answer: accounting.FaultPage{}, Handle: h.list,
	}}
}

func (h Faults) list(r *api.Request) error {
	after := doc.ID(r.Query("after"))
	if after != "" && !after.Valid() {
		return doc.Errorf(doc.Invalid, "after is not a document ID: use the member next of the previous page")
	}
	page, err := h.Finder.Find(r.Context(), after)
	return respond(r, page, err)
}
