// Package items reads tables of line items: quantities, prices, texts, amounts.
//
// Table finds the head of a table by the captions of its columns (head.go), the rows under it
// (body.go), cuts them into items (cut.go), and gives each column its role: by its caption, and
// where that says too little, by which products hold (roles.go). A list without a head is read by
// its arithmetic (bare.go), one without columns by the sum that its amounts come to (summed.go).
package items

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/taxes"
	"github.com/recto-edge/recto/node/extract/value"
)

// Reader reads line items off one page. What it has worked out it keeps; it is not safe for concurrent use.
type Reader struct {
	page *page.Page

	taxes   *taxes.Reader
	entries *[][]doc.Field       // see Entries
	ends    map[*layout.Row]bool // see tableEnds
}

// New makes the reader of a page.
func New(p *page.Page, t *taxes.Reader) *Reader {
	return &Reader{page: p, taxes: t, ends: map[*layout.Row]bool{}}
}

// Entries gives the rows of the line items, discounts and charges that look like them included.
func (r *Reader) Entries() [][]doc.Field {
	if r.entries == nil {
		r.entries = &[][]doc.Field{}
		for _, spec := range r.page.Fields {
			if spec.Type == doc.Table && spec.Hint == "items" {
				f, _ := r.Table(spec, nil)
				r.entries = &f.Rows
			}
		}
	}
	return *r.entries
}

// Table answers a field of type table: taxes by their arithmetic, everything
// else by its head. Rows that change the sum of the line items, discounts and charges, are none of them.
func (r *Reader) Table(spec doc.FieldSpec, changes map[int]bool) (doc.Field, bool) {
	if spec.Hint == "taxes" {
		return r.taxes.Table(spec)
	}
	x := page.IndexLabels(page.LabelsOf(spec.Columns))
	f := doc.Field{Name: spec.Name, Type: doc.Table, Method: "table", Confidence: cellSure}
	var its []item
	var tables []int // the row with which each begins
	bare := false
	for next := 0; ; {
		h, ok := r.findHead(spec, x, next)
		if !ok && len(f.Rows) == 0 && !bare {
			h, ok = r.bareHead(spec)
			bare = true
		}
		if !ok {
			break
		}
		var rows []*layout.Row
		rows, next = r.bodyRows(h)
		next = max(next, h.last+1)
		tables = append(tables, len(its))
		for _, it := range r.items(spec, &h, rows) {
			cells := r.itemRow(spec, h, it)
			if changes[it.lines[it.anchor].row.Index] || len(cells) < 2 || bare && !check.HasField(cells, "quantity") {
				continue
			}
			its, f.Rows = append(its, it), append(f.Rows, cells)
		}
	}
	from := overview(f.Rows, tables)
	f.Rows = f.Rows[from:]
	page, box := placeOf(its[from:])
	if len(f.Rows) == 0 {
		f.Rows, page = r.summed(spec)
		for _, cells := range f.Rows {
			box = box.Union(*cells[0].Box).Union(*cells[1].Box)
		}
	}
	if len(f.Rows) == 0 {
		return doc.Field{}, false
	}
	r.derive(spec, f.Rows)
	f.Page, f.Box, f.Source = r.page.PageNumber(page), &box, layout.SourceOf(r.page.Layout.Pages[page])
	return f, true
}

// item is one entry of a table: its lines, and which of them has its amount.
type item struct {
	lines  []tableLine
	anchor int
}

func (it item) page() int { return it.lines[it.anchor].row.Page }

// box gives the place of the item on the page of its amount.
func (it item) box() doc.Box {
	var b doc.Box
	for _, l := range it.lines {
		if l.row.Page == it.page() {
			b = b.Union(l.row.Box)
		}
	}
	return b
}

// placeOf gives the page on which items begin, and the place of those on it.
func placeOf(its []item) (page int, box doc.Box) {
	for _, it := range its {
		if page = its[0].page(); it.page() == page {
			box = box.Union(it.box())
		}
	}
	return page, box
}

