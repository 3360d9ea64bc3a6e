package items

import (
	"math"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/grid"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/taxes"
)

// tableLine is a row of a table body, split into columns.
type tableLine struct {
	row   *layout.Row
	cells [][]layout.Piece // by column
	// wholeAmounts is the column of the line totals if none of them has decimals, or else -1.
	wholeAmounts int

	isSeparated bool // a ruling line or the file divides the line from the one above
	isOutside   bool // the line is below the table's known bounds
}

// piecesIn returns the text pieces of this table row in the column at index col, or nil if col is -1.
func (l tableLine) piecesIn(col int) []layout.Piece {
	if col < 0 {
		return nil
	}
	return l.cells[col]
}

// anyPiece reports whether match returns true for any text piece of this table row in the column at index col.
func (l tableLine) anyPiece(col int, match func(layout.Piece) bool) bool {
	return slices.ContainsFunc(l.piecesIn(col), match)
}

var (
	sectionHead = pattern.New(`^[-–—=*\s]{2,}.*[-–—=*\s]{2,}$`) // "--- Drinks ---"
	// deliveryNoteHeading matches a line that names the delivery note for the items below it.
	deliveryNoteHeading = locale.NewPattern(`(?i)^\W*(?:{ours}\.?\s)?{delivery notes}[^\t]*\d`)
	// taxStart matches the start of a tax line.
	taxStart = locale.NewPattern(`(?i)^\W*{before taxes-}?\W*(?:` + taxes.RateForm + `)?\W*(?:{kinds of taxes} ?)?{taxes}{behind taxes}?\.?(?:[\s:(\d]|$)`)
	// namedTax matches a label that ends in the name of a tax: "Output CGST", "County Sales Tax".
	namedTax = locale.NewPattern(`(?i)^(?:\pL+ ){1,2}(?:{half taxes}|{kinds of taxes} ?{taxes})\W*$`)
	// taxService matches a line for tax services, which is an ordinary line item.
	taxService = locale.NewPattern(`(?i)^\W*(?:{kinds of taxes} ?)?{taxes-}[- ]?{-tax work}`)
)

// hasFigures reports whether rw has at least two figures, enough for a line item.
func hasFigures(rw *layout.Row) bool { return grid.CountFigures(rw) >= 2 }

// isVertical reports whether rw runs up or down the page, like an archive stamp or a note in the margin. The layout lists
// vertical rows after the last row of their page, wherever they are printed.
func isVertical(rw *layout.Row) bool {
	const minLength = 4 // a shorter horizontal text can be as narrow
	return rw.Box.H() > 2*rw.Box.W() && utf8.RuneCountInString(rw.Text) >= minLength
}

// bodyRows returns the rows of a line item table, from below the header h down to the totals. The rows may span
// several pages. next is the row index at which to look for another table.
func (r *Reader) bodyRows(h *tableHeader) (rows []*layout.Row, next int) {
	all, paid := r.page.Layout.Rows, slices.IndexFunc(h.Columns, isPaymentsColumn)
	for next = h.Last + 1; next < len(all); next++ {
		rw, prev := all[next], all[max(next-1, 0)] // items may start a page that has no header
		if rw.Page != prev.Page && !r.continuesOnPage(h, rw) || rw.Page == prev.Page && rw.Box[1]-prev.Box[3] > 10*r.page.Layout.Heights[rw.Page] {
			break
		}
		if isVertical(rw) || paid >= 0 && r.allAmountsInColumn(h.Columns[paid], rw) {
			continue
		}
		ends := r.tableEnds(rw)
		if ends && !r.isSubtotal(rw) || len(rows) > 0 && (h.isOtherHeader(rw) || r.isSummaryHeader(rw)) {
			break
		}
		heading := sectionHead.MatchString(rw.Text) || r.page.AmountsOn(rw) == 0 && (deliveryNoteHeading.MatchString(rw.Text) || r.isParentPosition(rw))
		if !ends && !heading && !(locale.Has("carried over", rw.Text) && grid.CountFigures(rw) < 3) && len(rw.Tokens) <= 3*grid.MaxHeaderWords {
			rows = append(rows, rw)
		}
	}
	return rows, next
}

// allAmountsInColumn reports whether rw has amounts and all of them are below the heading of col.
func (r *Reader) allAmountsInColumn(col grid.Column, rw *layout.Row) bool {
	under := count(r.page.CandidatesOnRow(rw.Index, doc.Money), func(c page.Candidate) bool { return c.Decimals > 0 && c.Box[2] > col.Box[0] && c.Box[0] < col.Box[2] })
	return under > 0 && under == r.page.AmountsOn(rw)
}

