package postgres

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestHeaders_HaveTheUnroundedCost(t *testing.T) {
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
	const query = "SELECT string_agg(concat(trim_scale(cost), cost_currency), ' ' ORDER BY cost) FROM recto.headers"
	const want = "0 0.001234USD 0.03 2.500001EUR"
	same(t, name, query, want)

	db(t).Exec(t, name, "ALTER TABLE recto.headers DROP cost CASCADE, DROP cost_currency CASCADE; DELETE FROM recto.versions WHERE version = 3")
	start(t, at(t, db(t).DSN(name)))
	same(t, name, query, want)
}
