package validate

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestSumIncludesEInvoiceAdjustments(t *testing.T) {
	invoice := doc.Type{Fields: []doc.FieldSpec{{Name: "gross_total", Type: doc.Money}, {Name: "prepaid_total", Type: doc.Money}, {Name: "due_total", Type: doc.Money}}}
	for _, test := range []struct {
		adjustment doc.Field
		holds      bool
	}{
		{doc.Field{Name: "rounding", Value: "-0.12", Source: doc.FromXML}, true},
		{doc.Field{Name: "rounding", Value: "0.12", Source: doc.FromXML}, false},
		{doc.Field{Name: "rounding", Value: "-0.12", Source: doc.FromOCR}, false},
		{doc.Field{Name: "gross_adjustment", Value: "-0.12", Source: doc.FromXML}, false},
	} {
		fs := []doc.Field{{Name: "gross_total", Value: "119.12"}, {Name: "due_total", Value: "119.00"}, test.adjustment}
		if sum := EvaluateSum(invoice, "gross_total-prepaid_total?=due_total", fs); sum.Fails() == test.holds || sum.Holds() != test.holds {
			t.Errorf("with %+v: got %+v, want holds = %t", test.adjustment, sum, test.holds)
		}
	}
}