// continuesOnPage reports whether the table with the header h continues on a later page without repeating its
// header. top is the first row of that page. The table continues if one of the page's first rows has figures in
// the table's columns. A repeated header is treated as the start of a new table.
func (r *Reader) continuesOnPage(h *tableHeader, top *layout.Row) bool {
	last := h.Columns[len(h.Columns)-1]
	for _, rw := range append([]*layout.Row{top}, r.page.Layout.Below(top, maxLetterheadRows)...) {
		if r.tableEnds(rw) || h.isOtherHeader(rw) {
			return false
		}
		if r.page.AmountsOn(rw) > 0 && hasFigures(rw) && rw.Box[2] > last.Box[0] && rw.Box[0] < h.Columns[max(0, len(h.Columns)-2)].Box[0] {
			return true
		}
	}
	return false
}

// maxLetterheadRows is the number of rows on a later page before a table continues.
const maxLetterheadRows = 14

// tableEnds reports whether the line items end at rw because the totals or the tax table begin there. The result
// is cached, because every amount below a row may trigger the check.
func (r *Reader) tableEnds(rw *layout.Row) bool {
	ends, known := r.ends[rw]
	if !known {
		ends = r.startsTotals(rw)
		r.ends[rw] = ends
	}
	return ends
}

// startsTotals reports whether the totals or the tax table begin at rw.
func (r *Reader) startsTotals(rw *layout.Row) bool {
	amounts := r.page.AmountsOn(rw)
	if amounts == 0 || taxService.MatchString(rw.Text) {
		return amounts == 0 && (r.isTotalsHeader(rw) || r.isWholeTotal(rw))
	}
	if taxStart.MatchString(rw.Text) && (amounts > 1 || len(r.page.CandidatesOnRow(rw.Index, doc.Percent)) > 0 || len(r.taxes.BareRates(rw)) > 0) {
		return true
	}
	if grid.CountFigures(rw) == 1 && (locale.Is("taxes", rw.TextOf(rw.Cells[0])) || namedTax.MatchString(rw.TextOf(rw.Cells[0]))) {
		return true
	}
	few := grid.CountFigures(rw) <= 3
	for _, m := range r.page.LabelsOnRow(rw) {
		if r.page.Fields[m.Field].Type != doc.Money || m.Sim < 1 || strings.HasPrefix(rw.Tokens[m.At.From].Text, "(") {
			continue // a bracketed label only qualifies a price
		}
		if _, priced := r.productRow(rw); priced && !m.Edge || m.At != rw.CellOf(m.At.From) && r.endsWithProduct(rw) {
			continue // an item such as "Total cell count" with a unit price
		}
		if few && m.At.From <= 1 || m.At == rw.Cells[0] { // a totals row has only the label in its first cell
			return true
		}
	}
	return false
}

// isWholeTotal reports whether rw consists of the label of a total and a number without decimals.
func (r *Reader) isWholeTotal(rw *layout.Row) bool {
	return len(rw.Cells) == 2 && grid.IsFigure(rw.TextOf(rw.Cells[1])) && slices.ContainsFunc(r.page.LabelsOnRow(rw), func(m page.LabelMatch) bool {
		return m.At == rw.Cells[0] && m.Sim == 1 && r.page.Fields[m.Field].Type == doc.Money
	})
}

// isSummaryHeader reports whether rw is the header of a tax summary, however narrow: three or more headings, one of which
// names a tax, above a row of figures.
func (r *Reader) isSummaryHeader(rw *layout.Row) bool {
	if len(rw.Cells) < 3 || value.HasDigit(rw.Text) || !taxes.HasKeyword(rw.Text) {
		return false
	}
	return slices.ContainsFunc(r.page.Layout.Below(rw, 2), func(next *layout.Row) bool { return grid.CountFigures(next) >= 3 })
}

// isTotalsHeader reports whether rw contains only labels of totals and taxes, with their amounts in the next row.
func (r *Reader) isTotalsHeader(rw *layout.Row) bool {
	if len(rw.Cells) < 2 || rw.Index+1 >= len(r.page.Layout.Rows) || r.page.AmountsOn(r.page.Layout.Rows[rw.Index+1]) < 2 {
		return false
	}
	return !slices.ContainsFunc(rw.Cells, func(c layout.Span) bool {
		isTotal := slices.ContainsFunc(r.page.LabelsOnRow(rw), func(m page.LabelMatch) bool {
			return m.At.From == c.From && m.Sim == 1 && r.page.Fields[m.Field].Type == doc.Money
		})
		return !isTotal && !taxes.HasKeyword(rw.TextOf(c))
	})
}

// isOtherHeader reports whether rw looks like the header of another table: several short texts without digits
// across the width of h.
func (h *tableHeader) isOtherHeader(rw *layout.Row) bool {
	if value.HasDigit(rw.Text) || len(rw.Cells) < 3 || len(rw.Tokens) > min(len(rw.Cells), 5)*len(rw.Cells)*9/10 || strings.HasSuffix(rw.Tokens[0].Text, ":") {
		return false
	}
	left, right := h.Columns[0].Box[0], h.Columns[len(h.Columns)-1].Box[2]
	return rw.Box.W() > (right-left)*2/3
}

