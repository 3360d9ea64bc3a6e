package mapping

import (
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/fixturetest"
)

func TestPrintedLabelChoosesAmongTotals(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ name, line, want string }{
		{"gross_total", "Gross Total          940.00", "940"},
		{"gross_total", "Gross Total   940.00", "799"},
		{"total_amount", "Total Amount         940.00", "799"},
	} {
		reading := fixturetest.Pages(c.line + "\nNet Total            799.00")
		words := reading.Pages[0].Words
		invoice := doc.Result{Type: types.Invoice, Fields: []doc.Field{
			{Name: "gross_total", Type: doc.Money, Value: "799.00", Page: 1, Box: &words[len(words)-1].Box},
		}}
		typ := doc.Type{Fields: []doc.FieldSpec{{Name: c.name, Type: doc.Number}}}
		from := Source{Result: invoice, Reading: reading, Hints: func() value.Hints { return value.Hints{} }}
		if got, _ := Fill(typ, nil, from); got[0].Value != c.want {
			t.Errorf("%+v: got %s", c, got[0].Value)
		}
	}
}

// Each verified field and column of each built-in type fills the property of its name, and is no guess.
func TestEveryBuiltInFieldFillsItsProperty(t *testing.T) {
	t.Parallel()
	for _, builtIn := range types.Shipped() {
		if kindOf(builtIn.Name) == nil {
			t.Errorf("synonyms.json lacks the type %s", builtIn.Name)
			continue
		}
		own, read := doc.Type{}, doc.Result{Type: builtIn.Name}
		for _, spec := range builtIn.Fields {
			property := doc.FieldSpec{Name: spec.Name, Type: doc.Text, Repeated: spec.Repeated}
			f := doc.Field{Name: spec.Name, Type: spec.Type, Value: spec.Name, Accepted: true}
			if spec.Type == doc.Table {
				property.Type, f.Value, f.Rows = doc.Table, "", [][]doc.Field{nil}
			}
			for _, column := range spec.Columns {
				property.Columns = append(property.Columns, doc.FieldSpec{Name: column.Name, Type: doc.Text})
				f.Rows[0] = append(f.Rows[0], doc.Field{Name: column.Name, Type: column.Type, Value: column.Name, Source: doc.FromXML})
			}
			if own.Fields, read.Fields = append(own.Fields, property), append(read.Fields, f); spec.Repeated {
				f.Value += " again"
				read.Fields = append(read.Fields, f)
			}
		}
		if !Applies(own) || !Serves(builtIn.Name, "") && !HasListedField(own, builtIn.Name) {
			t.Errorf("a schema with the fields of %s is not read as that type", builtIn.Name)
		}
		got, _ := Fill(own, nil, Source{Result: read, IsCertain: true})
		if got, want := describeFields(got), describeFields(read.Fields); got != want {
			t.Errorf("%s:\n got %s\nwant %s", builtIn.Name, got, want)
		}
	}
}

// An unverified value that stands at none of its property's labels is a guess, unless the type has cross-checks or the
// source is exact.
func TestUnverifiedValueFromRunningTextIsGuessed(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		typ, field string
		source     doc.Source
		want       bool
	}{
		{"order", "advertiser", doc.FromText, true},
		{"identity", "surname", doc.FromOCR, true},
		{"identity", "surname", doc.FromMRZ, false},
		{types.Invoice, "seller_name", doc.FromText, false},
	} {
		own := doc.Type{Fields: []doc.FieldSpec{{Name: c.field, Type: doc.Text}}}
		read := doc.Result{Type: c.typ, Fields: []doc.Field{{Name: c.field, Type: doc.Text, Value: "Meyer", Source: c.source}}}
		got, _ := Fill(own, nil, Source{Result: read, IsCertain: true})
		if len(got) != 1 || got[0].Value != "Meyer" || accept.IsGuessed(got[0]) != c.want {
			t.Errorf("%+v: got %s", c, describeFields(got))
		}
	}
}

// describeFields lists the names, values and cells of fs, and marks guesses.
func describeFields(fs []doc.Field) string {
	var out strings.Builder
	for _, f := range fs {
		out.WriteString(f.Name + "=" + f.Value + describeFields(slices.Concat(f.Rows...)))
		if accept.IsGuessed(f) {
			out.WriteString("?")
		}
		out.WriteString(";")
	}
	return out.String()
}

func TestReplaceGuessedCells(t *testing.T) {
	t.Parallel()
	o := option{columns: []match{{property: property{spec: doc.FieldSpec{Name: "rate", Type: doc.Number}}}}}
	newTable := func() doc.Field {
		return doc.Field{Rows: [][]doc.Field{{{Name: "rate", Type: doc.Number, Value: "12", Page: 1, Box: &doc.Box{10, 10, 40, 20}}}}}
	}
	for name, c := range map[string]struct {
		edit func(guess, own *doc.Field)
		want bool
	}{
		"the same cell":  {func(_, _ *doc.Field) {}, true},
		"another value":  {func(_, own *doc.Field) { own.Rows[0][0].Value = "13" }, false},
		"another place":  {func(_, own *doc.Field) { own.Rows[0][0].Page = 2 }, false},
		"another guess":  {func(_, own *doc.Field) { accept.Record(&own.Rows[0][0], accept.GuessedLabel) }, false},
		"no cell":        {func(_, own *doc.Field) { own.Rows[0] = nil }, false},
		"fewer rows":     {func(_, own *doc.Field) { own.Rows = nil }, false},
		"a failed check": {func(guess, _ *doc.Field) { accept.Record(guess, accept.MisplacedCell) }, false},
	} {
		table, own := newTable(), newTable()
		guess := &table.Rows[0][0]
		accept.Record(guess, accept.GuessedLabel)
		c.edit(guess, &own)
		if got := replaceGuessedCells(table, o, own); got != c.want || accept.IsGuessed(*guess) == c.want || guess.Value != "12" {
			t.Errorf("%s: got %t and %+v", name, got, *guess)
		}
	}
}
