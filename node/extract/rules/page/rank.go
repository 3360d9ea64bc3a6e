package page

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
)

// Rank returns the candidate values for the field at the given index of the document type, best first, with each
// value once.
func (r *Page) Rank(field int) []Scored { return r.selectBest(r.Found(field)) }

// RankIf is like Rank, but uses only those values at a label for which isOwn returns true.
func (r *Page) RankIf(field int, isOwn func(LabelMatch, Scored) bool) []Scored {
	return r.selectBest(r.foundIf(field, isOwn))
}

// Found returns the scored candidate values for the field at the given index of the document type, unordered. A
// value appears once for each label or rule that yields it.
func (r *Page) Found(field int) []Scored {
	return r.foundIf(field, func(LabelMatch, Scored) bool { return true })
}

func (r *Page) foundIf(field int, isOwn func(LabelMatch, Scored) bool) []Scored {
	spec := r.Fields[field]
	var out []Scored
	for _, m := range r.Matches {
		if m.Field == field {
			out = append(out, slices.DeleteFunc(r.CandidatesBeside(m, spec), func(c Scored) bool { return !isOwn(m, c) })...)
		}
	}
	if r.Wide && wideTypes[spec.Type] || spec.Role() != doc.RoleNone || spec.Type == doc.IBAN || spec.Type == doc.VATID || spec.Type == doc.Email {
		out = slices.Grow(out, countOfType(r.Candidates, spec.Type))
		for i := range r.Candidates {
			if c := &r.Candidates[i]; c.Type == spec.Type {
				out = append(out, r.Score(spec, *c, r.FeaturesOf(*c)))
			}
		}
	}
	out = append(out, r.statutoryNumbers(spec)...)
	if spec.Role() == doc.RoleTotal {
		out = append(out, r.settledTotalCandidates(spec)...)
	}
	return out
}

// wideTypes are the types for which a wide Page tries every candidate for every field.
var wideTypes = map[doc.FieldType]bool{doc.Money: true, doc.Date: true, doc.IBAN: true, doc.VATID: true, doc.Email: true, doc.Percent: true}

// followsDocumentNumber reports whether the date c follows the document's own number on the same row. It is true
// for "Invoice No. 4711 of 5 March 2026". It is false if the number belongs to something else, as in "refers to
// invoice 4711 of" or "invoice for order 12 of".
func (r *Page) followsDocumentNumber(c Candidate) bool {
	var last LabelMatch
	for _, m := range r.rowLabels[c.Row] {
		if m.At.To < c.At.From && r.Fields[m.Field].Type == doc.Identifier && m.At.To > last.At.To {
			last = m
		}
	}
	if last.Row == nil || c.At.From-last.At.To >= 8 {
		return false
	}
	spec := r.Fields[last.Field]
	return spec.Required && !r.isLabelInSentence(last, spec)
}

var datedPlace = locale.NewPattern(`^\p{Lu}[\p{L}.\-]+(?:[ /]\p{L}[\p{L}.\-]*){0,3}(?:, ?|,? {dating words} )(?:{dating words} )?$`)

// IsOnDateLine reports whether the date c is positioned like the date line of a letter. Either it follows a place name
// and nothing else, as in "Potsdam, den 11.09.2026", or it is alone on a line near the top of the first page.
func (r *Page) IsOnDateLine(c Candidate) bool {
	rw := r.Layout.Rows[c.Row]
	cell := rw.CellOf(c.At.From)
	if c.At.To != cell.To {
		return false
	}
	if c.At.From == cell.From { // alone on its line near the top
		_, height := r.PageSize(r.Layout.Pages[c.Page])
		return len(rw.Cells) == 1 && c.Page == 0 && c.Box[3] < height*2/5
	}
	before := layout.Span{From: cell.From, To: c.At.From}
	if slices.ContainsFunc(r.LabelsOnRow(rw), func(m LabelMatch) bool { return m.At.Within(before) }) {
		return false
	}
	return datedPlace.MatchString(rw.TextOf(before) + " ")
}
