package request

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/llm/redact"
)

// mask decides which words of a document are hidden from an external LLM.
//
// The model sees only known labels and common words. It also sees amounts and dates if it is asked for such
// fields. Any other text may be a name or personal number in an unforeseen format, so it is replaced by a
// placeholder. The requested value and its other candidates are replaced too. The model then answers with a
// placeholder.
type mask struct {
	labels      vocabulary // labels of the document's type
	hints       value.Hints
	showAmounts bool                   // an amount is requested, so other amounts are shown as context
	dates       map[int]map[int]bool   // positions of the dates that stay visible, by row index and then word index
	values      map[int][]redactedSpan // by row index, the runs of words that get one placeholder each, most likely value first
	names       []string               // normalised party names, redacted wherever they occur
	valueAreas  map[int]map[int]bool   // positions where a value may be, by row and word index; shown in images if poorly recognised
}

// redactedSpan is a run of words in a row that is replaced by a single placeholder of the given kind.
type redactedSpan struct {
	layout.Span
	kind redact.Kind
}

// maskedCandidates is the number of candidates per field that each get a single placeholder.
const maskedCandidates = 4

// placeholderKinds holds the kind of placeholder for a value of each field type. Any other type is a number.
var placeholderKinds = map[doc.FieldType]redact.Kind{
	doc.Name: redact.Name, doc.Address: redact.Address, doc.IBAN: redact.IBAN, doc.VATID: redact.Tax, doc.Phone: redact.Phone,
	doc.Email: redact.Email, doc.Date: redact.Date, doc.Money: redact.Amount, doc.Text: redact.Text,
}

// newMask returns a mask that decides which words of a document are redacted when the requested fields are sent to
// an external LLM.
func newMask(f *fields.Finder, r doc.Result, t doc.Type, requested []doc.FieldSpec) *mask {
	m := &mask{labels: typeVocabulary(t), hints: f.Hints(), dates: map[int]map[int]bool{}, values: map[int][]redactedSpan{}, valueAreas: map[int]map[int]bool{}}
	for _, spec := range t.Fields {
		isRequested := slices.ContainsFunc(requested, func(a doc.FieldSpec) bool { return a.Name == spec.Name })
		m.showAmounts = m.showAmounts || isRequested && spec.Type == doc.Money
		if isRequested || isParty(spec) {
			m.addValues(f, r, spec)
		}
		if x := r.Field(spec.Name); x != nil && isParty(spec) {
			m.addName(x.Raw)
		}
	}
	if r.Supplier != nil {
		m.addName(r.Supplier.Name)
	}
	m.addName(r.Company)
	m.addDates(f, r, requested)
	m.addValueAreas(f, r, requested)
	return m
}

// isParty reports whether field s holds the name or address of a party.
func isParty(s doc.FieldSpec) bool { return s.Type == doc.Name || s.Type == doc.Address }

// addValues marks the possible values of the field that spec defines for redaction. These are the value extracted
// in r and the best other candidates. Each is replaced by a single placeholder in the text sent to an LLM.
func (m *mask) addValues(f *fields.Finder, r doc.Result, spec doc.FieldSpec) {
	kind := cmp.Or(placeholderKinds[spec.Type], redact.Number)
	if row, at, ok := fieldSpan(f, r.Field(spec.Name)); ok {
		m.values[row] = append(m.values[row], redactedSpan{at, kind})
	}
	for _, c := range f.Best(spec.Name, maskedCandidates) {
		m.values[c.Row] = append(m.values[c.Row], redactedSpan{c.At, kind})
	}
}

// fieldSpan returns the index of the text row and the span of words from which field was extracted. It reports
// false if field is nil or has no location.
func fieldSpan(f *fields.Finder, field *doc.Field) (row int, span layout.Span, ok bool) {
	if field == nil || field.Box == nil {
		return 0, span, false
	}
	if row, ok = f.Holds(fields.Place{Page: field.Page, Box: *field.Box}); !ok {
		return 0, span, false
	}
	for i, t := range f.Text().Rows[row].Tokens {
		if one := (layout.Span{From: i, To: i + 1}); t.Box.Overlaps(*field.Box) && span.To == 0 {
			span = one
		} else if t.Box.Overlaps(*field.Box) {
			span = span.Union(one)
		}
	}
	return row, span, span.To > 0
}

// addName registers a party name to be redacted wherever it occurs. A name that is a single common word is
// skipped, because it is probably an extraction error.
func (m *mask) addName(text string) {
	for _, part := range strings.FieldsFunc(text, func(r rune) bool { return r == ',' || r == '\n' }) {
		const shortest = 4
		if name := value.Squash(part); len(name) >= shortest && (len(strings.Fields(part)) > 1 || !m.isKnownWord(part)) {
			m.names = append(m.names, name)
		}
	}
}

