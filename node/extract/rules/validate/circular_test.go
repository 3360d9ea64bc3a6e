package validate

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
)

var totalsType = doc.Type{
	Checks: []string{"net+tax=gross", "gross-paid?=due"},
	Fields: []doc.FieldSpec{
		{Name: "net", Type: doc.Money}, {Name: "tax", Type: doc.Money}, {Name: "gross", Type: doc.Money},
		{Name: "paid", Type: doc.Money}, {Name: "due", Type: doc.Money},
	},
}

// printed returns an amount that is printed on the given row.
func printed(name, v string, row int) doc.Field {
	return doc.Field{Name: name, Type: doc.Money, Value: v, Raw: v, Source: doc.FromText, Confidence: 0.8, Page: 1, Box: &doc.Box{0, 10 * row, 50, 10*row + 8}}
}

// inferred returns an amount that was calculated from the printed text raw.
func inferred(name, v, raw string) doc.Field {
	f := printed(name, v, 9)
	f.Raw = raw
	accept.Record(&f, accept.Inferred)
	return f
}

func TestCircularSumConfirmsNothing(t *testing.T) {
	t.Parallel()
	net, tax, gross := printed("net", "100.00", 1), printed("tax", "20.00", 2), printed("gross", "120.00", 3)
	calculated := doc.Field{Name: "tax", Type: doc.Money, Value: "20.00", Source: doc.FromLLMCloud}
	accept.Check(&calculated, accept.FoundOnPage, false)
	for name, c := range map[string]struct {
		fields   []doc.Field
		confirms bool
	}{
		"three printed amounts":        {[]doc.Field{gross, net, tax}, true},
		"a tax of two printed parts":   {[]doc.Field{gross, net, inferred("tax", "20.00", "12.00 + 8.00")}, true},
		"a tax that a reviewer typed":  {[]doc.Field{gross, net, {Name: "tax", Type: doc.Money, Value: "20.00", Source: doc.FromPerson}}, true},
		"an amount due that is copied": {[]doc.Field{gross, inferred("due", "120.00", "120.00")}, false},
		"one amount in two fields":     {[]doc.Field{gross, printed("due", "120.00", 3)}, false},
		"the total less the tax":       {[]doc.Field{gross, tax, inferred("net", "100.00", "120.00 + 20.00")}, false},
		"a tax from a template":        {[]doc.Field{gross, net, inferred("tax", "20.00", "")}, false},
		"a tax that a model computed":  {[]doc.Field{gross, net, calculated}, false},
	} {
		got := Fields(totalsType, c.fields)
		if slices.Contains(got[0].Checks, Sum) != c.confirms || len(got[0].FailedChecks) > 0 || HoldsByConstruction(totalsType, got, "gross") == c.confirms {
			t.Errorf("%s: passed %q, failed %q", name, got[0].Checks, got[0].FailedChecks)
		}
	}
	if got := Fields(totalsType, []doc.Field{gross, inferred("due", "80.00", "80.00")}); !slices.Contains(got[1].FailedChecks, Sum) {
		t.Error("an inferred amount that does not add up fails no check")
	}
}

func TestTaxSign(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		net, tax, gross string
		want            []string
	}{
		{"312.00", "-47.00", "265.00", []string{"net", "tax"}},
		{"-312.00", "47.00", "-265.00", []string{"net", "tax"}},
		{"", "-47.00", "265.00", []string{"tax"}},
		{"312.00", "", "265.00", []string{"net"}},
		{"-312.00", "-62.40", "-374.40", nil},
		{"312.40", "", "312.00", nil},
		{"312.00", "0.00", "312.00", nil},
	} {
		fs := []doc.Field{printed("net", c.net, 1), printed("tax", c.tax, 2), printed("gross", c.gross, 3)}
		var got []string
		for _, f := range Fields(totalsType, slices.DeleteFunc(fs, func(f doc.Field) bool { return f.Value == "" })) {
			if accept.Has(f, accept.TaxSign) {
				got = append(got, f.Name)
			}
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%+v: failed on %q", c, got)
		}
	}
}

func TestTaxSignIsWithdrawnAfterACorrection(t *testing.T) {
	t.Parallel()
	fs := Fields(totalsType, []doc.Field{printed("net", "312.00", 1), printed("gross", "265.00", 3)})
	fs[1] = printed("gross", "312.00", 3)
	if net := Fields(totalsType, fs)[0]; len(net.FailedChecks) > 0 {
		t.Errorf("failed checks %q", net.FailedChecks)
	}
}
