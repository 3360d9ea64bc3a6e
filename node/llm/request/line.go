package request

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/direction"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/structure"
	"github.com/recto-edge/recto/node/llm/prompt"
	"github.com/recto-edge/recto/node/llm/redact"
)

// line is a row of a document as a model receives it.
type line struct {
	row  *layout.Row
	page int // the page's number
	text string
	load load

	tableRow      *tableRow // nil outside tables
	beginsDataRow bool

	onImage   bool // the page is sent as an image, and so is never divided
	isCropped bool // the line is also sent as an image
}

// pageNumber returns the number of the page with the given index.
func (r *reader) pageNumber(page int) int { return cmp.Or(r.Finder.Text().Pages[page].Number, page+1) }

// render returns the lines for the rows that have text.
func (r *reader) render(rows []*layout.Row) (lines []line) {
	var aligned map[*layout.Row][]layout.Span
	if r.mask == nil && !r.out.Excerpt && (r.Type.Schema != nil || slices.ContainsFunc(r.Fields, isTable)) {
		a := structure.Align(r.Finder.Text())
		aligned, r.hasIrregularTable = a.Cells, a.IsIrregular
	}
	isRightToLeft := map[int]bool{}
	for _, rw := range rows {
		var cells []string
		if r.mask != nil {
			cells = strings.Split(r.redactRow(rw), prompt.CellSeparator)
		} else if spans, ok := aligned[rw]; ok {
			cells = r.plainCells(rw, spans)
		} else {
			cells = r.plainCells(rw, rw.Cells)
		}
		if _, known := isRightToLeft[rw.Page]; !known {
			isRightToLeft[rw.Page] = direction.IsRightToLeft(r.Finder.Text().Pages[rw.Page].Words)
		}
		if isRightToLeft[rw.Page] {
			slices.Reverse(cells)
		}
		text := strings.Join(cells, prompt.CellSeparator)
		if runes := []rune(text); r.out.Excerpt && len(runes) > maxExcerptRunes {
			text = string(runes[:maxExcerptRunes])
		}
		if strings.HasPrefix(text, "--- ") {
			text = " " + text // not a heading of the prompt
		}
		l := line{row: rw, page: r.pageNumber(rw.Page), text: text, load: load{bytes: len(text) + 1, lines: 1}}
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
		text := r.printedText(rw, p.Span)
		if p.kind != "" {
			text = r.redactor.Redact(p.kind, text)
		}
		if p.From > 0 && rw.Tokens[p.From].Cell != rw.Tokens[p.From-1].Cell {
			text = prompt.CellSeparator + text
		} else if p.From > 0 && !r.continuesWord(rw, p.From) {
			text = " " + text
		}
		if r.out.Excerpt && b.Len()+len(text) > maxExcerptRunes {
			break // never cut a placeholder in half
		}
		b.WriteString(text)
	}
	return b.String()
}

// plainCells returns the text of the given cells of a row.
func (r *reader) plainCells(rw *layout.Row, spans []layout.Span) []string {
	cells := make([]string, len(spans))
	for i, cell := range spans {
		cells[i] = r.printedText(rw, cell)
	}
	return cells
}

// printedText returns the tokens of a span as the page prints them. Package layout divides a word after a colon or an
// equals sign to find labels, and its spaces would change an identifier such as 3C:A9:F4.
func (r *reader) printedText(rw *layout.Row, span layout.Span) string {
	var b strings.Builder
	for i := span.From; i < span.To; i++ {
		if i > span.From && !rw.Tokens[i].Attached && !r.continuesWord(rw, i) {
			b.WriteByte(' ')
		}
		b.WriteString(rw.Tokens[i].Text)
	}
	return redact.Clean(b.String())
}

// continuesWord reports whether token i of rw and the one before it are parts of one word of the page.
func (r *reader) continuesWord(rw *layout.Row, i int) bool {
	a, b := rw.Tokens[i-1], rw.Tokens[i]
	if a.Box[2] != b.Box[0] || a.Box[1] != b.Box[1] || a.Box[3] != b.Box[3] {
		return false
	}
	both := a.Box.Union(b.Box)
	return slices.ContainsFunc(r.Finder.Text().Pages[rw.Page].Words, func(w doc.Word) bool {
		return w.Box.Overlaps(both) && strings.Contains(w.Text, a.Text+b.Text)
	})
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
