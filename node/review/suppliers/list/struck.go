package list

import (
	"strings"

	"github.com/recto-edge/recto/node/extract/core/value"
)

// struckCell is the text of a cell that is struck out in whole or in part.
type struckCell struct {
	kept   string // the text that is not struck out
	struck string // the struck passages, separated by semicolons
}

// isWhole reports whether all the text of a cell is struck out. It is false for the zero value.
func (c struckCell) isWhole() bool {
	return c.struck != "" && !strings.ContainsFunc(c.kept, value.IsAlnum)
}

// cellText collects the parts of a cell's text. The zero value is empty.
type cellText struct {
	all, kept, struck []byte
	inPassage         bool // the last part was struck out
}

// write appends a part.
func (c *cellText) write(text string, isStruck bool) {
	c.all = append(c.all, text...)
	switch {
	case !isStruck:
		c.kept, c.inPassage = append(c.kept, text...), c.inPassage && strings.TrimSpace(text) == ""
	case c.inPassage || len(c.struck) == 0:
		c.struck, c.inPassage = append(c.struck, text...), true
	default:
		c.struck, c.inPassage = append(append(c.struck, ';'), text...), true
	}
}

// String returns the whole text, normalised.
func (c *cellText) String() string { return normaliseCell(string(c.all)) }

// withText returns a cell with another text, such as the stored value, which is struck out if any part of c is.
func (c *cellText) withText(text string) *cellText {
	other := &cellText{}
	other.write(text, len(c.struck) > 0)
	return other
}

// setText is like setCell, and records what is struck out.
func (r *row) setText(column int, text *cellText) {
	r.setCell(column, text.String())
	if struck := normaliseCell(string(text.struck)); struck != "" && column < maxColumns {
		if r.struck == nil {
			r.struck = map[int]struckCell{}
		}
		r.struck[column] = struckCell{normaliseCell(string(text.kept)), struck}
	}
}
