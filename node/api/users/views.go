package users

import (
	"net/url"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
)

// savedViewRoutes returns the routes that save and delete a user's named filters for the document list.
func (p handlers) savedViewRoutes() []api.Route {
	return []api.Route{
		{Method: "POST", Path: "/views", Perm: auth.Account, Page: true, Action: "view.save", Summary: "keep the filters of the list of documents under a name", Handle: p.saveView},
		{Method: "POST", Path: "/views/remove", Perm: auth.Account, Page: true, Action: "view.delete", Summary: "remove a kept list", Handle: p.deleteView},
	}
}

// saveView saves the form's document filters under a name for the user, and redirects to the filtered list.
func (p handlers) saveView(r *api.Request) error {
	v, err := r.Form()
	if err != nil {
		return err
	}
	asked, err := url.ParseQuery(v.Get("query"))
	if err != nil {
		return doc.Errorf(doc.Invalid, "invalid list filters: %v", err)
	}
	asked.Del("cursor")
	view := auth.View{Name: v.Get("name"), Query: asked.Encode()}
	if err := p.auth.SaveView(r.Context(), r.Who().ID, view); err != nil {
		return err
	}
	return r.Redirect("/documents?" + view.Query)
}

// deleteView deletes one of the user's saved views and redirects to the document list.
func (p handlers) deleteView(r *api.Request) error {
	v, err := r.Form()
	if err != nil {
		return err
	}
	if err := p.auth.DeleteView(r.Context(), r.Who().ID, v.Get("name")); err != nil {
		return err
	}
	return r.Redirect("/documents")
}
