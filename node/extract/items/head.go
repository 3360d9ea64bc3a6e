package items

import (
	"maps"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/taxes"
	"github.com/recto-edge/recto/node/extract/value"
)

// column is a column of a table as its head shows it, and what it was found to hold.
type column struct {
	x0, x1 int             // of its head
	lo, hi int             // of its band: a word belongs to the column its middle lies in
	named  map[int]float64 // how well its head names a column of the type, by index: up to 1
	words  string          // its head
	spec   int             // the column of the type it holds, or -1
	counts bool            // its head is one of positions: no words stand in it
	units  bool            // its head is one of units: one word stands in it
}

// head is the head of a table: one or several rows that name columns.
type head struct {
	columns     []column // left to right
	page        int
	first, last int // index of its rows
}

const (
	mostHeadRows  = 6  // most rows that the head of a table has
	mostHeadWords = 40 // a row with more words is running text

	sameColumn  = 0.3 // of the narrower one: two pieces of a head that overlap more are of one column
	sameRow     = 0.5 // of the lower one: two lines of a head that overlap more are one
	furtherLine = 0.9 // what a label counts on a further line of a head, so that the first one wins
)

// findHead finds the next rows from index on that name the columns of a table.
func (r *Reader) findHead(spec doc.FieldSpec, x *page.LabelIndex, from int) (head, bool) {
	for i := from; i < len(r.page.Layout.Rows); i++ {
		if h, ok := r.headAt(spec, x, i); ok {
			return h, true
		}
	}
	return head{}, false
}

// headAt reads the head of a table that row i belongs to, if it does.
func (r *Reader) headAt(spec doc.FieldSpec, x *page.LabelIndex, i int) (head, bool) {
	rw := r.page.Layout.Rows[i]
	if len(rw.Tokens) > mostHeadWords || r.page.AmountsOn(rw) > 0 {
		return head{}, false
	}
	ms := certain(x.InCells(rw))
	if kinds(ms) < 2 {
		return head{}, false
	}
	h := head{page: rw.Page, first: i, last: i}
	for _, u := range headUnits(rw, ms) {
		h.add(u, true)
	}
	r.extendUp(&h, x)
	r.extendDown(&h, x)
	h.nameWhole(x)
	return h, h.settle(spec)
}

// nameWhole names columns by all their words together: a label may be broken over the lines of a head.
func (h *head) nameWhole(x *page.LabelIndex) {
	for _, c := range h.columns {
		for _, l := range x.Exact[value.Squash(c.words)] {
			c.named[l.Field] = max(c.named[l.Field], page.LabelMatch{Label: l, Sim: 1, Edge: true}.Weight())
		}
	}
}

// certain leaves out short labels that do not stand there letter by letter.
func certain(ms []page.LabelMatch) []page.LabelMatch {
	return slices.DeleteFunc(ms, func(m page.LabelMatch) bool { return m.Sim < 1 && len(m.Form) < 7 })
}

func kinds(ms []page.LabelMatch) int {
	seen := map[int]bool{}
	for _, m := range ms {
		seen[m.Field] = true
	}
	return len(seen)
}

// headUnit is a piece of a head: a label, or words that are none.
type headUnit struct {
	box   doc.Box
	words string
	named map[int]float64
}

