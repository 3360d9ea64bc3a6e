package items

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/pattern"
	"github.com/recto-edge/recto/node/extract/taxes"
	"github.com/recto-edge/recto/node/extract/value"
)

// tableLine is a row of a table's body: what stands in each column.
type tableLine struct {
	row   *layout.Row
	cells [][]layout.Piece // by column
}

// in gives what stands in column c; nothing for -1.
func (l tableLine) in(c int) []layout.Piece {
	if c < 0 {
		return nil
	}
	return l.cells[c]
}

func (l tableLine) has(c int, is func(layout.Piece) bool) bool {
	return slices.ContainsFunc(l.in(c), is)
}

var (
	sectionHead = pattern.New(`^[-–—=*\s]{2,}.*[-–—=*\s]{2,}$`) // "--- Drinks ---"
	// noteHead names the paper with which the items under it were delivered.
	noteHead = locale.NewPattern(`(?i)^\W*(?:{ours}\.?\s)?{delivery notes}[^\t]*\d`)
	// taxStart begins a line of taxes.
	taxStart = locale.NewPattern(`(?i)^\W*{before taxes-}?\W*(?:` + taxes.RateForm + `)?\W*(?:{kinds of taxes} ?)?{taxes}{behind taxes}?\.?(?:[\s:(\d]|$)`)
	// taxWork begins a line of work on taxes, which is an item like others.
	taxWork    = locale.NewPattern(`(?i)^\W*(?:{kinds of taxes} ?)?{taxes-}[- ]?{-tax work}`)
	figureForm = pattern.New(`^[\p{Sc}(+=±–−-]*\d[\d.,'’]*[)%\p{Sc}–−-]*$`)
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
	return count(rw.Tokens, func(t layout.Token) bool { return isFigure(t.Text) })
}

// hasFigures says whether a row has enough of them to be that of an item.
func hasFigures(rw *layout.Row) bool { return figuresOn(rw) >= 2 }

// bodyRows gives the rows under a head down to the totals, over page breaks, and
// the index at which to look for the next table.
func (r *Reader) bodyRows(h *head) (rows []*layout.Row, next int) {
	all, paid := r.page.Layout.Rows, slices.IndexFunc(h.columns, column.ofPayments)
	for next = h.last + 1; next < len(all); next++ {
		rw, prev := all[next], all[max(next-1, 0)] // items may begin a page that has no head
		if rw.Page != prev.Page && !r.goesOn(h, rw) || rw.Page == prev.Page && rw.Box[1]-prev.Box[3] > 10*r.page.Layout.Heights[rw.Page] {
			break
		}
		if paid >= 0 && r.allUnder(h.columns[paid], rw) {
			continue
		}
		ends := r.tableEnds(rw)
		if ends && !r.subtotal(rw) || len(rows) > 0 && h.another(rw) {
			break
		}
		heading := sectionHead.MatchString(rw.Text) || r.page.AmountsOn(rw) == 0 && (noteHead.MatchString(rw.Text) || r.headsNumbers(rw))
		if !ends && !heading && !(locale.Has("carried over", rw.Text) && figuresOn(rw) < 3) && len(rw.Tokens) <= 3*mostHeadWords {
			rows = append(rows, rw)
		}
	}
	return rows, next
}

// allUnder says whether a row has amounts, and all of them stand under the head of one column.
func (r *Reader) allUnder(col column, rw *layout.Row) bool {
	under := count(r.page.OnRow(rw.Index, doc.Money), func(c page.Candidate) bool { return c.Decimals > 0 && c.Box[2] > col.x0 && c.Box[0] < col.x1 })
	return under > 0 && under == r.page.AmountsOn(rw)
}

// goesOn says whether the page that top begins continues the table of h: within
// its first rows comes one with figures under the head's columns. Where the head is printed anew,
// Table finds it as that of another table.
func (r *Reader) goesOn(h *head, top *layout.Row) bool {
	if top.Page > h.page+maxTablePages {
		return false
	}
	last := h.columns[len(h.columns)-1]
	for _, rw := range append([]*layout.Row{top}, r.page.Layout.Below(top, letterhead)...) {
		if r.tableEnds(rw) || h.another(rw) {
			return false
		}
		if r.page.AmountsOn(rw) > 0 && hasFigures(rw) && rw.Box[2] > last.x0 && rw.Box[0] < h.columns[max(0, len(h.columns)-2)].x0 {
			return true
		}
	}
	return false
}

