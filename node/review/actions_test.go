package review

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/review/decision"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
)

// memory is a log of documents, a reader and a control state, all at once.
type memory struct {
	mu        sync.Mutex
	revisions map[doc.ID][]doc.Record
	words     doc.Reading
	taught    int
	forgot    []doc.ID
	before    func() // called once, before the next revision is taken
}

func (m *memory) Get(_ context.Context, id doc.ID) (doc.Record, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	all := m.revisions[id]
	if len(all) == 0 {
		return doc.Record{}, doc.Errorf(doc.NotFound, "no document %s", id)
	}
	return all[len(all)-1], nil
}

func (m *memory) Latest(ctx context.Context, id doc.ID) (doc.Record, uint64, error) {
	r, err := m.Get(ctx, id)
	return r, m.Applied(), err
}

func (m *memory) Revisions(_ context.Context, id doc.ID) ([]doc.Record, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return slices.Clone(m.revisions[id]), nil
}

func (m *memory) List(_ context.Context, q doc.Query) (doc.List, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	var l doc.List
	for id, all := range m.revisions {
		r := all[len(all)-1]
		if r.State != q.State {
			continue
		}
		s := doc.Summary{ID: id, State: r.State, Type: r.Result.Type, ReceivedAt: r.ReceivedAt, Priority: r.Priority}
		if r.Assigned != nil {
			s.Assigned = r.Assigned.To
		}
		l.Documents = append(l.Documents, s)
	}
	return l, nil
}

func (m *memory) Append(_ context.Context, r doc.Record) (uint64, error) {
	if f := m.before; f != nil {
		m.before = nil
		f()
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	if int(r.Revision) != len(m.revisions[r.ID])+1 {
		return 0, doc.Errorf(doc.Conflict, "somebody was faster")
	}
	m.revisions[r.ID] = append(m.revisions[r.ID], r)
	return 1, nil
}

func (m *memory) Wait(context.Context, uint64) error { return nil }
func (m *memory) Applied() (n uint64) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, all := range m.revisions {
		n += uint64(len(all))
	}
	return n
}
func (m *memory) PageText(context.Context, doc.Record) (doc.Reading, error) { return m.words, nil }
func (m *memory) Answer(context.Context, doc.Record) (doc.Result, error)    { return doc.Result{}, nil }
func (m *memory) Reviewing(doc.ID) func()                                   { return func() {} }
func (m *memory) TakenBack(r doc.Record)                                    { m.forgot = append(m.forgot, r.ID) }
func (m *memory) Reviewed(context.Context, doc.Record, doc.Record, doc.Type, doc.Reading) lesson.Learned {
	m.taught++
	return lesson.Learned{Vendor: "Papier GmbH", New: true}
}
func (m *memory) Answers(context.Context, doc.Record, doc.Reading, []lesson.Knowledge) ([]doc.Result, error) {
	return nil, nil
}
func (m *memory) With(context.Context, string, string, bool) (lesson.Knowledge, error) {
	return lesson.Knowledge{}, nil
}

type slips struct{}

func (slips) Get(context.Context, string) (doc.Type, error) { return slipType, nil }
func (slips) List(context.Context) ([]doc.Type, error)      { return []doc.Type{slipType}, nil }

// openDesk makes a desk on which n documents wait, the first the newest.
func openDesk(n int) (*Dispatcher, *memory, []doc.ID) {
	m := &memory{revisions: map[doc.ID][]doc.Record{}}
	var ids []doc.ID
	for i := range n {
		rec, words := document("Papier GmbH", "Amount 12.50 EUR", "Other 12.50", "Note: thanks")
		rec.ID, rec.Revision, rec.Priority = doc.ID(fmt.Sprintf("d%d", i)), 1, doc.Normal
		rec.ReceivedAt = time.Now().Add(-time.Duration(i) * time.Hour)
		m.words, m.revisions[rec.ID] = words, []doc.Record{rec}
		ids = append(ids, rec.ID)
	}
	return &Dispatcher{Service: &Service{Records: m, Reader: m, Types: slips{}, Learner: m, Decider: &decision.Decider{Types: slips{}, Records: m}}, State: settingtest.New()}, m, ids
}

// TestReview_OnlyWhatWasSeenTeaches: what was approved unseen stands, also when the document is read
// again, and is no label.
func TestReview_OnlyWhatWasSeenTeaches(t *testing.T) {
	t.Parallel()
	d, _, ids := openDesk(1)
	got, err := d.Review(t.Context(), ids[0], doc.Correction{Approve: true, Seen: []string{"amount"}}, "anna")
	if err != nil || got.State != doc.StateDone {
		t.Fatalf("%v: %s", err, got.State)
	}
	if len(got.Review.Labels) != 1 || got.Review.Labels["amount"] != "12.50" || got.Review.Approved["company"] != "Papier GmbH" {
		t.Errorf("labels %v, approved %v", got.Review.Labels, got.Review.Approved)
	}
	if f := got.Result.Field("company"); !f.Accepted || f.Confidence == 1 {
		t.Errorf("what nobody looked at is certain: %+v", f)
	}
	again := got
	again.State, again.Result = doc.StateReview, &doc.Result{Type: "slip", Fields: []doc.Field{{Name: "company", Value: "Other 12.50", Type: doc.Name}, {Name: "amount", Value: "1.00", Type: doc.Money}}}
	if err := d.PreserveReview(t.Context(), got, &again); err != nil {
		t.Fatal(err)
	}
	decide(t, slipType, &again)
	if again.State != doc.StateDone || again.Result.Field("company").Value != "Papier GmbH" || again.Result.Field("amount").Value != "12.50" {
		t.Errorf("read again: %s %+v", again.State, again.Result.Fields)
	}
}

