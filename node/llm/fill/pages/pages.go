// Package pages locates the values in LLM responses among the recognised words of a document.
//
// A location consists of whole words in reading order whose letters match the response. A value that is not found has
// no location. The package also compares a list with the tables of package structure, and reports cells from another
// row or column, totals, and omitted rows and cells. A value that is located may still be wrong.
package pages

import (
	"github.com/recto-edge/recto/internal/extract/core/layout"
	"github.com/recto-edge/recto/internal/extract/core/value"
	"github.com/recto-edge/recto/internal/extract/structure"
	"github.com/recto-edge/recto/node/doc"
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
type Location struct {
	Value string // canonical value, built from the words on the page
	Raw   string // the words as printed
	Page  int    // index in layout.Text
	Row   int    // index in layout.Text of the first line
	Box   doc.Box
	// Converted reports that the words give the value only if they are read in another notation or as a date.
	Converted bool
}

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

func (p Location) spot() spot { return spot{p.Row, p.Box} }

// Finder locates the values of an LLM response in one document. It is not safe for concurrent use.
type Finder struct {
	text   *layout.Text
	hints  value.Hints
	typed  map[doc.FieldType]map[string][]Location // locations by canonical value, for types with several printed formats
	taken  map[spot]int                            // number of values found at each location
	index  *wordIndex
	pieces *fragmentIndex
	texts  map[typedText][]Location // results of findText
	other  *Finder                  // see InOtherNotation

	searchedLines int // by FindMisread

	tables *structure.TableSet
	parts  [][]*tableLine  // by line; see partsOf
	lists  []*tableMatcher // the tables that were located
}

// New returns a Finder for the words of a document. The hints describe the document's number and date formats.
func New(text *layout.Text, hints value.Hints) *Finder {
	return &Finder{
		text: text, hints: hints, typed: map[doc.FieldType]map[string][]Location{}, taken: map[spot]int{},
		texts: map[typedText][]Location{},
	}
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
