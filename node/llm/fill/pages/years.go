package pages

import (
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/structure"
)

// This file compares the year that a property asks for with the years that head the columns of a table.

var yearPattern = regexp.MustCompile(`^(19|20)\d\d$`)

func yearsIn(text string) []string {
	return slices.DeleteFunc(splitWords(text), func(word string) bool { return !yearPattern.MatchString(word) })
}

// period is one of the two years of a table that compares.
type period int

const (
	noPeriod period = iota
	currentYear
	priorYear
)

// periodIn returns the period that text names, as "in the prior year" and "Vorjahr" do.
func periodIn(text string) period {
	s := doc.FieldSpec{Description: text}
	isCurrent, isPrior := mentions(s, "current") || mentions(s, "latest"), mentions(s, "prior")
	isYear := mentions(s, "years")
	if mentions(s, "prior years") {
		isYear, isPrior = true, true
	}
	switch {
	case !isYear || isCurrent == isPrior:
		return noPeriod
	case isPrior:
		return priorYear
	}
	return currentYear
}

// askedYear returns the years or else the period that s asks for. Its name takes precedence over its description.
func askedYear(s doc.FieldSpec) (years []string, p period) {
	texts := []string{s.Name + " " + s.Title}
	if !strings.Contains(s.Description, "e.g") && !mentions(s, "examples") && !AsksForDerivedValue(s) {
		texts = append(texts, s.Description)
	}
	for _, text := range texts {
		if years, p = slices.Compact(yearsIn(text)), periodIn(text); len(years) > 0 || p != noPeriod {
			break
		}
	}
	return years, p
}

// periodOf returns the period of a column of table: its heading or that of a neighbour names the prior year, or two headings
// differ only in their years.
func periodOf(table *structure.Table, column int) period {
	heading := table.Columns[column].Heading()
	own := yearsIn(heading)
	if named := periodIn(heading); named != noPeriod {
		return named
	}
	if next := column + 1; next < len(table.Columns) && periodIn(table.Columns[next].Heading()) == priorYear &&
		(len(own) == 1 || mentions(doc.FieldSpec{Name: heading}, "years")) {
		return currentYear
	}
	var alike []string
	for _, col := range table.Columns {
		if found := yearsIn(col.Heading()); len(own) == 1 && len(found) == 1 && strings.Replace(col.Heading(), found[0], own[0], 1) == heading {
			alike = append(alike, found[0])
		}
	}
	switch alike = slices.Compact(slices.Sorted(slices.Values(alike))); {
	case len(alike) != 2:
		return noPeriod
	case own[0] == alike[0]:
		return priorYear
	}
	return currentYear
}

// isOtherYear reports whether s asks for a year that heads a column of table, while another year heads the given column.
func isOtherYear(s doc.FieldSpec, table *structure.Table, column int) bool {
	named, asked := askedYear(s)
	if len(named) == 0 {
		return asked != noPeriod && !slices.Contains([]period{noPeriod, asked}, periodOf(table, column))
	}
	own := yearsIn(table.Columns[column].Heading())
	return len(named) == 1 && len(own) == 1 && own[0] != named[0] &&
		slices.ContainsFunc(table.Columns, func(col structure.Column) bool { return slices.Equal(yearsIn(col.Heading()), named) })
}

// IsBelowOtherHeading reports whether text, a value of field s, is printed only below another year than s asks for. A field
// that names no period asks for the year of the document.
func (f *Finder) IsBelowOtherHeading(s doc.FieldSpec, text string) bool {
	namesPeriod := mayNamePeriod(s)
	places := f.Find(s.Type, text)
	return len(places) > 0 && !slices.ContainsFunc(places, func(p Location) bool {
		table, column := f.columnOf(p)
		return table == nil || !isOtherYear(s, table, column) && (namesPeriod || !f.isComparison(table, column, p.Page))
	})
}

// yearCode matches normalised words such as those of "N-1", "t-1" and "FY25".
var yearCode = regexp.MustCompile(`\b(?:[nty] ?(?:minus |moins )?[12]|(?:fy|gj)\d+)\b`)

// mayNamePeriod reports whether s has a word, or a part of a compound, that may choose between the years of a table.
func mayNamePeriod(s doc.FieldSpec) bool {
	text := strings.Join(splitWords(s.Name+" "+s.Title+" "+s.Description), " ")
	for word, meaning := range scopeWords() {
		if meaning == "prior years" && strings.Contains(text, word) && !readScope(s).excluded[word] {
			return true
		}
	}
	return len(yearsIn(text)) > 0 || yearCode.MatchString(text) || slices.ContainsFunc(
		[]string{"years", "current", "prior", "other periods", "ranks", "extremes"}, func(meaning string) bool { return mentions(s, meaning) })
}

// isComparison reports whether a column of table, which lies on the page with the given index, has the prior year's figures
// only for comparison: its heading says so, or the lines above the table name only a later year.
func (f *Finder) isComparison(table *structure.Table, column, page int) bool {
	heading := table.Columns[column].Heading()
	if periodOf(table, column) != priorYear || periodIn(heading) == priorYear {
		return periodIn(heading) == priorYear
	}
	var years []string
	for _, line := range structure.PageRows(f.text, page) {
		if line.Box[3] <= table.Rows[0].Box[1] {
			years = append(years, yearsIn(line.Text)...)
		}
	}
	isHeading := func(col structure.Column) bool { return slices.Contains(yearsIn(col.Heading()), years[0]) }
	return len(slices.Compact(years)) == 1 && years[0] > yearsIn(heading)[0] && slices.ContainsFunc(table.Columns, isHeading)
}