const (
	maxTablePages = 50 // how far one table goes without its head being found anew
	letterhead    = 14 // rows that may stand on a further page before the table goes on
)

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
	if amounts == 0 || taxWork.MatchString(rw.Text) {
		return amounts == 0 && r.headsTotals(rw)
	}
	if taxStart.MatchString(rw.Text) && (amounts > 1 || len(r.page.OnRow(rw.Index, doc.Percent)) > 0 || len(r.taxes.BareRates(rw)) > 0) {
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
		return !sum && !taxes.Named(rw.TextOf(c))
	})
}

// another says whether a row looks like the head of another table: several
// short texts over the width of this one, and no digit.
func (h *head) another(rw *layout.Row) bool {
	if value.HasDigit(rw.Text) || len(rw.Cells) < 3 || len(rw.Tokens) > min(len(rw.Cells), 5)*len(rw.Cells)*9/10 || strings.HasSuffix(rw.Tokens[0].Text, ":") {
		return false
	}
	left, right := h.columns[0].x0, h.columns[len(h.columns)-1].x1
	return rw.Box.W() > (right-left)*2/3
}

// mostSectionWords is how many words head a part of a table: "Labour", "Spare parts".
const mostSectionWords = 4

// withoutSections leaves out lines that only head a part of the table, as "Labour" and "Material" do.
// They can be told where most items have one line: then a short text right over an item, and farther
// from the one above it, speaks of those below. Anchored are the lines with an item's amount.
func (r *Reader) withoutSections(rows []*layout.Row, anchored map[*layout.Row]bool) []*layout.Row {
	follow := 0
	for i := 1; i < len(rows); i++ {
		if anchored[rows[i]] && anchored[rows[i-1]] {
			follow++
		}
	}
	if 2*follow < len(anchored) {
		return rows
	}
	var out []*layout.Row
	for i, rw := range rows {
		if i+1 == len(rows) || anchored[rw] || !anchored[rows[i+1]] || !r.headsSection(rw, rows[i+1]) ||
			i > 0 && rows[i-1].Page == rw.Page && rw.Box[1]-rows[i-1].Box[3] <= rows[i+1].Box[1]-rw.Box[3] {
			out = append(out, rw)
		}
	}
	return out
}

// headsSection says whether a line is a short text without a figure that begins where that of the next
// line does.
func (r *Reader) headsSection(rw, next *layout.Row) bool {
	return len(rw.Cells) == 1 && len(rw.Tokens) <= mostSectionWords && !value.HasDigit(rw.Text) && value.HasLetters(rw.Text, 3) && rw.Page == next.Page &&
		slices.ContainsFunc(next.Cells, func(c layout.Span) bool {
			return value.HasLetters(next.TextOf(c), 3) && value.Abs(next.BoxOf(c)[0]-rw.Box[0]) < r.page.Layout.Heights[rw.Page]/2
		})
}

// headsNumbers says whether a row has a position of which that under it is a part:
// "2 Roof" over "2.1".
func (r *Reader) headsNumbers(rw *layout.Row) bool {
	if rw.Index+1 == len(r.page.Layout.Rows) {
		return false
	}
	first, next := rw.Tokens[0].Text, r.page.Layout.Rows[rw.Index+1].Tokens[0].Text
	return isPosition(first) && isPosition(next) && strings.HasPrefix(next, strings.TrimRight(first, ".")+".")
}

// subtotal says whether the table goes on under a sum: soon comes a row with a
// text and three figures, the last of them in the column of the sum.
func (r *Reader) subtotal(sum *layout.Row) bool {
	if r.page.AmountsOn(sum) == 0 {
		return false // names of sums alone
	}
	height := r.page.Layout.Heights[sum.Page]
	bottom := sum.Box[3]
	for _, rw := range r.page.Layout.Below(sum, 5) {
		if rw.Box[1]-bottom > 4*height || r.tableEnds(rw) || taxes.Named(rw.Text) {
			return false
		}
		bottom = rw.Box[3]
		if value.HasLetters(rw.Text, 4) && figuresOn(rw) >= 3 && r.page.AmountsOn(rw) >= 2 && value.Abs(rw.Box[2]-sum.Box[2]) < height {
			return true
		}
	}
	return false
}
