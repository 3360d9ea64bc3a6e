package learning

import (
	"context"
	"net/url"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/doctypes"
	"github.com/recto-edge/recto/node/api/forms"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/learn/layoutstats"
	"github.com/recto-edge/recto/ui"
)

// LayoutStore lists and forgets the layouts of a document type, and stores their free areas.
type LayoutStore interface {
	// TypeLayouts returns the documents from which a type has learned, grouped by layout, newest first.
	TypeLayouts(typeName string) [][]doc.ID
	// ForgetLayout stops the documents from teaching.
	ForgetLayout(ctx context.Context, documents []doc.ID) error
	// FreeAreas returns the free areas of the layout that the documents have taught.
	FreeAreas(typeName string, documents []doc.ID) []doc.FreeArea
	// FreeArea lets the text vary in an area that r offers, and UnfreeArea undoes that in the layout of r.
	FreeArea(ctx context.Context, r doc.Record, area, by string) (doc.FreeArea, error)
	UnfreeArea(ctx context.Context, r doc.Record, area string) error
}

// TypeLayoutList lists the layouts of a document type.
type TypeLayoutList struct {
	Layouts    []TypeLayout `json:"layouts"`
	Incomplete bool         `json:"incomplete,omitempty"`
}

// TypeLayout is a layout that a document type has learned. It is identified by its newest document.
type TypeLayout struct {
	ID        doc.ID `json:"id"`
	Name      string `json:"name"`
	Documents int    `json:"documents"`
	Reviewed  int    `json:"reviewed"`

	Processed       int             `json:"processed"`
	ReadAlone       int             `json:"read_alone"`
	Audits          int             `json:"audits"`
	AuditsAgreed    int             `json:"audits_agreed"`
	LastSent        *LayoutDocument `json:"last_sent,omitempty"`
	LastFailedAudit *LayoutDocument `json:"last_failed_audit,omitempty"`
	Suspects        []doc.ID        `json:"to_reprocess,omitempty"`

	FreeAreas     []doc.FreeArea     `json:"free_areas,omitempty"`
	ChangingAreas []doc.ChangingArea `json:"changing_areas,omitempty"`
}

// LayoutDocument is a document that its layout did not read alone.
type LayoutDocument struct {
	ID         doc.ID        `json:"id"`
	Name       string        `json:"name"`
	ReceivedAt time.Time     `json:"received_at"`
	Layout     doc.LayoutUse `json:"layout"`
}

type layoutHandlers struct {
	handlers
	store  LayoutStore
	stats  *layoutstats.Tracker
	record func(context.Context, doc.ID) (doc.Record, error)
	// displayName returns the name of the user who freed an area.
	displayName func(by string) string
}

// LayoutRoutes adds the layouts to page, and returns their routes. record returns a document, or an error if it
// lies outside the access scope of its context.
func LayoutRoutes(
	page *doctypes.TypePage, store LayoutStore, stats *layoutstats.Tracker,
	record func(context.Context, doc.ID) (doc.Record, error),
) []api.Route {
	h := layoutHandlers{handlers{types: page.Types}, store, stats, record, page.DisplayName}
	page.AddSection(ui.TabLayouts, h.addLayouts)
	showError := func(r *api.Request, _ url.Values, message string) error {
		return page.Render(r, ui.TabLayouts, message)
	}
	const path, action = "/types/:type/layouts", "type.forget_layout"
	return append([]api.Route{
		{Method: "GET", Path: api.Prefix + path, Perm: auth.TypesRead, Summary: "List the layouts that a document type has learned", Answer: TypeLayoutList{}, Handle: h.list},
		{Method: "DELETE", Path: api.Prefix + path + "/:layout", Perm: auth.Learn, Action: action, Summary: "Delete a layout of a document type", Status: 204, Handle: h.delete},
		{Method: "GET", Path: path, Perm: auth.TypesRead, Page: true, Summary: "Show a document type's layouts", Handle: doctypes.RedirectToTab(ui.TabLayouts)},
		forms.Form{Path: path, Perm: auth.Learn, Action: action, Summary: "Delete a layout of a document type", Do: h.deleteByForm, Again: showError}.Route(),
	}, h.freeAreaRoutes(showError)...)
}

