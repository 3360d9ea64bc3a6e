package rendition

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/read/ocr/ticks"
	"github.com/recto-edge/recto/node/extract/structure"
)

// writeText writes d as plain text or Markdown.
func writeText(ctx context.Context, w io.Writer, f Format, d Document) error {
	format, pageBreak := formatPlain, "\f"
	if f == Markdown {
		format, pageBreak = formatMarkdown, "\n---\n\n"
	}
	out := bufio.NewWriter(w)
	joiner := structure.Joiner{InfersTables: f == Markdown}
	// pending holds the blocks that joiner may still extend: for each page break, those of the pages up to the next one.
	var pending [][][]structure.Block
	flush := func() {
		for i, pages := range pending {
			fmt.Fprint(out, strings.Repeat(pageBreak, min(i, 1)), format(slices.Concat(pages...)))
		}
		pending = nil
	}
	endsWithListItem := false
	for i, page := range d.Reading.Pages {
		if ctx.Err() != nil {
			return context.Cause(ctx)
		}
		if len(page.Form) > 0 && len(page.Ticks) > 0 { // on other pages, parts of logos and tables pass for check boxes
			page = ticks.MergeIntoWords(doc.Reading{Pages: []doc.Page{page}}).Pages[0]
		}
		blocks, joined := joiner.Add(append(structure.Arrange(page, d.Result), arrangeOverlays(page)...))
		switch {
		case len(page.Blocks) > 0 && (joined || endsWithListItem && page.Blocks[0].Kind == doc.BlockListItem): // the file has no page break here
			pending[len(pending)-1] = append(pending[len(pending)-1], blocks)
		case i > 0 && !joined:
			flush()
			fmt.Fprint(out, pageBreak)
			fallthrough
		default:
			pending = append(pending, [][]structure.Block{blocks})
		}
		endsWithListItem = len(page.Blocks) > 0 && page.Blocks[len(page.Blocks)-1].Kind == doc.BlockListItem
	}
	flush()
	return out.Flush()
}

// arrangeOverlays returns a paragraph for each stamp, watermark and annotation that has a legible word that is not on the page.
func arrangeOverlays(page doc.Page) (out []structure.Block) {
	var known strings.Builder // without spaces, because OCR and a text layer divide words differently
	for _, w := range page.Words {
		known.WriteString(w.Text)
	}
	isUnclear := func(word string) bool {
		return slices.ContainsFunc(page.Marks, func(m doc.Mark) bool { return slices.Contains(m.Unclear, word) })
	}
	for _, overlay := range page.Overlays {
		words := slices.DeleteFunc(structure.SplitWords(overlay), isUnclear)
		if slices.ContainsFunc(words, func(w string) bool { return !strings.Contains(known.String(), w) }) {
			known.WriteString(strings.Join(words, ""))
			out = append(out, structure.NewParagraph(strings.Join(words, " ")))
		}
	}
	return out
}

// markStruck returns the text of c, passed through escape, with two tildes before and after each struck-out part.
func markStruck(c structure.Cell, escape func(string) string) string {
	var b strings.Builder
	at := 0
	for _, r := range c.Struck {
		b.WriteString(escape(c.Text[at:r[0]]) + "~~" + escape(c.Text[r[0]:r[1]]) + "~~")
		at = r[1]
	}
	return b.String() + escape(c.Text[at:])
}

// joinCells returns the rows of a table, whose cells are passed through format and joined with separator.
func joinCells(b structure.Block, separator string, format func(structure.Cell) string) (rows []string) {
	for _, row := range b.Rows {
		cells := make([]string, len(row))
		for i, cell := range row {
			cells[i] = format(cell)
		}
		rows = append(rows, strings.Join(cells, separator))
	}
	return rows
}

// withMarker returns text after the marker of b, which is raised if b is a footnote.
func withMarker(b structure.Block, text string, escape func(string) string) string {
	switch {
	case b.Marker == "":
		return text
	case b.Kind == doc.BlockFootnote:
		return escape(layout.Superscript(b.Marker)) + " " + text
	}
	return escape(b.Marker) + " " + text
}

func unchanged(s string) string { return s }

// oneLine replaces the line feeds and tabs of a cell's text.
var oneLine = strings.NewReplacer("\n", " ", "\t", " ")

// formatPlain returns the blocks of a page as plain text.
func formatPlain(blocks []structure.Block) string {
	var out strings.Builder
	for i, b := range blocks {
		if i > 0 && (b.Kind != doc.BlockListItem || blocks[i-1].Kind != doc.BlockListItem) {
			out.WriteString("\n")
		}
		switch text := withMarker(b, markStruck(b.Rows[0][0], unchanged), unchanged); b.Kind {
		case doc.BlockTable:
			out.WriteString(strings.Join(joinCells(b, "\t", func(c structure.Cell) string { return markStruck(c, oneLine.Replace) }), "\n"))
		case doc.BlockListItem:
			indent := strings.Repeat("  ", min(max(b.Level, 1), maxListDepth)-1)
			out.WriteString(indent + strings.ReplaceAll(text, "\n", "\n  "+indent))
		default:
			out.WriteString(strings.TrimRight(text, "\n"))
		}
		out.WriteString("\n")
	}
	return out.String()
}
