package textfile

import (
	"regexp"
	"strings"

	"github.com/recto-edge/recto/node/extract/decode/office"
)

var (
	heading   = regexp.MustCompile(`(?m)^(#{1,6}) +(\S.*)$`)
	tableRule = regexp.MustCompile(`(?m)^ *\|? *:?-+:? *(\| *:?-+:? *)+\|? *$`)
	// bold does not match the asterisks that mask a card number.
	bold = regexp.MustCompile(`(^|[^*\pL\d])\*\*([^*\s](?:[^*\n]*[^*\s])?)\*\*([^*]|$)`)
	// titleLine matches a first line that is a heading, and not "# of items" or a comment above a table.
	titleLine = regexp.MustCompile(`^\s*#{1,6} +[^\s\p{Ll}].*\n *\n|\n\n#{2,6} +\S`)
)

// isMarkdown reports whether text has a Markdown heading, table or bold text.
func isMarkdown(text string) bool {
	return hasMarkdownStructure(text) || bold.MatchString(text[:min(len(text), sampleBytes)])
}

// hasMarkdownStructure reports whether text has a Markdown heading or table.
func hasMarkdownStructure(text string) bool {
	text = text[:min(len(text), sampleBytes)]
	return titleLine.MatchString(text) || tableRule.MatchString(text)
}

// markdownBlocks converts headings and tables, and removes the marks of bold text. Everything else stays as it is
// written, including line breaks, list numbers, links and HTML.
func markdownBlocks(text string) (out []office.Block) {
	lines, inCode := strings.Split(text, "\n"), false
	for i := 0; i < len(lines); i++ {
		line := lines[i]
		if strings.HasPrefix(line, "```") {
			inCode = !inCode
		}
		switch m := heading.FindStringSubmatch(line); {
		case inCode:
			out = append(out, office.Plain(line)...)
		case m != nil:
			out = append(out, office.Block{Text: removeBold(m[2]), Size: float64(max(11, 18-2*len(m[1])))})
		case i+1 < len(lines) && strings.Contains(line, "|") && tableRule.MatchString(lines[i+1]):
			rows := [][]string{tableCells(line)}
			for i++; i+1 < len(lines) && strings.Contains(lines[i+1], "|"); i++ {
				rows = append(rows, tableCells(lines[i+1]))
			}
			out = append(out, table(rows))
		default:
			out = append(out, office.Plain(removeBold(line))...)
		}
	}
	return out
}

// removeBold returns line without the marks of bold text.
func removeBold(line string) string {
	if !strings.Contains(line, "**") {
		return line
	}
	// A match includes the following character, with which the next match may begin.
	return bold.ReplaceAllString(bold.ReplaceAllString(line, "$1$2$3"), "$1$2$3")
}

// tableCells splits a row of a Markdown table.
func tableCells(line string) []string {
	const escapedBar = "\x00" // text contains no NUL
	line = strings.ReplaceAll(strings.TrimSpace(removeBold(line)), `\|`, escapedBar)
	cells := strings.Split(strings.TrimSuffix(strings.TrimPrefix(line, "|"), "|"), "|")
	for i := range cells {
		cells[i] = strings.ReplaceAll(cells[i], escapedBar, "|")
	}
	return cells
}
