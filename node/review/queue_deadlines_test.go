package review

import (
	"context"
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/review/deadline"
	"github.com/recto-edge/recto/node/store/cache"
	"github.com/recto-edge/recto/node/store/index"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
)

// indexedRecords lists the documents of a real index.
type indexedRecords struct {
	Records
	index *index.Index
}

func (r indexedRecords) List(_ context.Context, q doc.Query) (doc.List, error) {
	return r.index.List(q)
}
func (r indexedRecords) Applied() uint64 { return r.index.Applied() }

// dispatcherOf returns a dispatcher for which the arrivals await review, and in which referrals are due within 4 hours.
func dispatcherOf(t testing.TB, arrivals ...doc.Arrival) (*Dispatcher, *index.Index) {
	t.Helper()
	db, err := index.Open(filepath.Join(t.TempDir(), "cache.db"), cache.Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = db.Close() })
	var changes []index.Change
	for i, a := range arrivals {
		a.ID = doc.ID(fmt.Sprintf("%026d", i))
		r := doc.First(a)
		r.State, r.Result = doc.StateReview, &doc.Result{Type: a.Type, Pages: 1}
		changes = append(changes, index.Change{Seq: uint64(i + 1), Record: r})
	}
	if err := db.Index().ApplyAll(changes); err != nil {
		t.Fatal(err)
	}
	types := func(context.Context) ([]doc.Type, error) { return []doc.Type{{Name: "referral", DueWithin: "4h"}}, nil }
	settings := deadline.Settings{State: settingtest.New(), Types: types}
	return &Dispatcher{Service: &Service{Records: indexedRecords{index: db.Index()}}, Deadlines: settings}, db.Index()
}

func TestQueue_SortsByDueTimeAndFollowsAChangedDeadline(t *testing.T) {
	t.Parallel()
	ago := func(hours time.Duration) time.Time { return time.Now().Add(-hours * time.Hour) }
	d, _ := dispatcherOf(t,
		doc.Arrival{Name: "old", Type: "letter", ReceivedAt: ago(90)},
		doc.Arrival{Name: "mailed", Type: "letter", Sender: "mailbox:post", ReceivedAt: ago(30)},
		doc.Arrival{Name: "referral", Type: "referral", ReceivedAt: ago(2)},
		doc.Arrival{Name: "part", Type: "referral", ReceivedAt: ago(1), DeadlineFrom: ago(5)},
		doc.Arrival{Name: "urgent", Type: "letter", Priority: doc.High, ReceivedAt: ago(0)},
	)
	want := func(filter QueueFilter, order string) {
		t.Helper()
		q, err := d.Queue(t.Context(), Reviewer{}, filter)
		var names []string
		for page := (doc.List{}); err == nil && (names == nil || page.Next != ""); {
			if page, err = q.Page(page.Next, 1); err == nil {
				names = append(names, page.Documents[0].Name)
			}
		}
		if got := strings.Join(names, " "); got != order || err != nil {
			t.Errorf("%+v lists %q (%v), want %q", filter, got, err, order)
		}
	}
	want(QueueFilter{}, "urgent part referral old mailed")
	want(QueueFilter{Overdue: true}, "part")
	if err := d.Deadlines.SetSource(t.Context(), "mailbox:post", "1d"); err != nil {
		t.Fatal(err)
	}
	want(QueueFilter{}, "urgent mailed part referral old")
	want(QueueFilter{Overdue: true}, "mailed part")
}

func BenchmarkQueueWithDeadlines(b *testing.B) {
	arrivals := make([]doc.Arrival, 20_000)
	for i := range arrivals {
		arrivals[i] = doc.Arrival{Type: []string{"referral", "letter"}[i%2], Sender: "mailbox:post", ReceivedAt: time.Now().Add(-time.Duration(i) * time.Minute)}
	}
	d, x := dispatcherOf(b, arrivals...)
	policy, _ := d.Deadlines.Policy(b.Context())
	version, now := uint64(0), time.Now()
	for name, run := range map[string]func() (any, error){
		"rebuild":                   func() (any, error) { return d.listWaiting(b.Context(), policy) },
		"rebuild without deadlines": func() (any, error) { return d.listWaiting(b.Context(), deadline.Policy{}) },
		"cached":                    func() (any, error) { return d.Queue(b.Context(), Reviewer{}, QueueFilter{Overdue: true}) },
		"count overdue": func() (any, error) {
			version++
			return x.WithScope(accessscope.Scope{}).CountWaiting(version, func(b doc.DeadlineBasis) bool { return deadline.IsOverdue(policy.DueAt(b), now) })
		},
	} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				if _, err := run(); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}
