// Package pages chooses the place of each value in an LLM response among the occurrences that package locate finds.
//
// The package also compares a list with the tables of package structure, and reports cells from another
// row or column, totals, and omitted cells. Package coverage finds the omitted rows. A value that is located may
// still be wrong.
package pages

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check/coverage"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/locate"
	"github.com/recto-edge/recto/node/extract/structure"
)

// Citation is a value as a model transcribed it.
type Citation struct {
	Line int    // 1-based line of layout.Text to prefer if the text occurs several times; 0: none
	Text string // as printed; empty: nothing is printed
}

// Row is a table row as a model transcribed it.
type Row struct {
	Cells []string // one for each column of the table; empty: nothing is printed
}

// Location is the location of a value on a page.
type Location = locate.Location

// typedText is a text that stands for a value of a type.
type typedText struct {
	kind doc.FieldType
	text string
}

// spot identifies the words of a Location.
type spot struct {
	row int
	box doc.Box
}

func spotOf(p Location) spot { return spot{p.Row, p.Box} }

// Finder locates the values of an LLM response in one document. It is not safe for concurrent use.
type Finder struct {
	*locate.Index
	text  *layout.Text
	hints value.Hints
	taken map[spot]int // number of values found at each location
	other *Finder      // see InOtherNotation

	document *coverage.Document // see checkCoverage
	tables   *structure.TableSet
	parts    [][]*tableLine  // by line; see partsOf
	lists    []*tableMatcher // the tables that were located
}

// New returns a Finder for the words of a document. The hints describe the document's number and date formats.
func New(text *layout.Text, hints value.Hints) *Finder {
	return &Finder{Index: locate.New(text, hints), text: text, hints: hints, taken: map[spot]int{}}
}

// InOtherNotation returns a Finder for the same words that reads ambiguous ones the other way: the day of 3/4/2027 as
// its month, and the decimal separator of 1,250 as a thousands separator, or the reverse.
func (f *Finder) InOtherNotation() *Finder {
	if f.other == nil {
		hints := f.hints
		if hints.MonthFirst, hints.Decimal = !hints.MonthFirst, ','; f.hints.Decimal == ',' {
			hints.Decimal = '.'
		}
		f.other = New(f.text, hints)
	}
	return f.other
}
