package lesson

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/locate"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// Size limits of a learned label, in characters and words.
const (
	minLabelLen     = 3
	minCellLabelLen = 2 // minimum for a label that fills a cell
	maxLabelLen     = 30
	maxLabelWords   = 4
)

// findLabelCandidates returns the texts that could be the printed label of the value v, which a reviewer confirmed
// in the document l. It examines the place that the reviewer pointed to or was shown, or else each occurrence of v. It
// collects the words to the left of the value and the cell above it. Values of other fields are excluded, so that a
// customer's name is not learned as a label.
func (r *Reader) findLabelCandidates(spec doc.FieldSpec, v string, l Lesson) []string {
	var out []string
	add := func(rw *layout.Row, at layout.Span) {
		if r.isOtherFieldValue(spec, rw, at, l.Labels) {
			return
		}
		from := at.To
		for from > at.From && at.To-from < maxLabelWords && !value.HasDigit(rw.Tokens[from-1].Squash) {
			from--
		}
		if slices.ContainsFunc(rw.Tokens[from:at.To], endsInColon) && !endsInColon(rw.Tokens[at.To-1]) {
			return // another field's label and value
		}
		printed := rw.TextOf(layout.Span{From: from, To: at.To})
		minLen := minLabelLen
		if from < at.To && rw.Cells[rw.Tokens[from].Cell] == at && spec.Type != doc.Money && spec.Type != doc.Number {
			minLen = minCellLabelLen // "On", "Nr"; here it cannot be a currency or unit
		}
		if n := len(value.Squash(printed)); n >= minLen && n <= maxLabelLen && !slices.Contains(out, printed) {
			out = append(out, printed)
		}
	}
	boxOf := func(at layout.Piece) (int, doc.Box) { return at.Row.Page, at.Row.BoxOf(at.At) }
	for _, at := range filterByPlaces(r.piecesOf(spec, v), l.placesOf(spec.Name), boxOf) {
		cell := at.Row.Cells[at.Row.Tokens[at.At.From].Cell]
		before := trimTrailingNumbers(at.Row, layout.Span{From: cell.From, To: at.At.From})
		for k := at.Row.Tokens[at.At.From].Cell - 1; before.To == before.From && k >= 0; k-- {
			before = trimTrailingNumbers(at.Row, at.Row.Cells[k])
		}
		add(at.Row, before)
		if up, c, ok := r.cellAbove(at.Row, at.Row.BoxOf(at.At)); ok {
			add(up, c)
		}
	}
	return out
}

func endsInColon(t layout.Token) bool { return strings.HasSuffix(t.Text, ":") }

// isOtherFieldValue reports whether the text in a span of row is the value of some field other than the one that
// spec defines. confirmed holds the reviewer's values by field name. For a field that is not in confirmed, the
// extracted value is used.
func (r *Reader) isOtherFieldValue(spec doc.FieldSpec, row *layout.Row, span layout.Span, confirmed map[string]string) bool {
	form := value.Squash(row.TextOf(span))
	for j, f := range r.Page.Fields {
		if f.Name == spec.Name || f.Type == doc.Table || form == "" {
			continue
		}
		if confirmedValue, known := confirmed[f.Name]; known {
			if strings.Contains(value.Squash(confirmedValue), form) {
				return true
			}
			continue
		}
		if cs := r.Choices.Candidates(j); len(cs) > 0 && cs[0].Relation != page.NoLabel && cs[0].Row == row.Index && cs[0].At.From < span.To && span.From < cs[0].At.To {
			return true
		}
	}
	return false
}

// trimTrailingNumbers returns a span of row without its trailing numbers and punctuation.
func trimTrailingNumbers(row *layout.Row, span layout.Span) layout.Span {
	for span.To > span.From && (row.Tokens[span.To-1].Squash == "" || value.HasDigit(row.Tokens[span.To-1].Squash)) {
		span.To--
	}
	return span
}

// cellAbove returns the nearest cell above box, within page.Reach text heights.
func (r *Reader) cellAbove(rw *layout.Row, box doc.Box) (*layout.Row, layout.Span, bool) {
	for k := rw.Index - 1; k >= 0 && r.Page.Layout.Rows[k].Page == rw.Page; k-- {
		up := r.Page.Layout.Rows[k]
		if box[1]-up.Box[3] > page.Reach*r.Page.Layout.Heights[rw.Page] {
			break
		}
		if cells := cellsOver(up, box); len(cells) > 0 {
			return up, cells[0], true
		}
	}
	return nil, layout.Span{}, false
}

// cellsOver returns the cells of rw that overlap box horizontally.
func cellsOver(rw *layout.Row, box doc.Box) []layout.Span {
	return slices.DeleteFunc(slices.Clone(rw.Cells), func(c layout.Span) bool { return rw.BoxOf(c)[0] >= box[2] || rw.BoxOf(c)[2] <= box[0] })
}

// piecesOf returns the first line of each occurrence of the value v. Recognised values take precedence over other
// words, because they include the currency or unit, which is not a label.
func (r *Reader) piecesOf(spec doc.FieldSpec, v string) (out []layout.Piece) {
	want := value.CompareForm(spec.Type, v)
	for _, c := range r.Page.Candidates {
		if c.Type == spec.Type && value.CompareForm(spec.Type, c.Value) == want {
			out = append(out, locate.NewPiece(r.Page.Layout.Rows[c.Row], c.At))
		}
	}
	if len(out) > 0 {
		return out
	}
	for _, m := range locate.New(r.Page.Layout, r.Page.Hints).FindText(v) {
		if m.Grade != locate.WithinWord {
			out = append(out, m.Lines[0])
		}
	}
	return out
}