// pieces gives what stands in a column, line by line. When anchored is set, the
// amount's line comes first, and of the others only what is a cell of its own.
func (it item) pieces(c int, anchored bool) []layout.Piece {
	if c < 0 {
		return nil
	}
	var out []layout.Piece
	for i, l := range it.lines {
		for _, p := range l.cells[c] {
			if !anchored || i == it.anchor || p.Whole() {
				out = append(out, p)
			}
		}
	}
	if a := it.lines[it.anchor].cells[c]; anchored && len(a) > 0 {
		out = append(slices.Clone(a), slices.DeleteFunc(out, func(p layout.Piece) bool { return p.Row == a[0].Row })...)
	}
	return out
}

// items cuts the body of a table into its entries: first with the columns that
// the head names and all lines with figures, then, when the lines with amounts
// are known, with the columns that these show, and with those that arithmetic
// says are quantity, price and amount.
func (r *Reader) items(spec doc.FieldSpec, h *head, rows []*layout.Row) []item {
	r.addUnnamed(h, rows)
	r.addText(spec, h, rows)
	lines := r.body(h, rows, func(i int) bool { return figuresOn(rows[i]) >= 2 })
	g := r.rolesByHead(spec, h, lines)
	its := r.cut(h, lines, g)
	if len(its) == 0 {
		return nil
	}
	anchored := map[*layout.Row]bool{}
	for _, it := range its {
		anchored[it.lines[it.anchor].row] = true
	}
	rows = r.withoutSections(rows, anchored)
	lines = r.body(h, rows, func(i int) bool { return anchored[rows[i]] })
	g = r.rolesByHead(spec, h, lines)
	if its = r.cut(h, lines, g); len(its) == 0 {
		return nil
	}
	if better := r.rolesByValues(spec, h, its, g); better != g {
		if again := r.cut(h, lines, better); len(again) > 0 {
			g, its = better, again
		}
	}
	its = r.real(its, g)
	r.giveRoles(spec, h, its, g)
	return its
}

// real leaves out lines with an amount that are no items: where most items have
// a quantity or a price, a line without either, and without a position, is a
// surcharge or a note, unless the sum of the items needs it.
func (r *Reader) real(its []item, g columnRoles) []item {
	if g.total < 0 {
		return its
	}
	var full, rest []item
	var sum, fullSum int64
	for _, it := range its {
		ls := it.lines[:it.anchor+1]
		n := int64(0)
		for _, p := range it.pieces(g.total, true) {
			if a, ok := value.ParseMoney(p.Text, r.page.Hints); ok {
				n, _ = value.Minor(a.Value)
				break
			}
		}
		if r.allowance(it, g) {
			continue
		}
		rest, sum = append(rest, it), sum+n
		if r.filledWithin(ls, g.quantity) || r.filledWithin(ls, g.price) || g.pos >= 0 && slices.ContainsFunc(it.lines, func(l tableLine) bool { return positioned(l, g.pos) }) {
			full, fullSum = append(full, it), fullSum+n
		}
	}
	if len(rest) == 0 {
		return its
	}
	if len(full) == len(rest) {
		return rest
	}
	totals := r.page.LabelledAmounts()
	if 2*len(full) < len(rest) || totals[sum] && !totals[fullSum] {
		return rest
	}
	return full
}

// allowance says whether a line with an amount is a discount or surcharge on what
// stands above it: it is named so, but for what is taken off a price in its own cell,
// and has no price.
func (r *Reader) allowance(it item, g columnRoles) bool {
	l := it.lines[it.anchor]
	if r.filled(l, g.price) && r.filled(l, g.quantity) {
		return false
	}
	for c := range l.cells {
		if c != g.pos && c != g.price && len(l.cells[c]) > 0 && taxes.Adjusts(l.cells[c][0].Text) {
			return true
		}
	}
	return false
}
