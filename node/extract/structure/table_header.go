package structure

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// maxHeaderRows limits the rows of a header that the file does not mark.
const maxHeaderRows = 5

// headerEvidence compares a row with the rows below it.
type headerEvidence struct {
	numericColumns int
	names          int  // cells that name a column of figures
	values         int  // cells that resemble the values below them
	isScale        bool // its figures are headings
	isEmphasised   bool
	isForm         bool // columns of labels alternate with columns of mixed values
}

func weighHeader(r Row, below []Row) (e headerEvidence) {
	below = filter(firstRows(below), func(other Row) bool { return other.isData() && !other.hasSameText(r) })
	p := newProfile(below, len(r.Cells))
	e.isEmphasised, e.numericColumns = p.isEmphasised(r), count(p.columns, columnProfile.isNumeric)
	e.isForm = p.isForm() && slices.ContainsFunc(r.Cells, func(c TableCell) bool { return value.HasDigit(c.Text) })
	e.isScale = hasFiguresAsHeadings(r, below)
	periods, isNumbered := 0, endsWithColumnNumbers(r)
	for k, cell := range r.Cells {
		column, shape := p.columns[k], cell.codeShape()
		isAlike := func(other Row) bool {
			return other.Cells[k].Text == cell.Text || shape != "" && other.Cells[k].codeShape() == shape
		}
		switch {
		case cell.isRepeated:
		case cell.content == contentPeriod && 2*column.periods < column.filled:
			periods++
		case isNumbered, cell.content == contentFigure && (e.isScale || namesUnitOrYear(cell, k, below)):
			e.names++
		case cell.content == contentFigure && k > 0 && column.texts > MinCells && column.texts == column.filled && column.codes == 0:
		case cell.isNumeric():
			e.values++
		case !cell.isText():
		case column.isNumeric():
			e.names++
		case cell.Rows < 2 && count(below, isAlike) >= max(1, min(2, len(below))):
			e.values++
		}
	}
	if periods == 1 && e.names == 0 && !e.isEmphasised && r.Cells[0].isFilled() {
		e.values++ // a quantity may look like a year
	} else {
		e.names += periods
	}
	return e
}

// namesFigures reports whether the row has words above most columns of figures, and hardly any value.
func (e headerEvidence) namesFigures() bool {
	return e.names > 3*e.values && 2*e.names >= e.numericColumns
}

// countHeaderRows returns how many of the first rows are a new header after p, whose fullest row has widest cells.
func (p *piece) countHeaderRows(rows []Row, widest int) (n int, isCertain bool) {
	for n < len(rows) && rows[n].Kind == RowHeader {
		n++
	}
	if isCertain = true; n == 0 {
		var ok bool
		if ok, isCertain = p.beginsHeader(rows[0], rows[1:], widest); !ok {
			return 0, false
		}
		n = 1
	}
	for n < min(maxHeaderRows, len(rows)-1) && continuesHeader(rows[n-1], rows[n], rows[n+1:]) {
		n++
	}
	return n, isCertain || n > 1
}

