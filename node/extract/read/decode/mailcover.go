package decode

import (
	"context"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/read/office"
)

// maxCoveringText limits Part.CoveringText, in bytes.
const maxCoveringText = 16 << 10

// CoveringTextOmitted stands in a covering text for the lines that it lacks.
const CoveringTextOmitted = "[…]"

// addCoveringText puts the subject and the body of m before the covering text of each of parts, which were attached to m.
func (m *letter) addCoveringText(parts []Part) {
	text := m.coveringText()
	for i, p := range parts {
		parts[i].CoveringText = JoinCoveringTexts(text, p.CoveringText)
	}
}

// coveringText returns the subject and the body of m.
func (m *letter) coveringText() string {
	body, err := m.document()
	lines := appendLines([]string{decoded(m.header.Get("Subject"))}, body.Blocks)
	if len(body.Blocks) == 0 {
		lines = append(lines, string(m.plain))
	}
	if err != nil {
		lines = append(lines, CoveringTextOmitted)
	}
	return limitCoveringText(strings.Join(lines, "\n"))
}

// Messages describes the emails in a file.
type Messages struct {
	Text   string // their subjects and bodies, limited like a covering text; empty if there is none
	HasPDF bool   // the file contains a PDF
}

// ReadMessages describes the emails in a file of any kind. It renders no page.
func ReadMessages(ctx context.Context, in Input) (Messages, error) {
	u, err := scanUnread(ctx, in, Limits{})
	if err != nil {
		u.messages = JoinCoveringTexts(u.messages, CoveringTextOmitted)
	}
	return Messages{Text: u.messages, HasPDF: slices.ContainsFunc(u.parts, func(p Part) bool { return p.Kind == KindPDF })}, context.Cause(ctx)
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
