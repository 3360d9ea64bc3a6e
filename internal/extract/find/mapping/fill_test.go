package mapping

import (
	"testing"

	"github.com/recto-edge/recto/internal/extract/core/accept"
	"github.com/recto-edge/recto/internal/extract/core/types"
	"github.com/recto-edge/recto/node/doc"
)

func TestPrintedLabelChoosesAmongTotals(t *testing.T) {
	t.Parallel()
	invoice := doc.Result{Type: types.Invoice, Fields: []doc.Field{
		{Name: "gross_total", Type: doc.Money, Value: "799.00", Box: &doc.Box{500, 90, 560, 100}},
	}}
	for _, c := range []struct {
		name      string
		left      int
		want      string
		isCertain bool
	}{
		{"gross_total", 500, "940", false},
		{"gross_total", 100, "799", false},
		{"gross_total", 500, "799", true},
		{"total_amount", 500, "799", false},
	} {
		typ := doc.Type{Fields: []doc.FieldSpec{{Name: c.name, Type: doc.Number}}}
		own := []doc.Field{{Name: c.name, Type: doc.Number, Value: "940", Box: &doc.Box{c.left, 50, c.left + 60, 60}}}
		if got, _ := Fill(typ, own, Source{Result: invoice, IsCertain: c.isCertain}); got[0].Value != c.want {
			t.Errorf("%+v: got %s", c, got[0].Value)
		}
	}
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
