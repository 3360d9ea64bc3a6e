package lesson

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/value"
)

// What stands over the columns of a table that a person confirmed leads to these columns on the next document, as captions
// lead to other fields. Wording keeps it under the names of both: "deductions.amount".

// learnsColumns says whether a table is read by the captions of its columns: line items and taxes have words and sums of their own.
func learnsColumns(table doc.FieldSpec) bool { return table.Type == doc.Table && table.Hint == "" }

func columnKey(table, column string) string { return table + "." + column }

// learnColumns adds what heads the tables of a document as a person confirmed them.
func (w Wording) learnColumns(t doc.Type, l Lesson) {
	for _, table := range l.Tables {
		spec, ok := t.Field(table.Name)
		if !ok || !learnsColumns(spec) {
			continue
		}
		for name, label := range columnLabels(l.Reading, table) {
			if _, known := (doc.Type{Fields: spec.Columns}).Field(name); known {
				w.note(columnKey(spec.Name, name), CaptionStats{Label: label, Right: 1, Of: 1})
			}
		}
	}
}

// labelColumns gives the columns of a table with the captions that were learned for them behind their own.
func (w Wording) labelColumns(table doc.FieldSpec) []doc.FieldSpec {
	out := slices.Clone(table.Columns)
	for i, c := range out {
		forms := w[columnKey(table.Name, c.Name)]
		labels := slices.Clone(c.Labels)
		for _, form := range ranked(forms, func(form string) int { return forms[form].Right }) {
			if !slices.ContainsFunc(labels, func(l string) bool { return value.Squash(l) == form }) {
				labels = append(labels, forms[form].Label)
			}
		}
		out[i].Labels = labels
	}
	return out
}

// columnLabels gives the words over each column of a table whose cells have their places on a page, by the column's name:
// none where no row heads at least two columns, or the only one.
func columnLabels(reading doc.Reading, table doc.Field) map[string]string {
	top := firstRow(table)
	if top == nil {
		return nil
	}
	reading, _ = layout.Straight(reading)
	text := layout.Of(reading)
	page := slices.IndexFunc(text.Pages, func(p doc.Page) bool { return p.Number == top[0].Page })
	if page < 0 {
		page = top[0].Page - 1
	}
	spans := spansOf(table, top[0].Page)
	var first doc.Box
	for _, f := range top {
		first = first.Union(*f.Box)
	}
	wanted := min(2, len(spans))
	for i := len(text.Rows) - 1; i >= 0; i-- {
		rw := text.Rows[i]
		if rw.Page != page || (rw.Box[1]+rw.Box[3])/2 >= first[1] {
			continue
		}
		if first[1]-rw.Box[3] > headApart*text.Heights[rw.Page] {
			return nil
		}
		if out := headed(text, rw, spans); len(out) >= wanted {
			return out
		}
	}
	return nil
}

const (
	headApart = 5 // heights of letters from a table's first row to its head, at most
	headGoes  = 2 // lines above that a head may go on for
)

// firstRow gives the cells of the first row that stand on a page.
func firstRow(table doc.Field) []doc.Field {
	for _, row := range table.Rows {
		placed := slices.DeleteFunc(slices.Clone(row), func(f doc.Field) bool { return f.Box == nil || f.Page == 0 })
		if len(placed) > 0 {
			return placed
		}
	}
	return nil
}

// spansOf gives the box around the cells of each column on a page.
func spansOf(table doc.Field, page int) map[string]doc.Box {
	out := map[string]doc.Box{}
	for _, row := range table.Rows {
		for _, f := range row {
			if f.Box != nil && f.Page == page {
				out[f.Name] = out[f.Name].Union(*f.Box)
			}
		}
	}
	return out
}

// headed gives the caption that a row has over each of the columns, with what stands right above it.
func headed(text *layout.Text, rw *layout.Row, spans map[string]doc.Box) map[string]string {
	out := map[string]string{}
	for name, s := range spans {
		label, box := over(rw, s)
		if label == "" {
			continue
		}
		for k := rw.Index - 1; k >= max(0, rw.Index-headGoes) && text.Rows[k].Page == rw.Page; k-- {
			more, at := over(text.Rows[k], box)
			if more == "" || box[1]-at[3] > text.Heights[rw.Page]/2 {
				break
			}
			label, box = more+" "+label, box.Union(at)
		}
		if n := len(value.Squash(label)); n >= leastHead && n <= longestHead {
			out[name] = label
		}
	}
	return out
}

// Bounds of the caption of a column, in letters.
const (
	leastHead   = 2
	longestHead = 40
)

// over gives the cell of a row that stands over a span, where it is a caption and stands over no other.
func over(rw *layout.Row, span doc.Box) (string, doc.Box) {
	found := cellsOver(rw, span)
	if len(found) != 1 {
		return "", doc.Box{}
	}
	label := strings.TrimSpace(rw.TextOf(found[0]))
	if value.HasDigit(label) || !value.HasLetters(label, 1) {
		return "", doc.Box{}
	}
	return label, rw.BoxOf(found[0])
}

func sameRows(a, b doc.Field) bool {
	return slices.EqualFunc(a.Rows, b.Rows, func(x, y []doc.Field) bool {
		return slices.EqualFunc(withValue(x), withValue(y), func(f, g doc.Field) bool {
			return f.Name == g.Name && value.CompareForm(f.Type, f.Value) == value.CompareForm(g.Type, g.Value)
		})
	})
}

func withValue(row []doc.Field) []doc.Field {
	return slices.DeleteFunc(slices.Clone(row), func(f doc.Field) bool { return f.Value == "" })
}
