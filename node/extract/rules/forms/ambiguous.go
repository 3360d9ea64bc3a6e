package forms

import (
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/structure"
)

// This file finds values that have a second reading only because of their field or their column.

var (
	dashForCents = regexp.MustCompile(`\d[.,][-–—]{1,2}\D*$`)
	dashForUnits = regexp.MustCompile(`^\D*[-–—][.,]\d\d\D*$`)
	bracketed    = regexp.MustCompile(`^\( ?\d*[.,]\d+ ?%?\)\**$`)
	dittoMark    = regexp.MustCompile(`^[-–— ]*(?:["“”„″〃»]|''|’’|,,)[-–— ]*$`)
)

// ColumnStyles records how the columns of a table print their numbers, by column name.
type ColumnStyles struct {
	hasDash   map[string]bool // for zero cents, as in "875.–"
	hasPlain  map[string]bool // a cell is not a fraction in brackets
	bracketed map[string]int
}

// FindColumnStyles returns the styles of the columns of rows.
func FindColumnStyles(rows [][]doc.Field) ColumnStyles {
	s := ColumnStyles{map[string]bool{}, map[string]bool{}, map[string]int{}}
	for _, row := range rows {
		for _, cell := range row {
			if cell.Type != doc.Text && strings.ContainsAny(cell.Raw, "-–—") && dashForCents.MatchString(cell.Raw) {
				s.hasDash[cell.Name] = true
			}
			if isBracketedFraction(cell) {
				s.bracketed[cell.Name]++
			} else {
				s.hasPlain[cell.Name] = true
			}
		}
	}
	return s
}

func isBracketedFraction(cell doc.Field) bool {
	return (cell.Type == doc.Number || cell.Type == doc.Percent) && strings.Contains(cell.Value, ".") && bracketed.MatchString(cell.Raw)
}

// HasOpenSign reports whether cell is negative because of a dash that may stand for zero, as in "–.50".
func (s ColumnStyles) HasOpenSign(cell doc.Field) bool {
	return s.hasDash[cell.Name] && strings.HasPrefix(cell.Value, "-") && dashForUnits.MatchString(cell.Raw)
}

// MayBeStatistic reports whether the brackets of cell may mark a standard error or a share instead of a negative
// number: its whole column, or its whole row, consists of fractions in brackets.
func (s ColumnStyles) MayBeStatistic(cell doc.Field, row []doc.Field) bool {
	return isBracketedFraction(cell) && s.bracketed[cell.Name] > 1 &&
		(!s.hasPlain[cell.Name] || count(row, isBracketedFraction) == len(row))
}

// IsDittoMark reports whether cell has only a mark that may repeat the cell above, but may also mean inches or no value.
func IsDittoMark(cell doc.Field) bool { return dittoMark.MatchString(cell.Raw) }

// spansFigureColumns reports whether cell, which begins in the first of columns, is a figure that is merged over
// several requested columns. The figure may then apply to each column, or be their sum.
func spansFigureColumns(spec doc.FieldSpec, columns []column, cell structure.TableCell) bool {
	hasFigures := func(c column) bool { return c.spec >= 0 && holdsFigures(spec.Columns[c.spec]) }
	return hasFigures(columns[0]) && count(columns[:min(cell.Columns, len(columns))], hasFigures) > 1
}

// HasOpenCentury reports whether f is a date of birth in this century whose year is printed with only two digits.
func HasOpenCentury(f doc.Field) bool {
	year, _, _ := strings.Cut(f.Value, "-")
	if f.Type != doc.Date || year < "2000" || strings.Contains(f.Raw, year) {
		return false
	}
	birth := synonymGroups("birth")
	return slices.ContainsFunc(normalisedWords(f.Name), func(word string) bool {
		for end := len(word); end >= minCompoundPartLen; end-- { // "birthdate" and "Geburtsdatum"
			if slices.Equal(synonymIndex()[word[:end]].groups, birth) {
				return true
			}
		}
		return isInitialism(word, "Date of birth")
	})
}
