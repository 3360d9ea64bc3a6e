package doctypes

import (
	"net/http"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/forms"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/ui"
)

// isDeletable reports whether the named type is not built in.
func isDeletable(name string) bool {
	_, err := types.Find(types.Shipped(), name)
	return err != nil
}

// addDeletion adds the question whether to delete the named type, or what prevents that.
func (p *TypePage) addDeletion(r *api.Request, name string, page *ui.TypePage) error {
	uses, err := p.Types.Uses(r.Context(), name)
	page.Deletion = &ui.TypeDeletion{}
	for _, u := range uses {
		page.Deletion.Uses = append(page.Deletion.Uses, ui.TypeReference{Kind: u.Kind, Name: u.Name})
	}
	return err
}

// delete deletes the type in the path, or shows what has begun to use it since the user was asked.
func (p *TypePage) delete(r *api.Request) error {
	name, err := r.Param("type")
	if err != nil {
		return err
	}
	err = p.Types.Delete(r.Context(), name, r.Principal().String())
	if doc.CodeOf(err) != doc.Conflict || !isDeletable(name) {
		return forms.Redirect(r, "/types", err)
	}
	_ = r.Audit(err) // the page shows the causes
	r.SetStatus(http.StatusConflict)
	page := ui.TypePage{Tab: ui.TabFields}
	if err := p.addDeletion(r, name, &page); err != nil {
		return err
	}
	return p.render(r, page)
}