// isKnownWord reports whether word is in the labels of the document type or in the common vocabulary.
func (m *mask) isKnownWord(word string) bool {
	return m.labels.has(word) || commonVocabulary().has(word)
}

// addDates exempts the candidate dates of the requested fields from redaction, so that an LLM can see them. A date
// stays redacted if it is long before the other dates or far in the future. Such a date is probably personal, such
// as a date of birth.
func (m *mask) addDates(f *fields.Finder, r doc.Result, requested []doc.FieldSpec) {
	type day struct {
		value string
		row   int
		at    layout.Span
	}
	var dates []day
	latest := ""
	add := func(v string, row int, at layout.Span) {
		if written := f.Text().Rows[row].TextOf(at); isDate(written) && !isMisreadCentury(v, written) {
			dates, latest = append(dates, day{v, row, at}), max(latest, v)
		}
	}
	for _, spec := range requested {
		if spec.Type != doc.Date {
			continue
		}
		if x := r.Field(spec.Name); x != nil {
			if row, at, ok := fieldSpan(f, x); ok {
				add(x.Value, row, at)
			}
		}
		for _, c := range f.Best(spec.Name, candidatesPerField) {
			add(c.Value, c.Row, c.At)
		}
	}
	for _, d := range dates {
		if isImplausiblyOld(d.value, latest) {
			continue
		}
		markSpan(m.dates, d.row, d.at)
	}
}

// addValueAreas records where the value of each requested field may be on the page. That is the position of the
// value extracted in r or, if there is none, the words after the field's label. Poorly recognised words in these
// areas may be shown to an LLM in an image.
func (m *mask) addValueAreas(f *fields.Finder, r doc.Result, requested []doc.FieldSpec) {
	for _, spec := range requested {
		if row, at, ok := fieldSpan(f, r.Field(spec.Name)); ok {
			markSpan(m.valueAreas, row, at)
		} else if row, end := findLabel(f, spec); row >= 0 {
			markSpan(m.valueAreas, row, layout.Span{From: end, To: len(f.Text().Rows[row].Tokens)})
		}
	}
}

// markSpan adds the word indexes in span to set, which is keyed by row and then by word index.
func markSpan(set map[int]map[int]bool, row int, span layout.Span) {
	if set[row] == nil {
		set[row] = map[int]bool{}
	}
	for i := span.From; i < span.To; i++ {
		set[row][i] = true
	}
}

// isImplausiblyOld reports whether the ISO date is more than ten years before latest, which suggests a personal
// date such as a date of birth rather than a document date.
func isImplausiblyOld(date, latest string) bool {
	const years = 10
	a, err := time.Parse(time.DateOnly, date)
	b, latestErr := time.Parse(time.DateOnly, latest)
	return err == nil && latestErr == nil && a.AddDate(years, 0, 0).Before(b)
}

// isMisreadCentury reports whether a date with a two-digit year was wrongly placed in this century. date is the
// parsed date as YYYY-MM-DD, and printed is the original text. That is assumed if date is more than two years in
// the future. Such a date is probably personal, such as a date of birth.
func isMisreadCentury(date, printed string) bool {
	const years = 2
	at, err := time.Parse(time.DateOnly, date)
	return err == nil && at.After(time.Now().AddDate(years, 0, 0)) && !strings.Contains(printed, date[:len("2069")])
}

var (
	numericDatePattern = regexp.MustCompile(`^(?:\d{1,2}\s?[./\-]\s?\d{1,2}\s?[./\-]\s?(?:\d{4}|\d{2})|\d{4}\s?[./\-]\s?\d{1,2}\s?[./\-]\s?\d{1,2})$`)
	wordPattern        = regexp.MustCompile(`\pL+`)
	dateFillerPattern  = regexp.MustCompile(`^(?:st|nd|rd|th|er|de|den|d)$`)
)

// isDate reports whether text is a date and nothing else. The match is strict because a personal identification
// number may begin with a date.
func isDate(text string) bool {
	text = strings.TrimFunc(text, func(r rune) bool { return !value.IsAlnum(r) })
	if numericDatePattern.MatchString(text) {
		return true
	}
	digits, letters := value.Counts(text)
	month := false
	for _, w := range wordPattern.FindAllString(text, -1) {
		named := value.IsMonth(w)
		if !named && !dateFillerPattern.MatchString(strings.ToLower(w)) {
			return false
		}
		month = month || named
	}
	return month && letters > 0 && digits >= len("126") && digits <= len("312026")
}
