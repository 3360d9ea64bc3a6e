package replay

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/learn/eval"
)

func TestPaymentIsScoredAndCorrected(t *testing.T) {
	t.Parallel()
	paid, unpaid := &eval.PaymentLabel{Methods: []string{"none"}}, &eval.PaymentLabel{Methods: []string{"transfer"}}
	withAccount := &eval.PaymentLabel{Methods: unpaid.Methods, Accounts: []string{"40461225"}}
	for name, tc := range map[string]struct {
		label                 *eval.PaymentLabel
		isAsked               bool
		values, wrong, answer string
	}{
		"right":              {label: unpaid},
		"asked about unpaid": {label: unpaid, isAsked: true, answer: "payment_method=transfer"},
		"asked about paid":   {label: paid, isAsked: true, answer: "payment_method=none"},
		"asked, no label":    {isAsked: true, answer: "payment_method=transfer"},
		"wrong preset":       {label: paid, isAsked: true, values: "payment_method=direct_debit", wrong: eval.PaymentMethod, answer: "payment_method=none"},
		"wrong method":       {label: paid, wrong: eval.PaymentMethod, answer: "payment_method=none"},
		"missing account":    {label: withAccount, answer: "account_number=40461225"},
		"wrong account":      {label: withAccount, values: "account_number=77001234", wrong: eval.PaymentAccount, answer: "account_number=40461225"},
	} {
		c, res := labelledCase(t, `"total": "119.00"`), resultOf("gross_total=119.00 "+tc.values)
		if c.Payment = tc.label; tc.isAsked {
			res.Holds = []doc.ReviewHold{{Field: "payment_method"}}
		}
		all, err := labelledDocuments([]eval.Case{c}, invoiceType)
		if err != nil {
			t.Fatal(err)
		}
		var o Outcome
		o.score([]doc.Record{{State: doc.StateReview, Result: res}}, all[0], invoiceType)
		fields, answer := map[string]*string{}, ""
		all[0].correctPayment(res, invoiceType, fields)
		for field, value := range fields {
			answer += field + "=" + *value
		}
		if strings.Join(o.Wrong, " ") != tc.wrong || answer != tc.answer {
			t.Errorf("%s: %v are wrong and the answer is %q, want %q and %q", name, o.Wrong, answer, tc.wrong, tc.answer)
		}
	}
}
