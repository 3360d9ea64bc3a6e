package choices

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
	"github.com/recto-edge/recto/node/extract/weight"
)

// payment begins a line that says how something was paid.
var payment = locale.NewPattern(`(?i)^\W*({payment methods})(\W|$)`)

// payments gives the words that begin a line whose amount is the sum to be paid or what was
// handed over for it: one that stands on the document again, or that the change proves.
func (r *Reader) payments(spec doc.FieldSpec) []page.Scored {
	var out []page.Scored
	for _, rw := range r.Page.Layout.Rows {
		m := payment.FindStringSubmatchIndex(rw.Text)
		if m == nil {
			continue
		}
		for _, c := range r.Page.OnRow(rw.Index, doc.Money) {
			n, ok := value.Minor(c.Value)
			if ok && n != 0 && c.Decimals == 2 && (r.Page.Tender[n] == -1 || len(r.Page.Places(c.Type, c.Value)) > 1) {
				at := rw.SpanAt(m[2], m[3])
				out = append(out, r.Page.LineValue(spec.Type, rw, at, rw.Text[m[2]:m[3]], weight.Payment))
				break
			}
		}
	}
	return out
}
