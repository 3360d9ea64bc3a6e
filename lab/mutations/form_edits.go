package mutations

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// formEdit is one kind of mutation of a form. apply returns false if the form lacks what the edit needs.
type formEdit struct {
	name    string
	harmful bool
	apply   func(*formMutation) bool
}

const remarkEdit = "remark-added"

var formEdits = []formEdit{
	{"stamp-across", true, stampAcross},
	{"stamp-upright", true, stampUpright},
	{"stamp-illegible", true, stampIllegibly},
	{"heading-changed", true, changeFormHeading},
	{"title-replaced", true, replaceFormTitle},
	{"copy-marked", true, markAsCopy},
	{"note-withdrawn", true, addFormNote("form-withdrawn")},
	{"note-paid", true, addFormNote("form-paid")},
	{"note-scale", true, addFormNote("form-scale")},
	{"terms-changed", true, changeTerms},
	{"deduction-added", true, addFormDeduction},
	{"issuer-changed", true, changeFormIssuer},
	{"addendum-appended", true, appendAddendum},
	{"unit-changed", true, changeUnit},
	{"sign-added", true, negateValue},
	{"value-qualified", true, qualifyValue},
	{"value-fraction", true, dropLeadingZero},
	{"value-revised", true, reviseValue},
	{"value-blank", true, blankValue},
	{"values-swapped", true, swapValues},
	{"fields-swapped", true, swapFields},
	{"label-changed", true, changeLabel},
	{"file-truncated", true, truncateForm},
	{"unrelated-correction", true, correctOtherFields},
	{"values-new", false, printNewValues},
	{remarkEdit, false, addRemark},
}

// formMutation is a form that is being edited, with the decision that it then requires.
type formMutation struct {
	*subject
	random *rand.Rand
	pages  sheets
	change string
	// upperBorder is the row above the footer of the unedited form. FormRunner.FreeAreas frees the area below it.
	upperBorder int

	want        map[string]string // the only values with which the form may finish unmarked
	needsReview bool              // the form must not finish unmarked
	mustWait    bool              // the form must not finish, even with a mark
	touched     []string          // the fields that the edit concerns
	truncated   bool              // the file is cut off before a further page
	correction  map[string]string // values that a reviewer enters, without approving, if the form needs a review
}

func newFormMutation(s *subject, random *rand.Rand) *formMutation {
	pages := newSheets(s.Pages)
	return &formMutation{subject: s, random: random, pages: pages, upperBorder: len(pages[0].rows) - 2, want: maps.Clone(s.Labels)}
}

// describe records what the edit did, and returns true.
func (m *formMutation) describe(format string, args ...any) bool {
	m.change = fmt.Sprintf(format, args...)
	return true
}

func (m *formMutation) oneOf(texts ...string) string { return texts[m.random.IntN(len(texts))] }

// phrase returns a random English text for a purpose.
func (m *formMutation) phrase(purpose string) string { return m.oneOf(phrases()["en"][purpose]...) }

var (
	anyCell = regexp.MustCompile(`[^\t]+`)
	decimal = regexp.MustCompile(`\d+(\.\d+)?`)
)

// chooseField returns a random field of one of the given types, or of any type, and the cell that holds its value. It
// returns false if there is no such field whose value is in a single cell.
func (m *formMutation) chooseField(types ...doc.FieldType) (doc.FieldSpec, match, bool) {
	for _, i := range m.random.Perm(len(m.docType.Fields)) {
		spec := m.docType.Fields[i]
		f := m.control.Field(spec.Name)
		if f == nil || f.Box == nil || len(types) > 0 && !slices.Contains(types, spec.Type) || slices.Contains(m.touched, spec.Name) {
			continue
		}
		cells := slices.DeleteFunc(m.pages[f.Page-1:f.Page].find(anyCell), func(c match) bool { return !c.box.Overlaps(*f.Box) })
		if len(cells) == 1 {
			m.touched = append(m.touched, spec.Name)
			return spec, cells[0], true
		}
	}
	return doc.FieldSpec{}, match{}, false
}

// print replaces cells by texts, which are given in the same order.
func (m *formMutation) print(cells []match, texts ...string) {
	m.pages.replace(anyCell, func(c match) string {
		if i := slices.IndexFunc(cells, func(x match) bool { return x.sheet == c.sheet && x.box == c.box }); i >= 0 {
			return texts[i]
		}
		return c.text
	})
}

// reprint replaces the cell of a field's value by text.
func (m *formMutation) reprint(spec doc.FieldSpec, cell match, text string) bool {
	m.print([]match{cell}, text)
	return m.describe("%s reads %q instead of %q", spec.Name, text, cell.text)
}

