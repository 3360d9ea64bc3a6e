package structure

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// This file recognises figures in a header: the numbers of the columns, and headings such as age groups.

var (
	// columnNumber captures the digits or the letter of "3", "(3)", "(c)" or "3=1+2".
	columnNumber = pattern.New(`^(?:[(\[]?(\d\d?)[)\].]?|[(\[]([a-zA-Z])[)\]])(?: ?\(?=.+| ?\(.+[-+x×*/].+\))?$`)
	// unitOrYear matches "(1000 ha)", "$'000" and "2019 %".
	unitOrYear  = pattern.New(`^\(10+ ?\pL+\.?\)$|^[^\d.,]+000\D*$|^(?:19|20)\d\d(?:[-–/]\d{2,4})? ?[^\d.,\s]\D*$`)
	numberRange = pattern.New(`^\d[\d.,]* ?(?:[-–—]|\pL{1,3}) ?\d[\d.,]*\D{0,5}$`)
)

// areColumnNumbers reports whether texts count the columns of a table. Only numbers in brackets may leave out the first
// column. The count may jump once, as it does where a wide table continues.
func areColumnNumbers(texts []string, hasFirstColumn bool) bool {
	previous, jumps := -1, 0
	for i, text := range texts {
		m := columnNumber.FindStringSubmatch(text)
		if m == nil || !hasFirstColumn && !isBracketed(text) {
			return false
		}
		n := value.Int(m[1])
		if m[2] != "" {
			n = int(strings.ToLower(m[2])[0]-'a') + 1
		}
		if n <= previous {
			return false
		}
		if i == 0 && n > 1 || i > 0 && n > previous+1 {
			jumps++
		}
		previous = n
	}
	return jumps < 2 && len(texts) >= MinCells+jumps
}

func isBracketed(text string) bool { return strings.IndexAny(text, "([") == 0 }

// numbersColumns reports whether r holds the numbers of the columns, and cannot be an entry like the rows below it.
func numbersColumns(r Row, below []Row) bool {
	var texts []string
	isUnlike := false
	for k, c := range r.Cells {
		if c.isFilled() && !c.isRepeated {
			texts, isUnlike = append(texts, c.Value()), isUnlike || differsFromColumn(c, k, below)
		}
	}
	return isUnlike && 3*len(texts) > 2*len(r.Cells) && areColumnNumbers(texts, r.Cells[0].isFilled())
}

// differsFromColumn reports whether column k of below has values, of which none has the shape and about the length of c.
func differsFromColumn(c TableCell, k int, below []Row) bool {
	below = filter(firstRows(below), func(r Row) bool { return r.Cells[k].isFilled() })
	return len(below) > 0 && !slices.ContainsFunc(below, func(r Row) bool {
		return value.Abs(len(r.Cells[k].Text)-len(c.Text)) < 2 && r.Cells[k].codeShape() == c.codeShape()
	})
}

// endsWithColumnNumbers reports whether r has several printed lines, of which the last numbers all columns.
func endsWithColumnNumbers(r Row) bool {
	n := len(r.lines) - 1
	return n > 0 && len(r.lines[n]) == len(r.Cells) && areColumnNumbers(strings.Fields(r.lines[n].text()), true)
}

// namesUnitOrYear reports whether the figure c heads column k of below, whose values are bare numbers.
func namesUnitOrYear(c TableCell, k int, below []Row) bool {
	unit := func(text string) string { return strings.Trim(text, "0123456789.,- ") }
	return len(below) > 1 && unitOrYear.MatchString(c.Text) &&
		!slices.ContainsFunc(below, func(r Row) bool { return unit(r.Cells[k].Text) != "" && r.Cells[k].isNumeric() })
}

// markColumnNumbers makes a header row of the column numbers at the top of d, and of their repetitions.
func (d *draft) markColumnNumbers() {
	first := slices.IndexFunc(d.Rows, func(r Row) bool { return r.isData() && r.isDivided() })
	for i, numbers := range d.Rows[:first+1] {
		if !d.HasHeadings() || !numbersColumns(numbers, d.Rows[i+1:]) {
			continue
		}
		for n, r := range d.Rows {
			if r.hasSameText(numbers) {
				d.Rows[n].Kind = RowHeader
			}
		}
		return
	}
}

// hasFiguresAsHeadings reports whether the figures of r form a scale, such as "0-14, 15-64, 65+" or "7, 8, 9", and
// differ from the values below them.
func hasFiguresAsHeadings(r Row, below []Row) bool {
	figures, ranges, steps := 0, 0, 0
	for k, c := range r.Cells {
		if c.content != contentFigure {
			continue
		}
		if k == 0 || !differsFromColumn(c, k, below) {
			return false
		}
		left := r.Cells[k-1].Text
		if figures++; numberRange.MatchString(c.Text) {
			ranges++
		} else if left != "" && value.DigitsOnly(left+c.Text) && value.Int(c.Text) == value.Int(left)+1 {
			steps++
		}
	}
	return len(below) > 1 && (ranges > 1 && ranges >= figures-2 || steps > 1 && steps == figures-1)
}
