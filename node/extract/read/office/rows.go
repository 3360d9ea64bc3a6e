package office

import (
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// RowVisitor receives a row of a visible sheet or table that is read as data, with much higher size limits than those
// for documents. sheet numbers the sheets from 0. The row omits empty and covered cells. An error stops the reading.
type RowVisitor func(sheet int, name string, l Line) error

// Limits on sheets that are read as data.
const (
	maxDataColumns = 1000    // further columns are ignored
	maxDataCells   = 1 << 26 // with every repetition counted
	maxDataRows    = 1 << 24 // bounds row numbers and spans, so that their sums cannot overflow
)

// newValue returns the text of the paragraphs of a cell, with the parts that are struck out. A cell whose text is all
// invisible has failed, because its meaning is unknown.
func newValue(blocks []Block, hasHiddenText bool) (v Value) {
	var text strings.Builder
	for _, b := range blocks {
		if text.Len() > 0 {
			text.WriteByte(' ')
		}
		for _, r := range b.styles {
			if r.style&doc.StyleStruck != 0 {
				v.runs = append(v.runs, textRun{text.Len() + r.from, text.Len() + r.to, textFormat{style: doc.StyleStruck}})
			}
		}
		text.WriteString(b.Text)
	}
	if v.Text = text.String(); strings.TrimSpace(v.Text) == "" {
		return Value{Failed: hasHiddenText}
	}
	return v
}

// isEmpty reports whether v has neither text nor an error.
func (v Value) isEmpty() bool { return v.Text == "" && !v.Failed }

// withText returns v with another text, such as the stored value, which is struck out if any part of v is.
func (v Value) withText(text string) Value {
	if len(v.runs) > 0 {
		v.font.style = doc.StyleStruck
	}
	v.Text, v.runs = text, nil
	return v
}
