package index

import (
	"slices"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
)

func TestSelect_GivesWhatMatchesInTheOrderOfIDs(t *testing.T) {
	t.Parallel()
	x := openTest(t).Index()
	vendors := []string{"Apex Solutions", "Bei Spiel GmbH"}
	amounts := []string{"9.99", "100.00", "1000.00"}
	for n := range 30 {
		r := done(t, record(n), noon.Add(time.Hour), doc.Field{Name: "company", Type: doc.Name, Value: vendors[n%2]},
			doc.Field{Name: "total", Type: doc.Money, Value: amounts[n%3]}, doc.Field{Name: "date", Type: doc.Date, Value: noon.AddDate(0, 0, n).Format(time.DateOnly)})
		if err := x.Apply(uint64(n+1), r); err != nil {
			t.Fatal(err)
		}
	}
	if err := x.Apply(31, record(30)); err != nil { // not read yet: has no facts
		t.Fatal(err)
	}
	for _, c := range []struct {
		name string
		q    doc.Query
		want func(n int) bool
	}{
		{"all", doc.Query{}, func(int) bool { return true }},
		{"state", doc.Query{State: doc.StateQueued}, func(n int) bool { return n == 30 }},
		{"received", doc.Query{Since: noon.Add(5 * time.Second), Until: noon.Add(9 * time.Second)}, func(n int) bool { return n >= 5 && n < 9 }},
		{"vendor", doc.Query{ByFacts: doc.ByFacts{Vendor: "spiel"}}, func(n int) bool { return n < 30 && n%2 == 1 }},
		{"amount", doc.Query{ByFacts: doc.ByFacts{Least: "10", Most: "100"}}, func(n int) bool { return n < 30 && n%3 == 1 }},
		{"its own date", doc.Query{ByFacts: doc.ByFacts{IssuedFrom: "2026-11-25", IssuedTo: "2026-11-26"}}, func(n int) bool { return n == 2 || n == 3 }},
	} {
		var want []doc.ID
		for n := range 31 {
			if c.want(n) {
				want = append(want, docID(n))
			}
		}
		slices.Sort(want)
		var got []doc.ID
		for after, more := doc.ID(""), true; more; more = after != "" {
			found, last, err := x.Select(c.q, after, 4)
			if err != nil {
				t.Fatal(err)
			}
			for _, r := range found {
				got = append(got, r.ID)
			}
			after = last
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s: %v, want %v", c.name, got, want)
		}
	}
	if _, _, err := x.Select(doc.Query{State: "lost"}, "", 1); doc.CodeOf(err) != doc.Invalid {
		t.Errorf("an unknown state: %v", err)
	}
}

// TestView_ShowsWhatSomebodySees: by type and by source, in lists, selections and counters; and rights follow the type.
func TestView_ShowsWhatSomebodySees(t *testing.T) {
	t.Parallel()
	x := openTest(t).Index()
	seq := uint64(0)
	apply := func(r doc.Record) {
		t.Helper()
		seq++
		if err := x.Apply(seq, r); err != nil {
			t.Fatal(err)
		}
	}
	typed := func(n int, kind, sender string) doc.Record {
		r := record(n)
		r.Sender = sender
		r = done(t, r, noon.Add(time.Minute))
		r.Result.Type = kind
		return r
	}
	contract := typed(1, "contract", "user:ada")
	apply(contract)
	apply(typed(2, "invoice", "key:k7/carla"))
	apply(typed(3, "invoice", `folder:/srv/"in"`))
	unread := record(4)
	unread.Sender = "key:k7"
	apply(unread)
	for _, c := range []struct {
		s    accessscope.Scope
		want []int
	}{
		{accessscope.Scope{}, []int{4, 3, 2, 1}},
		{accessscope.Scope{Types: []string{"contract"}}, []int{1}},
		{accessscope.Scope{Sources: []string{"key:k7"}}, []int{4, 2}},
		{accessscope.Scope{Types: []string{"contract"}, Sources: []string{`folder:/srv/"in"`}}, []int{3, 1}},
		{accessscope.Nobody, nil},
	} {
		v := x.WithScope(c.s)
		var want []doc.ID
		for _, n := range c.want {
			want = append(want, docID(n))
		}
		for _, order := range doc.Orders {
			l, err := v.List(doc.Query{Order: order})
			got := ids(l)
			slices.Sort(got)
			if sorted := slices.Sorted(slices.Values(want)); err != nil || !slices.Equal(got, sorted) || l.Matched != len(want) {
				t.Errorf("%+v, %s: %d %v, %v", c.s, order, l.Matched, got, err)
			}
		}
		if l, err := v.List(doc.Query{Text: "scan", State: doc.StateDone, Limit: 1}); err != nil || l.Matched != len(want)-len(slices.DeleteFunc(slices.Clone(want), func(id doc.ID) bool { return id != docID(4) })) {
			t.Errorf("%+v: found %d, %v", c.s, l.Matched, err)
		}
		found, _, err := v.Select(doc.Query{}, "", 10)
		if err != nil || len(found) != len(want) {
			t.Errorf("%+v: selected %d, %v", c.s, len(found), err)
		}
		o, err := v.Overview(noon.Add(2 * time.Minute))
		all, _ := x.Overview(noon.Add(2 * time.Minute))
		if err != nil || o.Total != len(want) || o.Today != len(want) || !c.s.IsRestricted() && o.LastHour != all.LastHour || c.s.IsRestricted() && o.ByState[doc.StateQueued] != len(want)-o.ByState[doc.StateDone] {
			t.Errorf("%+v: %+v, %v", c.s, o, err)
		}
	}
	contract.Revision++
	contract.Result = &doc.Result{Type: "invoice", Pages: 1}
	apply(contract)
	if l, err := x.WithScope(accessscope.Scope{Types: []string{"contract"}}).List(doc.Query{}); err != nil || l.Matched != 0 {
		t.Errorf("a document that is no contract any more is still seen as one: %d, %v", l.Matched, err)
	}
}

