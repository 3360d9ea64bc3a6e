package index

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
)

// What is asked for by facts is what each document's facts match, newest first or in another
// order, alone and together with other questions, and only what is shown is looked at.
func TestListsByFacts(t *testing.T) {
	t.Parallel()
	x := openTest(t).Index()
	r := testenv.Rand(t, 3, 4)
	const documents = 300
	var all []doc.Record
	var changes []Change
	for n := range documents {
		rec := record(n)
		if n%40 > 0 {
			rec = priced(t, n, r)
		}
		all = append(all, rec)
		changes = append(changes, Change{uint64(n + 1), rec})
	}
	if err := x.ApplyAll(changes); err != nil {
		t.Fatal(err)
	}
	slices.Reverse(all)
	for _, q := range []doc.Query{
		{ByFacts: doc.ByFacts{Vendor: "ASH"}}, {ByFacts: doc.ByFacts{Vendor: "ash l"}}, {ByFacts: doc.ByFacts{Vendor: "a"}}, {ByFacts: doc.ByFacts{Vendor: "oak"}},
		{ByFacts: doc.ByFacts{Least: "10"}}, {ByFacts: doc.ByFacts{Most: "-10.00"}}, {ByFacts: doc.ByFacts{Least: "0", Most: "20"}}, {ByFacts: doc.ByFacts{Most: "1000"}},
		{ByFacts: doc.ByFacts{IssuedFrom: "2026-03-01"}}, {ByFacts: doc.ByFacts{IssuedTo: "2026-03-01"}}, {ByFacts: doc.ByFacts{IssuedFrom: "2026-02-02", IssuedTo: "2026-05-01"}},
		{ByFacts: doc.ByFacts{Vendor: "cedar", Least: "50", IssuedFrom: "2026-06-01"}},
		{State: doc.StateDone, ByFacts: doc.ByFacts{Vendor: "birch"}}, {State: doc.StateQueued, ByFacts: doc.ByFacts{Vendor: "birch"}},
		{Text: "birch", ByFacts: doc.ByFacts{Most: "100"}},
	} {
		var want []doc.ID
		for _, rec := range all {
			if (q.State == "" || q.State == rec.State) && (q.Text == "" || rec.Result.Facts().Vendor == "Birch") && q.Match(rec.Result.Facts()) {
				want = append(want, rec.ID)
			}
		}
		q.Limit = 17
		if got := inOrder(t, x, q); !slices.Equal(got, want) {
			t.Errorf("%+v: %d documents, want %d", q, len(got), len(want))
		}
		q.Order = doc.ByAmount
		got := inOrder(t, x, q)
		slices.Sort(got)
		slices.Sort(want)
		if !slices.Equal(got, want) {
			t.Errorf("%+v: %d documents by amount, want %d", q, len(got), len(want))
		}
	}
	if rows, found := looked(t, x, doc.Query{ByFacts: doc.ByFacts{Vendor: "a"}}); rows != 50 || found != 50 {
		t.Errorf("%d rows were looked at for a page of %d", rows, found)
	}
}

// The facts of a summary are read without the rest, whatever stands in names.
func TestFactsOf(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		`{"id":"1","facts":{"vendor":"A } \" \\","gross":"1.00"},"priority":"high"}`: `A } " \`,
		`{"name":"\"facts\":{\"vendor\":\"wrong\"}","facts":{"vendor":"right"}}`:     "right",
	} {
		if f, ok := decodeFacts([]byte(text)); !ok || f.Vendor != want {
			t.Errorf("%s: %+v, %v", text, f, ok)
		}
	}
	if _, ok := decodeFacts([]byte(`{"name":"\"facts\":{}"}`)); ok {
		t.Error("facts are found in a name")
	}
}
