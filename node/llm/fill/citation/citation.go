// Package citation decides whether a passage of a document supports a value that a language model gives.
//
// A passage supports a value that it prints, apart from notation, or that follows from it by a unit, scale, sign or
// calculation which the page or the field states. Citing a passage is no support by itself.
package citation

import (
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/locate"
	"github.com/recto-edge/recto/node/llm/fill/pages"
)

// Bearing is the relation of a passage to a value.
type Bearing int

// The bearings.
const (
	Supports    Bearing = iota
	IsSilent            // the value cannot come from the passage, which has no value of its kind
	IsUnrelated         // the passage may mean the value, but that cannot be checked
	Contradicts         // the passage has another value
)

// Judge weighs the passages of one document. It is not safe for concurrent use.
type Judge struct {
	index *locate.Index
	text  *layout.Text
	hints value.Hints

	scales []float64 // see statedScales
	dates  []string  // see allDates
}

// New returns a Judge for the document with the given text, which index covers.
func New(index *locate.Index, text *layout.Text, hints value.Hints) *Judge {
	return &Judge{index: index, text: text, hints: hints}
}

var isoDate = regexp.MustCompile(`^\d{4}-\d\d-\d\d$`)

// Weigh returns the relation of a passage to v, the canonical value of field s.
func (j *Judge) Weigh(s doc.FieldSpec, v, passage string) Bearing {
	switch {
	case s.Structured, PrintsTime(s.Type, v, passage):
		return Supports
	case s.Type == doc.YesNo:
		return j.weighBoolean(s, v, passage)
	case HasOptions(s):
		return j.weighOption(s, v, passage)
	case pages.IsNumeric(s.Type):
		return j.weighNumber(s, v, passage)
	case s.Type == doc.Date || isoDate.MatchString(v):
		return j.weighDate(v, passage)
	}
	return j.weighText(s, v, passage)
}

// States reports whether text has v, the canonical value of field s, in any notation, unit or scale that is explained.
// Unlike Weigh, it allows no calculation or interpretation, so it suits a text with many values, such as a row.
func (j *Judge) States(s doc.FieldSpec, v, text string) bool {
	switch {
	case PrintsTime(s.Type, v, text):
		return true
	case s.Type == doc.YesNo:
		return j.readBoolean(text) == v
	case pages.IsNumeric(s.Type):
		return j.statesNumber(s, v, text)
	case s.Type == doc.Date || isoDate.MatchString(v):
		return j.statesDate(v, text)
	}
	return value.HasAlnum(v) && len(j.findUnexplained(s, v, text)) == 0
}

// cutLabel divides text after a label that ends with a colon. The label is empty if there is none.
func cutLabel(text string) (label, entry string) {
	if label, entry, found := strings.Cut(text+" ", ": "); found {
		return label, strings.TrimSpace(entry)
	}
	return "", text
}

func isSubset(words, of []string) bool {
	return !slices.ContainsFunc(words, func(word string) bool { return !slices.Contains(of, word) })
}

// Notations returns the hints for reading the document's numbers and dates in either notation. An order of day and
// month that the document proves has no alternative.
func (j *Judge) Notations() []value.Hints {
	a, b := j.hints, j.hints
	a.Decimal, a.MonthFirst, b.Decimal, b.MonthFirst = '.', true, ',', false
	if j.hints.Order == value.Seen {
		a.MonthFirst, b.MonthFirst = j.hints.MonthFirst, j.hints.MonthFirst
	}
	return []value.Hints{a, b}
}
