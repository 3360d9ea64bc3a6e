package items

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check"
	"github.com/recto-edge/recto/node/extract/forms"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/taxes"
	"github.com/recto-edge/recto/node/extract/value"
)

// column is a column of a table as its head shows it, and what it was found to hold.
type column struct {
	x0, x1 int                // of its head
	lo, hi int                // of its band: a word belongs to the column its middle lies in
	named  map[string]float64 // how well its head names a column of the type: up to 1
	words  string             // its head
	role   string             // the column of the type that it holds, if any
}

// head is the head of a table: one or several rows that name columns.
type head struct {
	spec    doc.FieldSpec
	columns []column // left to right
	page    int
	last    int // index of its last row
}

const (
	mostHeadRows  = 6  // most rows that the head of a table has
	mostHeadWords = 40 // a row with more words is running text

	overlapping = 0.3 // of the smaller one: pieces that have more of their width in common are of one column, of their height of one line
	sameRow     = 0.5 // of the lower one: two lines of a head that overlap more are one
	furtherLine = 0.9 // what a label counts on a further line of a head, so that the first one wins
)

// headAt reads the head of a table that row i belongs to, if it does.
func (r *Reader) headAt(spec doc.FieldSpec, x *page.LabelIndex, i int) (*head, bool) {
	rw := r.page.Layout.Rows[i]
	if len(rw.Tokens) > mostHeadWords || r.page.AmountsOn(rw) > 0 {
		return nil, false
	}
	ms := certain(x, rw)
	if !several(ms) {
		return nil, false
	}
	h := &head{spec: spec, page: rw.Page, last: i}
	h.add(rw, ms, true)
	r.extendUp(h, x)
	r.extendDown(h, x)
	for _, c := range h.columns { // a label may be broken over the lines
		for _, l := range x.Exact[value.Squash(c.words)] {
			h.name(c, page.LabelMatch{Label: l, Sim: 1, Edge: true})
		}
	}
	h.sort()
	return h, h.fits()
}

// certain gives the labels on a row, but for short ones that do not stand there letter by letter.
func certain(x *page.LabelIndex, rw *layout.Row) []page.LabelMatch {
	return slices.DeleteFunc(x.InCells(rw), func(m page.LabelMatch) bool { return m.Sim < 1 && len(m.Form) < 7 })
}

// several says whether labels name more than one column.
func several(ms []page.LabelMatch) bool {
	return slices.ContainsFunc(ms, func(m page.LabelMatch) bool { return m.Field != ms[0].Field })
}

func (h *head) name(c column, m page.LabelMatch) {
	name := h.spec.Columns[m.Field].Name
	c.named[name] = max(c.named[name], m.Weight())
}

// names says whether the head of any column may be that of a column of the type.
func (h *head) names(name string) bool {
	return slices.ContainsFunc(h.columns, func(c column) bool { return c.named[name] > 0 })
}

func (h *head) sort() {
	slices.SortFunc(h.columns, func(a, b column) int { return a.x0 + a.x1 - b.x0 - b.x1 })
}

// add puts the pieces of a row into the columns that they stand in. Others are columns of their own where they have a label,
// or the row is the first.
func (h *head) add(rw *layout.Row, ms []page.LabelMatch, first bool) {
	for _, at := range forms.Heads(rw, ms) {
		box := rw.BoxOf(at)
		u := column{x0: box[0], x1: box[2], words: rw.TextOf(at), named: map[string]float64{}}
		for _, m := range ms {
			if m.At.From >= at.From && m.At.From < at.To {
				h.name(u, m)
			}
		}
		var best *column
		most := overlapping
		for i, c := range h.columns {
			if o := float64(min(u.x1, c.x1)-max(u.x0, c.x0)) / float64(max(1, min(box.W(), c.x1-c.x0))); o > most {
				best, most = &h.columns[i], o
			}
		}
		if best != nil {
			best.x0, best.x1, best.words = min(best.x0, u.x0), max(best.x1, u.x1), best.words+" "+u.words
			for name, w := range u.named {
				best.named[name] = max(best.named[name], w*furtherLine)
			}
		} else if first || len(u.named) > 0 {
			h.columns = append(h.columns, u)
		}
	}
}

