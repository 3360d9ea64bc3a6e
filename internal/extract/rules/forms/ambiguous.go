package forms

import (
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// This file finds values that have a second reading only because of their field or their column.

var (
	dashForCents = regexp.MustCompile(`\d[.,][-–—]{1,2}\D*$`)
	dashForUnits = regexp.MustCompile(`^\D*[-–—][.,]\d\d\D*$`)
)

// FindDashedColumns returns the names of the columns of rows that print a dash for zero cents, as in "875.–".
func FindDashedColumns(rows [][]doc.Field) map[string]bool {
	names := map[string]bool{}
	for _, row := range rows {
		for _, cell := range row {
			if cell.Type != doc.Text && strings.ContainsAny(cell.Raw, "-–—") && dashForCents.MatchString(cell.Raw) {
				names[cell.Name] = true
			}
		}
	}
	return names
}

// HasOpenSign reports whether cell is negative because of a dash that may stand for zero, as in "–.50".
func HasOpenSign(cell doc.Field) bool {
	return strings.HasPrefix(cell.Value, "-") && dashForUnits.MatchString(cell.Raw)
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