// maxSectionWords is the maximum number of words in a section title: "Labour", "Spare parts".
const maxSectionWords = 4

// dropSectionTitles removes section titles, such as "Labour" and "Material", from the rows of a line item table.
// hasAmount is the set of rows that carry an item's amount. A title is a short text that is closer to the item
// below than to the row above or, in a table that begins with a title, is spaced like an item. Titles are removed
// only if most items take one line, because otherwise they cannot be told from descriptions.
func (r *Reader) dropSectionTitles(rows []*layout.Row, hasAmount map[*layout.Row]bool) []*layout.Row {
	follow, itemGap := 0, math.MaxInt
	for i := 1; i < len(rows); i++ {
		if hasAmount[rows[i]] && hasAmount[rows[i-1]] {
			if follow++; rows[i].Page == rows[i-1].Page {
				itemGap = min(itemGap, rows[i].Box[1]-rows[i-1].Box[3])
			}
		}
	}
	if 2*follow < len(hasAmount) {
		return rows
	}
	mayBeTitle := func(i int) bool {
		return i+1 < len(rows) && !hasAmount[rows[i]] && hasAmount[rows[i+1]] && r.looksLikeSectionTitle(rows[i], rows[i+1]) &&
			!r.wrapsInto(rows[i], rows[i+1], itemGap)
	}
	isSetApart := func(i int) bool {
		if i == 0 || rows[i-1].Page != rows[i].Page {
			return true
		}
		return rows[i].Box[1]-rows[i-1].Box[3] > rows[i+1].Box[1]-rows[i].Box[3] ||
			mayBeTitle(0) && !r.wrapsInto(rows[i-1], rows[i], itemGap) && !beginsInLowerCase(rows[i].Text)
	}
	var out []*layout.Row
	for i, rw := range rows {
		if !mayBeTitle(i) || !isSetApart(i) {
			out = append(out, rw)
		}
	}
	return out
}

// wrapsInto reports whether the text in rw continues in next: the rows are clearly closer than itemGap, the least gap
// between two items, or the text below rw begins in lower case.
func (r *Reader) wrapsInto(rw, next *layout.Row, itemGap int) bool {
	height := r.page.Layout.Heights[rw.Page]
	return isClearlyWider(itemGap, next.Box[1]-rw.Box[3], height) || slices.ContainsFunc(next.Cells, func(c layout.Span) bool {
		return value.Abs(next.BoxOf(c)[0]-rw.Box[0]) < height/2 && beginsInLowerCase(next.TextOf(c))
	})
}

// looksLikeSectionTitle reports whether rw is a short text without digits that is left-aligned with a text in
// next.
func (r *Reader) looksLikeSectionTitle(rw, next *layout.Row) bool {
	return len(rw.Cells) == 1 && len(rw.Tokens) <= maxSectionWords && !value.HasDigit(rw.Text) && value.HasLetters(rw.Text, 3) && rw.Page == next.Page &&
		slices.ContainsFunc(next.Cells, func(c layout.Span) bool {
			return value.HasLetters(next.TextOf(c), 3) && value.Abs(next.BoxOf(c)[0]-rw.Box[0]) < r.page.Layout.Heights[rw.Page]/2
		})
}

// isParentPosition reports whether rw is a group heading in a numbered list of line items. This is the case if the
// next row's number extends the number of rw, as when "2.1" follows "2 Roof".
func (r *Reader) isParentPosition(rw *layout.Row) bool {
	if rw.Index+1 == len(r.page.Layout.Rows) {
		return false
	}
	first, next := rw.Tokens[0].Text, r.page.Layout.Rows[rw.Index+1].Tokens[0].Text
	return grid.IsPosition(first) && grid.IsPosition(next) && strings.HasPrefix(next, strings.TrimRight(first, ".")+".")
}

// isSubtotal reports whether totalRow is only a subtotal, with more line items below it. It looks in the next few
// rows for one that has text and three figures. The last figure must be aligned with the amount in totalRow.
func (r *Reader) isSubtotal(totalRow *layout.Row) bool {
	if r.page.AmountsOn(totalRow) == 0 {
		return false // only labels of totals
	}
	height := r.page.Layout.Heights[totalRow.Page]
	bottom := totalRow.Box[3]
	for _, rw := range r.page.Layout.Below(totalRow, 5) {
		if rw.Box[1]-bottom > 4*height || r.tableEnds(rw) || taxes.HasKeyword(rw.Text) {
			return false
		}
		bottom = rw.Box[3]
		if value.HasLetters(rw.Text, 4) && grid.CountFigures(rw) >= 3 && r.page.AmountsOn(rw) >= 2 && value.Abs(rw.Box[2]-totalRow.Box[2]) < height {
			return true
		}
	}
	return false
}
