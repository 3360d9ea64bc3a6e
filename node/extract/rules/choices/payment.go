package choices

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/weight"
)

// paymentLine matches a line that begins with a payment method.
var paymentLine = locale.NewPattern(`(?i)^\W*({payment methods})(\W|$)`)

// rankPaymentMethods returns candidate values for the payment method field, which spec defines. It looks for lines
// that begin with a payment method and show an amount, such as "VISA 12.50". The amount must appear elsewhere in
// the document too, or be confirmed as the amount tendered by the change given.
func (r *Reader) rankPaymentMethods(spec doc.FieldSpec) []page.Scored {
	var out []page.Scored
	for _, rw := range r.Page.Layout.Rows {
		m := paymentLine.FindStringSubmatchIndex(rw.Text)
		if m == nil {
			continue
		}
		for _, c := range r.Page.CandidatesOnRow(rw.Index, doc.Money) {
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
