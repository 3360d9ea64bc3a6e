package lesson

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
)

// Bounds of what may be a label, in letters and words.
const (
	leastLabel   = 3
	shortLabel   = 2 // of one that has a cell to itself
	longestLabel = 30
	mostWords    = 4
)

// labelsBeside gives what may be labels of a confirmed value wherever it stands, or where a person
// pointed at it: the words before it in its cell, or else in the cell before, and the cell above. The values of
// other fields are none: a customer would be taken for a caption on the next document, and not for a customer.
func (r *Reader) labelsBeside(spec doc.FieldSpec, v string, l Lesson) []string {
	var out []string
	add := func(rw *layout.Row, at layout.Span) {
		if r.isValue(spec, rw, at, l.Labels) {
			return
		}
		from := at.To
		for from > at.From && at.To-from < mostWords && !value.HasDigit(rw.Tokens[from-1].Squash) {
			from--
		}
		if slices.ContainsFunc(rw.Tokens[from:at.To], endsInColon) && !endsInColon(rw.Tokens[at.To-1]) {
			return // the caption of another value, and that
		}
		printed := rw.TextOf(layout.Span{From: from, To: at.To})
		least := leastLabel
		if from < at.To && rw.Cells[rw.Tokens[from].Cell] == at && spec.Type != doc.Money && spec.Type != doc.Number {
			least = shortLabel // "On", "Nr": no currency or unit
		}
		if n := len(value.Squash(printed)); n >= least && n <= longestLabel && !slices.Contains(out, printed) {
			out = append(out, printed)
		}
	}
	for _, at := range shown(r.standsAt(spec, v), l.Places[spec.Name], func(at standsOn) (int, doc.Box) { return at.row.Page, at.row.BoxOf(at.at) }) {
		cell := at.row.Cells[at.row.Tokens[at.at.From].Cell]
		before := wordsBefore(at.row, layout.Span{From: cell.From, To: at.at.From})
		for k := at.row.Tokens[at.at.From].Cell - 1; before.To == before.From && k >= 0; k-- {
			before = wordsBefore(at.row, at.row.Cells[k])
		}
		add(at.row, before)
		if up, c, ok := r.cellAbove(at.row, at.row.BoxOf(at.at)); ok {
			add(up, c)
		}
	}
	return out
}

func endsInColon(t layout.Token) bool { return strings.HasSuffix(t.Text, ":") }

// isValue says whether words are what another field has here, as it was confirmed or else as it is read.
func (r *Reader) isValue(spec doc.FieldSpec, rw *layout.Row, at layout.Span, labels map[string]string) bool {
	form := value.Squash(rw.TextOf(at))
	for j, f := range r.Page.Fields {
		if f.Name == spec.Name || f.Type == doc.Table || form == "" {
			continue
		}
		if label, known := labels[f.Name]; known {
			if strings.Contains(value.Squash(label), form) {
				return true
			}
			continue
		}
		if cs := r.Choices.Of(j); len(cs) > 0 && cs[0].Relation != page.NoLabel && cs[0].Row == rw.Index && cs[0].At.From < at.To && at.From < cs[0].At.To {
			return true
		}
	}
	return false
}

// wordsBefore gives what is left of at without the numbers and marks at its end.
func wordsBefore(rw *layout.Row, at layout.Span) layout.Span {
	for at.To > at.From && (rw.Tokens[at.To-1].Squash == "" || value.HasDigit(rw.Tokens[at.To-1].Squash)) {
		at.To--
	}
	return at
}

// cellAbove gives the nearest cell above a box, in reach of it.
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

// cellsOver gives the cells of a row that have some width in common with a box.
func cellsOver(rw *layout.Row, box doc.Box) []layout.Span {
	return slices.DeleteFunc(slices.Clone(rw.Cells), func(c layout.Span) bool { return rw.BoxOf(c)[0] >= box[2] || rw.BoxOf(c)[2] <= box[0] })
}

// standsOn is a place on a row.
type standsOn struct {
	row *layout.Row
	at  layout.Span
}

// standsAt gives the places where a value stands: candidates of its type, or whole words that
// spell it.
func (r *Reader) standsAt(spec doc.FieldSpec, v string) []standsOn {
	var out []standsOn
	want := value.CompareForm(spec.Type, v)
	for _, c := range r.Page.Candidates {
		if c.Type == spec.Type && value.CompareForm(spec.Type, c.Value) == want {
			out = append(out, standsOn{r.Page.Layout.Rows[c.Row], c.At})
		}
	}
	if len(out) > 0 {
		return out
	}
	letters := value.Squash(v)
	for _, rw := range r.Page.Layout.Rows {
		for from := range rw.Tokens {
			if to, rest := layout.SpellOut(rw, from, letters); letters != "" && rest == "" {
				out = append(out, standsOn{rw, layout.Span{From: from, To: to}})
			}
		}
	}
	return out
}
