package learning

import (
	"net/url"
	"slices"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/forms"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/learn/layoutstats"
	"github.com/recto-edge/recto/ui"
)

// The audit actions of free areas.
const actionFree, actionUnfree = "type.free_area", "type.unfree_area"

// maxChangingAreas is the number of changing areas that are listed for a layout.
const maxChangingAreas = 5

// FreeAreaRequest names the area in which text may vary.
type FreeAreaRequest struct {
	Area string `json:"area"`
}

// freeAreaRoutes returns the routes that free an area and undo that. showError renders the tab of the layouts.
func (h layoutHandlers) freeAreaRoutes(showError func(*api.Request, url.Values, string) error) []api.Route {
	const path = api.Prefix + "/documents/:id/free-areas"
	form := forms.Form{
		Path: "/types/:type/free-areas", Perm: auth.Review, Action: actionFree, Summary: "Let the text in an area of a layout vary, or undo that",
		Do: h.changeAreaByForm, Again: showError,
	}.Route()
	form.Of = api.ScopePathType
	return []api.Route{
		{Method: "POST", Path: path, Perm: auth.Review, Action: actionFree, Summary: "Let the text in an area of a layout vary", Body: FreeAreaRequest{}, Answer: doc.FreeArea{}, Handle: h.postArea},
		{Method: "DELETE", Path: path + "/:area", Perm: auth.Review, Action: actionUnfree, Summary: "Check the text in an area of a layout again", Status: 204, Handle: h.deleteArea},
		form,
	}
}

func (h layoutHandlers) postArea(r *api.Request) error {
	area, err := h.freeArea(r, r.DocumentID(), r.Input().(*FreeAreaRequest).Area)
	if err != nil {
		return err
	}
	return r.JSON(h.withVisibleDocument(r, area))
}

func (h layoutHandlers) deleteArea(r *api.Request) error {
	area, err := r.Param("area")
	if err != nil {
		return err
	}
	return h.unfreeArea(r, r.DocumentID(), area)
}

func (h layoutHandlers) changeAreaByForm(r *api.Request, form url.Values) (string, error) {
	t, err := h.typeFromPath(r)
	if err != nil {
		return "", err
	}
	if id, area := doc.ID(form.Get("document")), form.Get("area"); form.Get("do") == "undo" {
		r.SetAuditAction(actionUnfree)
		err = h.unfreeArea(r, id, area)
	} else {
		_, err = h.freeArea(r, id, area)
	}
	return ui.TypeTabPath(t.Name, ui.TabLayouts), err
}

func (h layoutHandlers) freeArea(r *api.Request, id doc.ID, areaID string) (doc.FreeArea, error) {
	rec, err := h.documentInCoveredType(r, id)
	if err != nil {
		return doc.FreeArea{}, err
	}
	area, err := h.store.FreeArea(r.Context(), rec, areaID, r.Principal().String())
	if err == nil {
		describeAuditedArea(r, rec, areaID)
	}
	return area, err
}

func (h layoutHandlers) unfreeArea(r *api.Request, id doc.ID, areaID string) error {
	rec, err := h.documentInCoveredType(r, id)
	if err != nil {
		return err
	}
	if err = h.store.UnfreeArea(r.Context(), rec, areaID); err == nil {
		describeAuditedArea(r, rec, areaID)
	}
	return err
}

// documentInCoveredType returns a document, if the caller's access scope includes all documents of its type. A free area
// applies to the documents of every sender.
func (h layoutHandlers) documentInCoveredType(r *api.Request, id doc.ID) (doc.Record, error) {
	rec, err := h.record(r.Context(), id)
	if err == nil && rec.Result != nil && !accessscope.FromContext(r.Context()).CoversType(rec.Result.Type) {
		err = doc.Errorf(doc.Forbidden, "this requires access to all of the documents concerned")
	}
	return rec, err
}

// describeAuditedArea names the type and the area in the audit event. Call it only after the change has succeeded: until
// then, areaID is arbitrary text of the caller.
func describeAuditedArea(r *api.Request, rec doc.Record, areaID string) {
	r.SetAuditSubject(rec.Result.Type)
	r.SetAuditDetail("area=" + areaID)
}

// withVisibleDocument returns area without its document if that was erased, or lies outside the caller's access scope.
func (h layoutHandlers) withVisibleDocument(r *api.Request, area doc.FreeArea) doc.FreeArea {
	if rec, err := h.record(r.Context(), area.Document); err != nil || rec.State == doc.StateErased {
		area.Document = ""
	}
	return area
}

// areasOf returns the free areas of a layout, and the other areas that have caused the most requests and reviews.
func (h layoutHandlers) areasOf(r *api.Request, typeName string, l layoutstats.Layout) (free []doc.FreeArea, changing []doc.ChangingArea) {
	for _, area := range h.store.FreeAreas(typeName, l.Teachers) {
		free = append(free, h.withVisibleDocument(r, area))
	}
	for _, area := range l.Areas {
		if len(changing) < maxChangingAreas && !slices.ContainsFunc(free, func(f doc.FreeArea) bool { return f.ID == area.ID }) {
			changing = append(changing, area)
		}
	}
	return free, changing
}
