package items

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/taxes"
	"github.com/recto-edge/recto/node/extract/value"
)

// tableLine is a row of a table's body: what stands in each column.
type tableLine struct {
	row   *layout.Row
	cells [][]layout.Piece // by column
}

var (
	sectionHead = regexp.MustCompile(`^[-–—=*\s]{2,}.*[-–—=*\s]{2,}$`) // "--- Drinks ---"
	// noteHead names the paper with which the items under it were delivered.
	noteHead = locale.NewPattern(`(?i)^\W*(?:{ours}\.?\s)?{delivery notes}[^\t]*\d`)
	// taxStart begins a line of taxes.
	taxStart = locale.NewPattern(`(?i)^\W*{before taxes-}?\W*(?:` + rateForm + `)?\W*(?:{kinds of taxes} ?)?{taxes}{behind taxes}?\.?(?:[\s:(\d]|$)`)
	// taxWork begins a line of work on taxes, which is an item like others.
	taxWork    = locale.NewPattern(`(?i)^\W*(?:{kinds of taxes} ?)?{taxes-}[- ]?{-tax work}`)
	figureForm = regexp.MustCompile(`^[\p{Sc}(+=±–−-]*\d[\d.,'’]*[)%\p{Sc}–−-]*$`)
)

// piece gives the words of a row from one to another.
func piece(rw *layout.Row, from, to int) layout.Piece {
	at := layout.Span{From: from, To: to}
	return layout.Piece{Row: rw, At: at, Text: rw.TextOf(at)}
}

// isFigure says whether a word is a number, with what may hang on it.
func isFigure(s string) bool { return figureForm.MatchString(s) }

// figuresOn counts the figures of a row that stand for themselves.
func figuresOn(rw *layout.Row) int {
	n := 0
	for _, t := range rw.Tokens {
		if isFigure(t.Text) {
			n++
		}
	}
	return n
}

// bodyRows gives the rows under a head down to the totals, over page breaks, and
// the index at which to look for the next table.
func (r *Reader) bodyRows(h head) (rows []*layout.Row, next int) {
	prev := r.page.Layout.Rows[max(h.last, 0)] // items may begin a page that has no head
	i := h.last + 1
	for ; i < len(r.page.Layout.Rows); i++ {
		rw := r.page.Layout.Rows[i]
		height := r.page.Layout.Heights[rw.Page]
		switch {
		case rw.Page != prev.Page:
			if !r.goesOn(h, rw) {
				return rows, i
			}
		case rw.Box[1]-prev.Box[3] > 10*height:
			return rows, i
		}
		if r.pays(h, rw) {
			prev = rw
			continue
		}
		ends := r.tableEnds(rw)
		if ends && !r.subtotal(rw) || len(rows) > 0 && otherHead(rw, h) {
			return rows, i
		}
		prev = rw
		heading := sectionHead.MatchString(rw.Text) || r.page.AmountsOn(rw) == 0 && noteHead.MatchString(rw.Text) || r.headsNumbers(rw)
		if !ends && !heading && !(locale.Has("carried over", rw.Text) && figuresOn(rw) < 3) && len(rw.Tokens) <= 3*mostHeadWords {
			rows = append(rows, rw)
		}
	}
	return rows, i
}

// goesOn says whether the page that top begins continues the table of h: within
// its first rows comes one with figures under the head's columns. Where the head is printed anew,
// Table finds it as that of another table.
func (r *Reader) goesOn(h head, top *layout.Row) bool {
	if top.Page > h.page+maxTablePages {
		return false
	}
	last := h.columns[len(h.columns)-1]
	for i := top.Index; i < len(r.page.Layout.Rows) && i < top.Index+15 && r.page.Layout.Rows[i].Page == top.Page; i++ {
		rw := r.page.Layout.Rows[i]
		if r.tableEnds(rw) || otherHead(rw, h) {
			return false
		}
		if r.page.AmountsOn(rw) > 0 && figuresOn(rw) >= 2 && rw.Box[2] > last.x0 && rw.Box[0] < h.columns[max(0, len(h.columns)-2)].x0 {
			return true
		}
	}
	return false
}

// maxTablePages bounds how far one table goes without its head being found anew.
const maxTablePages = 50

// tableEnds says whether the totals or the table of taxes begin at a row. Each amount under a row may ask, so the answer is kept.
func (r *Reader) tableEnds(rw *layout.Row) bool {
	ends, known := r.ends[rw]
	if !known {
		ends = r.beginsSums(rw)
		r.ends[rw] = ends
	}
	return ends
}

