package reviewui

import (
	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/doc"
)

// splitFile splits the file in the path into the documents in the JSON body, or undoes the last split.
func (h Handlers) splitFile(r *api.Request) error {
	in := r.Input().(*Cutting)
	if in.Undo == (len(in.Documents) > 0) {
		return doc.Errorf(doc.Invalid, "send \"documents\", or \"undo\"")
	}
	return h.applyAndRespond(r, func() (doc.Record, error) {
		if in.Undo {
			return h.Desk.UndoPageEdit(r.Context(), r.DocumentID(), in.toActionRequest(r))
		}
		return h.Desk.EditPages(r.Context(), r.DocumentID(), in.toActionRequest(r), in.Documents)
	})
}
