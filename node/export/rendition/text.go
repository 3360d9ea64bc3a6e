package rendition

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/export/rendition/blocks"
	"github.com/recto-edge/recto/node/extract/ocr/ticks"
	"github.com/recto-edge/recto/node/extract/value"
)

// writeText writes d as plain text or Markdown.
func writeText(ctx context.Context, w io.Writer, f Format, d Document) error {
	format, pageBreak := formatPlain, "\f"
	if f == Markdown {
		format, pageBreak = formatMarkdown, "\n---\n\n"
	}
	out := bufio.NewWriter(w)
	for i, page := range d.Reading.Pages {
		if ctx.Err() != nil {
			return context.Cause(ctx)
		}
		var texts []string
		if len(page.Form) > 0 && len(page.Ticks) > 0 { // on other pages, parts of logos and tables pass for check boxes
			page = ticks.MergeIntoWords(doc.Reading{Pages: []doc.Page{page}}).Pages[0]
		}
		for _, b := range append(blocks.Arrange(page, d.Result), arrangeOverlays(page)...) {
			texts = append(texts, format(b)+"\n")
		}
		if i > 0 {
			fmt.Fprint(out, pageBreak)
		}
		fmt.Fprint(out, strings.Join(texts, "\n"))
	}
	return out.Flush()
}

// arrangeOverlays returns a paragraph for each stamp, watermark and annotation that is legible and not among the page's words.
func arrangeOverlays(page doc.Page) (out []blocks.Block) {
	var known strings.Builder // without spaces, because OCR and a text layer divide words differently
	for _, w := range page.Words {
		known.WriteString(w.Text)
	}
	isUnclear := func(word string) bool {
		return slices.ContainsFunc(page.Marks, func(m doc.Mark) bool { return slices.Contains(m.Unclear, word) })
	}
	for _, overlay := range page.Overlays {
		words := slices.DeleteFunc(blocks.SplitWords(overlay), isUnclear)
		if joined := strings.Join(words, ""); !strings.Contains(known.String(), joined) {
			known.WriteString(joined)
			out = append(out, blocks.Block{Lines: [][]blocks.Cell{{{{Text: strings.Join(words, " ")}}}}})
		}
	}
	return out
}

// joinCells returns the lines of b, whose cells are passed through escape and joined with separator.
func joinCells(b blocks.Block, separator string, escape func(string) string) (lines []string) {
	for _, line := range b.Lines {
		cells := make([]string, len(line))
		for i, cell := range line {
			cells[i] = escape(cell.Text())
		}
		lines = append(lines, strings.Join(cells, separator))
	}
	return lines
}

func formatPlain(b blocks.Block) string {
	return strings.Join(joinCells(b, "\t", func(s string) string { return s }), "\n")
}

func formatMarkdown(b blocks.Block) string {
	if b.Table {
		return formatTable(b)
	}
	lines := joinCells(b, "\t", escapeInline)
	if b.Heading > 0 {
		return strings.Repeat("#", b.Heading) + " " + strings.Join(lines, " ")
	}
	for i, line := range lines {
		lines[i] = blockMarker.ReplaceAllString(line, `$1\$2$3`)
	}
	return strings.Join(lines, "  \n")
}

// formatTable returns a table of GitHub Flavored Markdown. Its header is empty if the first line holds values.
func formatTable(b blocks.Block) string {
	columns := len(b.Lines[0])
	lines := joinCells(b, " | ", escapeInline)
	figures := slices.DeleteFunc(slices.Clone(b.Lines[0]), func(c blocks.Cell) bool { return !value.HasDigit(c.Text()) })
	if 3*len(figures) >= columns {
		lines = slices.Insert(lines, 0, strings.Repeat(" | ", columns-1))
	}
	lines = slices.Insert(lines, 1, strings.Repeat("--- | ", columns-1)+"---")
	return "| " + strings.Join(lines, " |\n| ") + " |"
}

var (
	// inlineMarkup matches the characters of inline markup, entities, and the starts of automatic links.
	inlineMarkup = regexp.MustCompile("(?i)[\\\\`*_\\[\\]<>|~#$@]|&#?\\w+;|www\\.|://")
	// blockMarker matches the start of a line that would be a list item, a rule, an underline or the delimiter row of a table.
	blockMarker = regexp.MustCompile(`^(?:(\d+)([.)](?:\s|$))|([-+=:](?:[-=:\s]|$)))`)
)

func escapeInline(s string) string {
	return inlineMarkup.ReplaceAllStringFunc(s, func(m string) string {
		if m[0] == '&' || m[0] == ':' {
			return `\` + m[:1] + escapeInline(m[1:])
		}
		return m[:len(m)-1] + `\` + m[len(m)-1:]
	})
}
