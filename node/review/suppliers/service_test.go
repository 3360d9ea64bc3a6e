package suppliers

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/invoiceno"
	"github.com/recto-edge/recto/node/review/decision"
)

// shelf is the log of one or several members: each member's view lags until it waits.
type shelf struct {
	mu       sync.Mutex
	log      []doc.Record
	slots    map[int][]byte
	versions map[int]uint64
}

// member is one member's view of a shelf.
type member struct {
	*shelf
	at uint64 // how far it knows the log
}

func newShelf() *shelf { return &shelf{slots: map[int][]byte{}, versions: map[int]uint64{}} }

func (m *member) latest(id doc.ID, to int) (out doc.Record, ok bool) {
	for _, r := range m.log[:to] {
		if r.ID == id {
			out, ok = r, true
		}
	}
	return out, ok
}

func (m *member) Get(_ context.Context, id doc.ID) (doc.Record, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if r, ok := m.latest(id, int(m.at)); ok {
		return r, nil
	}
	return doc.Record{}, doc.Errorf(doc.NotFound, "there is no document %s", id)
}

func (m *member) Append(_ context.Context, r doc.Record) (uint64, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if last, _ := m.latest(r.ID, len(m.log)); last.Revision != r.Revision-1 {
		return 0, doc.Errorf(doc.Conflict, "%s has revision %d", r.ID, last.Revision)
	}
	m.log = append(m.log, r)
	return uint64(len(m.log)), nil
}

func (m *member) Wait(_ context.Context, seq uint64) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.at = max(m.at, seq)
	return nil
}

func (m *member) Applied() uint64 {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.at
}

func (m *member) FindDuplicates(f doc.Facts) (out []doc.Summary, err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	seen := map[doc.ID]bool{}
	for _, r := range m.log[:m.at] {
		if last, _ := m.latest(r.ID, int(m.at)); !seen[r.ID] && last.Result != nil && last.Result.Type == doc.TypeBooked {
			facts := last.Result.Facts()
			if (invoiceno.Number{Text: f.Number}).Keys().Match(invoiceno.Number{Text: facts.Number}.Keys()) || f.DateTotalKey() == facts.DateTotalKey() {
				out = append(out, doc.Summary{ID: r.ID, State: last.State, Type: last.Result.Type, Facts: &facts})
			}
		}
		seen[r.ID] = true
	}
	return out, nil
}

func (s *shelf) Slot(_ context.Context, n int) ([]byte, uint64, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.slots[n]), s.versions[n], nil
}

func (s *shelf) SetSlot(_ context.Context, n int, v []byte, version uint64) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.versions[n] != version {
		return doc.Errorf(doc.Conflict, "slot %d was changed", n)
	}
	s.slots[n], s.versions[n] = v, version+1
	return nil
}

type invoices struct{}

func (invoices) Get(context.Context, string) (doc.Type, error) {
	return doc.Type{Name: "invoice", Fields: []doc.FieldSpec{{Name: "invoice_number", Type: doc.Identifier}}}, nil
}

func booksOf(s *shelf) (*Service, *member) {
	m := &member{shelf: s}
	d := &decision.Decider{Types: invoices{}, Records: m}
	b, err := New(Config{Records: m, Slots: s, Decider: d, Logger: slog.New(slog.DiscardHandler)})
	if err != nil {
		panic(err) // it has nothing that could be wrong
	}
	d.Ledger = b
	return b, m
}

// invoice is one that was read just now: "seller|number|day|sum", and perhaps "|tax number".
func invoice(n int, seller, number, day, sum string, change ...func(*doc.Record)) doc.Record {
	r := doc.Record{Arrival: doc.Arrival{ID: doc.ID(fmt.Sprintf("%026d", n)), Name: fmt.Sprintf("%d.pdf", n)}, Revision: 3, State: doc.StateReading, Result: &doc.Result{Type: "invoice", Route: doc.RouteLocal}}
	for _, f := range [][2]string{{"seller_name", seller}, {"invoice_number", number}, {"invoice_date", day}, {"gross_total", sum}, {"currency", "EUR"}} {
		if f[1] != "" {
			r.Result.Fields = append(r.Result.Fields, doc.Field{Name: f[0], Value: f[1], Accepted: true, Source: doc.FromText})
		}
	}
	for _, c := range change {
		c(&r)
	}
	return r
}

