package postgres

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/review/deadline"
)

func TestReviewsDue_AgreesWithThePolicyAfterEachChange(t *testing.T) {
	t.Parallel()
	name := db(t).CreateDatabase(t)
	s := at(t, db(t).DSN(name))
	types := []doc.Type{{Name: "ticket", OpenKeys: true, DueWithin: "2d"}, {Name: "lab", OpenKeys: true, DueWithin: "30m"}}
	s.cfg.Types = func(context.Context) ([]doc.Type, error) { return types, nil }
	var records []doc.Record
	for _, sender := range []string{"", "key:ab", "key:ab/anna", "key:abc"} {
		for _, change := range []func(r *doc.Record){
			func(*doc.Record) {},
			func(r *doc.Record) { r.State = doc.StateDone },
			func(r *doc.Record) { r.Result.Type = "generic" },
			func(r *doc.Record) { r.DeadlineFrom = r.ReceivedAt.Add(-300 * time.Hour) },
			func(r *doc.Record) { r.Result.Split = &doc.Split{Proposed: []doc.Boundary{{Page: 2, Type: "lab"}}} },
		} {
			r := numbered(t, len(records)+1, 2)
			r.State, r.Sender, r.Result = doc.StateReview, sender, &doc.Result{Type: "ticket", Pages: 2}
			r.ReceivedAt = time.Now().Add(-time.Hour).Truncate(time.Second)
			change(&r)
			records = append(records, r)
		}
	}
	write(t, s, revs(records...)...)
	settings := deadline.Settings{State: s.cfg.State, Types: s.cfg.Types}
	for _, dueWithin := range []string{"4h", "10m", "9d", ""} {
		if dueWithin == "" {
			types[0].DueWithin = ""
		}
		if err := settings.SetSource(t.Context(), "key:ab", dueWithin); err != nil {
			t.Fatal(err)
		}
		s.syncDeadlines(t.Context())
		policy, _ := settings.Policy(t.Context())
		for _, r := range records {
			want := ""
			if due := policy.DueAt(deadline.BasisOf(r)); !due.IsZero() {
				want = fmt.Sprint(due.Unix(), " ", deadline.IsOverdue(due, time.Now()))
			}
			same(t, name, "SELECT extract(epoch FROM due_at)::bigint, overdue::text FROM recto.reviews_due WHERE document = '"+string(r.ID)+"'", want)
		}
	}
}