// beginsHeader reports whether r begins a header. Within a table, that takes more evidence than at its top.
func (p *piece) beginsHeader(r Row, below []Row, widest int) (ok, isCertain bool) {
	filled, isFirst := r.countFilled(), widest < 2 && len(p.header) == 0
	hasFigure := slices.ContainsFunc(r.Cells, func(c TableCell) bool { return c.content == contentFigure })
	labels := count(r.Cells, TableCell.isLabel)
	if filled < 2 || hasFigure && !isFirst || labels > 0 && 2*labels <= filled+1 && r.firstCell().isLabel() {
		return false, false
	}
	isSetApart := r.isAfterBlank || len(p.body) > 0 && p.endsWithTitle()
	if len(p.header) > 0 && isRearranged(r, p.header[len(p.header)-1]) {
		return true, true
	}
	if p.isHeaderCertain && len(p.body) > 0 && sharesHeadings(r, p.header[len(p.header)-1]) {
		return true, true
	}
	if len(p.header) > 0 && len(p.body) > 0 && !p.endsWithTitle() && isPlainEntry(r, p.header[0], p.body, below) {
		return false, false
	}
	if !isFirst && p.frame != nil && p.interruptsFigures(r, below) {
		return true, true
	}
	if !isFirst && (len(below) == 0 || !isSetApart && !r.isBold() && filled <= widest && len(p.header) > 0) {
		return false, false
	}
	e := weighHeader(r, below)
	if e.isForm && !e.isEmphasised {
		return false, false
	}
	if isFirst {
		isCertain = e.names > e.values || e.isEmphasised && (!hasFigure || e.names > 0)
		return isCertain || e.values == 0, isCertain
	}
	isFull := !slices.ContainsFunc(below[:min(2, len(below))], func(b Row) bool { return b.countFilled() > filled+1 })
	switch {
	case len(p.header) == 0 && (filled >= MinCells || isSetApart || len(p.body) < MinCells && e.names > 1):
		return e.namesFigures() || e.values == 0 && (e.isEmphasised || isSetApart && filled > widest), true
	case filled > widest && (!p.isHeaderCertain || isSetApart || e.isEmphasised):
		return e.namesFigures() || e.values == 0 && (e.isEmphasised || isSetApart && filled > widest), true
	case e.isEmphasised:
		return isFull && e.values == 0 && (e.names > 0 || isSetApart && !p.repeatsValue(r)), true
	}
	isFull = count(firstRows(below), func(b Row) bool { return b.countFilled() > filled }) == 0
	isClear := e.names > 1 || filled < widest || r.isAfterBlank && r.hasOnlyNames() && len(below) > 1
	return isSetApart && isFull && e.namesFigures() && isClear && !p.repeatsValue(r), true
}

// interruptsFigures reports whether all cells of r are capitalised names, of which several are in columns that have
// only figures above and below r.
func (p *piece) interruptsFigures(r Row, below []Row) bool {
	if len(below) < 2 || len(p.body) < 2 || r.countFilled() < len(r.Cells) || !r.hasOnlyNames() || p.repeatsValue(r) {
		return false
	}
	around := newProfile(slices.Concat(lastRows(p.body), firstRows(below)), len(r.Cells))
	return count(around.columns, func(c columnProfile) bool { return c.figures > 0 && c.figures == around.rows }) > 1
}

// repeatsValue reports whether a text of r is also in its next cell or in the last rows of p, as "sold out" may be.
func (p *piece) repeatsValue(r Row) bool {
	for k, c := range r.Cells {
		isSame := func(other Row) bool { return other.isData() && other.Cells[k].Text == c.Text }
		if c.isText() && (k > 0 && r.Cells[k-1].Text == c.Text || slices.ContainsFunc(lastRows(p.body), isSame)) {
			return true
		}
	}
	return false
}

func (p *piece) endsWithTitle() bool {
	last := p.body[len(p.body)-1]
	return !last.isDivided() && (last.isAfterBlank || last.isBold())
}

// isRearranged reports whether r has the cells of header, in any order.
func isRearranged(r, header Row) bool {
	return r.countFilled() == header.countFilled() && !slices.ContainsFunc(header.Cells, func(h TableCell) bool {
		return !slices.ContainsFunc(r.Cells, func(c TableCell) bool { return c.Text == h.Text })
	})
}

// continuesHeader reports whether r holds further headings below those of above.
func continuesHeader(above, r Row, below []Row) bool {
	e := weighHeader(r, below)
	if isCurrencySign(strings.ReplaceAll(r.Text(), " ", "")) {
		return true
	}
	if r.isAfterBlank || 3*e.values > e.names || e.isScale && above.countFilled() >= r.countFilled() {
		return false
	}
	if !r.isDivided() && r.Cells[0].isFilled() { // the heading of the first column, unless the table has groups
		return r.lines != nil && !above.Cells[0].isFilled() && r.isBold() == above.isBold() && !r.Cells[0].isLabel() &&
			count(below, Row.isDivided) == len(below)
	}
	if slices.ContainsFunc(r.Cells, func(c TableCell) bool { return c.isRepeated }) {
		return true
	}
	if !r.isDivided() {
		return r.lines != nil && e.names > 0 && r.firstCell().Columns < 2 && r.isBold() == above.isBold()
	}
	if isFirstEntry(above, r, below) {
		return false
	}
	hasGaps := above.countFilled() < r.countFilled() || !r.Cells[0].isFilled() && (r.lines != nil || e.names > 1)
	isWrapped := e.names > 1 && r.lines != nil && r.isBold() == above.isBold()
	return e.names > 0 && hasGaps || e.isEmphasised && above.isBold() || isWrapped
}

