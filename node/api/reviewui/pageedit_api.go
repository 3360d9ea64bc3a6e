package reviewui

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/pageedit"
)

// Cutting is the request body for arranging pages into documents.
type Cutting struct {
	Change
	Documents []doc.SplitDocument `json:"documents,omitempty"` // a single entry with all pages in order: no split
	Omit      []doc.PageRef       `json:"omit,omitempty"`      // the pages with content to drop
	Undo      bool                `json:"undo,omitempty"`      // revert the last edit
}

// Joining is the request body for joining documents.
type Joining struct {
	Change
	With  []doc.ID      `json:"with"`
	Order doc.JoinOrder `json:"order,omitempty"` // empty: append
}

// editPages arranges pages into the documents in the JSON body, or undoes the last edit.
func (h Handlers) editPages(r *api.Request) error {
	in := r.Input().(*Cutting)
	if in.Undo == (len(in.Documents) > 0) || in.Undo && len(in.Omit) > 0 {
		return doc.Errorf(doc.Invalid, "send \"documents\", or \"undo\"")
	}
	if err := resolveSources(r, pageedit.Sources(r.DocumentID(), &doc.Cut{Documents: in.Documents})); err != nil {
		return err
	}
	return h.applyAndRespond(r, func() (doc.Record, error) {
		if in.Undo {
			return auditPageEdit(r)(h.Desk.UndoPageEdit(r.Context(), r.DocumentID(), in.toActionRequest(r)))
		}
		return auditPageEdit(r)(h.Desk.EditPages(r.Context(), r.DocumentID(), in.toActionRequest(r), in.Documents, in.Omit...))
	})
}

// joinDocuments makes one document from the document in the path and those in the JSON body.
func (h Handlers) joinDocuments(r *api.Request) error {
	in := r.Input().(*Joining)
	if err := resolveSources(r, in.With); err != nil {
		return err
	}
	return h.applyAndRespond(r, func() (doc.Record, error) {
		order := cmp.Or(in.Order, doc.JoinAppend)
		return auditPageEdit(r)(h.Desk.JoinDocuments(r.Context(), r.DocumentID(), in.toActionRequest(r), in.With, order))
	})
}

// resolveSources ensures that this node has the documents ids, which a request body names as sources of pages.
func resolveSources(r *api.Request, ids []doc.ID) error {
	if len(ids) > pageedit.MaxSources {
		return nil // the edit is refused without them
	}
	if slices.ContainsFunc(ids, func(id doc.ID) bool { return !id.Valid() }) {
		return &doc.Error{Code: doc.NotFound, Message: errNoSuchDocument.Error()}
	}
	return r.ResolveDocuments(ids...)
}

// auditPageEdit returns a function that passes on the outcome of an edit of pages, and records the edit's documents and
// dropped pages in the audit event of r.
func auditPageEdit(r *api.Request) func(anchor doc.Record, err error) (doc.Record, error) {
	return func(anchor doc.Record, err error) (doc.Record, error) {
		if r.Audit(err) != nil {
			return anchor, err
		}
		r.SetAuditDetail(describePageEdit(anchor))
		// An undo concerns the sources in the result, which is still that of the undone edit.
		cut := &doc.Cut{Documents: pageedit.Parts(anchor)}
		if anchor.Cut != nil {
			cut.Documents = slices.Concat(cut.Documents, anchor.Cut.Documents)
		}
		for _, id := range append(pageedit.Sources(anchor.ID, cut), anchor.ID) {
			if id == r.DocumentID() {
				continue
			}
			if err := r.ChangeDocument(id, func() error { return nil }); err != nil { // the request's own event has the detail
				r.LogWarning("audit event of a source", err)
			}
		}
		return anchor, nil
	}
}

// describePageEdit returns the audit detail of the edit in anchor.
func describePageEdit(anchor doc.Record) string {
	detail := "pages from " + string(anchor.ID)
	for _, id := range pageedit.Sources(anchor.ID, anchor.Cut) {
		detail += ", " + string(id)
	}
	if anchor.Cut == nil || len(anchor.Cut.Omit) == 0 {
		return detail
	}
	return detail + "; dropped pages: " + strconv.Itoa(len(anchor.Cut.Omit))
}
