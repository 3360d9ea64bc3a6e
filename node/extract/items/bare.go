package items

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/value"
)

// bareHead makes the head of a table that has none printed: rows of a text and
// three figures, of which two multiply to the third, one under the other. Two such
// rows make a table, with the columns in which their figures stand.
func (r *Reader) bareHead(spec doc.FieldSpec) (head, bool) {
	names := []string{"quantity", "unit_price", "line_total", "description"}
	for _, n := range names {
		if columnIndex(spec, n) < 0 {
			return head{}, false
		}
	}
	var h head
	found, lastRow := 0, -1
	for _, rw := range r.page.Layout.Rows {
		if r.tableEnds(rw) {
			if found > 1 {
				break
			}
			found = 0
			continue
		}
		boxes, ok := r.productRow(rw)
		if !ok {
			continue
		}
		if found > 0 && (rw.Page != h.page || rw.Index-lastRow > 6 || !h.under(boxes, r.page.Layout.Heights[rw.Page])) {
			if found > 1 {
				break
			}
			found = 0
		}
		if found == 0 {
			h = head{page: rw.Page, first: rw.Index - 1, last: rw.Index - 1, columns: make([]column, len(names))}
			for i := range h.columns {
				h.columns[i] = column{x0: boxes[i][0], x1: boxes[i][2], named: map[int]float64{columnIndex(spec, names[i]): 1}, spec: -1}
			}
		}
		for i := range h.columns {
			h.columns[i].x0, h.columns[i].x1 = min(h.columns[i].x0, boxes[i][0]), max(h.columns[i].x1, boxes[i][2])
		}
		found, lastRow = found+1, rw.Index
	}
	if found < 2 {
		return head{}, false
	}
	slices.SortFunc(h.columns, func(a, b column) int { return a.x0 + a.x1 - b.x0 - b.x1 })
	return h, true
}

// under says whether figures begin or end, and a text begins, where those of the columns do.
func (h *head) under(boxes [4]doc.Box, height int) bool {
	for i, b := range boxes {
		left, right := value.Abs(b[0]-h.columns[i].x0), value.Abs(b[2]-h.columns[i].x1)
		if i == 3 {
			right = left
		}
		if min(left, right) > 2*height {
			return false
		}
	}
	return true
}

// productRow finds on a row the places of a quantity, a price, their product and
// the longest text.
func (r *Reader) productRow(rw *layout.Row) (boxes [4]doc.Box, ok bool) {
	if len(rw.Tokens) > mostHeadWords || figuresOn(rw) < 3 || r.page.AmountsOn(rw) < 2 {
		return boxes, false
	}
	var places []layout.Span
	var values []float64
	letters := 0
	for _, c := range rw.Cells {
		if _, n := value.Counts(rw.TextOf(c)); n > letters {
			letters, boxes[3] = n, rw.BoxOf(c)
		}
		if v, ok := r.figure(rw.TextOf(c)); ok && len(places) < maxFigureColumns {
			f, _ := v.Float64()
			places, values = append(places, c), append(values, f)
		}
	}
	for t := len(places) - 1; t > 1 && letters > 3; t-- {
		for p := t - 1; p > 0; p-- {
			for q := p - 1; q >= 0; q-- {
				if values[t] != 0 && anyProduct(values[q:q+1], values[p:p+1], values[t:t+1]) {
					boxes[0], boxes[1], boxes[2] = rw.BoxOf(places[q]), rw.BoxOf(places[p]), rw.BoxOf(places[t])
					return boxes, !boxes[3].Empty() && boxes[3] != boxes[0]
				}
			}
		}
	}
	return boxes, false
}
