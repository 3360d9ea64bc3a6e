// Package celltype decides the type and the notation of a list's column from all its cells, and converts the cells to
// canonical values. It never guesses: a cell with two readings has no value unless its column, or a user, shows which
// one is meant.
package celltype

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/reflist"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// Input is a column, and what is known about it.
type Input struct {
	Cells []string
	// Numbers holds, by row, the plain decimal of each cell that a workbook stores as a number, or "". It may be nil.
	Numbers []string
	// Chosen is a user's choice for this file. Remembered is one for an earlier file, which the cells' own notation overrides.
	Chosen, Remembered reflist.Format
	// Expected is the type as which rules read the column, or "". It overrides the type that the cells suggest.
	Expected doc.FieldType
	// IsFileLost is set if the cells come from a file of unknown kind, for unknown rules. Any value then gives the column
	// its type, and no cell shows the notation of another.
	IsFileLost bool
}

// readings holds the values of a cell in the two notations of its type, or "" where the cell does not fit.
type readings [2]string

// notations names the two readings of each type that has them.
var notations = map[doc.FieldType][]reflist.Format{
	doc.Number: {reflist.DecimalPoint, reflist.DecimalComma},
	doc.Date:   {reflist.DayFirst, reflist.MonthFirst},
}

// Decide returns the type, the notation and the values of a column, and the rows whose cells are not empty but have no value.
func Decide(in Input) (column reflist.Column, unreadable []int) {
	c := &converter{Input: in, spelledDates: map[string]string{}}
	if column.Type = cmp.Or(typeOf(in.Chosen), in.Expected, typeOf(in.Remembered)); column.Type == "" {
		column.Type = c.detectType()
	}
	if column.Type == doc.Text {
		return column, nil
	}
	all := make([]readings, len(in.Cells))
	for i := range all {
		all[i] = c.read(column.Type, i)
	}
	column.Notation = c.chooseNotation(notations[column.Type], all)
	chosen := slices.Index(notations[column.Type], column.Notation)
	if column.Type == doc.Number && slices.ContainsFunc(in.Cells, isPercentage) {
		column.Type = doc.Percent
	}
	values := make([]string, len(all))
	for i, r := range all {
		switch {
		case column.Type == doc.Percent && mayBeFraction(in.Cells[i], r):
		case chosen >= 0:
			values[i] = r[chosen]
		case !r.isAmbiguous():
			values[i] = cmp.Or(r[0], r[1])
		}
		if values[i] == "" && in.Cells[i] != "" {
			unreadable = append(unreadable, i)
		}
	}
	if !slices.Equal(values, in.Cells) {
		column.Values = values
	}
	return column, unreadable
}

func (r readings) isAmbiguous() bool { return r[0] != "" && r[1] != "" && r[0] != r[1] }

// typeOf returns the type that a format implies, or "".
func typeOf(format reflist.Format) doc.FieldType {
	switch format {
	case reflist.AsText:
		return doc.Text
	case reflist.AsYesNo:
		return doc.YesNo
	case reflist.DecimalPoint, reflist.DecimalComma:
		return doc.Number
	case reflist.DayFirst, reflist.MonthFirst:
		return doc.Date
	}
	return ""
}

// converter reads the cells of one column.
type converter struct {
	Input
	spelledDates map[string]string // caches the dates that name their month
}

// read returns the readings of a row's cell as a value of type t.
func (c *converter) read(t doc.FieldType, row int) readings {
	cell := c.Cells[row]
	switch {
	case cell == "":
		return readings{}
	case t == doc.Date:
		return c.readDate(plain(cell))
	case t == doc.YesNo:
		answer := readYesNo(plain(cell))
		return readings{answer, answer}
	case c.Numbers != nil && c.Numbers[row] != "":
		return readings{c.Numbers[row], c.Numbers[row]}
	}
	return readNumber(plain(cell))
}

// plain returns a cell with ASCII digits and ordinary spaces, and without invisible characters.
func plain(cell string) string {
	if !strings.ContainsFunc(cell, func(r rune) bool { return r > unicode.MaxASCII }) {
		return cell
	}
	return strings.TrimSpace(strings.Map(func(r rune) rune {
		switch {
		case unicode.IsSpace(r):
			return ' '
		case unicode.Is(unicode.Cf, r):
			return -1
		case unicode.Is(unicode.Dash, r):
			return '-'
		}
		return r
	}, value.Plain(cell)))
}

// detectType returns the type that most cells of a sample have. A text that repeats, such as "n/a", counts once.
func (c *converter) detectType() doc.FieldType {
	const sampleSize = 500
	var filled []int
	for i, cell := range c.Cells {
		if cell != "" {
			filled = append(filled, i)
		}
	}
	types, counts, texts := []doc.FieldType{doc.Number, doc.Date, doc.YesNo}, map[doc.FieldType]int{}, map[string]bool{}
	for n := 0; n < len(filled); n += 1 + len(filled)/sampleSize {
		row := filled[n]
		if at := slices.IndexFunc(types, func(t doc.FieldType) bool { return c.read(t, row) != readings{} }); at >= 0 {
			counts[types[at]]++
		} else if hasShortYear(c.Cells[row]) {
			counts[doc.Date]++
		} else {
			texts[c.Cells[row]] = true
		}
	}
	best := slices.MaxFunc(types, func(a, b doc.FieldType) int { return counts[a] - counts[b] })
	if counts[best] == 0 || counts[best] < len(texts) && !c.IsFileLost {
		return doc.Text
	}
	return best
}

// chooseNotation returns the one of the two formats in which the column is written. It returns reflist.Ambiguous if that
// is unknown and matters, and "" if it does not matter.
func (c *converter) chooseNotation(formats []reflist.Format, all []readings) reflist.Format {
	if slices.Contains(formats, c.Chosen) {
		return c.Chosen
	}
	first := slices.ContainsFunc(all, func(r readings) bool { return r[0] != "" && r[1] == "" })
	second := slices.ContainsFunc(all, func(r readings) bool { return r[0] == "" && r[1] != "" })
	switch {
	case first && !second && !c.IsFileLost:
		return formats[0]
	case second && !first && !c.IsFileLost:
		return formats[1]
	case !slices.ContainsFunc(all, readings.isAmbiguous):
		return ""
	case !first && slices.Contains(formats, c.Remembered):
		return c.Remembered
	}
	return reflist.Ambiguous
}

// spreadsheetAnswers holds the names with which spreadsheets export their two logical values, besides TRUE and FALSE, and
// the short forms of databases.
var spreadsheetAnswers = map[string]string{
	"1": "yes", "y": "yes", "j": "yes", "wahr": "yes", "vrai": "yes", "vero": "yes", "verdadero": "yes", "waar": "yes",
	"0": "no", "n": "no", "falsch": "no", "faux": "no", "falso": "no", "onwaar": "no",
}

// readYesNo returns "yes", "no" or "".
func readYesNo(cell string) string {
	const maxBytes = 12
	if answer := spreadsheetAnswers[strings.ToLower(cell)]; answer != "" || len(cell) > maxBytes {
		return answer
	}
	if strings.ContainsFunc(cell, func(r rune) bool { return !unicode.IsLetter(r) }) {
		return ""
	}
	answer, _ := value.Canonical(doc.YesNo, cell, value.Hints{})
	return answer
}
