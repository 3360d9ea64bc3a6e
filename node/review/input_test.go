package review

import (
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/extract/fixturetest"
)

// enter corrects the field and the cell of a document that prints both as printed.
func enter(ft doc.FieldType, printed, text string) (field, cell *doc.Field, err error) {
	typ := doc.Type{Name: "ticket", Fields: []doc.FieldSpec{
		{Name: "payload", Type: ft, Labels: []string{"payload"}},
		{Name: "loads", Type: doc.Table, Columns: []doc.FieldSpec{
			{Name: "material", Type: doc.Text, Labels: []string{"material"}}, {Name: "load", Type: ft, Labels: []string{"load"}},
		}},
	}}
	words := fixturetest.Lines("Payload | "+printed, "", "", "Material | Load", "Gravel | "+printed)
	rec := doc.Record{State: doc.StateReview, Result: &doc.Result{Type: typ.Name, Fields: fields.Pick(words, typ)}}
	c := doc.Correction{Fields: map[string]*string{"payload": &text}, Rows: map[string][]map[string]string{"loads": {{"material": "Gravel", "load": text}}}}
	next, err := Correct(rec, typ, words, c, "anna", time.Now())
	if err != nil {
		return nil, nil, err
	}
	keep(&next, typ, words, next.Result.Fields)
	return next.Result.Field("payload"), &next.Result.Field("loads").Rows[0][1], nil
}

func TestCorrect_EnteredValueIsEqualOrRefused(t *testing.T) {
	t.Parallel()
	values, stored := fixturetest.PrintedValues(t, 300), 0
	for _, v := range values {
		field, cell, err := enter(v.Type, v.Plain, v.Text)
		switch {
		case err == nil && v.Check(t, "field", field) && v.Check(t, "cell", cell):
			stored++
		case doc.CodeOf(err) != doc.Invalid || !strings.Contains(err.Error(), "payload"):
			t.Errorf("%q: error %v", v.Text, err)
		}
	}
	if stored < len(values)*2/3 {
		t.Errorf("only %d of %d values are stored", stored, len(values))
	}
}

func TestCorrect_KeepsTheCaseOfAnIdentifierTypedAsPrinted(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ printed, text, want string }{
		{"Inv-18a-475", "Inv-18a-475", "Inv-18a-475"}, {"Inv-18a-475", "inv-18a-475", "INV-18A-475"},
		{"INV-18A-475", "inv-18a-475", "INV-18A-475"},
	} {
		if f, _, err := enter(doc.Identifier, c.printed, c.text); err != nil || f.Value != c.want || f.Box == nil {
			t.Errorf("%q for %q is stored as %+v (%v), want %q with its position", c.text, c.printed, f, err, c.want)
		}
	}
}

func TestCorrect_KeepsOrChangesTheUnit(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ printed, text, want string }{
		{"18 t", "19", "19 t"}, {"18 t", "18 kg", "18 kg"}, {"18 t", "1.5 million lb", "1500000 lb"}, {"18,125 t 0,5 %", "18.125", "18.125 t"},
	} {
		field, cell, err := enter(doc.Number, c.printed, c.text)
		if err != nil {
			t.Fatal(err)
		}
		for _, f := range []*doc.Field{field, cell} {
			if got := f.Value + " " + f.Unit; got != c.want {
				t.Errorf("%s: %q for %q is stored as %q, want %q", f.Name, c.text, c.printed, got, c.want)
			}
		}
	}
}

func TestCorrect_MissingNumberGetsThePrintedUnit(t *testing.T) {
	t.Parallel()
	typ := doc.Type{Name: "ticket", Fields: []doc.FieldSpec{{Name: "net_weight", Type: doc.Number}}}
	words := fixturetest.Lines("Payload | 13440 kg", "Axles | 4")
	for text, want := range map[string]string{"13440": "kg", "13440 lb": "lb", "4": "", "13.44": ""} {
		rec := doc.Record{State: doc.StateReview, Result: &doc.Result{Type: typ.Name}}
		next, err := Correct(rec, typ, words, doc.Correction{Fields: map[string]*string{"net_weight": &text}}, "anna", time.Now())
		if err != nil {
			t.Fatal(err)
		}
		keep(&next, typ, words, next.Result.Fields)
		if f := next.Result.Field("net_weight"); f.Unit != want || !f.Accepted {
			t.Errorf("%q has the unit %q (accepted: %v), want %q", text, f.Unit, f.Accepted, want)
		}
	}
}

func TestCorrect_SaysWhyAValueIsNotExact(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		ft         doc.FieldType
		text, want string
	}{
		{doc.Number, "< 5", "without comparison signs"}, {doc.Number, "7.125", "decimals or thousands"},
		{doc.Money, "0.125", "would be rounded"}, {doc.Date, "02/03/2026", "YYYY-MM-DD"},
	} {
		if _, _, err := enter(c.ft, "18", c.text); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%q: error %v, want %q", c.text, err, c.want)
		}
	}
}

// Programs that were written against earlier releases send such amounts.
func TestCorrect_TakesAmountsWithOneSensibleReading(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{"1,250": "1250.00", "110.26000000000001": "110.26", "0.29999999999999993": "0.30"} {
		field, cell, err := enter(doc.Money, "18", text)
		if err != nil || field.Value != want || cell.Value != want {
			t.Errorf("%q is stored as %+v and %+v, want %s; error %v", text, field, cell, want, err)
		}
	}
}
