package coverage

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/structure"
)

// This file accounts for the left-over words of each line.

// minDistinctCells is the number of cells from which a line cannot be a labelled value.
const minDistinctCells = 3

var (
	totalLabel = locale.NewPattern(`(?i)^\W*(?:{sums}|{subtotals})\b[^0-9]{0,30}$`)
	quantity   = regexp.MustCompile(`^[-−(]?\p{Sc}?\d[\d.,' ]*\)?$`)
	year       = regexp.MustCompile(`^\(?(?:19|20)\d\d`)
)

// surroundings describes where a line without a record stands.
type surroundings struct {
	*block           // the nearest block
	entries  []*line // the nearest two lines with records, because a record may have two lines
	isInside bool    // records of the block are above and below the line
	isAbove  bool    // the line precedes the block
	follows  bool    // only white space or a page break separates the line from the table
}

func (c *checker) checkLines(blocks []*block) {
	if len(blocks) == 0 {
		return
	}
	var entries []*line
	var last *line // of the table, or nil after its end
	n := 0
	for _, l := range c.lines {
		if end := blocks[n].lastLine(); l.Index > end.Index && n+1 < len(blocks) {
			next := blocks[n+1].lines[0]
			if l.Page == next.Page && (l.Page > end.Page || next.Index-l.Index < l.Index-end.Index) {
				n++
			}
		}
		b := blocks[n]
		if l.hasRecord() {
			if last = l; len(l.Cells) > 1 {
				entries = append(entries[max(0, len(entries)-1):], l)
			}
			c.checkRecordLine(b, l)
			continue
		}
		if len(l.free) == 0 {
			continue
		}
		at := surroundings{block: b, entries: entries, isAbove: l.Index < b.lines[0].Index}
		at.isInside = !at.isAbove && l.Index < b.lastLine().Index
		at.follows = last != nil && (l.Index == last.Index+1 || l.Page == last.Page+1)
		if d := b.lines[0].Index - l.Index; d == 1 || len(entries) == 0 && at.isAbove && d <= maxNearbyLines {
			at.entries = b.lines[:min(2, len(b.lines))]
		}
		c.addNearby(at, l)
		if isRow := c.checkFreeLine(at, l); isRow && at.follows {
			last = l
		} else if at.follows && len(l.Cells) > 1 && !l.isLabelled() {
			last = nil
		}
	}
}

func (b *block) lastLine() *line { return b.lines[len(b.lines)-1] }

// checkRecordLine accounts for the words beside returned cells.
func (c *checker) checkRecordLine(b *block, l *line) {
	for _, p := range l.free {
		col := b.columnAt(p.box)
		isFilled := col != nil && slices.ContainsFunc(l.cells, func(own *cell) bool { return own.record.has(col.name) })
		switch {
		case p.at.Table != nil && !c.ownRows[rowAt(p.at)] && !p.isIn(structure.RowData): // of a table beside this one
		case len(l.cells) == 1 && strings.HasSuffix(p.text, ":"): // the label of a group
		case p.after != nil && !p.after.isFigure && value.HasLetters(p.text, 2), c.continuesHandwriting(b, l, p):
			c.addWords(l, p)
		case col == nil, isFilled && c.isInUnreadColumn(p):
			b.unread = append(b.unread, p)
		case isFilled && col.hasFigures() && !value.HasDigit(p.text): // a unit, a currency or a sign
		default:
			c.addWords(l, p)
		}
	}
}

// isInUnreadColumn reports whether p is in a printed column with a heading, from which no cell was returned.
func (c *checker) isInUnreadColumn(p phrase) bool {
	if p.at.Table == nil {
		return false
	}
	printed := &p.at.Table.Columns[p.at.Column]
	return !c.ownColumns[printed] && len(printed.Headings) > 0
}

func (c *checker) addWords(l *line, p phrase) {
	c.report.Words = append(c.report.Words, c.newFinding(l.Page, p.box, p.text))
}