func (r *Reader) beginsSums(rw *layout.Row) bool {
	amounts := r.page.AmountsOn(rw)
	if amounts == 0 && r.headsTotals(rw) {
		return true
	}
	if amounts == 0 || taxWork.MatchString(rw.Text) {
		return false
	}
	if taxStart.MatchString(rw.Text) && (len(r.taxes.RatesOn(rw, true)) > 0 || amounts > 1) {
		return true
	}
	few := figuresOn(rw) <= 3
	for _, m := range r.page.OnLabels(rw) {
		if r.page.Fields[m.Field].Type != doc.Money || m.Sim < 1 || strings.HasPrefix(rw.Tokens[m.At.From].Text, "(") {
			continue // in brackets it tells which price a price is
		}
		if _, priced := r.productRow(rw); priced && !m.Edge {
			continue // "Total cell count", at so much each
		}
		if few && m.At.From <= 1 || m.At == rw.Cells[0] { // a row of totals has the label alone in its first cell
			return true
		}
	}
	return false
}

// headsTotals says whether nothing but names of sums and taxes stand on a row, over their amounts.
func (r *Reader) headsTotals(rw *layout.Row) bool {
	if len(rw.Cells) < 2 || rw.Index+1 >= len(r.page.Layout.Rows) || r.page.AmountsOn(r.page.Layout.Rows[rw.Index+1]) < 2 {
		return false
	}
	return !slices.ContainsFunc(rw.Cells, func(c layout.Span) bool {
		sum := slices.ContainsFunc(r.page.OnLabels(rw), func(m page.LabelMatch) bool {
			return m.At.From == c.From && m.Sim == 1 && r.page.Fields[m.Field].Type == doc.Money
		})
		return !sum && !taxes.TaxWord.MatchString(rw.TextOf(c))
	})
}

// otherHead says whether a row looks like the head of another table: several
// short texts over the width of this one, and no digit.
func otherHead(rw *layout.Row, h head) bool {
	if value.HasDigit(rw.Text) || len(rw.Cells) < 3 || len(rw.Tokens) > min(len(rw.Cells), 5)*len(rw.Cells)*9/10 || strings.HasSuffix(rw.Tokens[0].Text, ":") {
		return false
	}
	left, right := h.columns[0].x0, h.columns[len(h.columns)-1].x1
	return rw.Box.W() > (right-left)*2/3
}

// setBands finds the edges between the columns: where between two heads the
// fewest words of the body stand, each row counted by its weight, and where what
// stands under one head alone is on that head's side.
func (h *head) setBands(rows []*layout.Row, weight func(i int) float64) {
	cut := make([]edge, max(0, len(h.columns)-1))
	for i := range cut {
		a, b := h.columns[i], h.columns[i+1]
		from := (a.x0 + a.x1) / 2
		to := max((b.x0+b.x1)/2, from+1)
		cut[i] = edge{from: from, to: to, a: min(a.x1, to), b: max(b.x0, from), cost: make([]float64, to-from)}
	}
	for i, rw := range rows {
		w := weight(i)
		for _, t := range rw.Tokens {
			for k := range cut {
				cut[k].add(t.Box[0], t.Box[2], w)
			}
			if n := h.alone(t.Box); n >= 0 && isFigure(t.Text) {
				h.side(cut, n, t.Box, w)
			}
		}
		for _, c := range rw.Cells {
			box := rw.BoxOf(c)
			if n := h.alone(box); n >= 0 {
				h.side(cut, n, box, w)
			}
		}
	}
	for i := range h.columns {
		h.columns[i].lo, h.columns[i].hi = -1<<30, 1<<30
	}
	for i := range cut {
		x := cut[i].best()
		h.columns[i].hi, h.columns[i+1].lo = x, x
	}
}

// alone gives the column whose head a box stands under, when it is only one.
func (h *head) alone(b doc.Box) int {
	found := -1
	for i, c := range h.columns {
		if b[0] < c.x1 && b[2] > c.x0 {
			if found >= 0 {
				return -1
			}
			found = i
		}
	}
	return found
}

// side counts against edges that would part box from column n.
func (h *head) side(cut []edge, n int, box doc.Box, w float64) {
	if n > 0 {
		cut[n-1].add(box[0]+1, cut[n-1].to, w)
	}
	if n < len(cut) {
		cut[n].add(cut[n].from, box[2], w)
	}
}

// edge is the space between the middles of two heads in which one column ends
// and the next begins.
type edge struct {
	from, to int
	a, b     int       // where the first head ends, and the second begins
	cost     []float64 // of an edge at each x
}

func (e *edge) add(x0, x1 int, w float64) {
	for x := max(x0, e.from); x < min(x1, e.to); x++ {
		e.cost[x-e.from] += w
	}
}

// best gives the middle of the widest stretch of least cost; one that reaches into
// the gap between the heads counts more.
func (e *edge) best() int {
	least := slices.Min(e.cost)
	at, most := (e.from+e.to)/2, -1
	for i := 0; i < len(e.cost); i++ {
		if e.cost[i] > least {
			continue
		}
		k := i
		for k < len(e.cost) && e.cost[k] <= least {
			k++
		}
		n := k - i
		if e.from+k > e.a && e.from+i < e.b {
			n *= 3
		}
		if n > most {
			at, most = e.from+(i+k)/2, n
		}
		i = k
	}
	return at
}