// groupsOf returns the documents of each layout of t. The layouts of other types belong to suppliers.
func (h layoutHandlers) groupsOf(t doc.Type) [][]doc.ID {
	if !types.ReliesOnLayouts(t.Name) {
		return nil
	}
	return h.store.TypeLayouts(t.Name)
}

// visibleLayouts returns the layouts of t, counting only the documents that the caller may read.
func (h layoutHandlers) visibleLayouts(r *api.Request, t doc.Type) []TypeLayout {
	out := []TypeLayout{}
	if !r.Principal().May(auth.Read) || !types.ReliesOnLayouts(t.Name) {
		return out
	}
	for _, l := range h.stats.Layouts(t.Name, accessscope.FromContext(r.Context())) {
		newest, err := h.record(r.Context(), l.Newest)
		if err != nil || newest.Result == nil {
			continue
		}
		free, changing := h.areasOf(r, t.Name, l)
		out = append(out, TypeLayout{
			ID: newest.ID, Name: newest.Name, Documents: l.Examples, Reviewed: l.Reviewed,
			Processed: l.Processed, ReadAlone: l.ReadAlone, Audits: l.Audits, AuditsAgreed: l.AuditsAgreed,
			LastSent: h.describeDocument(r, l.LastSent), LastFailedAudit: h.describeDocument(r, l.LastFailedAudit),
			Suspects: l.Suspects, FreeAreas: free, ChangingAreas: changing,
		})
	}
	return out
}

// describeDocument returns how a document was read, or nil if id is empty or the document is no longer available.
func (h layoutHandlers) describeDocument(r *api.Request, id doc.ID) *LayoutDocument {
	if id == "" {
		return nil
	}
	rec, err := h.record(r.Context(), id)
	if err != nil || rec.Result == nil || rec.Result.Layout == nil {
		return nil
	}
	if slices.ContainsFunc(rec.Result.Layout.Reasons, func(reason doc.LayoutReason) bool { return reason.Quote != "" }) {
		r.AuditViews(id)
	}
	return &LayoutDocument{ID: id, Name: rec.Name, ReceivedAt: rec.ReceivedAt, Layout: *rec.Result.Layout}
}

func (h layoutHandlers) list(r *api.Request) error {
	t, err := h.typeFromPath(r)
	if err != nil {
		return err
	}
	return r.JSON(TypeLayoutList{Incomplete: !h.stats.IsLoaded(), Layouts: h.visibleLayouts(r, t)})
}

func (h layoutHandlers) delete(r *api.Request) error {
	layout, err := r.Param("layout")
	if err == nil {
		_, err = h.forget(r, doc.ID(layout))
	}
	return err
}

func (h layoutHandlers) deleteByForm(r *api.Request, form url.Values) (string, error) {
	t, err := h.forget(r, doc.ID(form.Get("layout")))
	return ui.TypeTabPath(t.Name, ui.TabLayouts), err
}

// forget forgets the layout that includes a document, and returns the type in the path.
func (h layoutHandlers) forget(r *api.Request, document doc.ID) (doc.Type, error) {
	t, err := h.typeFromPath(r)
	if err != nil {
		return t, err
	}
	groups := h.groupsOf(t)
	if i := slices.IndexFunc(groups, func(group []doc.ID) bool { return slices.Contains(group, document) }); i >= 0 {
		if _, err := h.record(r.Context(), document); err == nil {
			return t, h.store.ForgetLayout(r.Context(), groups[i])
		}
	}
	return t, doc.Errorf(doc.NotFound, "the document type has no such layout: it may have been deleted already")
}