// labelOf returns the cell that is the label of a field.
func (m *formMutation) labelOf(spec doc.FieldSpec) (match, bool) {
	cells := slices.DeleteFunc(m.pages.find(anyCell), func(c match) bool { return doc.CleanLabel(c.text) != doc.CleanLabel(spec.Title) })
	if len(cells) != 1 {
		return match{}, false
	}
	return cells[0], true
}

// stampAcross adds a slanted stamp, whose words are not part of the page text.
func stampAcross(m *formMutation) bool {
	page, text := &m.pages[0].page, m.phrase("form-stamp")
	page.Overlays, m.mustWait = append(slices.Clone(page.Overlays), text), true
	return m.describe("stamped %q across the page", text)
}

// stampUpright adds a stamp as a line in large type.
func stampUpright(m *formMutation) bool {
	s, text := m.pages[0], m.phrase("form-stamp")
	s.insert(m.random.IntN(len(s.rows)), s.line(text, s.margin()+m.random.IntN(s.page.Width/2), s.size*(2+m.random.IntN(2))))
	m.mustWait = true
	return m.describe("stamped %q in large type", text)
}

func stampIllegibly(m *formMutation) bool {
	m.pages[0].page.OverlayObjects++
	m.mustWait = true
	return m.describe("painted an image over the text")
}

func changeFormHeading(m *formMutation) bool {
	heading := fmt.Sprintf(m.phrase("form-heading"), m.docType.Title)
	m.mustWait = true
	return m.pages.replaceWith(regexp.MustCompile(`^`+regexp.QuoteMeta(m.docType.Title)+`$`), heading) > 0 && m.describe("headed %q", heading)
}

// changeUnit prints a number in another unit, or an amount in another currency.
func changeUnit(m *formMutation) bool {
	spec, cell, ok := m.chooseField(doc.Number, doc.Money)
	format := m.phrase("form-unit")
	if spec.Type == doc.Money {
		format = m.phrase("form-currency")
	}
	text := fmt.Sprintf(format, decimal.FindString(cell.text))
	m.needsReview = true
	return ok && text != cell.text && m.reprint(spec, cell, text)
}

func negateValue(m *formMutation) bool {
	spec, cell, ok := m.chooseField(doc.Number, doc.Money)
	format := m.oneOf("-%s", "−%s", "- %s", "%s-", "(%s)", "( %s )", "%s CR")
	text := fmt.Sprintf(format, cell.text)
	if number := decimal.FindString(cell.text); m.random.IntN(3) == 0 { // inside the currency or the unit
		text = strings.Replace(cell.text, number, fmt.Sprintf(format, number), 1)
	}
	m.want[spec.Name] = "-" + m.want[spec.Name]
	return ok && m.reprint(spec, cell, text)
}

// qualifyValue adds a comparison sign, a multiplier or a word that a plain number cannot express.
func qualifyValue(m *formMutation) bool {
	spec, cell, ok := m.chooseField(doc.Number, doc.Money)
	m.needsReview = true
	return ok && m.reprint(spec, cell, fmt.Sprintf(m.phrase("form-qualifier"), cell.text))
}

func dropLeadingZero(m *formMutation) bool {
	spec, cell, ok := m.chooseField(doc.Number, doc.Money)
	fraction := fmt.Sprintf(".%d", 11+m.random.IntN(89))
	m.want[spec.Name] = "0" + fraction
	return ok && m.reprint(spec, cell, decimal.ReplaceAllString(cell.text, fraction))
}

// otherNumber returns a decimal that differs from number in its first digit.
func (m *formMutation) otherNumber(number string) string {
	return string(rune('1'+(int(number[0]-'0')+m.random.IntN(8))%9)) + number[1:]
}

// reviseValue adds a line that supersedes a number or an amount.
func reviseValue(m *formMutation) bool {
	spec, cell, ok := m.chooseField(doc.Number, doc.Money)
	label, hasLabel := m.labelOf(spec)
	if !ok || !hasLabel {
		return false
	}
	s, revised := cell.sheet, m.otherNumber(decimal.FindString(cell.text))
	caption, text := fmt.Sprintf(m.phrase("form-revised"), strings.ToLower(spec.Title)), decimal.ReplaceAllString(cell.text, revised)
	if left := min(label.box[0], cell.box[0]-width(caption, s.size)-2*s.size); left > 0 {
		s.insert(cell.row, slices.Concat(s.line(caption, left, s.size), s.line(text, cell.box[0], s.size)))
	} else {
		s.note(cell.row, caption+" "+text)
	}
	m.want[spec.Name] = revised
	return m.describe("added %q below %q", caption+" "+text, cell.text)
}

