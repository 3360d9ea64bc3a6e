package structure

import (
	"slices"
	"strings"
)

// This file distinguishes a header from a data row without figures, such as "Hinge | On request | Sold out".

// sharesHeadings reports whether r has only words, of which most are the headings that header has in the same columns.
func sharesHeadings(r, header Row) bool {
	shared := 0
	for k, c := range r.Cells {
		if c.isText() && !c.isRepeated && c.Text == header.Cells[k].Text {
			shared++
		}
	}
	return shared > 1 && 2*shared > r.countFilled() && !slices.ContainsFunc(r.Cells, TableCell.isNumeric)
}

// isPlainEntry reports whether r lacks the bold type of header, and the rows above and below r are filled alike.
func isPlainEntry(r, header Row, above, below []Row) bool {
	return header.isBold() && !r.isBold() && areFilledAlike(above, below)
}

// areFilledAlike reports whether the last rows of above and the first rows of below have words and figures in the
// same columns.
func areFilledAlike(above, below []Row) bool {
	if len(above) == 0 || len(below) == 0 {
		return false
	}
	a, b := newProfile(lastRows(above), len(above[0].Cells)), newProfile(firstRows(below), len(below[0].Cells))
	return a.rows > 0 && b.rows > 0 && slices.EqualFunc(a.columns, b.columns, func(x, y columnProfile) bool {
		isSparse := 2*x.filled <= a.rows && 2*y.filled <= b.rows
		return isSparse || min(x.filled, y.filled) > 0 && x.isNumeric() == y.isNumeric()
	})
}

// isFirstEntry reports whether r is data below a header that names all its columns. Unlike a row of units, an entry
// has a name in a column of words.
func isFirstEntry(header, r Row, below []Row) bool {
	if r.isBold() || r.lines != nil && !header.isBold() && isWrappedHeader(header, r, below) {
		return false
	}
	p, hasName := newProfile(firstRows(below), len(r.Cells)), false
	for k, c := range r.Cells {
		if c.isFilled() && !header.Cells[k].isFilled() {
			return false
		}
		isName := c.isText() && !strings.ContainsAny(c.Text[:1], "([")
		hasName = hasName || isName && p.columns[k].texts > 0 && !p.columns[k].isNumeric()
	}
	return hasName
}

// isWrappedHeader reports whether the printed row r continues a header in the same type: r is nearer to the header
// than to the rows below, begins in mid-phrase, or lacks the number or code with which those rows begin.
func isWrappedHeader(header, r Row, below []Row) bool {
	isNearer := 10*(r.top()-header.bottom()) < 9*(below[0].top()-r.bottom())
	return isNearer || startsLowerCase(r.firstCell().Text) && !startsLowerCase(below[0].firstCell().Text) ||
		newProfile(firstRows(below), len(r.Cells)).lacksKey(r)
}

// mayContinue reports whether p, which begins a table, could also be further rows of d.
func (a *assembler) mayContinue(d *draft, p *piece) bool {
	first, last := p.firstRow(), d.lastRow()
	isBeside := first.Page < last.Page || first.Page == last.Page && first.firstCell().Box[1] <= last.firstCell().Box[1]
	if isBeside || classifyWording(last.firstCell().Value()) == wordingClear || !areFilledAlike(d.Rows, p.body) {
		return false
	}
	if d.Stated != (p.frame == nil) || !d.Stated && !p.frame.hasColumnsOf(d.frame) {
		return false
	}
	if len(p.header) == 0 {
		isFormLine := func(r Row) bool {
			return r.firstCell().isLabel() || classifyWording(r.firstCell().Text) == wordingClear
		}
		return len(p.columns) >= MinCells || len(p.body) >= MinCells && !slices.ContainsFunc(p.body[:MinCells], isFormLine)
	}
	hasTitle := slices.ContainsFunc(a.pending, func(r Row) bool { return !a.running.has(r) })
	isClearHeader := len(p.header) > 1 || first.isBold() && weighHeader(first, p.body).names > 0 ||
		d.Stated && !p.isWithinBlock
	return !hasTitle && !isClearHeader
}

// markSignatureLine marks a last row such as "Received by | Signature | Date" as a note. Such a row is set apart, lacks
// the number or code with which the entries begin, and has nothing in their other columns of figures.
func (d *draft) markSignatureLine() {
	n := len(d.Rows) - 1
	if d.Stated || n < 2 || !d.HasHeadings() {
		return
	}
	r, p := &d.Rows[n], newProfile(lastRows(d.Rows[:n]), len(d.Columns))
	if !r.isData() || !r.isAfterBlank || !r.hasOnlyNames() || !r.Cells[0].isText() || !p.columns[0].hasKeys() {
		return
	}
	hasFigures := false
	for k := 1; k < len(r.Cells); k++ {
		if p.columns[k].isNumeric() && r.Cells[k].isFilled() {
			return
		}
		hasFigures = hasFigures || p.columns[k].isNumeric()
	}
	if hasFigures {
		r.Kind = RowNote
	}
}
