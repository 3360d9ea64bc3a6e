package find

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/recto-edge/recto/node/doc"
)

func TestOverrule_ExactValuesWin(t *testing.T) {
	t.Parallel()
	typ := doc.Type{Name: "invoice", Fields: []doc.FieldSpec{{Name: "iban", Type: doc.IBAN}, {Name: "total", Type: doc.Money, Aliases: []string{"due_total"}}}}
	box := doc.Box{1, 2, 3, 4}
	picked := []doc.Field{{Name: "total", Value: "10.00", Page: 2, Box: &box, Source: doc.FromOCR, Confidence: 0.9}}
	got := overrule(picked, typ, doc.Field{Name: "due_total", Value: "10.00", Source: doc.FromBarcode, Confidence: 1})
	got = overrule(got, typ, doc.Field{Name: "iban", Value: "DE89370400440532013000", Source: doc.FromBarcode, Confidence: 1})
	got = overrule(got, typ, doc.Field{Name: "unheard_of", Value: "x", Source: doc.FromBarcode})
	want := []doc.Field{
		{Name: "total", Value: "10.00", Page: 2, Box: &box, Source: doc.FromBarcode, Confidence: 1},
		{Name: "iban", Value: "DE89370400440532013000", Source: doc.FromBarcode, Confidence: 1},
	}
	if d := cmp.Diff(want, got, cmpopts.IgnoreFields(doc.Field{}, "Evidence")); d != "" {
		t.Error(d)
	}
}

// TestOverrule_PaymentCode: what a code asks to pay is not the total where part of that was paid.
func TestOverrule_PaymentCode(t *testing.T) {
	t.Parallel()
	typ := doc.Type{Name: "invoice", Fields: []doc.FieldSpec{{Name: "gross_total", Type: doc.Money}}}
	code := doc.Field{Name: "gross_total", Value: "40.00", Source: doc.FromBarcode, Confidence: 0.9}
	for want, checks := range map[string][]string{"100.00": {"sum"}, "40.00": nil} {
		picked := []doc.Field{{Name: "gross_total", Value: "100.00", Source: doc.FromOCR, Confidence: 0.8, Checks: checks}}
		if got := overrule(picked, typ, code); len(got) != 1 || got[0].Value != want {
			t.Errorf("with checks %v the total is %v, want %s", checks, got, want)
		}
	}
}
