package sums

import (
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
)

// over gives the amounts over c in its column, nearest first, down from the line items.
func (r *Reader) over(c page.Candidate) []page.Candidate {
	var out []page.Candidate
	h := r.page.Layout.Heights[c.Page]
	top := r.itemsEnd(c.Page)
	for i := c.Row - 1; i >= 0 && r.page.Layout.Rows[i].Page == c.Page && r.page.Layout.Rows[i].Box[1] >= top; i-- {
		for _, o := range r.page.OnRow(i, doc.Money) {
			if o.Decimals == 2 && value.Abs(int64(o.Box[2]-c.Box[2])) <= int64(2*h) {
				out = append(out, o)
				break
			}
		}
	}
	return out
}

// itemsEnd gives where the line items of a page end; zero where it has none.
func (r *Reader) itemsEnd(page int) int {
	end := 0
	for _, row := range r.items.Entries() {
		if cell := check.Cell(row, "line_total"); cell != nil && cell.Box != nil && cell.Page == r.page.PageNumber(page) {
			end = max(end, cell.Box[3])
		}
	}
	return end
}

// labelOf gives what stands before an amount on its row.
func (r *Reader) labelOf(c page.Candidate) string {
	rw := r.page.Layout.Rows[c.Row]
	return strings.TrimSpace(rw.TextOf(layout.Span{From: 0, To: c.At.From}))
}
