package index

import (
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

func openPriced(t *testing.T, documents int) *Index {
	t.Helper()
	x, random := openTest(t).Index(), rand.New(rand.NewPCG(1, 2))
	var changes []Change
	for n := range documents {
		changes = append(changes, Change{uint64(n + 1), priced(t, n, random)})
	}
	if err := x.ApplyAll(changes); err != nil {
		t.Fatal(err)
	}
	return x
}

func TestList_SkipsNothingWhenListedDocumentsLeave(t *testing.T) {
	t.Parallel()
	for _, order := range doc.Orders {
		for _, since := range []time.Time{{}, noon.Add(-time.Hour)} { // with and without the sort index
			x, q := openPriced(t, 12), doc.Query{Order: order, State: doc.StateDone, Since: since}
			want := inOrder(t, x, q)
			var got []doc.ID
			for q.Limit = 4; len(got) == 0 || q.Cursor != ""; {
				list, err := x.List(q)
				if err != nil || len(list.Documents) == 0 {
					t.Fatalf("%+v: got %+v, %v", q, list, err)
				}
				var changes []Change
				for i, d := range list.Documents {
					r, _ := x.Get(d.ID)
					r.State, r.Revision = doc.StateReview, r.Revision+1
					got, changes = append(got, d.ID), append(changes, Change{x.Applied() + uint64(i+1), r})
				}
				if err := x.ApplyAll(changes); err != nil {
					t.Fatal(err)
				}
				q.Cursor = list.Next
			}
			if !slices.Equal(got, want) {
				t.Errorf("%+v: got %v, want %v", q, got, want)
			}
		}
	}
}

func TestList_SortCursors(t *testing.T) {
	t.Parallel()
	x := openPriced(t, 6)
	for _, since := range []time.Time{{}, noon.Add(-time.Hour)} {
		q := doc.Query{Order: doc.ByAmount, Since: since, Limit: 1}
		all := inOrder(t, x, q)
		for _, want := range all[:2] {
			list, err := x.List(q)
			if err != nil || len(list.Documents) != 1 || list.Documents[0].ID != want {
				t.Fatalf("cursor %q: got %+v, %v; want %s", q.Cursor, list, err, want)
			}
			q.Cursor = list.Next
		}
		q.Order = doc.ByVendor
		if _, err := x.List(q); doc.CodeOf(err) != doc.Invalid {
			t.Errorf("the cursor of another order: got %v, want a refusal", err)
		}
	}
}

func TestList_DistantBounds(t *testing.T) {
	t.Parallel()
	x, past, future := openPriced(t, 2), noon.AddDate(-126, 0, 0), noon.AddDate(574, 0, 0)
	for q, want := range map[*doc.Query]int{{Since: past}: 2, {Until: past}: 0, {Since: future}: 0, {Until: future}: 2} {
		if got := inOrder(t, x, *q); len(got) != want {
			t.Errorf("from %v to %v: got %d documents, want %d", q.Since, q.Until, len(got), want)
		}
	}
}
