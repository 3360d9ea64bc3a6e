package review

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/find/fields"
)

func TestConfirm_GivesTheOnlyAmountThePrintedCurrency(t *testing.T) {
	t.Parallel()
	advice := doc.Type{Name: "advice", Fields: []doc.FieldSpec{{Name: "paid", Type: doc.Money}}}
	reading := doc.Reading{Pages: []doc.Page{{Number: 1, Width: 1600, Height: 2260, Source: doc.FromText, Words: []doc.Word{
		{Text: "INR", Box: doc.Box{140, 780, 200, 804}, Confidence: 1},
		{Text: "41,434.76", Box: doc.Box{212, 780, 390, 804}, Confidence: 1},
	}}}}
	got := Confirm(doc.Result{Type: advice.Name}, advice, map[string]string{"paid": "41434.76"}, fields.NewFinder(reading, advice))
	if f := got.Field("paid"); f == nil || f.Currency != "INR" {
		t.Errorf("the amount is %+v, want the currency INR", f)
	}
}
