package users

import (
	"net/url"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/forms"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
)

// savedViewRoutes returns the routes that save and delete a user's named filters for the document list.
func (h handlers) savedViewRoutes() []api.Route {
	return []api.Route{
		{Method: "POST", Path: "/views", Perm: auth.Account, Page: true, Action: "view.save", Summary: "Save a view of the document list", Handle: h.saveView},
		{Method: "POST", Path: "/views/remove", Perm: auth.Account, Page: true, Action: "view.delete", Summary: "Delete a saved view", Handle: h.deleteView},
	}
}

// saveView saves the form's document filters under a name for the user, and redirects to the filtered list.
func (h handlers) saveView(r *api.Request) error {
	form, err := r.Form()
	if err != nil {
		return err
	}
	asked, err := url.ParseQuery(form.Get("query"))
	if err != nil {
		return doc.Errorf(doc.Invalid, "invalid list filters: %v", err)
	}
	asked.Del("cursor")
	view := auth.View{Name: form.Get("name"), Query: asked.Encode()}
	return forms.Redirect(r, "/documents?"+view.Query, h.auth.SaveView(r.Context(), r.Principal().ID, view))
}

// deleteView deletes one of the user's saved views and redirects to the document list.
func (h handlers) deleteView(r *api.Request) error {
	form, err := r.Form()
	if err != nil {
		return err
	}
	return forms.Redirect(r, "/documents", h.auth.DeleteView(r.Context(), r.Principal().ID, form.Get("name")))
}
