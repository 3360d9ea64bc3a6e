package postgres

import (
	"context"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
)

func TestResults_AreFilledAfterAnUpgrade(t *testing.T) {
	t.Parallel()
	name := db(t).CreateDatabase(t)
	s, log := knows(t, db(t).DSN(name))
	s.db.Load().types = func(context.Context) ([]doc.Type, error) { return types.Shipped(), nil }
	r := numbered(t, 1, 2)
	r.State, r.Result = doc.StateDone, &doc.Result{Type: doc.TypeBooked, Fields: []doc.Field{
		{Name: "gross_total", Type: doc.Money, Value: "119.00", Currency: "EUR", Accepted: true},
	}}
	log.add(t, s, r)
	reconcile(t, s, doc.ReconcileSetting{})
	db(t).Query(t, name, "DROP VIEW recto.results") // as 0.14.0 left the database
	db(t).Query(t, name, "UPDATE recto.records SET record = record - ARRAY['data', 'data_currency', 'verdict', 'payment']")
	s.syncTypeViews(t.Context())
	query := "SELECT verdict, data->'gross_total', data_currency, payment->>'amount', compared_at IS NULL FROM recto.results, recto.position"
	same(t, name, query, "- - - - t")
	reconcile(t, s, doc.ReconcileSetting{})
	same(t, name, query, "incomplete 119.00 EUR 119.00 f")
	same(t, name, "SELECT document FROM recto.schema_data UNION ALL SELECT document FROM recto.schema_verdicts", "")
}