func scanned(r *doc.Record) {
	for i := range r.Result.Fields {
		r.Result.Fields[i].Source = doc.FromOCR
	}
}

func unsure(name string) func(*doc.Record) {
	return func(r *doc.Record) { r.Result.Field(name).Accepted = false }
}

func with(name, value string) func(*doc.Record) {
	return func(r *doc.Record) {
		r.Result.Fields = append(r.Result.Fields, doc.Field{Name: name, Value: value, Accepted: true})
	}
}

// settle ends the reading of a document as a worker does.
func settle(t *testing.T, b *Service, m *member, r doc.Record) doc.Record {
	t.Helper()
	m.mu.Lock()
	if _, ok := m.latest(r.ID, len(m.log)); !ok {
		m.log = append(m.log, r)
	}
	m.mu.Unlock()
	next, err := r.Next(doc.StateReview, "worker", time.Now())
	if err != nil {
		t.Fatal(err)
	}
	if err := b.cfg.Decider.Decide(t.Context(), r, &next, decision.Request{}); err != nil {
		t.Fatal(err)
	}
	seq, err := m.Append(t.Context(), next)
	if err != nil {
		t.Fatal(err)
	}
	if err := m.Wait(t.Context(), seq); err != nil {
		t.Fatal(err)
	}
	return next
}

// TestAsksWhetherItCameBefore holds what a clerk would take for the same paper, and what not.
func TestAsksWhetherItCameBefore(t *testing.T) {
	t.Parallel()
	first := func(change ...func(*doc.Record)) doc.Record {
		return invoice(1, "Brise Kontor GmbH", "RE-2026-0311", "2026-03-11", "428.40", change...)
	}
	for name, c := range map[string]struct {
		a, b doc.Record
		ask  bool
	}{
		"second file":                   {first(), invoice(2, "Brise Kontor GmbH", "RE-2026-0311", "2026-03-11", "428.40"), true},
		"scan with letters for digits":  {first(), invoice(2, "BRISE KONTOR", "RE-2O26-O3I1", "2026-03-11", "428.40", scanned), true},
		"scan with a misread name":      {first(), invoice(2, "Brisc Kontar GmbH", "RE-2026-0311", "2026-03-11", "428.40", scanned), true},
		"scan with a misread digit":     {first(), invoice(2, "Brise Kontor GmbH", "RE-2026-0317", "2026-03-11", "428.40", scanned), true},
		"buyer taken for the seller":    {first(), invoice(2, "Hafenbau AG", "RE-2026-0311", "2026-03-11", "428.40"), true},
		"correction with another sum":   {first(), invoice(2, "Brise Kontor GmbH", "RE 2026/0311", "2026-04-02", "433.40"), true},
		"number in doubt":               {first(), invoice(2, "Brise Kontor GmbH", "KD-77", "2026-03-11", "428.40", unsure("invoice_number")), true},
		"no number":                     {first(), invoice(2, "Brise Kontor GmbH", "", "2026-03-11", "428.40"), true},
		"number without its words":      {first(), invoice(2, "Brise Kontor GmbH", "2026-0311", "2026-03-11", "428.40"), true},
		"next number, same sum and day": {first(), invoice(2, "Brise Kontor GmbH", "RE-2026-0312", "2026-03-11", "428.40"), false},
		"next number, both scanned":     {first(scanned), invoice(2, "Brise Kontor GmbH", "RE-2026-0312", "2026-03-11", "428.40", scanned), false},
		"number begins anew each year":  {first(), invoice(2, "Brise Kontor GmbH", "RE-2026-0311", "2027-03-10", "12.00"), false},
		"another supplier's number":     {invoice(1, "Anker KG", "1001", "2026-03-11", "10.00"), invoice(2, "Brise GmbH", "1001", "2026-03-12", "20.00"), false},
		"sister companies":              {first(with("seller_vat_id", "DE136695976")), invoice(2, "Brise Kontor GmbH", "RE-2026-0311", "2026-03-11", "428.40", with("seller_vat_id", "DE811907980")), false},
		"credit note with that number":  {first(), invoice(2, "Brise Kontor GmbH", "RE-2026-0311", "2026-03-11", "428.40", with("type_code", "381")), false},
		"next month, same sum":          {first(), invoice(2, "Brise Kontor GmbH", "RE-2026-0411", "2026-04-11", "428.40"), false},
		"O and 0 in a file":             {invoice(1, "Brise GmbH", "AO-1", "2026-03-11", "1.00"), invoice(2, "Brise GmbH", "A0-1", "2026-03-12", "2.00"), false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			b, m := booksOf(newShelf())
			if a := settle(t, b, m, c.a); a.State != doc.StateDone {
				t.Fatalf("the first is %s", a.State)
			}
			got := settle(t, b, m, c.b)
			if ask := got.State == doc.StateReview; ask != c.ask || ask != got.HasUnresolvedDuplicate() {
				t.Errorf("%s, asked about %+v", got.State, got.Twins)
			}
		})
	}
}