// headUnits cuts a row into labels with the words around them, and cells without
// a label.
func headUnits(rw *layout.Row, ms []page.LabelMatch) []headUnit {
	var out []headUnit
	at := map[int]*headUnit{} // by first token
	covered := make([]bool, len(rw.Tokens))
	for _, m := range ms {
		u, ok := at[m.At.From]
		if !ok {
			u = &headUnit{box: rw.BoxOf(m.At), words: rw.TextOf(m.At), named: map[int]float64{}}
			at[m.At.From] = u
			for k := m.At.From; k < m.At.To; k++ {
				covered[k] = true
			}
		}
		u.named[m.Field] = max(u.named[m.Field], m.Weight())
	}
	for _, c := range rw.Cells {
		var cell []headUnit
		for k := c.From; k < c.To; k++ {
			if u, ok := at[k]; ok {
				if len(cell) == 1 && len(cell[0].named) == 0 { // words before the first label belong to it
					u.box, u.words = u.box.Union(cell[0].box), cell[0].words+" "+u.words
					cell = cell[:0]
				}
				cell = append(cell, *u)
			}
			switch {
			case covered[k]:
			case len(cell) > 0: // words behind a label belong to it too
				last := &cell[len(cell)-1]
				last.box, last.words = last.box.Union(rw.Tokens[k].Box), last.words+" "+rw.Tokens[k].Text
			default:
				cell = append(cell, headUnit{box: rw.Tokens[k].Box, words: rw.Tokens[k].Text})
			}
		}
		out = append(out, cell...)
	}
	return out
}

// add puts a piece into the column it stands in, or makes a column of it.
func (h *head) add(u headUnit, mayOpen bool) {
	best, most := -1, sameColumn
	for i, c := range h.columns {
		common := min(u.box[2], c.x1) - max(u.box[0], c.x0)
		if o := float64(common) / float64(max(1, min(u.box.W(), c.x1-c.x0))); o > most {
			best, most = i, o
		}
	}
	if best < 0 {
		if mayOpen {
			c := column{x0: u.box[0], x1: u.box[2], named: map[int]float64{}, spec: -1, words: u.words}
			maps.Copy(c.named, u.named)
			h.columns = append(h.columns, c)
		}
		return
	}
	c := &h.columns[best]
	c.x0, c.x1, c.words = min(c.x0, u.box[0]), max(c.x1, u.box[2]), c.words+" "+u.words
	for k, w := range u.named {
		c.named[k] = max(c.named[k], w*furtherLine)
	}
}

// extendUp takes in the words right above the head that stand over its columns, and further columns
// where both are one row, of which a part stands higher.
func (r *Reader) extendUp(h *head, x *page.LabelIndex) {
	for n := 0; n < 2 && h.first > 0; n++ {
		rw, under := r.page.Layout.Rows[h.first-1], r.page.Layout.Rows[h.first]
		if rw.Page != h.page || value.HasDigit(rw.Text) || under.Box[1]-rw.Box[3] > r.page.Layout.Heights[h.page]/2 || len(rw.Cells) > len(h.columns) || len(rw.Tokens) > 8 || strings.Contains(rw.Text, ":") {
			return
		}
		if layout.Overlap(rw.Box, under.Box) > sameRow {
			for _, u := range headUnits(rw, certain(x.InCells(rw))) {
				h.add(u, len(u.named) > 0)
			}
		} else {
			for _, c := range rw.Cells {
				h.add(headUnit{box: rw.BoxOf(c), words: rw.TextOf(c)}, false)
			}
		}
		h.first--
	}
}

// extendDown takes in the further rows of a head that is several lines high.
func (r *Reader) extendDown(h *head, x *page.LabelIndex) {
	height := r.page.Layout.Heights[h.page]
	first := r.page.Layout.Rows[h.last]
	pending := []*layout.Row{}
	bottom := first.Box[3]
	for _, b := range r.page.Layout.Below(first, mostHeadRows) {
		gap := b.Box[1] - bottom
		d, _ := value.Counts(b.Text)
		if gap > height*6/5 || r.page.AmountsOn(b) > 0 || d > 3 || len(b.Tokens) > mostHeadWords {
			break
		}
		ms := certain(x.InCells(b))
		whole := slices.DeleteFunc(slices.Clone(ms), func(m page.LabelMatch) bool {
			c := b.Cells[b.Tokens[m.At.From].Cell]
			return m.Sim < 1 || m.At.From != c.From || m.At.To != c.To
		})
		if gap > height*4/5 && len(whole) < len(b.Cells) { // as far apart only labels go on
			break
		}
		tight := gap <= -height/8 && len(b.Tokens) <= 3*len(b.Cells) && d == 0
		if len(whole) == 0 && kinds(ms) < 2 {
			pending = append(pending, b)
			if !tight && len(pending) > 1 {
				break
			}
			if !tight {
				continue
			}
			ms = nil
		}
		for _, p := range pending {
			for _, u := range headUnits(p, nil) {
				h.add(u, false)
			}
		}
		pending = nil
		for _, u := range headUnits(b, ms) {
			h.add(u, len(u.named) > 0)
		}
		h.last, bottom = b.Index, max(bottom, b.Box[3])
	}
}

