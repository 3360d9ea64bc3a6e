// Package items reads tables of line items: quantities, prices, texts, amounts.
//
// Table finds the head of a table by the captions of its columns (head.go), the rows under it
// (body.go) and what of them stands in which column (bands.go), cuts them into items (cut.go), and gives each column its role:
// by its caption, and where that says too little, by which products hold (roles.go). A list without a head is read by
// its arithmetic (bare.go), one without columns by the sum that its amounts come to (summed.go).
package items

import (
	"slices"
	"sync"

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
	entries *[][]doc.Field        // see Entries
	ends    map[*layout.Row]bool  // see tableEnds
	sums    func() map[int64]bool // the amounts that have the label of a sum; each table may ask
}

// New makes the reader of a page.
func New(p *page.Page, t *taxes.Reader) *Reader {
	return &Reader{page: p, taxes: t, ends: map[*layout.Row]bool{}, sums: sync.OnceValue(p.LabelledAmounts)}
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
	var tables [][][]doc.Field
	for i := 0; i < len(r.page.Layout.Rows); i++ {
		if h, ok := r.headAt(spec, x, i); ok {
			rows, next := r.rowsUnder(h, changes)
			tables, i = append(tables, rows), next-1
		}
	}
	rows := withoutOverview(tables)
	if len(rows) == 0 {
		rows = r.bare(spec, changes)
	}
	if len(rows) == 0 {
		rows = r.summed(spec)
	}
	f, ok := check.Table(spec, rows, "table", check.CellSure)
	if ok {
		r.derive(spec, f.Rows)
	}
	return f, ok
}

// rowsUnder reads the table under a head, and gives the row at which to look for the next one.
func (r *Reader) rowsUnder(h *head, changes map[int]bool) (rows [][]doc.Field, next int) {
	body, next := r.bodyRows(h)
	for _, it := range r.items(h, body) {
		if cells := r.itemRow(h, it); len(cells) > 1 && !changes[it.line().row.Index] {
			rows = append(rows, cells)
		}
	}
	return rows, next
}

// withoutOverview gives the rows of some tables, but for those at the beginning that only sum up the others, as the first page of a
// telephone bill does: both come to the same, and the later ones are more.
func withoutOverview(tables [][][]doc.Field) [][]doc.Field {
	rows, at := slices.Concat(tables...), 0
	all, before := amountOf(rows), int64(0)
	for _, t := range tables {
		if at, before = at+len(t), before+amountOf(t); len(rows) > 2*at && all != 0 && 2*before == all {
			return rows[at:]
		}
	}
	return rows
}

// amountOf adds up the amounts of items; 0 when one has none.
func amountOf(rows [][]doc.Field) (sum int64) {
	for _, row := range rows {
		c := check.Cell(row, "line_total")
		if c == nil {
			return 0
		}
		n, _ := value.Minor(c.Value)
		sum += n
	}
	return sum
}

// item is one entry of a table: its lines, and which of them has its amount.
type item struct {
	lines  []tableLine
	anchor int
}

// line gives the line of the amount.
func (it item) line() tableLine { return it.lines[it.anchor] }

// pieces gives what stands in a column, line by line. When anchored is set, the
// amount's line comes first, and of the others only what is a cell of its own.
func (it item) pieces(c int, anchored bool) (out []layout.Piece) {
	if anchored {
		out = slices.Clone(it.line().in(c))
	}
	for i, l := range it.lines {
		for _, p := range l.in(c) {
			if !anchored || i != it.anchor && p.Whole() {
				out = append(out, p)
			}
		}
	}
	return out
}

// items cuts the body of a table into its entries: first with the columns that
// the head names and all lines with figures, then, when the lines with amounts
// are known, with the columns that these show, and with those that arithmetic
// says are quantity, price and amount.
func (r *Reader) items(h *head, rows []*layout.Row) []item {
	r.addUnnamed(h, rows)
	lines := r.body(h, rows, hasFigures)
	anchored := map[*layout.Row]bool{}
	for _, i := range r.anchors(lines, r.rolesByHead(h, lines)) {
		anchored[rows[i]] = true
	}
	if len(anchored) == 0 {
		return nil
	}
	lines = r.body(h, r.withoutSections(rows, anchored), func(rw *layout.Row) bool { return anchored[rw] })
	g := r.rolesByHead(h, lines)
	its := r.cut(lines, g)
	if better := r.rolesByValues(h, its, g); better != g {
		if again := r.cut(lines, better); len(again) > 0 {
			g, its = better, again
		}
	}
	its = r.real(its, g)
	r.giveRoles(h, its, g)
	return its
}

// real leaves out lines with an amount that are no items: where most items have
// a quantity or a price, a line without either, and without a position, is a
// surcharge or a note, unless the sum of the items needs it.
func (r *Reader) real(its []item, g columnRoles) []item {
	rest := slices.DeleteFunc(slices.Clone(its), func(it item) bool { return r.allowance(it.line(), g) })
	if g.total < 0 || len(rest) == 0 {
		return its
	}
	full := slices.DeleteFunc(slices.Clone(rest), func(it item) bool {
		ls := it.lines[:it.anchor+1]
		return !r.filled(g.quantity, ls...) && !r.filled(g.price, ls...) && !positioned(g.pos, it.lines...)
	})
	if 2*len(full) < len(rest) || len(full) < len(rest) && r.addUp(rest, g) && !r.addUp(full, g) {
		return rest
	}
	return full
}

// allowance says whether a line with an amount is a discount or surcharge on what
// stands above it: it is named so, but for what is taken off a price in its own cell,
// and has no price.
func (r *Reader) allowance(l tableLine, g columnRoles) bool {
	for c := range l.cells {
		if c != g.pos && c != g.price && len(l.cells[c]) > 0 && taxes.Adjusts(l.cells[c][0].Text) {
			return !r.filled(g.price, l) || !r.filled(g.quantity, l)
		}
	}
	return false
}

// addUp says whether the amounts of some items come to one that has the label of a sum.
func (r *Reader) addUp(its []item, g columnRoles) bool {
	var sum int64
	for _, it := range its {
		if ns := r.numbers(it.pieces(g.total, true)); len(ns) > 0 {
			sum += value.Hundredths(ns[0].v.FloatString(2))
		}
	}
	return r.sums()[sum]
}

// count says how many of a list are of some kind.
func count[T any](list []T, is func(T) bool) (n int) {
	for _, x := range list {
		if is(x) {
			n++
		}
	}
	return n
}