// TestTwoAtOnce has members read copies at the same moment while none hears of the others.
func TestTwoAtOnce(t *testing.T) {
	t.Parallel()
	s := newShelf()
	for pair := range 200 {
		var done sync.Mutex
		var states []doc.State
		var members sync.WaitGroup
		for copied := range 3 {
			members.Go(func() {
				b, m := booksOf(s)
				m.at = uint64(0)
				r := invoice(10*pair+copied, "Brise Kontor GmbH", fmt.Sprint("RE-", 1000+pair), "2026-03-11", fmt.Sprintf("%d.40", pair+1))
				next := settle(t, b, m, r)
				done.Lock()
				defer done.Unlock()
				states = append(states, next.State)
			})
		}
		members.Wait()
		slices.Sort(states)
		if want := []doc.State{doc.StateDone, doc.StateReview, doc.StateReview}; !slices.Equal(states, want) {
			t.Fatalf("pair %d: %v, want one done", pair, states)
		}
	}
}

func TestAnswers(t *testing.T) {
	t.Parallel()
	prepare := func(t *testing.T) (*Service, *member, doc.Record, doc.Record) {
		b, m := booksOf(newShelf())
		return b, m, settle(t, b, m, invoice(1, "Brise", "17", "2026-03-11", "5.00")), settle(t, b, m, invoice(2, "Brise", "17", "2026-03-11", "6.00"))
	}
	state := func(t *testing.T, m *member, id doc.ID) doc.State {
		r, err := m.Get(t.Context(), id)
		if err != nil {
			t.Fatal(err)
		}
		return r.State
	}
	for a, want := range map[doc.DuplicateDecision][2]doc.State{
		doc.TwinSame:       {doc.StateDone, doc.StateFailed},
		doc.TwinCorrection: {doc.StateFailed, doc.StateDone},
		doc.TwinAnother:    {doc.StateDone, doc.StateDone},
	} {
		t.Run(string(a), func(t *testing.T) {
			t.Parallel()
			b, m, first, second := prepare(t)
			now, err := b.Answer(t.Context(), second.ID, doc.DuplicateResolution{Answer: a, Revision: second.Revision, Once: "x"}, "user:anna")
			if err != nil {
				t.Fatal(err)
			}
			if got := [2]doc.State{state(t, m, first.ID), state(t, m, second.ID)}; got != want {
				t.Errorf("states %v, want %v", got, want)
			}
			if again, err := b.Answer(t.Context(), second.ID, doc.DuplicateResolution{Answer: a, Revision: second.Revision, Once: "x"}, "user:anna"); err != nil || again.Revision != now.Revision {
				t.Errorf("sent again: revision %d, error %v", again.Revision, err)
			}
			// Both are read again: the answer is kept.
			for _, id := range []doc.ID{first.ID, second.ID} {
				r, _ := m.Get(t.Context(), id)
				for _, to := range []doc.State{doc.StateQueued, doc.StateReading} {
					if r, err = r.Next(to, "x", time.Now()); err != nil {
						t.Fatal(err)
					}
					if _, err = m.Append(t.Context(), r); err != nil {
						t.Fatal(err)
					}
				}
				settle(t, b, m, r)
			}
			if got := [2]doc.State{state(t, m, first.ID), state(t, m, second.ID)}; got != want {
				t.Errorf("read again: %v, want %v", got, want)
			}
		})
	}
	t.Run("correction taken back", func(t *testing.T) {
		t.Parallel()
		b, m, first, second := prepare(t)
		now, err := b.Answer(t.Context(), second.ID, doc.DuplicateResolution{Answer: doc.TwinCorrection}, "user:anna")
		if err != nil {
			t.Fatal(err)
		}
		back, _ := now.Next(doc.StateReview, "user:anna", time.Now())
		back.Twins = second.Twins
		if seq, err := m.Append(t.Context(), back); err != nil || m.Wait(t.Context(), seq) != nil {
			t.Fatal(err)
		}
		if err := b.UndoDecision(t.Context(), now, back); err != nil || state(t, m, first.ID) != doc.StateDone {
			t.Errorf("the first is %s, error %v", state(t, m, first.ID), err)
		}
	})
	t.Run("booked one erased", func(t *testing.T) {
		t.Parallel()
		b, m, first, second := prepare(t)
		if _, err := b.Answer(t.Context(), second.ID, doc.DuplicateResolution{Answer: doc.TwinSame}, "user:anna"); err != nil {
			t.Fatal(err)
		}
		if b.OnErased(first); state(t, m, second.ID) != doc.StateReview {
			t.Errorf("the copy is %s", state(t, m, second.ID))
		}
	})
}

