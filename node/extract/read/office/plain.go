package office

import (
	"strings"
	"unicode/utf8"
)

// fixedSize is the font size of monospaced text, in points.
const fixedSize = 9

// Plain converts plain text to monospaced blocks, one per line, which preserves columns aligned with spaces.
func Plain(s string) []Block {
	if len(s) > maxText {
		return []Block{overLimit(errText)}
	}
	s = strings.ReplaceAll(strings.ReplaceAll(s, "\r\n", "\n"), "\u00a0", " ")
	var out []Block
	for line := range strings.SplitSeq(s, "\n") {
		for i, piece := range strings.Split(line, "\f") {
			if i > 0 {
				out = append(out, pageBreak())
			}
			out = append(out, Block{Text: expandTabs(strings.TrimRight(piece, " \t\r")), Fixed: true, Size: fixedSize})
		}
	}
	return out
}

// expandTabs replaces tabs with spaces, with a tab stop every eight columns.
func expandTabs(line string) string {
	pieces := strings.Split(line, "\t")
	for i, p := range pieces[:len(pieces)-1] {
		pieces[i] += strings.Repeat(" ", fixedTab-utf8.RuneCountInString(p)%fixedTab)
	}
	return strings.Join(pieces, "")
}
