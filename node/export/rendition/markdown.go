package rendition

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/structure"
)

const maxHeadingLevel, maxListDepth = 6, 12

// formatMarkdown returns the blocks of a page in GitHub Flavored Markdown. A footnote is a paragraph, because Markdown
// would number it anew, and hide it if no text refers to it.
func formatMarkdown(blocks []structure.Block) string {
	var out strings.Builder
	var open lists
	for _, b := range blocks {
		cell, separator, text := b.Rows[0][0], "\n", ""
		if b.Kind != doc.BlockListItem {
			open = nil
		}
		switch b.Kind {
		case doc.BlockTable:
			text = formatTable(b)
		case doc.BlockHeading:
			text = strings.Repeat("#", min(max(b.Level, 1), maxHeadingLevel)) + " " + oneLine.Replace(withMarker(b, markStruck(cell, escapeInline), escapeInline))
		case doc.BlockCode:
			text = formatCode(cell.Text)
		case doc.BlockListItem:
			var follows bool
			if text, follows = open.formatItem(b); follows {
				separator = ""
			}
		default:
			text = formatLines(withMarker(b, markStruck(cell, escapeInline), escapeInline), "")
		}
		if out.Len() > 0 {
			out.WriteString(separator)
		}
		out.WriteString(text + "\n")
	}
	return out.String()
}

// formatLines returns escaped text with hard line breaks, and with indent before all lines but the first.
func formatLines(text, indent string) string {
	var lines []string
	for line := range strings.SplitSeq(text, "\n") {
		if line = strings.Trim(line, " \t"); line != "" {
			lines = append(lines, blockMarker.ReplaceAllString(line, `$1\$2$3`))
		}
	}
	return strings.Join(lines, "  \n"+indent)
}

// formatCode returns text in a fence that is longer than any run of backticks in text.
func formatCode(text string) string {
	length := 3
	for _, run := range strings.FieldsFunc(text, func(r rune) bool { return r != '`' }) {
		length = max(length, len(run)+1)
	}
	fence := strings.Repeat("`", length)
	return fence + "\n" + strings.TrimRight(text, "\n") + "\n" + fence
}

// lists holds the last item of each open list, outermost first.
type lists []listItem

type listItem struct {
	level  int
	indent string // of the item's text
	number int    // 0 for a bullet
}

var listNumber = regexp.MustCompile(`^([1-9]\d{0,7})[.)]$`)

// formatItem returns a list item, and reports whether it may follow the last item without a blank line. Markdown numbers a
// list by counting, so any other number or letter follows a bullet as text.
func (l *lists) formatItem(b structure.Block) (text string, follows bool) {
	item, previous := listItem{level: min(max(b.Level, 1), maxListDepth)}, 0
	follows = len(*l) > 0
	for len(*l) > 0 && (*l)[len(*l)-1].level >= item.level {
		previous, *l = (*l)[len(*l)-1].number, (*l)[:len(*l)-1]
	}
	indent, marker := "", "-"
	if len(*l) > 0 {
		indent = (*l)[len(*l)-1].indent
	}
	text = markStruck(b.Rows[0][0], escapeInline)
	if m := listNumber.FindStringSubmatch(b.Marker); m != nil && (previous == 0 || m[1] == strconv.Itoa(previous+1)) {
		item.number, _ = strconv.Atoi(m[1])
		marker, follows = b.Marker, follows && (previous > 0 || item.number == 1) // only a list from 1 can interrupt a paragraph
	} else if value.HasAlnum(b.Marker) || strings.ContainsAny(b.Marker, "☐☑☒") {
		text = withMarker(b, text, escapeInline)
	}
	item.indent = indent + strings.Repeat(" ", len(marker)+1)
	*l = append(*l, item)
	return indent + marker + " " + formatLines(text, item.indent), follows
}

// formatTable returns a table. Its header is empty if the table has none. The text of a merged cell is in its first row and
// column, because Markdown cannot merge cells.
func formatTable(b structure.Block) string {
	columns := len(b.Rows[0])
	rows := joinCells(b, " | ", func(c structure.Cell) string {
		return cellBreaks.Replace(strings.TrimSpace(markStruck(c, escapeInline)))
	})
	if b.HeaderRows == 0 {
		rows = slices.Insert(rows, 0, strings.Repeat(" | ", columns-1))
	}
	rows = slices.Insert(rows, 1, strings.Repeat("--- | ", columns-1)+"---")
	return "| " + strings.Join(rows, " |\n| ") + " |"
}

var (
	cellBreaks = strings.NewReplacer("\n", "<br>", "\t", " ")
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
