package items

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// TestThirdKeepsOrderOfColumns: what is worked out stands where the type has its column, which
// may be behind all others.
func TestThirdKeepsOrderOfColumns(t *testing.T) {
	t.Parallel()
	spec := doc.FieldSpec{Columns: []doc.FieldSpec{{Name: "line_total", Type: doc.Money}, {Name: "unit_price", Type: doc.Money}, {Name: "quantity", Type: doc.Number}}}
	row := func(cells ...string) (out []doc.Field) {
		for i, v := range cells {
			out = append(out, doc.Field{Name: spec.Columns[i].Name, Value: v})
		}
		return out
	}
	rows := [][]doc.Field{row("6.00", "2.00", "3"), row("8.00", "2.00")}
	New(page.New(doc.Reading{}, doc.Type{}, nil, false), nil).deriveMissingFigure(spec, rows)
	if got := rows[1]; len(got) != 3 || got[2].Name != "quantity" || got[2].Value != "4" {
		t.Errorf("row %+v, want a quantity of 4 at its end", got)
	}
}
