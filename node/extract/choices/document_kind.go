package choices

import (
	"regexp"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/weight"
)

// documentKinds maps the heading of a document to its code in UNTDID 1001, more
// special kinds first.
var documentKinds = []struct {
	form *locale.Pattern
	code string
}{
	{locale.NewPattern(`(?i){corrected invoices}`), "384"},
	{locale.NewPattern(`(?i){credit notes}`), "381"},
	{locale.NewPattern(`(?i){part invoices}`), "326"},
	{locale.NewPattern(`(?i){proforma}`), "325"},
	{locale.NewPattern(`(?i){invoices}`), "380"},
}

var kindPrinted = regexp.MustCompile(`\((\d{3})\)`)

const (
	kindRows   = 30 // how far down a heading is looked for
	kindWords  = 14 // a row with more is a sentence
	kindWithin = 30 // letters from a heading to its code
)

// kind ranks the code of the document's heading: the one printed behind it in
// brackets, else the one the heading stands for.
func (r *Reader) kind(i int, spec doc.FieldSpec) []page.Scored {
	out := r.Page.Rank(i)
	for n, rw := range r.Page.Layout.Rows {
		if n >= kindRows || rw.Page > 0 {
			break
		}
		if len(strings.Fields(rw.Text)) > kindWords {
			continue
		}
		for k, d := range documentKinds {
			m := d.form.FindStringIndex(rw.Text)
			if m == nil {
				continue
			}
			s := rw.SpanAt(m[0], m[1])
			code, score := d.code, weight.Heading-weight.HeadingKind*float64(k)-weight.HeadingRow*float64(n)
			if p := kindPrinted.FindStringSubmatchIndex(rw.Text[m[1]:]); p != nil && p[0] < kindWithin {
				code, score = rw.Text[m[1]+p[2]:m[1]+p[3]], weight.KindPrinted
				s = s.With(rw.SpanAt(m[1]+p[0], m[1]+p[1]))
			}
			c := r.Page.LineValue(spec.Type, rw, s, rw.TextOf(s), score)
			c.Value = code
			out = append(out, c)
			break
		}
	}
	return r.Page.BestOfEach(out)
}