func TestList_OfReviewedDocuments(t *testing.T) {
	t.Parallel()
	x := openTest(t).Index()
	for n := range 30 {
		r := record(n)
		r.Name = `"reviewed":true` // a name that wants to be taken for it
		if n%10 == 3 {
			r = done(t, r, noon)
			r.Review = &doc.Review{By: "anna", Type: "receipt"}
		}
		if err := x.Apply(uint64(n+1), r); err != nil {
			t.Fatal(err)
		}
	}
	q := doc.Query{Reviewed: true, Limit: 2}
	var got []doc.ID
	for {
		l, err := x.List(q)
		if err != nil {
			t.Fatal(err)
		}
		if l.Matched != 3 {
			t.Errorf("%d match, want 3", l.Matched)
		}
		for _, d := range l.Documents {
			got = append(got, d.ID)
			if !d.Reviewed {
				t.Errorf("%s does not say that it is reviewed", d.ID)
			}
		}
		if q.Cursor = l.Next; q.Cursor == "" {
			break
		}
	}
	if len(got) != 3 || got[0] != docID(23) || got[2] != docID(3) {
		t.Errorf("got %v", got)
	}
}

func TestSelectExcept_DecodesOnlyUnknownDocuments(t *testing.T) {
	t.Parallel()
	db := openTest(t)
	var records []doc.Record
	for n := range 6 {
		records = append(records, done(t, record(n), noon, doc.Field{Name: "company", Type: doc.Name, Value: []string{"Apex", "Birch"}[n%2]}))
	}
	applyRecords(t, db.Index(), records)
	before := db.RecordsDecoded()
	q, isKnown := doc.Query{ByFacts: doc.ByFacts{Vendor: "apex"}}, func(id doc.ID) bool { return id != docID(4) }
	found, known, last, err := db.Index().WithScope(accessscope.Scope{}).SelectExcept(q, "", 2, isKnown)
	want := slices.Sorted(slices.Values([]doc.ID{docID(0), docID(2)}))
	if err != nil || last != "" || len(found) != 1 || found[0].ID != docID(4) || !slices.Equal(known, want) {
		t.Errorf("got %d records, the known documents %v, the cursor %q and the error %v", len(found), known, last, err)
	}
	if n := db.RecordsDecoded() - before; n != 1 {
		t.Errorf("decoded %d records, want 1", n)
	}
}

func TestStamps_ChangeWithTheRecordUnderTheSameRevision(t *testing.T) {
	t.Parallel()
	x, replaced := openTest(t).Index(), record(1)
	applyRecords(t, x, []doc.Record{record(0), replaced, record(2)})
	ids := []doc.ID{docID(2), docID(9), docID(0), docID(1)}
	before, err := x.Stamps(ids)
	if err != nil {
		t.Fatal(err)
	}
	replaced.Name = "restored.pdf"
	if err := x.Apply(4, replaced); err != nil {
		t.Fatal(err)
	}
	after, err := x.Stamps(ids)
	if err != nil || slices.Index(before, 0) != 1 || slices.Contains(before[2:], 0) || !slices.Equal(before[:3], after[:3]) || before[3] == after[3] {
		t.Errorf("the stamps went from %x to %x, with the error %v", before, after, err)
	}
}