// maxBandRows bounds the rows from which the edges of columns are learned.
const maxBandRows = 400

// unsureRow is what a row counts that may be none of an item: it only decides where the others leave a choice.
const unsureRow = 0.02

// body cuts the rows into the columns' cells. Those for which sure holds say where
// the columns are.
func (r *Reader) body(h *head, rows []*layout.Row, sure func(i int) bool) []tableLine {
	shown := rows[:min(len(rows), maxBandRows)]
	h.setBands(shown, func(i int) float64 {
		if sure(i) {
			return 1
		}
		return unsureRow
	})
	if h.headsLeft(shown, sure, r.page.Layout.Heights[h.page]/2) {
		h.bandsByHeads()
	}
	out := make([]tableLine, len(rows))
	for i, rw := range rows {
		out[i] = tableLine{row: rw, cells: make([][]layout.Piece, len(h.columns))}
		for _, c := range rw.Cells {
			r.cutCell(h, rw, c, &out[i])
		}
	}
	return out
}

// cutCell gives the words of a cell to the columns they stand in. Words that run
// from a column of text into the next one stay together, up to the next figure.
func (r *Reader) cutCell(h *head, rw *layout.Row, c layout.Span, line *tableLine) {
	col := make([]int, 0, c.To-c.From)
	running, alone := c.To-c.From > 2 && !anyFigureEnds(rw, c), r.onlyText(rw)
	for k := c.From; k < c.To; k++ {
		t := rw.Tokens[k]
		n := h.at((t.Box[0] + t.Box[2]) / 2)
		if alone && k > c.From {
			n = col[0]
		}
		if k > c.From {
			before := col[len(col)-1]
			words := strings.ContainsFunc(t.Text, unicode.IsLetter) && !(page.Unitish.MatchString(t.Text) && isFigure(rw.Tokens[k-1].Text))
			unit := h.isUnit(rw, k-1, before) || k+1 == c.To && h.isUnit(rw, k, n)
			if n > before && !unit && hasText(rw, c.From, k, col, before) && (running || words && rw.Tokens[k].Box[0]-rw.Tokens[k-1].Box[2] < t.Box.H()) && !h.figureStarts(rw, k, n) {
				n = before
			}
			if h.columns[before].counts && k == c.From+1 && before+1 < len(h.columns) && isPosition(rw.Tokens[c.From].Text) && value.HasLetters(t.Text, 2) {
				n = max(n, before+1) // a text set close behind its position, under a head in the middle
			}
			n = max(n, before)
		}
		col = append(col, n)
	}
	for from := 0; from < len(col); {
		to := from
		for to < len(col) && col[to] == col[from] {
			to++
		}
		line.cells[col[from]] = append(line.cells[col[from]], piece(rw, c.From+from, c.From+to))
		from = to
	}
}

// isUnit says whether token k is a unit in a column of units.
func (h *head) isUnit(rw *layout.Row, k, column int) bool {
	return h.columns[column].units && value.IsUnit(rw.Tokens[k].Squash)
}

// onlyText says whether a row is one line of text, which may have a number in it and run on under
// the next columns.
func (r *Reader) onlyText(rw *layout.Row) bool {
	return len(rw.Cells) == 1 && value.HasLetters(rw.Tokens[0].Text, 3) && figuresOn(rw) < 2 && r.page.AmountsOn(rw) == 0
}

// hasText says whether the words of the cell before token k, as far as they went
// to column n, are more than figures.
func hasText(rw *layout.Row, from, k int, col []int, n int) bool {
	for i := k - 1; i >= from && col[i-from] == n; i-- {
		if !isFigure(rw.Tokens[i].Text) {
			return true
		}
	}
	return false
}

// figureStarts says whether token k is a figure that lies wholly in column n.
func (h *head) figureStarts(rw *layout.Row, k, n int) bool {
	t := rw.Tokens[k]
	return isFigure(t.Text) && t.Box[0] >= h.columns[n].lo && t.Box[2] <= h.columns[n].hi
}

// anyFigureEnds says whether a cell ends in a figure, as a row of figures that
// were read as one piece does.
func anyFigureEnds(rw *layout.Row, c layout.Span) bool {
	return slices.ContainsFunc(rw.Tokens[max(c.From, c.To-2):c.To], func(t layout.Token) bool { return isFigure(t.Text) })
}

// at gives the column in whose band x lies.
func (h *head) at(x int) int {
	for i, c := range h.columns {
		if x < c.hi {
			return i
		}
	}
	return len(h.columns) - 1
}
