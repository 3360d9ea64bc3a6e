package coverage

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// This file allows for handwriting, which has wide spaces and does not keep to the edges of a column.

// isHandwritten reports whether a handwritten word is within box, on the page of l.
func (c *checker) isHandwritten(l *line, box doc.Box) bool {
	return slices.ContainsFunc(c.handwriting[l.Page], func(word doc.Box) bool {
		return layout.InColumn(word, box) && layout.Overlap(word, box) > 0.5
	})
}

// findHandwriting returns the boxes of the handwritten words of each page.
func findHandwriting(pages []doc.Page) [][]doc.Box {
	boxes := make([][]doc.Box, len(pages))
	for i := range pages {
		for _, w := range pages[i].Words {
			if w.Handwritten {
				boxes[i] = append(boxes[i], w.Box)
			}
		}
	}
	return boxes
}

// continuesHandwriting reports whether p may belong to a returned cell of l: both are close together, p is in no column
// of its own, and the cell is handwritten, or is text that p extends by hand.
func (c *checker) continuesHandwriting(b *block, l *line, p phrase) bool {
	const maxGap = 3 // in word heights
	byHand := c.isHandwritten(l, p.box)
	if c.isInUnreadColumn(p) || !byHand && b.free.overlaps(p.box) > 1 {
		return false
	}
	return slices.ContainsFunc(l.cells, func(own *cell) bool {
		if max(p.box[0]-own.box[2], own.box[0]-p.box[2]) > maxGap*p.box.H() {
			return false
		}
		if own.isFigure {
			return value.HasDigit(p.text) && c.isHandwritten(l, own.box)
		}
		return byHand || c.isHandwritten(l, own.box)
	})
}

// isUnalignedRecord reports whether l adjoins the table and has the cells of a record, although some are out of line.
// Either those cells are handwritten, or the table continues below l. Unlike hasCellsOf, it needs only two cells.
func (c *checker) isUnalignedRecord(at surroundings, l *line) bool {
	if len(l.Cells) < 2 || l.isLabelled() || l.isTotal() || !c.adjoins(at, l) {
		return false
	}
	if !value.HasDigit(l.Text) && !c.isHandwritten(l, l.Box) { // headings or labels
		return false
	}
	return slices.ContainsFunc(at.entries, func(entry *line) bool {
		hasHandwriting := false
		isAlike := slices.EqualFunc(l.Cells, entry.Cells, func(own, other layout.Span) bool {
			a, b := l.BoxOf(own), entry.BoxOf(other)
			if c.isHandwritten(l, a) || c.isHandwritten(entry, b) {
				hasHandwriting = true
				return max(a[0]-b[2], b[0]-a[2]) < 2*max(a.H(), b.H())
			}
			return layout.InColumn(a, b) && isFigure(l.TextOf(own)) == isFigure(entry.TextOf(other))
		})
		return isAlike && (hasHandwriting || at.follows && c.continuesBelow(l, entry))
	})
}

// adjoins reports whether l is between two records, directly above the first, or where the next record would be.
func (c *checker) adjoins(at surroundings, l *line) bool {
	if at.isInside || l.Index+1 == at.lines[0].Index && l.Page == at.lines[0].Page {
		return true
	}
	if !at.follows || l.Index < 2 || c.lines[l.Index-2].Page != l.Page {
		return false
	}
	above := c.lines[l.Index-1]
	return 2*l.distanceTo(above) <= 3*max(at.pitch, above.distanceTo(c.lines[l.Index-2]))
}

// continuesBelow reports whether the line below l is printed like entry.
func (c *checker) continuesBelow(l, entry *line) bool {
	if l.Index+1 == len(c.lines) {
		return false
	}
	next := c.lines[l.Index+1]
	return next.Page == l.Page && len(next.Cells) == len(entry.Cells) && !next.isTotal() && !next.isLabelled() &&
		c.fillsColumnsOf(next, entry)
}
