package lesson

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// learnsColumns reports whether Recto learns the column headings of the given table field from reviews. Learned
// headings identify the columns in later documents, as labels do for other fields. Line item and tax tables are
// excluded, because they have their own vocabulary and arithmetic.
func learnsColumns(table doc.FieldSpec) bool {
	return table.Type == doc.Table && table.Role() == doc.RoleNone
}

// columnKey returns the key under which the learned headings of a table column are stored in a Wording, such as
// "deductions.amount".
func columnKey(table, column string) string { return table + "." + column }

// learnColumns records the column headings of the tables that a reviewer confirmed in the document l, so that they
// identify the columns in later documents.
func (w Wording) learnColumns(t doc.Type, l Lesson) {
	for _, table := range l.Tables {
		spec, ok := t.Field(table.Name)
		if !ok || !learnsColumns(spec) {
			continue
		}
		for name, label := range findColumnHeadings(l.Reading, table) {
			if _, known := (doc.Type{Fields: spec.Columns}).Field(name); known {
				w.note(columnKey(spec.Name, name), CaptionStats{Label: label, Right: 1, Of: 1})
			}
		}
	}
}

// withLearnedHeadings returns the columns of table with the learned headings appended to their labels.
func (w Wording) withLearnedHeadings(table doc.FieldSpec) []doc.FieldSpec {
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

// findColumnHeadings finds the headings printed above the columns of an extracted table. It locates them by the
// page positions of the table's cells. The result maps column names to heading texts. It is nil unless one row has
// headings for at least two columns, or for the table's only column.
func findColumnHeadings(reading doc.Reading, table doc.Field) map[string]string {
	top := firstPositionedCells(table)
	if top == nil {
		return nil
	}
	reading, _ = layout.Deskew(reading)
	text := layout.Arrange(reading)
	page := slices.IndexFunc(text.Pages, func(p doc.Page) bool { return p.Number == top[0].Page })
	if page < 0 {
		page = top[0].Page - 1
	}
	spans := columnBoxes(table, top[0].Page)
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
		if first[1]-rw.Box[3] > maxHeaderGap*text.Heights[rw.Page] {
			return nil
		}
		if out := headingsInRow(text, rw, spans); len(out) >= wanted {
			return out
		}
	}
	return nil
}

const (
	maxHeaderGap        = 5 // maximum text heights from the header to the first row
	maxExtraHeaderLines = 2 // further header lines above
)

// firstPositionedCells returns the cells with a page position from the first row of table that has any.
func firstPositionedCells(table doc.Field) []doc.Field {
	for _, row := range table.Rows {
		placed := slices.DeleteFunc(slices.Clone(row), func(f doc.Field) bool { return f.Box == nil || f.Page == 0 })
		if len(placed) > 0 {
			return placed
		}
	}
	return nil
}

// columnBoxes returns the bounding box of each column's cells on the given page.
func columnBoxes(table doc.Field, page int) map[string]doc.Box {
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

// headingsInRow returns the table headings that are printed in the row rw, keyed by column name. columns holds the
// bounding box of each column's cells. A heading that spans several lines is joined with the lines directly above
// rw.
func headingsInRow(text *layout.Text, rw *layout.Row, columns map[string]doc.Box) map[string]string {
	out := map[string]string{}
	for name, s := range columns {
		label, box := headingOver(rw, s)
		if label == "" {
			continue
		}
		for k := rw.Index - 1; k >= max(0, rw.Index-maxExtraHeaderLines) && text.Rows[k].Page == rw.Page; k-- {
			more, at := headingOver(text.Rows[k], box)
			if more == "" || box[1]-at[3] > text.Heights[rw.Page]/2 {
				break
			}
			label, box = more+" "+label, box.Union(at)
		}
		if n := len(value.Squash(label)); n >= minHeadingLen && n <= maxHeadingLen {
			out[name] = label
		}
	}
	return out
}

// Length limits of a column heading.
const (
	minHeadingLen = 2
	maxHeadingLen = 40
)

// headingOver returns the text and bounding box of a table column's heading in the row rw. span is the bounding
// box of the column. The text is "" unless exactly one cell of rw lies above the column and that cell has letters
// but no digits.
func headingOver(rw *layout.Row, span doc.Box) (string, doc.Box) {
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

// sameRows reports whether two tables have the same non-empty cells, comparing normalised values.
func sameRows(a, b doc.Field) bool {
	return slices.EqualFunc(a.Rows, b.Rows, func(x, y []doc.Field) bool {
		return slices.EqualFunc(nonEmptyCells(x), nonEmptyCells(y), func(f, g doc.Field) bool {
			return f.Name == g.Name && value.CompareForm(f.Type, f.Value) == value.CompareForm(g.Type, g.Value)
		})
	})
}

func nonEmptyCells(row []doc.Field) []doc.Field {
	return slices.DeleteFunc(slices.Clone(row), func(f doc.Field) bool { return f.Value == "" })
}
