package mapping

import (
	"testing"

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
