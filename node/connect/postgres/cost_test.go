package postgres

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestModelCosts_HaveTheUnroundedCost(t *testing.T) {
	t.Parallel()
	name := db(t).CreateDatabase(t)
	var all []doc.Record
	for i, usage := range []doc.Usage{{}, {Micros: 1234, Currency: "USD"}, {Cents: 3}, {Cents: 250, Micros: 2_500_001, Currency: "EUR"}} {
		r := numbered(t, i+1, 2)
		r.Result = new(*r.Result)
		r.Result.Usage = usage
		all = append(all, r)
	}
	write(t, at(t, db(t).DSN(name)), revs(all...)...)
	const query = "SELECT string_agg(concat(trim_scale(cost), cost_currency), ' ' ORDER BY cost) FROM recto.model_costs"
	same(t, name, query, "0.001234USD 0.03 2.500001EUR")
}
