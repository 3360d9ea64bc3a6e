package forms_test

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/extract/rules/forms"
)

// A field that wants no share takes the amount behind one.
func TestNumbers_BehindARate(t *testing.T) {
	t.Parallel()
	bill := sheet("Electricity bill", "IVA|21% s/66,90 €|14,05 €", "Hurricane: 2% of coverage A|$3,200", "Discount rate|5%|12.00", "Surcharge|3%")
	spec := func(name, label string) doc.FieldSpec {
		return doc.FieldSpec{Name: name, Title: label, Type: doc.Number, Labels: []string{label}}
	}
	got := doc.Result{Fields: fields.Pick(bill, doc.Type{Name: "bill", Fields: []doc.FieldSpec{spec("tax", "IVA"), spec("deductible", "Hurricane"), spec("rate", "Discount rate"), spec("surcharge", "Surcharge")}})}
	for name, want := range map[string]string{"tax": "14.05", "deductible": "3200", "rate": "5", "surcharge": "3"} {
		f := got.Field(name)
		if f == nil || f.Value != want {
			t.Errorf("%s: %+v, want %s", name, f, want)
		}
	}
}

func TestSuggestedTitleIsNotTheTextOfABarcodeFont(t *testing.T) {
	t.Parallel()
	page := sheet(strings.Repeat("BNFAPEHM", 7), "Pedimento", "Aduana|160", "Peso|139")
	if got, _ := forms.Outline(page); got != "Pedimento" {
		t.Errorf("the title is %q", got)
	}
}