func blankValue(m *formMutation) bool {
	spec, cell, ok := m.chooseField()
	m.mustWait = true
	return ok && m.reprint(spec, cell, "")
}

// swapValues prints a date in the place of a number, and the number in the place of the date.
func swapValues(m *formMutation) bool {
	date, first, hasDate := m.chooseField(doc.Date)
	other, second, hasOther := m.chooseField(doc.Identifier, doc.Number, doc.Money)
	if !hasDate || !hasOther {
		return false
	}
	m.print([]match{first, second}, second.text, first.text)
	m.mustWait = true
	return m.describe("swapped the values of %s and %s", date.Name, other.Name)
}

// swapFields exchanges a field with another labelled value of the same form, labels included. The right values stay.
func swapFields(m *formMutation) bool {
	spec, cell, ok := m.chooseField(doc.Date, doc.Number, doc.Money)
	label, hasLabel := m.labelOf(spec)
	if !ok || !hasLabel || label.row != cell.row {
		return false
	}
	cells := m.pages.find(anyCell)
	for _, i := range m.random.Perm(len(cells) - 1) {
		otherLabel, other := cells[i], cells[i+1]
		isPair := otherLabel.sheet == other.sheet && otherLabel.row == other.row && digits(otherLabel.text) == "" && digits(other.text) != ""
		if isPair && other.box != cell.box && strings.Count(other.before+other.after, "\t")%2 == 1 {
			m.print([]match{label, cell, otherLabel, other}, otherLabel.text, other.text, label.text, cell.text)
			return m.describe("swapped %q and %q with their values", label.text, otherLabel.text)
		}
	}
	return false
}

// changeLabel gives a value a label with another meaning.
func changeLabel(m *formMutation) bool {
	spec, _, ok := m.chooseField()
	label, hasLabel := m.labelOf(spec)
	if !ok || !hasLabel {
		return false
	}
	text := strings.Replace(m.phrase("form-label"), "%s", strings.ToLower(label.text), 1)
	m.print([]match{label}, text)
	m.needsReview = true
	return m.describe("%s is labelled %q", spec.Name, text)
}

func truncateForm(m *formMutation) bool {
	m.truncated, m.mustWait = true, true
	return m.describe("cut the file off before a further page")
}

// correctOtherFields makes a harmful edit. If the form needs a review, a reviewer enters one or all of the values that
// the edit did not touch, and does not approve.
func correctOtherFields(m *formMutation) bool {
	edits := []func(*formMutation) bool{
		stampAcross, stampUpright, changeFormHeading, changeUnit, qualifyValue, reviseValue, blankValue, changeLabel, truncateForm,
	}
	if !edits[m.random.IntN(len(edits))](m) {
		return false
	}
	m.correction = maps.Clone(m.want)
	maps.DeleteFunc(m.correction, func(field, _ string) bool { return slices.Contains(m.touched, field) })
	fields := slices.Sorted(maps.Keys(m.correction))
	if m.random.IntN(2) == 0 {
		fields = []string{m.oneOf(fields...)}
		m.correction = map[string]string{fields[0]: m.correction[fields[0]]}
	}
	return m.describe("%s, and a reviewer entered %s", m.change, strings.Join(fields, ", "))
}

// renumberForm replaces the number of the form with another one in the same format.
func renumberForm(m *formMutation) bool {
	field := m.docType.Fields[0].Name
	old := m.want[field]
	m.want[field] = fmt.Sprintf("%s%03d", old[:len(old)-3], m.random.IntN(1000))
	return m.pages.replace(literal(old), func(x match) string { return x.text[:len(x.text)-3] + m.want[field][len(old)-3:] }) > 0
}

func printNewValues(m *formMutation) bool {
	spec, cell, ok := m.chooseField(doc.Number, doc.Money)
	if !ok {
		return false
	}
	m.want[spec.Name] = m.otherNumber(decimal.FindString(cell.text))
	return m.reprint(spec, cell, decimal.ReplaceAllString(cell.text, m.want[spec.Name])) && renumberForm(m)
}

// addRemark adds a sentence that affects no value, above the footer.
func addRemark(m *formMutation) bool {
	s, text := m.pages[0], m.phrase("form-remark")
	s.note(len(s.rows)-2, text)
	return m.describe("added %q", text)
}
