package typedraft

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/internal/extract/core/layout"
	"github.com/recto-edge/recto/internal/extract/core/value"
	"github.com/recto-edge/recto/internal/extract/rules/forms"
	"github.com/recto-edge/recto/internal/extract/structure"
)

// document is an example, divided into the parts from which fields are proposed.
type document struct {
	Example
	heading string
	fields  []printedField // in reading order
	tables  []*structure.Table
	words   wordSet
}

// printedField is a label with its value, or with its checkboxes.
type printedField struct {
	label, value string
	row          int      // the index of the label's row
	options      []string // the text of each checkbox
	ticked       int
}

func newDocument(ex Example) *document {
	heading, pairs := forms.Outline(ex.Reading)
	reading, _ := layout.Deskew(ex.Reading)
	text := layout.Arrange(reading)
	d := &document{
		Example: ex, heading: heading, words: newWordSet(strings.Join(text.RowTexts(), " ")),
		tables: dataTables(structure.FindTables(text).Tables, pairs),
	}
	checkboxes := checkboxFields(reading)
	d.fields = checkboxes
	for _, p := range pairs {
		label, start := p.Label(), p.Pieces()[0]
		if start.Text == heading { // in plain text, a heading looks like the first line of a wrapped label
			label = strings.TrimPrefix(label, heading+" ")
		}
		var lines []string
		for _, piece := range p.Value() {
			lines = append(lines, piece.Text)
		}
		if !isInHeader(d.tables, start) && !isCheckboxText(checkboxes, label) {
			d.fields = append(d.fields, printedField{label: label, value: strings.Join(lines, "\n"), row: start.Row.Index})
		}
	}
	slices.SortStableFunc(d.fields, func(a, b printedField) int { return a.row - b.row })
	return d
}

// field returns the first field of d that has the label, or the zero field.
func (d *document) field(label string) printedField {
	form := value.Squash(label)
	if i := slices.IndexFunc(d.fields, func(f printedField) bool { return value.Squash(f.label) == form }); i >= 0 {
		return d.fields[i]
	}
	return printedField{}
}

// sharesLayout reports whether other prints most of the labels and column headings of d.
func (d *document) sharesLayout(other *document) bool {
	var labels []string
	for _, f := range d.fields {
		labels = append(labels, f.label)
	}
	for _, table := range d.tables {
		labels = append(labels, headingsOf(table)...)
	}
	return 2*count(labels, other.words.hasAll) >= len(labels)
}

// series holds documents of one layout. It is never empty.
type series []*document

func newSeries(first Example, others []Example) series {
	s := series{newDocument(first)}
	for _, ex := range others {
		if d := newDocument(ex); s[0].sharesLayout(d) {
			s = append(s, d)
		}
	}
	return s
}

// isFixed reports whether most documents print all words of text.
func (s series) isFixed(text string) bool {
	return 2*count(s, func(d *document) bool { return d.words.hasAll(text) }) > len(s)
}

// title returns the first heading, up to its first value or varying word. It is "" if every heading begins with one.
func (s series) title() (title string) {
	for _, d := range s {
		words := strings.Fields(beforeValue(d.heading))
		if end := slices.IndexFunc(words, func(word string) bool {
			return slices.ContainsFunc(s, func(other *document) bool { return !other.words.hasAll(word) })
		}); end >= 0 {
			words = words[:end]
		}
		title = cmp.Or(title, strings.TrimRight(strings.Join(words, " "), " :#-–,("))
	}
	return title
}

// wordSet holds words without their case and punctuation.
type wordSet map[string]bool

func newWordSet(text string) wordSet {
	set := wordSet{}
	for _, w := range word.FindAllString(text, -1) {
		set[value.Squash(w)] = true
	}
	return set
}

func (set wordSet) hasAll(text string) bool {
	return !slices.ContainsFunc(word.FindAllString(text, -1), func(w string) bool { return !set[value.Squash(w)] })
}

func count[T any](list []T, matches func(T) bool) (n int) {
	for _, item := range list {
		if matches(item) {
			n++
		}
	}
	return n
}
