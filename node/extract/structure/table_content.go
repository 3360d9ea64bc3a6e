package structure

import (
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// content is the class of a cell's text.
type content uint8

const (
	contentNone        content = iota
	contentPlaceholder         // a dash or "n/a"
	contentText
	contentFigure
	contentPeriod // a year or a date, which may be a value or a heading
)

var (
	placeholder = pattern.New(`^#?\pL(?:/|\. ?)\pL\.?$`)
	period      = pattern.New(`^(?:\d\d?[-./]){0,2}(?:19|20)\d\d(?:[-/]\d{2,4}){0,2}$|^\d\d?[-./]\d\d?[-./]\d\d$`)
)

func classifyContent(text string) content {
	const maxUnit = 3 // letters
	text = value.Plain(text)
	digits, letters := value.Counts(text)
	switch {
	case text == "":
		return contentNone
	case digits == 0 && (letters == 0 || letters == 2 && placeholder.MatchString(text)):
		return contentPlaceholder
	case digits == 0:
		return contentText
	case letters == 0 && period.MatchString(text):
		return contentPeriod
	case letters == 0:
		return contentFigure
	case value.IsMonth(strings.TrimFunc(text, func(r rune) bool { return !unicode.IsLetter(r) })):
		return contentPeriod
	case letters > maxUnit:
		return contentText
	}
	if rest, _ := value.CutCurrency(text, value.Hints{}); strings.IndexFunc(rest, unicode.IsLetter) == 0 {
		return contentText // a code, such as Q1
	}
	return contentFigure
}

func newTableCell(c Cell, page int) TableCell {
	return TableCell{Cell: c, Page: page, content: classifyContent(c.Value())}
}

func (c TableCell) isFilled() bool  { return c.content != contentNone }
func (c TableCell) isText() bool    { return c.content == contentText }
func (c TableCell) isNumeric() bool { return c.content == contentFigure || c.content == contentPeriod }
func (c TableCell) isLabel() bool   { return strings.HasSuffix(c.Text, ":") }

func (c TableCell) firstWord() doc.Word {
	if len(c.Lines) == 0 {
		return doc.Word{}
	}
	return c.Lines[0][0]
}

func (c TableCell) isBold() bool { return c.firstWord().Style&doc.StyleBold != 0 }

func (c TableCell) codeShape() string { return codeShape(c.Text) }

// codeShape returns the pattern of the first word of text, such as "a-9" for "AB-120", or "" if the word has no digit.
func codeShape(text string) string {
	first, _, _ := strings.Cut(text, " ")
	if !value.HasDigit(first) {
		return ""
	}
	shape := []rune(first)
	for i, r := range shape {
		if unicode.IsLetter(r) {
			shape[i] = 'a'
		} else if unicode.IsDigit(r) {
			shape[i] = '9'
		}
	}
	return string(slices.Compact(shape))
}

// appendPart adds the rest of a wrapped cell to c.
func (c *TableCell) appendPart(part TableCell) {
	switch {
	case !part.isFilled():
		return
	case !c.isFilled():
		*c = part
		return
	case part.Page == c.Page:
		c.Lines, c.Box = slices.Concat(c.Lines, part.Lines), c.Box.Union(part.Box)
	default:
		c.rest = append(c.rest, part)
	}
	c.Struck = slices.Clip(c.Struck) // the page's block shares it
	c.appendText(part.Cell, " ")
}

func (r Row) countFilled() int { return count(r.Cells, TableCell.isFilled) }
func (r Row) isDivided() bool  { return r.countFilled() > 1 }

// firstColumn returns the first column in which r has text, or 0.
func (r Row) firstColumn() int     { return max(0, slices.IndexFunc(r.Cells, TableCell.isFilled)) }
func (r Row) firstCell() TableCell { return r.Cells[r.firstColumn()] }

func (r Row) isBold() bool { return 2*count(r.Cells, TableCell.isBold) > r.countFilled() }

// hasOnlyNames reports whether r has several cells, which are all capitalised words without digits.
func (r Row) hasOnlyNames() bool {
	isName := func(c TableCell) bool { return c.isText() && !value.HasDigit(c.Text) && !startsLowerCase(c.Text) }
	return r.isDivided() && count(r.Cells, isName) == r.countFilled()
}

func (r Row) hasSameText(other Row) bool {
	return slices.EqualFunc(r.Cells, other.Cells, func(a, b TableCell) bool { return a.Text == b.Text })
}

// columnProfile counts the kinds of cells in a column.
type columnProfile struct{ filled, texts, figures, periods, codes, capitals, bold int }

func (c columnProfile) isNumeric() bool { return c.figures+c.periods > c.texts }

// hasKeys reports whether nearly all cells are numbers, dates or codes.
func (c columnProfile) hasKeys() bool {
	return 10*(c.figures+c.periods+c.codes) > 7*(c.figures+c.periods+c.texts)
}

// profile describes the data rows that have several cells.
type profile struct {
	columns    []columnProfile
	rows, bold int
}

// sampleRows is the number of neighbouring rows with which a row is compared.
const sampleRows = 12

func firstRows(rows []Row) []Row { return rows[:min(len(rows), sampleRows)] }
func lastRows(rows []Row) []Row  { return rows[max(0, len(rows)-sampleRows):] }

func newProfile(rows []Row, width int) profile {
	p := profile{columns: make([]columnProfile, width)}
	for _, r := range rows {
		if !r.isData() || !r.isDivided() {
			continue
		}
		if p.rows++; r.isBold() {
			p.bold++
		}
		for k, cell := range r.Cells {
			p.columns[k].add(cell)
		}
	}
	return p
}

func (c *columnProfile) add(cell TableCell) {
	switch cell.content {
	case contentNone:
		return
	case contentFigure:
		c.figures++
	case contentPeriod:
		c.periods++
	case contentText:
		if c.texts++; cell.codeShape() != "" {
			c.codes++
		} else if value.InCapitals(cell.Text) {
			c.capitals++
		}
	}
	if c.filled++; cell.isBold() {
		c.bold++
	}
}

// isEmphasised reports whether r is bold, unlike most rows.
func (p profile) isEmphasised(r Row) bool { return r.isBold() && 2*p.bold <= p.rows }

// isForm reports whether the columns are pairs of labels and of values of several kinds.
func (p profile) isForm() bool {
	for k, c := range p.columns {
		if k%2 == 0 && c.texts < c.filled || k%2 == 1 && (c.texts < 2 || c.figures+c.periods == 0) {
			return false
		}
	}
	return len(p.columns)%2 == 0
}

// accepts reports whether r is filled like the rows of p.
func (p profile) accepts(r Row) bool {
	matches, conflicts := 0, 0
	for k, cell := range r.Cells {
		switch c := p.columns[k]; {
		case c.filled == 0 || !cell.isText() && !cell.isNumeric():
		case cell.content == contentPeriod && c.periods == 0 && !r.Cells[0].isFilled(): // a heading
		case cell.isText() && c.hasKeys() && k == r.firstColumn() && summaryWord.MatchString(cell.Text):
			matches++
		case c.hasKeys() && !cell.isNumeric() && cell.codeShape() == "", cell.isNumeric() && c.texts == c.filled:
			conflicts++
		default:
			matches++
		}
	}
	return matches > 1 && matches > 2*conflicts
}
