package terms

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/rules/taxes"
)

// Finding is what an invoice says about a direct debit or a reverse charge. Choices store these values.
type Finding string

// The findings.
const (
	Absent  Finding = "" // also for a mere offer
	Stated  Finding = "stated"
	Denied  Finding = "denied"
	Unclear Finding = "unclear" // mentioned, or both stated and denied
)

// Statement is a finding with the text and the place of its sentence.
type Statement struct {
	Finding Finding
	Place   doc.Field
}

// combine returns the statement that follows from the findings of all sentences.
func (t *Text) combine(classify func(sentence) Finding) Statement {
	first := map[Finding]sentence{}
	for _, s := range slices.Backward(t.sentences) {
		first[classify(s)] = s
	}
	_, isDenied := first[Denied]
	for _, finding := range []Finding{Stated, Denied, Unclear} {
		if s, ok := first[finding]; ok {
			if finding == Stated && isDenied {
				finding = Unclear
			}
			return Statement{finding, t.fieldAt(s)}
		}
	}
	return Statement{}
}

// reverseChargeDenial matches a negation of the reverse charge itself. Most statements negate only the tax.
var reverseChargeDenial = locale.NewPattern(
	`(?i){negations} (?:{liability words} ?){0,4}{reverse charge}|{reverse charge}([^,;.]{0,45}){not applicable}\W*$`)

func deniesReverseCharge(text string) bool {
	m := reverseChargeDenial.FindStringSubmatch(text)
	return m != nil && !(strings.ContainsAny(m[1], ":-–(") && taxes.HasKeyword(m[1])) || taxes.DeniesExemption(text)
}

// ReverseCharge returns whether the buyer owes the tax.
func (t *Text) ReverseCharge() Statement {
	return t.combine(func(s sentence) Finding {
		switch {
		case !locale.Has("reverse charge", s.text):
			return Absent
		case deniesReverseCharge(s.text), locale.Is("not applicable", beside(s.last, 1)),
			taxes.DeniesExemption(s.text + " " + beside(s.last, 1)):
			return Denied
		case locale.Has("hypotheticals", s.text), strings.ContainsAny(s.text, "?☐□"):
			return Unclear
		}
		return Stated
	})
}
