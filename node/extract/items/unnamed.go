package items

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/value"
)

// Columns that the head of a table does not name: a text at its left, amounts at its right.

// addUnnamed makes a column of amounts that stand right of the last head.
func (r *Reader) addUnnamed(h *head, rows []*layout.Row) {
	last := h.columns[len(h.columns)-1]
	height := r.page.Layout.Heights[h.page]
	if h.headsLeft(rows[:min(len(rows), maxBandRows)], func(i int) bool { return figuresOn(rows[i]) >= 2 }, height/2) {
		return
	}
	box, ok := r.outside(rows, func(rw *layout.Row) (doc.Box, bool) {
		t := rw.Tokens[len(rw.Tokens)-1]
		return t.Box, isFigure(t.Text) && t.Box[0] > last.x1+height
	})
	if ok {
		h.columns = append(h.columns, column{x0: box[0], x1: box[2], named: map[int]float64{}, spec: -1})
	}
}

// addText makes a column of the texts that stand left of the first head, where none names a text.
func (r *Reader) addText(spec doc.FieldSpec, h *head, rows []*layout.Row) {
	k, first := columnIndex(spec, "description"), h.columns[0]
	if k < 0 || slices.ContainsFunc(h.columns, func(c column) bool { return c.named[k] > 0 }) {
		return
	}
	box, ok := r.outside(rows, func(rw *layout.Row) (doc.Box, bool) {
		b := rw.BoxOf(rw.Cells[0])
		return b, b[2] < first.x0 && value.HasLetters(rw.TextOf(rw.Cells[0]), 3)
	})
	if ok {
		h.columns = append([]column{{x0: box[0], x1: box[2], named: map[int]float64{k: 1}, spec: -1}}, h.columns...)
	}
}

// outside gives the box around what find sees outside the columns, where half of the items have it.
func (r *Reader) outside(rows []*layout.Row, find func(*layout.Row) (doc.Box, bool)) (box doc.Box, ok bool) {
	items, found := 0, 0
	for _, rw := range rows[:min(len(rows), maxBandRows)] {
		if figuresOn(rw) < 2 || r.page.AmountsOn(rw) == 0 {
			continue
		}
		items++
		if b, ok := find(rw); ok {
			found++
			box = box.Union(b)
		}
	}
	return box, found > 0 && 2*found >= items
}
