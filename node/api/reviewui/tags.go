package reviewui

import (
	"strings"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/review"
)

// Tagging is the request body for adding and removing a document's tags.
type Tagging struct {
	Change
	Add    []string `json:"add,omitempty"`
	Remove []string `json:"remove,omitempty"`
}

// tagRoutes returns the API route and the form route that add and remove a document's tags.
func (h Handlers) tagRoutes() []api.Route {
	return []api.Route{
		{Method: "POST", Path: "/api/v1/documents/:id/tags", Perm: auth.Review, Action: "document.tag", Summary: "Add and remove a document's tags", Body: Tagging{}, Answer: doc.Record{}, Handle: h.updateTags},
		{Method: "POST", Path: "/documents/:id/tags", Perm: auth.Review, Page: true, Action: "document.tag", Summary: "Add and remove a document's tags", Handle: h.updateTagsForm},
	}
}

// updateTags adds and removes the tags in the JSON body and responds with the updated record.
func (h Handlers) updateTags(r *api.Request) error {
	in := r.Input().(*Tagging)
	rec, err := h.Desk.Tag(r.Context(), r.DocumentID(), review.ActionRequest{Revision: in.Revision, Once: in.Once, By: r.Principal().String()}, in.Add, in.Remove)
	if err != nil {
		return err
	}
	return r.JSON(rec)
}

// updateTagsForm adds the comma-separated tags entered on the document's page, and removes the tags that the form
// names.
func (h Handlers) updateTagsForm(r *api.Request) error {
	form, err := r.Form()
	if err != nil {
		return err
	}
	if _, err := h.Desk.Tag(r.Context(), r.DocumentID(), review.ActionRequest{By: r.Principal().String()}, strings.Split(form.Get("tag"), ","), form["remove"]); r.Audit(err) != nil {
		return err
	}
	return r.Redirect("/documents/" + string(r.DocumentID()))
}
