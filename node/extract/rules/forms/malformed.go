package forms

import (
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// MalformedEntry returns the text beside the exact label of a field, if that text is meant as a value but lacks the
// field's format, as "31.02.2026" does. Words such as "on request" state that there is no value.
func (r Reader) MalformedEntry(field int, isGuessed func(field, label string) bool) (page.Candidate, bool) {
	const minDigits = 4
	spec := r.Page.Fields[field]
	if spec.Type == doc.Table || isTextType(spec.Type) || IsCheckboxField(spec) || spec.Structured {
		return page.Candidate{}, false
	}
	for _, m := range r.Page.Matches {
		if m.Field != field || m.Sim < 1 || isGuessed(spec.Name, m.Form) || m.At.From != m.Row.CellOf(m.At.From).From || !hasMark(m, colonMarks) {
			continue
		}
		l, ok := r.textRightOf(m)
		if !ok || containsLabel(l) || statesNoValue(l.text()) {
			continue
		}
		digits, letters := value.Counts(l.text())
		isFigure := digits >= minDigits && (spec.Type == doc.Date || digits > letters)
		if isFigure || spec.Type == doc.Email && strings.ContainsAny(l.text(), "@.") {
			return candidateFromLines(spec.Type, l), true
		}
	}
	return page.Candidate{}, false
}
