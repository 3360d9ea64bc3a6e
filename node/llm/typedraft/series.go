package typedraft

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/forms"
	"github.com/recto-edge/recto/node/extract/structure"
)

// document is an example, divided into the parts from which fields are proposed.
type document struct {
	Example
	heading string
	fields  []printedField // in reading order
	dates   []printedField // within other text, with the words before them as their label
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
	d.sortFields()
	d.dates = d.findDatesInText(text)
	return d
}

func (d *document) sortFields() {
	slices.SortStableFunc(d.fields, func(a, b printedField) int { return a.row - b.row })
}

// findDatesInText returns the dates on the first page that follow words, and belong to neither a field nor a table.
func (d *document) findDatesInText(text *layout.Text) (dates []printedField) {
	const maxLabelWords = 3
	for _, row := range text.Rows {
		if row.Page > 0 {
			break
		}
		for _, cell := range row.Cells {
			printed := row.TextOf(cell)
			found := value.FindDates(printed, value.Hints{})
			if _, isInTable := structure.FindTables(text).At(row.Page, row.Tokens[cell.From].Box); isInTable || len(found) == 0 {
				continue
			}
			words, date := strings.Fields(printed[:found[0].Start]), printed[found[0].Start:found[0].End]
			label := strings.TrimRight(strings.Join(words[max(0, len(words)-maxLabelWords):], " "), " :")
			if label != "" && !slices.ContainsFunc(d.fields, func(f printedField) bool { return strings.Contains(f.value, date) }) {
				dates = append(dates, printedField{label: label, value: date, row: row.Index})
			}
		}
	}
	return dates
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
	s.addChangingDates()
	return s
}

// addChangingDates makes a field of each date within other text that differs between the documents.
func (s series) addChangingDates() {
	for _, d := range s {
		for _, date := range d.dates {
			differs := func(other printedField) bool { return other.label == date.label && other.value != date.value }
			isUnique := !slices.ContainsFunc(d.dates, differs)
			if isUnique && slices.ContainsFunc(s, func(other *document) bool { return slices.ContainsFunc(other.dates, differs) }) {
				d.fields = append(d.fields, date)
			}
		}
		d.sortFields()
	}
}

// isBoilerplate reports whether values, which a label has in the documents, are always the same sentence or slogan.
func (s series) isBoilerplate(values []string) bool {
	const minDocuments, minWords = 3, 4
	return len(values) >= max(minDocuments, len(s)) && len(slices.Compact(slices.Clone(values))) == 1 &&
		len(strings.Fields(values[0])) >= minWords && !value.HasDigit(values[0])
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