// checkFreeLine accounts for a line without a record, and reports whether it is a row of the table.
func (c *checker) checkFreeLine(at surroundings, l *line) bool {
	inside := slices.DeleteFunc(slices.Clone(l.free), func(p phrase) bool {
		return at.columnAt(p.box) == nil || c.ownTables[p.at.Table] && c.isInUnreadColumn(p)
	})
	if len(inside) == 0 {
		if at.isInside {
			at.unread = append(at.unread, slices.DeleteFunc(l.free, func(p phrase) bool { return !c.ownRows[rowAt(p.at)] })...)
		}
		return false
	}
	p := inside[0]
	row, isOwn := rowAt(p.at), c.ownTables[p.at.Table]
	figures := count(inside, func(p phrase) bool { return isFigure(p.text) && at.columnAt(p.box).hasFigures() })
	inFigureColumns := count(inside, func(p phrase) bool { return at.columnAt(p.box).hasFigures() })
	isData := isOwn && p.isIn(structure.RowData)
	isLikeRecord := slices.ContainsFunc(at.entries, l.hasCellsOf) || c.isUnalignedRecord(at, l)
	list := &c.report.Rows
	switch {
	case p.isIn(structure.RowTotal) && c.isRecordNamedTotal(at, l):
	case c.reported[row], p.isIn(structure.RowTotal), c.isExcluded(p.at), len(l.cells) > 0 && figures == 0:
		return false
	case p.isIn(structure.RowHeader):
		if !isOwn || !isLikeRecord || l.Index+1 != at.lines[0].Index || !c.isRecordInHeader(l, inside) {
			return false
		}
	case l.isTotal() && !(isData && isLikeRecord), figures == 0 && 2*count(inside, c.isLabel) > len(inside):
		return false
	case isData && c.ownRows[row] && isLikeRecord && figures > 0 && len(inside) >= len(at.columns):
		row = nil // rulings enclose several records
	case isData && c.ownRows[row], c.isWrappedText(at.block, l), c.isEmptyRecord(at.block, l):
		c.addWords(l, p)
		return true
	case isLikeRecord && !c.hasHeadings && at.isAbove && p.isIn(structure.RowData) && !c.otherTables[p.at.Table]:
		// The header has formed a table with the first record alone.
	case row != nil && !isOwn && (p.at.Table.HasHeadings() || p.at.Table.Stated || c.otherTables[p.at.Table]):
		return false // see checkSimilarTables
	case isLikeRecord && (isData || !l.hasColonLabel() && (row == nil || at.isInside || p.isIn(structure.RowData))):
	case isData && figures >= minDistinctCells && !l.hasField && !strings.HasSuffix(p.text, ":"):
	case l.isLabelled() || row != nil && !p.isIn(structure.RowData):
		return false
	case at.isAbove && inFigureColumns > 0 && 2*figures <= inFigureColumns: // a further line of headings
		return false
	case isData && len(inside) >= max(minDistinctCells, len(at.columns)):
	case figures > 0 && (isData || at.isInside && len(inside) > 1):
		if len(l.Cells) == 1 && len(at.columns) > 1 {
			list = &c.report.Words
		}
	case isData && (at.isInside || !slices.ContainsFunc(at.columns, (*column).hasFigures)):
		if len(inside) == 1 && !l.hasEmptyCell() {
			list = &c.report.Words
		}
	case !at.follows || !slices.ContainsFunc(at.entries, func(e *line) bool { return c.fillsColumnsOf(l, e) }):
		return false
	case !slices.ContainsFunc(at.entries, func(e *line) bool { return len(e.Cells) == len(l.Cells) }):
		list = &c.report.Skipped // a row with fewer cells may be a total
	}
	lines := []*line{l}
	if row != nil {
		lines, c.reported[row] = c.linesOf[row], true
	}
	*list = append(*list, c.newLineFinding(at.block, l, lines))
	return true
}

func (l *line) isTotal() bool {
	return locale.Has("carried over", l.Text) || slices.ContainsFunc(l.free, func(p phrase) bool {
		return totalLabel.MatchString(p.text)
	})
}

// hasEmptyCell reports whether l prints a mark for no value, such as a dash or "n/a".
func (l *line) hasEmptyCell() bool {
	return slices.ContainsFunc(l.Cells, func(s layout.Span) bool {
		return !value.HasAlnum(l.TextOf(s)) || locale.Is("empty cells", l.TextOf(s))
	})
}

func (l *line) hasColonLabel() bool {
	return slices.ContainsFunc(l.Tokens, func(t layout.Token) bool { return strings.HasSuffix(t.Text, ":") })
}

