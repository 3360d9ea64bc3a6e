package forms

import (
	"slices"
	"unicode"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// This file follows a text across a page break.

const (
	maxFooterRows = 3 // below the end of a text that continues
	maxHeaderRows = 6 // above its continuation
	minProseWords = 5 // in a line of running text
)

// topOfNextPage returns the first rows of the page after that of last, or nil unless only a footer follows last.
func (r Reader) topOfNextPage(last *layout.Row) []*layout.Row {
	text := r.Page.Layout
	footer := text.Below(last, maxFooterRows+1)
	next := last.Index + len(footer) + 1
	if len(footer) > maxFooterRows || next == len(text.Rows) || text.Rows[next].Page != last.Page+1 {
		return nil
	}
	return append([]*layout.Row{text.Rows[next]}, text.Below(text.Rows[next], maxHeaderRows)...)
}

// isAtFoot reports whether row is in the lowest third of its page.
func (r Reader) isAtFoot(row *layout.Row) bool {
	_, height := r.Page.PageSize(r.Page.Layout.Pages[row.Page])
	return 3*row.Box[3] > 2*height
}

// isRunningHeader reports whether row, apart from its digits, is among the first rows above start on an earlier page.
func (r Reader) isRunningHeader(row, start *layout.Row) bool {
	letters := func(row *layout.Row) []rune { return slices.DeleteFunc([]rune(row.Text), value.IsDigit) }
	first, _ := r.Page.RowsOfPage(start.Page)
	return slices.ContainsFunc(r.Page.Layout.Rows[first:min(start.Index, first+maxHeaderRows)], func(earlier *layout.Row) bool {
		return slices.Equal(letters(earlier), letters(row))
	})
}

// textOnNextPage returns the line on the next page that continues the running text that ends in last.
func (r Reader) textOnNextPage(last line) (line, bool) {
	top := r.topOfNextPage(last.row)
	if len(top) == 0 || last.at.To-last.at.From < minProseWords {
		return line{}, false
	}
	if below := r.Page.Layout.Rows[last.row.Index+1]; r.isCloseBelow(last.row, last.box(), below, lineGap) {
		return line{}, false // the text ends at another label
	}
	i := slices.IndexFunc(top, func(row *layout.Row) bool { return !r.isRunningHeader(row, last.row) })
	if i < 0 || len(top[i].Cells) > 1 {
		return line{}, false
	}
	next, ok := r.textUpToLabel(top[i], 0)
	if !ok || startsWithLabel(next) || value.Abs(next.box()[0]-last.box()[0]) > r.Page.Layout.Heights[next.row.Page] {
		return line{}, false
	}
	initial, _ := utf8.DecodeRuneInString(next.text())
	isWrapped := r.isAtFoot(last.row) && r.reachesRightEdge(last.box(), last.row.Page) && next.at.To-next.at.From >= minProseWords &&
		maxTokenHeight(next) < filledInRatio*maxTokenHeight(last) && !boxNumber.MatchString(next.row.Tokens[0].Text)
	return next, unicode.IsLower(initial) || isWrapped
}

// hasAlignedCells reports whether the rows a and b have several cells, each in the column of its counterpart.
func hasAlignedCells(a, b *layout.Row) bool {
	return len(a.Cells) > 1 && slices.EqualFunc(a.Cells, b.Cells, func(x, y layout.Span) bool { return layout.InColumn(a.BoxOf(x), b.BoxOf(y)) })
}