// TestNumbersThatRepeat is about who prints the contract in the place of the invoice's number.
func TestNumbersThatRepeat(t *testing.T) {
	t.Parallel()
	b, m := booksOf(newShelf())
	var got []doc.State
	for month := 1; month <= 5; month++ {
		r := settle(t, b, m, invoice(month, "Telenord AG", "K-4711", fmt.Sprintf("2026-%02d-01", month), fmt.Sprintf("2%d.00", month)))
		got = append(got, r.State)
		if r.State == doc.StateReview {
			if _, err := b.Answer(t.Context(), r.ID, doc.DuplicateResolution{Answer: doc.TwinAnother}, "user:anna"); err != nil {
				t.Fatal(err)
			}
		}
	}
	if d := cmp.Diff([]doc.State{"done", "review", "review", "done", "done"}, got); d != "" {
		t.Error(d)
	}
	if again := settle(t, b, m, invoice(9, "Telenord AG", "K-4711", "2026-05-01", "25.00")); again.State != doc.StateReview {
		t.Errorf("the last one in another file is %s", again.State)
	}
}

// TestReminderBeforeItsInvoice: a reminder waits for a person until the invoice comes, and no longer.
func TestReminderBeforeItsInvoice(t *testing.T) {
	t.Parallel()
	b, m := booksOf(newShelf())
	reminder := invoice(1, "Brise Kontor GmbH", "", "", "", with("paper", "reminder"), with("about_invoice", "RE-17"))
	reminder.Result.Type = doc.TypeNotice
	if r := settle(t, b, m, reminder); r.State != doc.StateReview || !r.HasUnresolvedDuplicate() {
		t.Fatalf("without its invoice it is %s, %+v", r.State, r.Twins)
	}
	look := func() doc.Record {
		if err := b.linkLateInvoices(t.Context(), reminder.ID); err != nil {
			t.Fatal(err)
		}
		r, err := m.Get(t.Context(), reminder.ID)
		if err != nil {
			t.Fatal(err)
		}
		return r
	}
	settle(t, b, m, invoice(2, "Brise Kontor GmbH", "RE-18", "2026-03-11", "5.00"))
	if r := look(); r.State != doc.StateReview || r.Revision != reminder.Revision+1 {
		t.Errorf("after another invoice it is %s at revision %d", r.State, r.Revision)
	}
	came := settle(t, b, m, invoice(3, "Brise Kontor GmbH", "RE-17", "2026-03-11", "5.00"))
	if r := look(); r.State != doc.StateDone || len(r.Twins) != 1 || r.Twins[0].ID != came.ID || r.Twins[0].Answer != doc.TwinBeside {
		t.Errorf("after its invoice it is %s, %+v", r.State, r.Twins)
	}
}

func TestFormerNoticeIsCheckedForDuplicates(t *testing.T) {
	t.Parallel()
	b, m := booksOf(newShelf())
	original := settle(t, b, m, invoice(1, "Brise", "17", "2026-03-11", "5.00"))
	reminder := invoice(2, "Brise", "17", "2026-03-11", "5.00")
	reminder.Twins = []doc.Duplicate{{ID: original.ID, Answer: doc.TwinBeside}}
	if got := settle(t, b, m, reminder); !got.HasReason(doc.ReasonDuplicate) {
		t.Errorf("a reminder that is reprocessed as an invoice is %s with reasons %v; want duplicate", got.State, got.ReviewReasons)
	}
}
