package items

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/taxes"
	"github.com/recto-edge/recto/node/extract/value"
)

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

// headsNumbers says whether a row without an amount has a position of which that under it is a part:
// "2 Roof" over "2.1".
func (r *Reader) headsNumbers(rw *layout.Row) bool {
	if rw.Index+1 == len(r.page.Layout.Rows) || r.page.AmountsOn(rw) > 0 {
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
		if rw.Box[1]-bottom > 4*height || r.tableEnds(rw) || taxes.TaxWord.MatchString(rw.Text) {
			return false
		}
		bottom = rw.Box[3]
		if value.HasLetters(rw.Text, 4) && figuresOn(rw) >= 3 && r.page.AmountsOn(rw) >= 2 && value.Abs(rw.Box[2]-sum.Box[2]) < height {
			return true
		}
	}
	return false
}
