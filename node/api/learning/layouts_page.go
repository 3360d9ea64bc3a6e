package learning

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/ui"
)

// maxListedSuspects is the number of a layout's suspect documents that the page lists and reprocesses at once.
const maxListedSuspects = 200

func (h layoutHandlers) addLayouts(r *api.Request, t doc.Type, page *ui.TypePage) error {
	view := ui.TypeLayouts{
		Frame: page.Frame, Name: t.Name,
		OfSuppliers: !types.ReliesOnLayouts(t.Name), AlwaysAsk: t.AlwaysAsk, Incomplete: !h.stats.IsLoaded(),
		MayDelete: r.Principal().May(auth.Learn), MayReprocess: r.Principal().May(auth.Retry),
		MayFreeAreas: r.Principal().May(auth.Review),
	}
	for _, l := range h.visibleLayouts(r, t) {
		row := ui.TypeLayout{
			Link: documentLink(l.ID, l.Name), Documents: l.Documents, Reviewed: l.Reviewed,
			Processed: l.Processed, ReadAlone: l.ReadAlone, Audits: l.Audits, AuditsAgreed: l.AuditsAgreed,
			LastSent: documentView(t, l.LastSent), LastFailedAudit: documentView(t, l.LastFailedAudit),
			SuspectCount: len(l.Suspects),
		}
		for _, id := range l.Suspects[:min(len(l.Suspects), maxListedSuspects)] {
			if rec, err := h.record(r.Context(), id); err == nil {
				row.Suspects = append(row.Suspects, documentLink(id, rec.Name))
			}
		}
		for _, a := range l.ChangingAreas {
			row.ChangingAreas = append(row.ChangingAreas, ui.LayoutArea{
				ID: a.ID, Image: ui.NewAreaCrop(a.Document, a.TextArea), Requests: a.Requests, Reviews: a.Reviews,
			})
		}
		for _, a := range l.FreeAreas {
			row.FreeAreas = append(row.FreeAreas, ui.LayoutArea{ID: a.ID, Image: ui.NewAreaCrop(a.Document, a.TextArea), By: h.displayName(a.By), At: a.At})
		}
		view.List = append(view.List, row)
	}
	slices.SortStableFunc(view.List, func(a, b ui.TypeLayout) int { return b.SuspectCount - a.SuspectCount })
	page.Layouts = &view
	return nil
}

func documentLink(id doc.ID, name string) ui.Link {
	return ui.Link{ID: string(id), Name: cmp.Or(name, string(id))}
}

// documentView returns the view of d, in which the fields that share a reason are listed together. d may be nil.
func documentView(t doc.Type, d *LayoutDocument) *ui.LayoutDocument {
	if d == nil {
		return nil
	}
	view := &ui.LayoutDocument{
		Link: documentLink(d.ID, d.Name), At: d.ReceivedAt, WasSent: d.Layout.Outcome != doc.LayoutUncertain,
	}
	for _, name := range d.Layout.Differing {
		view.Differing = append(view.Differing, titleOf(t.Fields, name, ""))
	}
	for _, reason := range d.Layout.Reasons {
		i := slices.IndexFunc(view.Reasons, func(r ui.LayoutReason) bool { return r.Code == reason.Code })
		if i < 0 {
			i, view.Reasons = len(view.Reasons), append(view.Reasons, ui.LayoutReason{Code: reason.Code})
		}
		subject := ui.LayoutSubject{Title: titleOf(t.Fields, reason.Field, reason.Column), Quote: reason.Quote}
		if subject != (ui.LayoutSubject{}) && !slices.Contains(view.Reasons[i].Subjects, subject) {
			view.Reasons[i].Subjects = append(view.Reasons[i].Subjects, subject)
		}
	}
	return view
}

// titleOf returns the title of a field, followed by that of its column, if any. The field may have been deleted.
func titleOf(fields []doc.FieldSpec, name, column string) string {
	if name == "" {
		return ""
	}
	spec, _ := doc.Type{Fields: fields}.Field(name)
	title := cmp.Or(spec.Title, api.Readable(name))
	if column != "" {
		title += " › " + titleOf(spec.Columns, column, "")
	}
	return title
}
