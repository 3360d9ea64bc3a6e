package choices

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/rules/pattern"
	"github.com/recto-edge/recto/node/extract/rules/weight"
)

// headingPattern matches a document's heading, with one group per document kind, the more specific kinds first.
var headingPattern = locale.NewPattern(`(?i)({corrected invoices})|({credit notes})|({part invoices})|({proforma})|({invoices})`)

// kindCodes are the UNTDID 1001 codes of the groups in headingPattern.
var kindCodes = []string{"384", "381", "326", "325", "380"}

// matchedKind returns which kind of document a heading names, as an index into kindCodes. m holds the submatch
// positions from matching the heading against headingPattern.
func matchedKind(m []int) int {
	return slices.IndexFunc(m[2:], func(at int) bool { return at >= 0 }) / 2
}

var printedCodePattern = pattern.New(`\((\d{3})\)`)

const (
	kindRows   = 30 // rows searched for a heading
	kindWords  = 14 // a row with more words is a sentence
	kindWithin = 30 // characters between a heading and its code
)

// documentKindCandidates returns ranked candidate values for the field that holds the document's type code. It
// prefers a code printed in brackets after the heading. Otherwise it uses the code that the heading's wording
// implies. field is the field's index in the document type, and spec is its definition.
func (r *Reader) documentKindCandidates(field int, spec doc.FieldSpec) []page.Scored {
	out := r.Page.Rank(field)
	for n, rw := range r.Page.Layout.Rows {
		if n >= kindRows || rw.Page > 0 {
			break
		}
		all := headingPattern.FindAllStringSubmatchIndex(rw.Text, -1)
		if len(all) == 0 || len(strings.Fields(rw.Text)) > kindWords {
			continue
		}
		m := slices.MinFunc(all, func(a, b []int) int { return matchedKind(a) - matchedKind(b) })
		s := rw.SpanAt(m[0], m[1])
		code, score := kindCodes[matchedKind(m)], weight.Heading-weight.HeadingKind*float64(matchedKind(m))-weight.HeadingRow*float64(n)
		if p := printedCodePattern.FindStringSubmatchIndex(rw.Text[m[1]:]); p != nil && p[0] < kindWithin {
			code, score = rw.Text[m[1]+p[2]:m[1]+p[3]], weight.KindPrinted
			s = s.Union(rw.SpanAt(m[1]+p[0], m[1]+p[1]))
		}
		c := r.Page.LineValue(spec.Type, rw, s, rw.TextOf(s), score)
		c.Value = code
		out = append(out, c)
	}
	return r.Page.BestPerValue(out)
}
