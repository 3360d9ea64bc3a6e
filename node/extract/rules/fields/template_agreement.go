package fields

import (
	"fmt"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/accept"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/lesson"
	"github.com/recto-edge/recto/node/extract/template"
	"github.com/recto-edge/recto/node/extract/types"
)

// maxQuoteLength is the length at which evidence cuts the new text of a document.
const maxQuoteLength = 80

// confirmByLayout records, on the values in fs that automatic approval requires, whether the confirmed documents in
// the same layout agree on them. It applies to the types that rely on layouts. reading is nil if no template was used.
func (r *reader) confirmByLayout(t doc.Type, fs []doc.Field, reading *template.Reading, k lesson.Knowledge) {
	if reading == nil || !types.ReliesOnLayouts(t.Name) {
		return
	}
	agreement := r.match.Agree(t, r.page.Hints, reading, fs)
	quote := fmt.Sprintf("%.*s", maxQuoteLength, agreement.Change.Text)
	for i := range fs {
		f := &fs[i]
		if _, defined := t.Field(f.Name); !defined || !t.RequiresVerified(f.Name) {
			continue
		}
		if agreement.Change.HasOtherPageCount {
			accept.Record(f, accept.LayoutPages)
		}
		switch {
		case agreement.Change.Grade == template.NewMark && !r.match.IsScan(): // OCR misreads logos differently each time
			accept.RecordValue(f, accept.NewMark, quote, 0)
		case agreement.Change.Grade != template.Unchanged:
			accept.RecordValue(f, accept.LayoutDiffers, quote, 0)
		case !agreement.Fields[f.Name] || !r.isLegible(*f) || hasFailedCheck(*f):
			accept.Record(f, accept.LayoutUnconfirmed)
		case !k.IsStrict(f.Name):
			accept.Record(f, accept.LayoutConfirmed)
			accept.ForCells(f, func(cell *doc.Field) { accept.Record(cell, accept.LayoutConfirmed) })
		}
	}
}

// hasFailedCheck reports whether f or one of its cells failed a check.
func hasFailedCheck(f doc.Field) bool {
	return len(f.FailedChecks) > 0 || slices.ContainsFunc(slices.Concat(f.Rows...), hasFailedCheck)
}

// isLegible reports whether OCR cannot have misread f or its cells. A text that a confirmed document has too is legible,
// and so is an amount that is printed twice.
func (r *reader) isLegible(f doc.Field) bool {
	if f.Type == doc.Table {
		return !slices.ContainsFunc(slices.Concat(f.Rows...), func(cell doc.Field) bool { return !r.hasClearWords(cell) })
	}
	if r.match.RepeatsText(f) || f.Type == doc.Money && len(r.page.Places(doc.Money, f.Value)) > 1 {
		return true
	}
	return r.hasClearWords(f) && (f.Type != doc.Identifier || !r.maybeMisread(f) || r.match.HasUsualShape(f.Name, f.Value))
}

// hasClearWords reports whether each word of f was read with a high confidence, or needed no OCR.
func (r *reader) hasClearWords(f doc.Field) bool {
	return f.Box == nil || !slices.ContainsFunc(r.page.Layout.Rows, func(row *layout.Row) bool {
		return r.page.PageNumber(row.Page) == f.Page && slices.ContainsFunc(row.Tokens, func(t layout.Token) bool {
			middle := (t.Box[1] + t.Box[3]) / 2
			isRead := t.Conf > 0 || f.Source == doc.FromOCR
			return t.Squash != "" && t.Box.Overlaps(*f.Box) && f.Box[1] <= middle && middle <= f.Box[3] && isRead && t.Conf < minVouchedOCRConfidence
		})
	})
}
