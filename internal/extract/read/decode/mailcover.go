package decode

import (
	"strings"

	"github.com/recto-edge/recto/internal/extract/read/office"
)

// maxCoveringText limits Part.CoveringText, in bytes.
const maxCoveringText = 16 << 10

// CoveringTextOmitted stands in a covering text for the lines that it lacks.
const CoveringTextOmitted = "[…]"

// addCoveringText puts the subject and the body of m before the covering text of each of parts, which were attached to m.
func (m *letter) addCoveringText(parts []Part) {
	body, err := m.document()
	lines := appendLines([]string{decoded(m.header.Get("Subject"))}, body.Blocks)
	if len(body.Blocks) == 0 {
		lines = append(lines, string(m.plain))
	}
	if err != nil {
		lines = append(lines, CoveringTextOmitted)
	}
	text := limitCoveringText(strings.Join(lines, "\n"))
	for i, p := range parts {
		parts[i].CoveringText = JoinCoveringTexts(text, p.CoveringText)
	}
}

// JoinCoveringTexts returns the covering text of a file in a container that has a covering text of its own.
func JoinCoveringTexts(outer, inner string) string { return limitCoveringText(outer + "\n" + inner) }

func limitCoveringText(text string) string {
	if text = strings.TrimSpace(text); len(text) > maxCoveringText {
		text = text[:maxCoveringText-len(CoveringTextOmitted)-1] + "\n" + CoveringTextOmitted
	}
	return strings.ReplaceAll(strings.ToValidUTF8(text, ""), "\x00", "")
}

// appendLines appends the text of each of blocks, and of the blocks in their cells.
func appendLines(lines []string, blocks []office.Block) []string {
	for _, b := range blocks {
		if text := strings.TrimSpace(b.Text); text != "" {
			lines = append(lines, text)
		}
		for _, row := range b.Rows {
			for _, cell := range row {
				lines = appendLines(lines, cell.Blocks)
			}
		}
	}
	return lines
}