// isLabelled reports whether l has a labelled value.
func (l *line) isLabelled() bool { return l.hasField || l.hasColonLabel() }

// hasCellsOf reports whether l has figures and words in the same columns as entry, and too many to do so by chance.
func (l *line) hasCellsOf(entry *line) bool {
	isSame := func(a, b layout.Span) bool {
		return layout.InColumn(l.BoxOf(a), entry.BoxOf(b)) && isFigure(l.TextOf(a)) == isFigure(entry.TextOf(b))
	}
	return len(l.Cells) >= minDistinctCells && value.HasDigit(l.Text) && slices.EqualFunc(l.Cells, entry.Cells, isSame)
}

// fillsColumnsOf reports whether l has a figure, and each of its cells shares an edge with a like cell of entry.
func (c *checker) fillsColumnsOf(l, entry *line) bool {
	isAligned := func(own layout.Span) bool {
		return slices.ContainsFunc(entry.Cells, func(other layout.Span) bool {
			a, b := l.BoxOf(own), entry.BoxOf(other)
			return min(value.Abs(a[0]-b[0]), value.Abs(a[2]-b[2])) < c.text.Heights[l.Page] &&
				isFigure(l.TextOf(own)) == isFigure(entry.TextOf(other))
		})
	}
	hasFigure := slices.ContainsFunc(l.free, func(p phrase) bool { return isFigure(p.text) })
	return len(l.Cells) > 1 && hasFigure && count(l.Cells, isAligned) == len(l.Cells)
}

// isRecordInHeader reports whether the phrases of the last line of a header are data: most are quantities, rather than
// years, column numbers or the names of columns.
func (c *checker) isRecordInHeader(l *line, phrases []phrase) bool {
	quantities, steps, previous := 0, 0, 0
	for _, p := range phrases {
		if quantity.MatchString(p.text) && !year.MatchString(p.text) && !c.isLabel(p) {
			n, _ := strconv.Atoi(value.Squash(p.text)) // a number that overflows is no column number
			if quantities++; n > previous && n <= 2*len(l.Cells) {
				steps++
			}
			previous = n
		}
	}
	header := phrases[0].at.Table.Rows[0]
	isFirst := header.Page == l.Page && l.Box[1] < header.Box[1]+c.text.Heights[l.Page]/2
	return !isFirst && 2*quantities >= len(phrases) && steps < quantities
}

// isWrappedText reports whether l continues a text cell on the line above: it begins at the same edge, stays within
// the column, and is clearly closer to that line than records are to each other.
func (c *checker) isWrappedText(b *block, l *line) bool {
	if l.Index == 0 || len(l.Cells) > 1 || l.hasField {
		return false
	}
	above, height := c.lines[l.Index-1], c.text.Heights[l.Page]
	isClose := above.Page == l.Page && l.Box[1]-above.Box[3] < min(height, b.gap-height/3)
	return isClose && count(b.columns, func(col *column) bool { return col.overlaps(l.Box) > 0 }) == 1 &&
		slices.ContainsFunc(above.cells, func(own *cell) bool {
			return !own.isFigure && !own.isShared && value.Abs(own.box[0]-l.Box[0]) < height
		})
}

// isLabel reports whether p is the name, the title or a label of a requested column.
func (c *checker) isLabel(p phrase) bool { return c.labels[value.Squash(p.text)] }

func labelsOf(spec doc.FieldSpec) map[string]bool {
	labels := map[string]bool{}
	for _, col := range spec.Columns {
		for _, label := range append([]string{col.Name, col.Title}, col.Labels...) {
			if form := value.Squash(label); form != "" && !strings.HasPrefix(label, "!") {
				labels[form] = true
			}
		}
	}
	return labels
}

// isExcluded reports whether the title or a group heading above at has a negative label, such as "to follow".
func (c *checker) isExcluded(at structure.Position) bool {
	return at.Table != nil && slices.ContainsFunc(c.spec.Labels, func(label string) bool {
		form := value.Squash(label)
		isIn := func(text string) bool { return strings.Contains(value.Squash(text), form) }
		return strings.HasPrefix(label, "!") && form != "" && (isIn(at.Table.Title) ||
			slices.ContainsFunc(rowAt(at).Groups, func(g structure.TableCell) bool { return isIn(g.Text) }))
	})
}
