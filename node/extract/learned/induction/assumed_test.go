package induction

import (
	"testing"
)

func TestRead_AssumedValueIsNeverConfirmed(t *testing.T) {
	for name, c := range map[string]struct {
		schema, text, cited string
		value               any
		isConfirmed         bool
	}{
		"signature":          {booleanSchema, "Signature:", "", true, false},
		"no signature":       {booleanSchema, "Signature:", "", false, false},
		"cited label":        {booleanSchema, "Company seal:", "Company seal:", true, false},
		"label of a line":    {booleanSchema, "Signature of the driver", "Signature", true, false},
		"circled option":     {`{"type":"string","enum":["passed","failed"]}`, "Good / Poor", "", "passed", false},
		"name of the signer": {textSchema, "Signature:", "", "Nora Tillet", false},
		"currency symbol":    {textSchema, "Price (Rs/MT)", "", "INR", true},
		"no currency symbol": {textSchema, "Price", "", "INR", false},
		"only option":        {`{"type":"string","const":"slip"}`, "Price", "", "slip", true},
		"printed status":     {booleanSchema, "Status: signed", "signed", true, true},
	} {
		s := formSeries{name, c.schema, func(f *form) any {
			f.line("Lot: %d\n\n%s", f.amount(), c.text)
			return c.value
		}}
		r := s.replay(t)
		for n := range 6 {
			d := generated(s.document(n))
			d.passages["/v"] = c.cited
			r.teach(d, reviewed)
		}
		d := generated(s.document(6))
		got := r.read(d)
		if v, wrong := got.Values["v"], r.differences(d, got); v.IsConfirmed() != c.isConfirmed || wrong != nil {
			t.Errorf("%s: got %+v %v, want confirmed: %v", name, v, wrong, c.isConfirmed)
		}
	}
}
