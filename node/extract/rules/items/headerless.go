package items

import (
	"math"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/grid"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// readHeaderlessTable extracts line items that are printed without column headings. It needs at least two aligned
// rows that each have a text, a quantity, a price and their product. The positions of those figures define the
// columns. spec defines the table.
func (r *Reader) readHeaderlessTable(spec doc.FieldSpec) []entry {
	if !hasFigureColumns(spec) || validate.Column(spec, "description") < 0 {
		return nil
	}
	var h *tableHeader
	found, lastRow := 0, -1
	for _, rw := range r.page.Layout.Rows {
		boxes, ok := r.productRow(rw)
		if r.tableEnds(rw) || ok && found > 0 && (rw.Page != h.Page || rw.Index-lastRow > 6 || !h.alignsWithColumns(boxes, r.page.Layout.Heights[rw.Page])) {
			if found > 1 {
				break
			}
			found = 0
		}
		if !ok || r.tableEnds(rw) {
			continue
		}
		if found == 0 {
			h = &tableHeader{Header: r.finderFor(spec).NewHeader(rw.Page, rw.Index-1), spec: spec}
			for i, name := range append(slices.Clip(figureColumns), "description") {
				h.Columns = append(h.Columns, grid.Column{Box: boxes[i], Names: map[string]float64{name: 1}})
			}
		}
		for i, b := range boxes {
			h.Columns[i].Box = h.Columns[i].Box.Union(b)
		}
		found, lastRow = found+1, rw.Index
	}
	if found < 2 {
		return nil
	}
	h.Sort()
	body, _ := r.bodyRows(h)
	entries := r.entriesOf(h, r.parseItems(h, body, 0))
	for i, e := range entries {
		if !validate.HasField(e.cells, "quantity") {
			entries[i].kind = max(e.kind, note)
		}
	}
	return entries
}

// alignsWithColumns reports whether a row lines up with the table columns in h. boxes holds the positions of the
// row's quantity, unit price, total and text, in that order. A figure may align at either edge, and the text must
// align at its left edge. The tolerance is twice height, the text height.
func (h *tableHeader) alignsWithColumns(boxes [4]doc.Box, height int) bool {
	for i, b := range boxes {
		if value.Abs(b[0]-h.Columns[i].Box[0]) > 2*height && (i == 3 || value.Abs(b[2]-h.Columns[i].Box[2]) > 2*height) {
			return false
		}
	}
	return true
}

// productRow reports whether rw looks like a line item, meaning that two of its numbers multiply to a third. If
// so, boxes holds the positions of the quantity, the unit price, their product and the longest text, in that
// order.
func (r *Reader) productRow(rw *layout.Row) (boxes [4]doc.Box, ok bool) {
	if len(rw.Tokens) > grid.MaxHeaderWords || grid.CountFigures(rw) < 3 || r.page.AmountsOn(rw) < 2 {
		return boxes, false
	}
	var ns []cellNumber
	letters := 0
	for _, c := range rw.Cells {
		if _, n := value.Counts(rw.TextOf(c)); n > letters {
			letters, boxes[3] = n, rw.BoxOf(c)
		}
		ns = append(ns, r.cellNumbers([]layout.Piece{grid.Piece(rw, c.From, c.To)})...)
	}
	values := toFloats(ns[:min(len(ns), maxFigureColumns)])
	for t := len(values) - 1; t > 1 && letters > 3; t-- {
		for p := t - 1; p > 0; p-- {
			for q := p - 1; q >= 0; q-- {
				if values[t] != 0 && math.Abs(values[q]*values[p]-values[t]) < halfCent {
					boxes[0], boxes[1], boxes[2] = rw.BoxOf(ns[q].p.At), rw.BoxOf(ns[p].p.At), rw.BoxOf(ns[t].p.At)
					return boxes, boxes[3] != boxes[0]
				}
			}
		}
	}
	return boxes, false
}