// isUpperHeading reports whether the only cell of r is a heading of some columns of header, and not a title.
func isUpperHeading(r, header Row) bool {
	isWide := r.lines != nil && 3*r.firstCell().Columns > 2*len(r.Cells) && len(r.firstCell().Words()) > len(r.Cells)
	return !isWide && !header.isAfterBlank && r.firstColumn() > 0 && (r.lines != nil || r.firstCell().Columns > 1)
}

// cutUpperHeadings removes the last row of p if it holds headings of several columns of the next header, and reports
// whether it does. Such a row is set apart from the entries above it.
func (p *piece) cutUpperHeadings(header Row) bool {
	n := len(p.body) - 1
	if n < 1 || p.frame == nil {
		return false
	}
	r := p.body[n]
	gap := header.top() - r.bottom()
	if r.Cells[0].isFilled() || count(r.Cells, TableCell.isText) < r.countFilled() || 2*r.countFilled() > header.countFilled() ||
		gap > p.frame.sheet.ems(3) || 5*gap > 4*(r.top()-p.body[n-1].bottom()) {
		return false
	}
	p.body = p.body[:n]
	return true
}

// adoptHeadings moves the last lines of above into the header of p if they are headings of its columns, and returns
// the other lines. Group headings may stand between the header and the body.
func (p *piece) adoptHeadings(above []Row) []Row {
	f, end := p.frame, len(above)
	isNear := func(r, below Row, ems float64) bool {
		return r.Page == f.page && r.lines != nil && r.bottom() < below.top() && below.top()-r.bottom() < f.sheet.ems(ems)
	}
	for below, i := p.firstRow(), end-1; len(p.header) == 0; below, i = above[i], i-1 {
		if i < max(0, end-1-maxGroupDepth) {
			return above
		}
		r, fits := f.on(f.sheet, above[i].Page).placeLines(above[i].lines)
		endsPage := r.Page == below.Page-1 && fits && r.countFilled() == len(r.Cells)
		if !endsPage && !isNear(above[i], below, 4) {
			return above
		}
		if r.isDivided() {
			if f.sheet.isLabelled(r.lines[0]) || !weighHeader(r, p.body).namesFigures() {
				return above
			}
			p.header, p.isHeaderCertain = markHeader([]Row{r}), true
			p.body, end = append(widenRows(above[i+1:], len(r.Cells)), p.body...), i
		}
	}
	for ; end > 0 && len(p.header) < maxHeaderRows && isNear(above[end-1], p.header[0], 1.8); end-- {
		r, fits := f.placeLines(above[end-1].lines)
		if !f.isUpperLine(r, fits, p.header[0]) || weighHeader(r, p.body).values > 0 {
			break
		}
		p.header = markHeader(slices.Concat([]Row{r}, p.header))
	}
	return above[:end]
}

// isUpperLine reports whether r, which is directly above header, holds headings too.
func (f *frame) isUpperLine(r Row, fits bool, header Row) bool {
	l := r.lines[0]
	isBorder := func(h doc.Box) bool { return r.bottom() < h[1] && h[1] < header.top() && 10*h.W() > 9*f.box.W() }
	isTitle := l.style().size > 1.15*header.lines[0].style().size || r.Cells[0].isFilled() && (!fits || !r.isDivided()) ||
		!r.isDivided() && !fits && value.Abs(centreX(l.box())-centreX(f.box)) < f.sheet.ems(3)
	return !isTitle && !slices.ContainsFunc(l, isLabelEnd) && !slices.ContainsFunc(f.sheet.across, isBorder) &&
		l.left() < f.box[2] && !isPageNumber(r.Text())
}

func (p *piece) firstRow() Row {
	if len(p.header) > 0 {
		return p.header[0]
	}
	return p.body[0]
}
