package suppliers

import (
	"context"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

// LayoutStore lists and forgets the invoice layouts that were learned from reviews.
type LayoutStore interface {
	// SupplierLayouts returns the confirmed invoices that have one of the seller names or are among the documents,
	// grouped by layout, newest first.
	SupplierLayouts(names []string, documents []doc.ID) [][]doc.ID
	// ForgetLayout stops the reviews of the documents from teaching.
	ForgetLayout(ctx context.Context, documents []doc.ID) error
}

// Layouts lists and deletes the layouts learned for a supplier.
type Layouts struct {
	Store LayoutStore
	// Record returns a document, or an error if it lies outside the access scope of ctx.
	Record func(ctx context.Context, id doc.ID) (doc.Record, error)
}

// Response bodies.
type (
	// LayoutList lists the layouts of a supplier.
	LayoutList struct {
		Layouts []Layout `json:"layouts"`
	}
	// Layout is a layout that was learned from a supplier's confirmed invoices. It is identified by the newest.
	Layout struct {
		ID          doc.ID    `json:"id"`
		Number      string    `json:"number,omitempty"`
		ConfirmedAt time.Time `json:"confirmed_at"`
		Documents   int       `json:"documents"`
	}
)

// layoutGroups returns the confirmed invoices of supplier id, grouped by layout.
func (h handlers) layoutGroups(id string) ([][]doc.ID, error) {
	supplier, documents, err := h.books.Supplier(id)
	if err != nil {
		return nil, err
	}
	return h.layouts.Store.SupplierLayouts(append([]string{supplier.Name}, supplier.Also...), documents), nil
}

// visibleLayouts returns the layouts of supplier id, counting only the documents in the caller's access scope.
func (h handlers) visibleLayouts(ctx context.Context, id string) ([]Layout, error) {
	groups, err := h.layoutGroups(id)
	out := []Layout{}
	for _, group := range groups {
		var layout Layout
		for _, document := range group {
			rec, err := h.layouts.Record(ctx, document)
			if err != nil || rec.Result == nil || rec.Review == nil {
				continue
			}
			if layout.Documents++; layout.ID == "" {
				layout.ID, layout.Number, layout.ConfirmedAt = rec.ID, rec.Result.Facts().Number, rec.Review.At
			}
		}
		if layout.ID != "" {
			out = append(out, layout)
		}
	}
	return out, err
}

// listLayouts responds with the layouts of the supplier named in the path.
func (h handlers) listLayouts(r *api.Request) error {
	id, err := r.Param("supplier")
	if err != nil {
		return err
	}
	layouts, err := h.visibleLayouts(r.Context(), id)
	if err != nil {
		return err
	}
	return r.JSON(LayoutList{layouts})
}

// addLayouts adds the supplier's layouts to its page.
func (h handlers) addLayouts(r *api.Request, view *ui.Supplier) error {
	layouts, err := h.visibleLayouts(r.Context(), view.ID)
	for _, l := range layouts {
		view.Layouts = append(view.Layouts, ui.SupplierLayout{ID: string(l.ID), Number: l.Number, ConfirmedAt: l.ConfirmedAt, Documents: l.Documents})
	}
	return err
}

// deleteLayout forgets the layout named in the path.
func (h handlers) deleteLayout(r *api.Request) error {
	id, err := r.Param("supplier")
	if err != nil {
		return err
	}
	layout, err := r.Param("layout")
	if err != nil {
		return err
	}
	return h.forgetLayout(r.Context(), id, doc.ID(layout))
}

// forgetLayoutForm forgets the layout named in the form, and returns the URL of the page of supplier id.
func (h handlers) forgetLayoutForm(r *api.Request, id string, form values) (string, error) {
	return "/suppliers/" + id, h.forgetLayout(r.Context(), id, doc.ID(form.Get("layout")))
}

// forgetLayout forgets the layout of supplier id that includes a document.
func (h handlers) forgetLayout(ctx context.Context, id string, document doc.ID) error {
	groups, err := h.layoutGroups(id)
	if err != nil {
		return err
	}
	if i := slices.IndexFunc(groups, func(group []doc.ID) bool { return slices.Contains(group, document) }); i >= 0 {
		if _, err := h.layouts.Record(ctx, document); err == nil {
			return h.layouts.Store.ForgetLayout(ctx, groups[i])
		}
	}
	return doc.Errorf(doc.NotFound, "the supplier has no such layout: it may have been forgotten already")
}