// extendUp takes in the words right above the head that stand over its columns, and further columns
// where both are one row, of which a part stands higher.
func (r *Reader) extendUp(h *head, x *page.LabelIndex) {
	for i := h.last - 1; i >= max(0, h.last-2); i-- {
		rw, under := r.page.Layout.Rows[i], r.page.Layout.Rows[i+1]
		if rw.Page != h.page || value.HasDigit(rw.Text) || under.Box[1]-rw.Box[3] > r.page.Layout.Heights[h.page]/2 || len(rw.Cells) > len(h.columns) || len(rw.Tokens) > 8 || strings.Contains(rw.Text, ":") {
			return
		}
		var ms []page.LabelMatch
		if layout.Overlap(rw.Box, under.Box) > sameRow {
			ms = certain(x, rw)
		}
		h.add(rw, ms, false)
	}
}

// extendDown takes in the further rows of a head that is several lines high.
func (r *Reader) extendDown(h *head, x *page.LabelIndex) {
	height, first := r.page.Layout.Heights[h.page], r.page.Layout.Rows[h.last]
	bottom := first.Box[3]
	for _, b := range r.page.Layout.Below(first, mostHeadRows) {
		gap := b.Box[1] - bottom
		d, _ := value.Counts(b.Text)
		if gap > height*6/5 || r.page.AmountsOn(b) > 0 || d > 3 || len(b.Tokens) > mostHeadWords {
			return
		}
		ms := certain(x, b)
		whole := count(ms, func(m page.LabelMatch) bool { return m.Sim == 1 && m.At == b.CellOf(m.At.From) })
		if gap > height*4/5 && whole < len(b.Cells) { // as far apart only labels go on
			return
		}
		if whole == 0 && !several(ms) {
			ms = nil
			if tight := gap <= -height/8 && len(b.Tokens) <= 3*len(b.Cells) && d == 0; !tight {
				if b.Index > h.last+1 {
					return
				}
				continue // it belongs to the head if the next one does
			}
		}
		if b.Index > h.last+1 {
			h.add(r.page.Layout.Rows[b.Index-1], nil, false)
		}
		h.add(b, ms, false)
		h.last, bottom = b.Index, max(bottom, b.Box[3])
	}
}

// fits says whether the columns are those of the type's table: three that the type names, a price or quantity among them,
// or a text and its amount.
func (h *head) fits() bool {
	has := map[string]bool{}
	for _, c := range h.columns {
		best := ""
		for _, col := range h.spec.Columns {
			if !has[col.Name] && c.named[col.Name] > c.named[best] {
				best = col.Name
			}
		}
		has[best] = true
	}
	delete(has, "")
	if check.Column(h.spec, "line_total") < 0 { // a table of another kind: any three columns
		return len(has) >= 3
	}
	text, amount, quantity, price := has["description"], has["line_total"], has["quantity"], has["unit_price"]
	if !quantity && !price && count(h.columns, column.ofTax) > 1 {
		return false // a table of taxes by rate
	}
	priced := price && quantity || (price || quantity) && (text || amount)
	return len(has) >= 3 && (priced || text && amount) || text && amount && (len(h.columns) <= 3 || slices.ContainsFunc(h.columns, column.ofPayments))
}

func (c column) ofPayments() bool { return len(c.named) == 0 && locale.Begins("payments", c.words) }

// ofTax says whether a head speaks of a tax, and not of amounts with or without it.
func (c column) ofTax() bool {
	words := strings.Fields(c.words)
	for i, w := range words {
		if taxes.Named(w) && (i == 0 || !locale.Is("with or without", words[i-1])) {
			return true
		}
	}
	return false
}
