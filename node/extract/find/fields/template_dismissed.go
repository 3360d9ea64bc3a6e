package fields

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/extract/learned/template"
)

// settleDismissed confirms the values in fs whose doubts a reviewer has dismissed, with the same cause, on a document in
// the same layout. It updates fs in place. reading is nil if no template was used. The types that rely on layouts need
// the agreement of several documents instead.
func (r *reader) settleDismissed(t doc.Type, fs []doc.Field, reading *template.Reading) {
	if reading == nil || types.ReliesOnLayouts(t.Name) || len(r.changes) > 0 || slices.Contains(reading.Doubts, string(template.OtherTitle)) {
		return
	}
	settle := func(isWanted func(doc.Field) bool) {
		for i, f := range fs {
			if !isWanted(f) || !t.RequiresVerified(f.Name) {
				continue
			}
			if s := r.match.FindDismissal(t, fs, f); s != nil && r.isReadAsOn(s, f) {
				accept.RecordFigure(&fs[i], accept.Dismissed, doubtfulTemplateConfidence)
				reading.Witnesses = append(reading.Witnesses, s)
			}
		}
	}
	isSupplier := func(f doc.Field) bool {
		return isSenderName(r.specOf(f)) && f.Box != nil && template.Same(doc.Name, f.Value, r.match.Supplier)
	}
	settle(isSupplier)
	if !r.match.Certain && !slices.ContainsFunc(fs, func(f doc.Field) bool { return isSupplier(f) && isSettled(f) }) {
		return // the same software prints for many issuers
	}
	settle(func(f doc.Field) bool { return isTotal(r.specOf(f)) || f.Type != doc.Money && f.Type != doc.Name })
	if isSettled(r.totalIn(fs)) {
		settle(func(f doc.Field) bool { return f.Type == doc.Money })
	}
}

func isSettled(f doc.Field) bool { return isConfirmed(f) && len(f.FailedChecks) == 0 }

// isReadAsOn reports whether f is legible and, if it is a number or a date, stands in its confirmed place. A dismissal on
// the sample s does not show that OCR has read another value correctly.
func (r *reader) isReadAsOn(s *template.Sample, f doc.Field) bool {
	hasPlace := (f.Type == doc.Date || f.Type == doc.Identifier) && r.specOf(f).Role() != doc.RoleDocumentKind
	if hasPlace && !slices.Contains(f.Checks, lesson.FromTemplate) {
		return false
	}
	return f.Value == s.Value(f.Name) || r.isLegible(f)
}