// settle orders the columns, and says whether they are those of the table spec:
// three that the type names, a price or quantity among them, or a text and its
// amount.
func (h *head) settle(spec doc.FieldSpec) bool {
	slices.SortFunc(h.columns, func(a, b column) int { return a.x0 + a.x1 - b.x0 - b.x1 })
	named := map[int]bool{}
	for i, c := range h.columns {
		h.columns[i].counts = c.named[columnIndex(spec, "pos")] > 0 && len(c.named) == 1
		h.columns[i].units = c.named[columnIndex(spec, "unit")] > 0
		best, most := -1, 0.0
		for k, w := range c.named {
			if !named[k] && (w > most || w == most && k < best) {
				best, most = k, w
			}
		}
		if best >= 0 {
			named[best] = true
		}
	}
	has := func(name string) bool { return named[columnIndex(spec, name)] }
	if columnIndex(spec, "line_total") < 0 { // a table of another kind: any three columns
		return len(named) >= 3
	}
	text, amount := has("description"), has("line_total")
	if !has("quantity") && !has("unit_price") && h.ofTaxes() {
		return false
	}
	priced := has("unit_price") && (has("quantity") || text || amount) || has("quantity") && (text || amount)
	return len(named) >= 3 && (priced || text && amount) || text && amount && (len(h.columns) <= 3 || h.payments() != nil)
}

// payments gives the column of payments; nil where there is none.
func (h *head) payments() *column {
	for i, c := range h.columns {
		if len(c.named) == 0 && locale.Begins("payments", c.words) {
			return &h.columns[i]
		}
	}
	return nil
}

// pays says whether all amounts of a row stand under the head of payments.
func (r *Reader) pays(h head, rw *layout.Row) bool {
	paid := h.payments()
	if paid == nil || r.page.AmountsOn(rw) == 0 {
		return false
	}
	return !slices.ContainsFunc(r.page.OnRow(rw.Index, doc.Money), func(c page.Candidate) bool {
		return c.Decimals > 0 && (c.Box[2] <= paid.x0 || c.Box[0] >= paid.x1)
	})
}

// ofTaxes says whether several columns speak of taxes, and not of amounts without them: a table of
// taxes by rate.
func (h *head) ofTaxes() bool {
	n := 0
	for _, c := range h.columns {
		words := strings.Fields(c.words)
		for i, w := range words {
			if taxes.TaxWord.MatchString(w) && (i == 0 || !page.WithOrWithout.MatchString(words[i-1])) {
				n++
				break
			}
		}
	}
	return n > 1
}

// columnOf gives a column of a table by its name.
func columnOf(spec doc.FieldSpec, name string) (doc.FieldSpec, bool) {
	return doc.Type{Fields: spec.Columns}.Field(name)
}

// inOrder sorts the cells of a row as the type has its columns.
func inOrder(spec doc.FieldSpec, cells []doc.Field) []doc.Field {
	slices.SortStableFunc(cells, func(a, b doc.Field) int { return columnIndex(spec, a.Name) - columnIndex(spec, b.Name) })
	return cells
}

func columnIndex(spec doc.FieldSpec, name string) int {
	return slices.IndexFunc(spec.Columns, func(c doc.FieldSpec) bool { return c.Name == name })
}
