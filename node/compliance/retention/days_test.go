package retention

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
)

// passThrough returns a Manager that has erased all types after 7 days since 1 March 2026, and that has no documents.
func passThrough(t *testing.T) (*Manager, documents) {
	t.Helper()
	k, fixtures, _ := site(t)
	clear(fixtures)
	k.cfg.Undelivered = func(context.Context, doc.Record) (string, error) { return "", nil }
	if err := k.setRulesAt(t.Context(), doc.Retention{Rules: []doc.RetentionRule{{Type: "*", Days: 7, Erase: true}}}, day(2026, 3, 1)); err != nil {
		t.Fatal(err)
	}
	return k, fixtures
}

// add stores a finished invoice that arrived at the given time.
func (d documents) add(id doc.ID, at time.Time, change func(*doc.Record)) {
	r := doc.Record{Arrival: doc.Arrival{ID: id, Type: "invoice", ReceivedAt: at}, State: doc.StateDone, UpdatedAt: at, Result: &doc.Result{Type: "invoice"}}
	if change != nil {
		change(&r)
	}
	d[id] = r
}

// erased returns the IDs of the erased documents.
func (d documents) erased() string {
	var ids []string
	for id, r := range d {
		if r.State == doc.StateErased {
			ids = append(ids, string(id))
		}
	}
	slices.Sort(ids)
	return strings.Join(ids, " ")
}

func TestDays_SpareOnlyEarlierDocumentsForAMonth(t *testing.T) {
	t.Parallel()
	k, fixtures := passThrough(t)
	fixtures.add("earlier", day(2026, 1, 5), nil)
	fixtures.add("later", day(2026, 3, 2), nil)
	fixtures.add("late-result", day(2026, 3, 2), func(r *doc.Record) { r.UpdatedAt = day(2026, 3, 9) })
	if err := k.authoriseErasureAt(t.Context(), fixtures["later"], "user:anna", day(2026, 3, 8)); err == nil || !strings.Contains(err.Error(), "until 2026-03-08") {
		t.Errorf("within the period: got %v", err)
	}
	for _, c := range []struct {
		now  time.Time
		want string
	}{{day(2026, 3, 8), ""}, {day(2026, 3, 10), "later"}, {day(2026, 3, 17), "late-result later"}, {day(2026, 4, 1), "earlier late-result later"}} {
		if _, err := k.EraseExpired(t.Context(), c.now); err != nil || fixtures.erased() != c.want {
			t.Errorf("%v: erased %q, want %q (%v)", c.now, fixtures.erased(), c.want, err)
		}
	}
}

func TestDays_EraseNothingUnfinishedOrUndelivered(t *testing.T) {
	t.Parallel()
	k, fixtures := passThrough(t)
	for id, change := range map[doc.ID]func(*doc.Record){
		"delivered": nil, "stuck": nil, "legal-hold": nil,
		"queued":     func(r *doc.Record) { r.State = doc.StateQueued },
		"model":      func(r *doc.Record) { r.State, r.Reason = doc.StateHeld, &doc.Error{Detail: doc.DetailCloudWait} },
		"review":     func(r *doc.Record) { r.State = doc.StateReview },
		"password":   func(r *doc.Record) { r.State = doc.StateHeld },
		"unreadable": func(r *doc.Record) { r.State, r.Result = doc.StateFailed, nil },
		"rejected":   func(r *doc.Record) { r.State = doc.StateFailed },
		"e-mail":     func(r *doc.Record) { r.Children, r.ReceivedAt = []doc.ID{"delivered", "review"}, day(2026, 3, 1) },
	} {
		fixtures.add(id, day(2026, 3, 2), change)
	}
	if err := k.Hold(t.Context(), "legal-hold", "lawsuit", "user:anna"); err != nil {
		t.Fatal(err)
	}
	stuck := map[doc.ID]string{"stuck": "webhook erp"}
	k.cfg.Undelivered = func(_ context.Context, r doc.Record) (string, error) { return stuck[r.ID], nil }
	if _, err := k.EraseExpired(t.Context(), day(2026, 6, 1)); err != nil || fixtures.erased() != "delivered rejected" {
		t.Errorf("erased %q: %v", fixtures.erased(), err)
	}
	want := []doc.ErasureDelay{
		{Reason: doc.DelayDelivery, Destination: "webhook erp", Documents: 1, Oldest: "stuck"}, {Reason: doc.DelayFailed, Documents: 1, Oldest: "unreadable"},
		{Reason: doc.DelayProcessing, Documents: 2, Oldest: "queued"}, {Reason: doc.DelayReview, Documents: 2, Oldest: "password"},
	}
	if got, err := k.Delays(t.Context()); err != nil || !slices.Equal(got, want) {
		t.Errorf("delays %+v, want %+v (%v)", got, want, err)
	}
	if got, _ := k.Delays(accessscope.NewContext(t.Context(), accessscope.Scope{Types: []string{"receipt"}})); got != nil {
		t.Errorf("a caller with an access scope sees %+v", got)
	}
	clear(stuck)
	_, err := k.EraseExpired(t.Context(), day(2026, 6, 1))
	if got, _ := k.Delays(t.Context()); err != nil || fixtures.erased() != "delivered rejected stuck" || !slices.Equal(got, want[1:]) {
		t.Errorf("after the delivery: erased %q, delays %+v (%v)", fixtures.erased(), got, err)
	}
}

func TestDays_QueryAnUnreachableDestinationOnce(t *testing.T) {
	t.Parallel()
	k, fixtures := passThrough(t)
	for _, id := range []doc.ID{"a", "b", "c"} {
		fixtures.add(id, day(2026, 3, 2), nil)
	}
	queries, timeout := 0, errors.New("timeout")
	k.cfg.Undelivered = func(context.Context, doc.Record) (string, error) { queries++; return "postgres", timeout }
	erased, err := k.EraseExpired(t.Context(), day(2026, 6, 1))
	if delays, _ := k.Delays(t.Context()); erased != 0 || !errors.Is(err, timeout) || queries != 1 || len(delays) != 1 || delays[0].Documents != 3 {
		t.Errorf("%d erased after %d queries, delays %+v: %v", erased, queries, delays, err)
	}
}

func TestDays_Validation(t *testing.T) {
	t.Parallel()
	for _, bad := range []doc.RetentionRule{{Days: -1}, {Days: maxRetentionDays + 1}, {Days: 7, Years: 1}} {
		if err := validatePeriod(bad); doc.CodeOf(err) != doc.Invalid {
			t.Errorf("%+v: got %v, want Invalid", bad, err)
		}
	}
}

func TestLongerPeriod_EndsBeforeNeither(t *testing.T) {
	t.Parallel()
	periods := []doc.RetentionRule{{}, {Days: 7}, {Days: 365}, {Days: 500}, {Days: 800}, {Years: 1}, {Years: 8}}
	for _, a := range periods {
		for _, b := range periods {
			var longer doc.RetentionRule
			longer.Years, longer.Days = longerPeriod(a, b)
			for _, at := range []time.Time{day(2027, 1, 1), day(2027, 12, 31)} {
				if hasPeriod(a) && (!hasPeriod(longer) || retentionEnd(longer, at).Before(retentionEnd(a, at))) ||
					hasPeriod(b) && (!hasPeriod(longer) || retentionEnd(longer, at).Before(retentionEnd(b, at))) {
					t.Errorf("%+v and %+v give %+v, which ends earlier for an arrival on %v", a, b, longer, at)
				}
			}
		}
	}
}
