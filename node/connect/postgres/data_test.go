package postgres

import (
	"context"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/jsonschema"
)

func TestViews_ShowSchemaDataUntilErasure(t *testing.T) {
	t.Parallel()
	ticket, err := jsonschema.Convert([]byte(`{"properties": {"load": {"properties": {"netWeight": {"type": "number", "maximum": 99}}}}}`), "ticket")
	if err != nil {
		t.Fatal(err)
	}
	name := db(t).CreateDatabase(t)
	s := at(t, db(t).DSN(name))
	s.db.Load().types = func(context.Context) ([]doc.Type, error) { return []doc.Type{ticket}, nil }
	const query = "SELECT type, data::text FROM recto.schema_data"
	r := numbered(t, 1, 2)
	for _, weight := range []string{"12.5", "125"} { // the second is a correction
		field := doc.Field{Name: "load_net_weight", Type: doc.Number, Value: weight, Source: doc.FromPerson, Handwritten: true}
		r.Revision, r.Result = r.Revision+1, &doc.Result{Type: "ticket", Fields: []doc.Field{field}}
		write(t, s, revs(r, numbered(t, 2, 2))...)
		same(t, name, query, `ticket {"load": {"netWeight": `+weight+`}}`)
	}
	same(t, name, "SELECT problems->0->>'pointer' FROM recto.schema_data", "/load/netWeight")
	same(t, name, "SELECT pointer FROM recto.handwritten_values", "/load/netWeight")
	r.Revision, r.Result.Holds = r.Revision+1, []doc.ReviewHold{{Code: doc.HoldCancelled}}
	write(t, s, revs(r)...)
	same(t, name, "SELECT doubts->0->>'code', statuses->>'/load/netWeight' FROM recto.schema_verdicts", "cancelled confirmed")
	same(t, name, "SELECT verdicts.problems->0->>'code', doubts->0->>'code' FROM recto.verdicts JOIN recto.schema_data USING (document) WHERE unchecked IS NULL", "invalid cancelled")
	r.Revision, r.State = r.Revision+1, doc.StateErased
	write(t, s, revs(r)...)
	same(t, name, query, "")
	same(t, name, "SELECT document FROM recto.schema_verdicts", "")
}
