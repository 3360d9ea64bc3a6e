package choices

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/pattern"
	"github.com/recto-edge/recto/node/extract/weight"
)

// heading is what a document calls itself, with a group for each kind, more special kinds first.
var heading = locale.NewPattern(`(?i)({corrected invoices})|({credit notes})|({part invoices})|({proforma})|({invoices})`)

// kindCodes are those of these kinds in UNTDID 1001.
var kindCodes = []string{"384", "381", "326", "325", "380"}

// kindOf gives which kind a match of heading is of.
func kindOf(m []int) int { return slices.IndexFunc(m[2:], func(at int) bool { return at >= 0 }) / 2 }

var kindPrinted = pattern.New(`\((\d{3})\)`)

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
		all := heading.FindAllStringSubmatchIndex(rw.Text, -1)
		if len(all) == 0 || len(strings.Fields(rw.Text)) > kindWords {
			continue
		}
		m := slices.MinFunc(all, func(a, b []int) int { return kindOf(a) - kindOf(b) })
		s := rw.SpanAt(m[0], m[1])
		code, score := kindCodes[kindOf(m)], weight.Heading-weight.HeadingKind*float64(kindOf(m))-weight.HeadingRow*float64(n)
		if p := kindPrinted.FindStringSubmatchIndex(rw.Text[m[1]:]); p != nil && p[0] < kindWithin {
			code, score = rw.Text[m[1]+p[2]:m[1]+p[3]], weight.KindPrinted
			s = s.With(rw.SpanAt(m[1]+p[0], m[1]+p[1]))
		}
		c := r.Page.LineValue(spec.Type, rw, s, rw.TextOf(s), score)
		c.Value = code
		out = append(out, c)
	}
	return r.Page.BestOfEach(out)
}