// TestReview_Places: of two equal amounts, the one that was pointed at.
func TestReview_Places(t *testing.T) {
	t.Parallel()
	d, m, ids := openDesk(1)
	other := m.words.Pages[0].Words[6]
	if other.Text != "12.50" {
		t.Fatalf("the page is another one: %+v", m.words.Pages[0].Words)
	}
	got, err := d.Review(t.Context(), ids[0], doc.Correction{Fields: map[string]*string{"amount": pointer("12.50")}, Places: map[string][]doc.Place{"amount": {{Page: 1, Box: other.Box}}}}, "anna")
	if err != nil || *got.Result.Field("amount").Box != other.Box {
		t.Errorf("%v: %v, want %v", err, got.Result.Field("amount").Box, other.Box)
	}
}

// TestReview_OnceIsOnce: a request that is sent again, because its answer was lost, changes nothing.
func TestReview_OnceIsOnce(t *testing.T) {
	t.Parallel()
	d, m, ids := openDesk(1)
	c := doc.Correction{Approve: true, Revision: 1, Once: "k7"}
	first, err := d.Review(t.Context(), ids[0], c, "anna")
	if err != nil {
		t.Fatal(err)
	}
	if _, err := d.Review(t.Context(), ids[0], doc.Correction{Fields: map[string]*string{"note": nil}, Once: "k8"}, "ben"); err != nil {
		t.Fatal(err)
	}
	again, err := d.Review(t.Context(), ids[0], c, "anna")
	if err != nil || again.Revision != first.Revision || m.taught != 2 {
		t.Errorf("%v: revision %d, taught %d times", err, again.Revision, m.taught)
	}
	c.Once = "k9"
	if _, err := d.Review(t.Context(), ids[0], c, "anna"); doc.CodeOf(err) != doc.Conflict {
		t.Errorf("another request that saw an old revision: %v", err)
	}
	// Two nodes at the same moment: the slower one finds what the faster one made.
	c.Revision, c.Once = 0, "k10"
	other := &Service{Records: m, Reader: m, Types: d.Types, Learner: m, Decider: d.Decider}
	m.before = func() {
		if _, err := other.Review(t.Context(), ids[0], c, "anna"); err != nil {
			t.Error(err)
		}
	}
	if got, err := d.Review(t.Context(), ids[0], c, "anna"); err != nil || got.Revision != 4 || len(m.revisions[ids[0]]) != 4 {
		t.Errorf("%v: revision %d of %d", err, got.Revision, len(m.revisions[ids[0]]))
	}
}

func TestUndoLastDecision_TakesBackWhatWasSaidAndTaught(t *testing.T) {
	t.Parallel()
	d, m, ids := openDesk(1)
	before := m.revisions[ids[0]][0]
	if _, err := d.Review(t.Context(), ids[0], doc.Correction{Approve: true, Fields: map[string]*string{"amount": pointer("9")}}, "anna"); err != nil {
		t.Fatal(err)
	}
	got, err := d.UndoLastDecision(t.Context(), ids[0], ActionRequest{By: "anna", Revision: 2})
	if err != nil || got.State != doc.StateReview || got.Review != nil || got.Result.Field("amount").Value != before.Result.Field("amount").Value || !slices.Equal(m.forgot, ids) {
		t.Errorf("%v: %s %+v, forgot %v", err, got.State, got.Review, m.forgot)
	}
	rejected, err := d.Reject(t.Context(), ids[0], ActionRequest{By: "anna"}, "not_ours", " ask Ben ")
	if err != nil || rejected.State != doc.StateFailed || rejected.Reason.Detail != doc.DetailRejected || rejected.Reason.Message != "it is not meant for us: ask Ben" {
		t.Errorf("%v: %s %+v", err, rejected.State, rejected.Reason)
	}
	if got, err = d.UndoLastDecision(t.Context(), ids[0], ActionRequest{By: "anna"}); err != nil || got.State != doc.StateReview || got.Reason != nil {
		t.Errorf("%v: %s %v", err, got.State, got.Reason)
	}
	if _, err := d.Reject(t.Context(), ids[0], ActionRequest{By: "anna"}, "ugly", ""); doc.CodeOf(err) != doc.Invalid {
		t.Errorf("a reason that is none: %v", err)
	}
}

