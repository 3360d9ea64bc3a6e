package postgres

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestReadersNeedTheGrantOfAUsersType(t *testing.T) {
	name := db(t).CreateDatabase(t)
	db(t).Exec(t, name, "CREATE ROLE recto_reader; CREATE ROLE recto_auditor")
	t.Cleanup(func() {
		db(t).Exec(t, name, "DROP OWNED BY recto_reader, recto_auditor; DROP ROLE recto_reader, recto_auditor")
	})
	s, all := at(t, db(t).DSN(name)), samples(t)
	write(t, s, all...)
	const secret = "Quenneville"
	for state, suffix := range map[doc.State]string{doc.StateDone: "", doc.StateReview: " "} {
		r := again(t, all[2].Record, "seller_name", secret+suffix)
		r.State, r.Name, r.Reference, r.Result.Type = state, secret, secret, "lab"
		r.Result.Field("seller_name").Value = secret
		r.Result.Fields = append(r.Result.Fields,
			doc.Field{Name: "results", Type: doc.Table, Rows: [][]doc.Field{{{Name: "test", Value: secret}}}})
		r.Result.Holds = []doc.ReviewHold{{Code: doc.HoldNewText, Quote: secret, Deferred: true}}
		r.Review = &doc.Review{Labels: map[string]string{"a": "b"}, Read: []doc.Pick{{Field: "a"}}, At: r.UpdatedAt}
		write(t, s, revs(r)...)
	}
	for _, table := range []string{"recto.headers", "recto.items"} { // as in a database of an earlier release
		db(t).Exec(t, name, "ALTER TABLE "+table+" DISABLE ROW LEVEL SECURITY; DROP POLICY recto_type_grant ON "+table)
	}
	db(t).Exec(t, name, "INSERT INTO recto.deadlines VALUES ('type', 'lab', '1 hour')")
	s.syncTypeViews(t.Context())
	db(t).Exec(t, name, `CREATE VIEW recto_types.lab AS SELECT 1;
		CREATE FUNCTION public.find(who text, word text) RETURNS SETOF text LANGUAGE plpgsql AS $$ BEGIN
		PERFORM set_config('role', who, true);
		RETURN QUERY WITH t AS MATERIALIZED (SELECT table_name::text n FROM information_schema.tables WHERE table_schema = 'recto')
		SELECT n FROM t WHERE query_to_xml('TABLE recto.' || n, false, true, '')::text ~ word ORDER BY n; END $$`)
	find := func(role, word string) string {
		return strings.Join(strings.Fields(db(t).Query(t, name, "SELECT public.find('"+role+"', '"+word+"')")), " ")
	}
	if got := find("recto_reader", secret); got != "" {
		t.Errorf("without the grant, a reader sees the type in %s", got)
	}
	if got := find("recto_reader", string(all[2].Record.ID)); !strings.Contains(got, "invoices items") {
		t.Errorf("a reader sees an invoice only in %s", got)
	}
	if got := find("recto_auditor", secret); !strings.Contains(got, "headers items") {
		t.Errorf("an auditor sees the type only in %s", got)
	}
	db(t).Exec(t, name, "GRANT SELECT ON recto_types.lab TO recto_reader")
	const want = "corrections_by_vendor counted deferred_reviews headers items possible_duplicates reviews_due reviews_waiting " +
		"spend_by_vendor_month uploads"
	if got := find("recto_reader", secret); got != want {
		t.Errorf("with the grant, a reader sees the type in %s, want %s", got, want)
	}

	const behind = "Ravensworth"
	mixed := again(t, all[2].Record, "seller_name", behind)
	mixed.State, mixed.Review, mixed.Name = doc.StateReview, nil, behind
	mixed.Result.Split = &doc.Split{Proposed: []doc.Boundary{{Page: 2, Type: "lab"}}}
	write(t, s, revs(mixed)...)
	if got := find("recto_reader", string(mixed.ID)); got != "headers items reviews_due reviews_waiting" {
		t.Errorf("with the grant, a reader sees an invoice that may contain the type in %s", got)
	}
	db(t).Exec(t, name, "REVOKE SELECT ON recto_types.lab FROM recto_reader")
	if got := find("recto_reader", behind+"|"+string(mixed.ID)); got != "" {
		t.Errorf("without the grant, a reader sees an invoice that may contain the type in %s", got)
	}
}
