package request

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/layout/columns"
	"github.com/recto-edge/recto/node/extract/value"
	"github.com/recto-edge/recto/node/llm/prompt"
	"github.com/recto-edge/recto/node/llm/redact"
)

// line is a row of a document as a model receives it.
type line struct {
	row  *layout.Row
	page int // the page's number
	text string
	load load

	onImage   bool // the page is sent as an image, and so is never divided
	isCropped bool // the line is also sent as an image
}

// pageNumber returns the number of the page with the given index.
func (r *reader) pageNumber(page int) int { return cmp.Or(r.Finder.Text().Pages[page].Number, page+1) }

// render returns the lines for the rows that have text.
func (r *reader) render(rows []*layout.Row) (lines []line) {
	var aligned map[*layout.Row][]layout.Span
	if r.mask == nil && !r.out.Excerpt && (r.Type.Schema != nil || slices.ContainsFunc(r.Fields, isTable)) {
		aligned, r.hasIrregularTable = columns.Align(rows)
	}
	isRightToLeft, perRow := rightToLeftPages(rows), tokensOfKeys(r.Fields)
	for _, rw := range rows {
		var text string
		if r.mask != nil {
			text = r.redactRow(rw)
		} else {
			spans, ok := aligned[rw]
			if !ok {
				spans = rw.Cells
			}
			cells := plainCells(rw, spans, isRightToLeft[rw.Page])
			if isRightToLeft[rw.Page] {
				slices.Reverse(cells)
			}
			text = strings.Join(cells, prompt.CellSeparator)
		}
		if runes := []rune(text); r.out.Excerpt && len(runes) > maxExcerptRunes {
			text = string(runes[:maxExcerptRunes])
		}
		if strings.HasPrefix(text, "--- ") {
			text = " " + text // not a heading of the prompt
		}
		l := line{row: rw, page: r.pageNumber(rw.Page), text: text, load: load{bytes: len(text) + 1, lines: 1}}
		if isTableRow(rw) {
			l.load.tokens = perRow + len(rw.Text)/bytesPerToken
		}
		if strings.TrimSpace(text) != "" {
			lines = append(lines, l)
		}
	}
	return lines
}

// redactRow returns the text of a row with placeholders for what the mask hides.
func (r *reader) redactRow(rw *layout.Row) string {
	var b strings.Builder
	for _, p := range r.mask.segments(rw) {
		text := redact.Clean(rw.TextOf(p.Span))
		if p.kind != "" {
			text = r.redactor.Redact(p.kind, text)
		}
		if p.From > 0 && rw.Tokens[p.From].Cell != rw.Tokens[p.From-1].Cell {
			text = prompt.CellSeparator + text
		} else if p.From > 0 {
			text = " " + text
		}
		if r.out.Excerpt && b.Len()+len(text) > maxExcerptRunes {
			break // never cut a placeholder in half
		}
		b.WriteString(text)
	}
	return b.String()
}

// plainCells returns the text of the given cells of a row, with the words in reading order.
func plainCells(rw *layout.Row, spans []layout.Span, isRightToLeft bool) []string {
	words := make([]string, len(rw.Tokens))
	for i, t := range rw.Tokens {
		words[i] = redact.Clean(t.Text)
	}
	cells := make([]string, len(spans))
	for i, cell := range spans {
		cells[i] = strings.Join(inReadingOrder(words[cell.From:cell.To], isRightToLeft), " ")
	}
	return cells
}

// direction returns -1 for a word in Hebrew or Arabic script, 1 for a word in another script, and 0 without letters.
func direction(word string) int {
	for _, r := range word {
		if unicode.IsLetter(r) && unicode.In(r, unicode.Hebrew, unicode.Arabic) {
			return -1
		} else if unicode.IsLetter(r) {
			return 1
		}
	}
	return 0
}

// rightToLeftPages reports, by page index, whether most words run from right to left.
func rightToLeftPages(rows []*layout.Row) map[int]bool {
	balance, out := map[int]int{}, map[int]bool{}
	for _, rw := range rows {
		for _, t := range rw.Tokens {
			balance[rw.Page] += direction(t.Text)
		}
		out[rw.Page] = balance[rw.Page] < 0
	}
	return out
}

// inReadingOrder reorders the words of a cell, which are given from left to right.
func inReadingOrder(words []string, isRightToLeft bool) []string {
	opposite := -1
	if isRightToLeft && slices.ContainsFunc(words, func(w string) bool { return direction(w) < 0 }) {
		slices.Reverse(words)
		opposite = 1
	}
	for from := 0; from < len(words); from++ {
		to := from
		for i := from; direction(words[from]) == opposite && i < len(words) && direction(words[i]) != -opposite; i++ {
			if direction(words[i]) == opposite {
				to = i
			}
		}
		slices.Reverse(words[from : to+1])
		from = to
	}
	return words
}

// isTableRow reports whether rw looks like a row of a table.
func isTableRow(rw *layout.Row) bool {
	numbers := len(filter(rw.Tokens, func(t layout.Token) bool { return value.HasDigit(t.Text) }))
	return len(rw.Cells) >= columns.MinCells || len(rw.Cells) > 1 && numbers > 0 || numbers > 1 && 3*numbers >= len(rw.Tokens)
}

// texts returns the text of the lines that have any.
func texts(lines []line) (out []string) {
	for _, l := range lines {
		if l.isCropped {
			l.text = prompt.ImageMark + l.text
		}
		if l.text != "" {
			out = append(out, l.text)
		}
	}
	return out
}

// byPage divides lines at the page breaks.
func byPage(lines []line) (pages [][]line) {
	for from, to := 0, 1; from < len(lines); to++ {
		if to == len(lines) || lines[to].page != lines[from].page {
			pages, from = append(pages, lines[from:to]), to
		}
	}
	return pages
}

// pageNumbers returns the numbers of the pages that lines are on.
func pageNumbers(lines []line) (numbers []int) {
	for _, page := range byPage(lines) {
		numbers = append(numbers, page[0].page)
	}
	return numbers
}