// TestUndoLastDecision_AFinishedDocumentIsFinishedAgain: undo gives a document back as it was, with its state and rows,
// one decision at a time, until none is left.
func TestUndoLastDecision_AFinishedDocumentIsFinishedAgain(t *testing.T) {
	t.Parallel()
	d, m, ids := openDesk(1)
	id := ids[0]
	m.revisions[id][0].State = doc.StateDone
	m.revisions[id][0].Result.Fields = append(m.revisions[id][0].Result.Fields, doc.Field{Name: "items", Type: doc.Table, Rows: make([][]doc.Field, 12)})
	review := func(c doc.Correction) {
		t.Helper()
		if _, err := d.Review(t.Context(), id, c, "anna"); err != nil {
			t.Fatal(err)
		}
	}
	undo := func(state doc.State, amount string, rows int, reviewed bool) {
		t.Helper()
		got, err := d.UndoLastDecision(t.Context(), id, ActionRequest{By: "anna", Revision: uint64(len(m.revisions[id]))})
		if err != nil || got.State != state || got.Result.Field("amount").Value != amount || len(got.Result.Field("items").Rows) != rows || (got.Review != nil) != reviewed {
			t.Fatalf("%v: %s %v, %d rows, review %+v", err, got.State, got.Result.Field("amount"), len(got.Result.Field("items").Rows), got.Review)
		}
	}
	review(doc.Correction{Approve: true, Fields: map[string]*string{"amount": pointer("9")}})
	review(doc.Correction{Approve: true, Fields: map[string]*string{"amount": pointer("8")}, Rows: map[string][]map[string]string{"items": {{"price": "1"}}}})
	undo(doc.StateDone, "9.00", 12, true)
	undo(doc.StateDone, "12.50", 12, false)
	if _, err := d.UndoLastDecision(t.Context(), id, ActionRequest{By: "anna", Once: "further"}); doc.CodeOf(err) != doc.Conflict {
		t.Errorf("an undo without a decision: %v", err)
	}
	if _, err := d.Reopen(t.Context(), id, ActionRequest{By: "anna"}); err != nil {
		t.Fatal(err)
	}
	if _, err := d.Assign(t.Context(), id, ActionRequest{By: "anna"}, "ben", ""); err != nil {
		t.Fatal(err)
	}
	if got, err := d.UndoLastDecision(t.Context(), id, ActionRequest{By: "anna"}); err != nil || got.Assigned != nil {
		t.Errorf("%v: still assigned to %+v", err, got.Assigned)
	}
}

// TestQueue_IsNeverOld: a page asks for it when something was decided, and not again.
func TestQueue_IsNeverOld(t *testing.T) {
	t.Parallel()
	d, _, ids := openDesk(3)
	who := Reviewer{Name: "anna", Role: "reviewer", By: "user:anna"}
	for left := 3; left > 0; left-- {
		q, err := d.Queue(t.Context(), who, QueueFilter{})
		if err != nil || len(q.Waiting) != left {
			t.Fatalf("%v: %d wait, not %d", err, len(q.Waiting), left)
		}
		if _, err := d.Reject(t.Context(), ids[left-1], ActionRequest{By: "user:anna"}, "duplicate", ""); err != nil {
			t.Fatal(err)
		}
	}
}

// TestQueue_MostUrgentThenOldest: what was handed on to somebody comes first for them and not at all for others.
func TestQueue_MostUrgentThenOldest(t *testing.T) {
	t.Parallel()
	d, m, ids := openDesk(4)
	m.revisions[ids[1]][0].Priority = doc.High
	anna, ben := Reviewer{Name: "anna", Role: "reviewer", By: "user:anna"}, Reviewer{Name: "ben", Role: "reviewer", By: "user:ben"}
	if _, err := d.Assign(t.Context(), ids[0], ActionRequest{By: "user:anna"}, "Ben", "who is this?"); err != nil {
		t.Fatal(err)
	}
	order := func(who Reviewer) []doc.ID {
		q, err := d.Queue(t.Context(), who, QueueFilter{})
		if err != nil {
			t.Fatal(err)
		}
		var out []doc.ID
		for _, s := range q.Waiting {
			out = append(out, s.ID)
		}
		return out
	}
	if got := order(anna); !slices.Equal(got, []doc.ID{ids[1], ids[3], ids[2]}) {
		t.Errorf("anna has %v", got)
	}
	if got := order(ben); !slices.Equal(got, []doc.ID{ids[0], ids[1], ids[3], ids[2]}) {
		t.Errorf("ben has %v", got)
	}
	hers, err := d.Next(t.Context(), anna, QueueFilter{}, 2)
	if err != nil || len(hers) != 2 || hers[0].ID != ids[1] {
		t.Fatalf("%v: %v", err, hers)
	}
	his, err := d.Next(t.Context(), ben, QueueFilter{}, 3)
	if err != nil || len(his) != 2 || his[0].ID != ids[0] || his[1].ID != ids[2] {
		t.Errorf("%v: ben gets %v", err, his)
	}
	if _, err := d.ClaimDocument(t.Context(), ids[1], ben); doc.CodeOf(err) != doc.Conflict {
		t.Errorf("two people have one document: %v", err)
	}
	d.Release(t.Context(), ids[1], anna)
	if _, err := d.ClaimDocument(t.Context(), ids[1], ben); err != nil {
		t.Errorf("a document that was given back: %v", err)
	}
}
