package review

import (
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/extract/fixturetest"
)

func TestCorrect_AmountHasTheDecimalsOfItsCurrency(t *testing.T) {
	t.Parallel()
	typ := fixturetest.Type(t, "invoice")
	for _, c := range []struct{ printed, currency, text, want string }{
		{"131.775 OMR", "", "131.776", "131.776"},
		{"131.775 OMR", "", "131.5", "131.500"},
		{"131.775 OMR", "", "1,250.005", "1250.005"},
		{"1.131,775 TND", "", "1.250", "1.250"},
		{"1.131,775 TND", "", "1,25", "1.250"},
		{"1.131,775 TND", "", "1,250", ""},
		{"131.775 OMR", "", "1.234.567", ""},
		{"131.775 OMR", "", "131.7755", ""},
		{"131.78 EUR", "KWD", "131.775", "131.775"},
		{"131.78 EUR", "", "131.775", ""},
		{"131.775 OMR", "EUR", "131.5", "131.50"},
	} {
		words := fixturetest.Lines("Invoice", "Total | "+c.printed)
		rec := doc.Record{State: doc.StateReview, Result: &doc.Result{Type: typ.Name, Fields: fields.Pick(words, typ)}}
		correction := doc.Correction{Fields: map[string]*string{"gross_total": &c.text}}
		if c.currency != "" {
			correction.Fields["currency"] = &c.currency
		}
		next, err := Correct(rec, typ, words, correction, "anna", time.Now())
		switch {
		case c.want == "" && doc.CodeOf(err) == doc.Invalid:
		case err != nil:
			t.Errorf("%+v: %v", c, err)
		case next.Result.Field("gross_total").Value != c.want:
			t.Errorf("%+v: stored as %q", c, next.Result.Field("gross_total").Value)
		}
	}
}

func TestSums_AddAmountsWithDifferentDecimals(t *testing.T) {
	t.Parallel()
	var r doc.Result
	for name, v := range map[string]string{"net_total": "125.50", "tax_total": "6.275", "gross_total": "131.775"} {
		r.Fields = append(r.Fields, doc.Field{Name: name, Type: doc.Money, Value: v})
	}
	if sum := Sums(fixturetest.Type(t, "invoice"), r)[0]; sum.Wrong || sum.Comes != "131.775" {
		t.Errorf("got %+v", sum)
	}
}
