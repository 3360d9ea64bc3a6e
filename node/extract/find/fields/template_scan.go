package fields

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/learned/template"
)

// A template shows where a value stands, but not that OCR read the value correctly.

// minVouchedOCRConfidence is the OCR confidence that each word of a value needs for a template to vouch for the value.
const minVouchedOCRConfidence = 0.95

// isReadReliably reports whether OCR cannot have misread f, a value of the template's reading, or whether a second
// occurrence or arithmetic would have shown the error.
func (r *reader) isReadReliably(f doc.Field, reading *template.Reading) bool {
	v, spec := reading.Values[f.Name], r.specOf(f)
	if v.Box.Empty() || f.Source != doc.FromOCR || isSenderName(spec) {
		return true // taken from the samples, derived from other amounts, or from a text layer
	}
	clear := !slices.ContainsFunc(r.page.Layout.Pages[v.Page].Words, func(w doc.Word) bool {
		middle := (w.Box[1] + w.Box[3]) / 2
		return w.Box.Overlaps(v.Box) && v.Box[1] <= middle && middle <= v.Box[3] && value.HasAlnum(w.Text) && w.Confidence < minVouchedOCRConfidence
	})
	switch {
	case f.Type == doc.Money:
		return reading.IsInTaxSum(r.page.Type, f.Name) || minorUnits(f) == 0 || clear && len(r.page.Places(doc.Money, f.Value)) > 1
	case isNumber(spec):
		return !r.maybeMisread(f) && r.match.HasUsualShape(f.Name, f.Value) && (clear || r.timesPrinted(f.Value) > 1)
	}
	return clear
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
