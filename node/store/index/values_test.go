package index

import (
	"path/filepath"
	"slices"
	"strconv"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestFindByValues(t *testing.T) {
	t.Parallel()
	path := filepath.Join(t.TempDir(), "cache.db")
	db := reopen(t, nil, path)
	const forms = 60
	for n := 1; n <= forms; n++ {
		r := bill(n, "", "", "")
		r.Result = &doc.Result{Type: "referral", Fields: []doc.Field{
			{Name: "patient", Value: "P-" + strconv.Itoa(n%4)}, {Name: "ward", Value: "W" + strconv.Itoa(n%5)}, {Name: "site", Value: "North"},
		}}
		if err := db.Index().Apply(uint64(n), r); err != nil {
			t.Fatal(err)
		}
	}
	check := func(docType string, values []string, want ...int) {
		t.Helper()
		var ids []doc.ID
		for _, n := range want {
			ids = append(ids, bill(n, "", "", "").ID)
		}
		if got, err := db.Index().FindByValues(docType, values); err != nil || !slices.Equal(got, ids) {
			t.Errorf("%s with %q: %v, want %v; error %v", docType, values, got, ids, err)
		}
	}
	check("referral", []string{"north", "p 1", "", "W2"}, 57, 37, 17)
	check("referral", []string{"P-1", "W7"})
	check("referral", []string{""})
	check("permit", []string{"P-1"})

	erased := doc.Record{Arrival: bill(37, "", "", "").Arrival, Revision: 2, State: doc.StateErased}
	if err := db.Index().Apply(forms+1, erased); err != nil {
		t.Fatal(err)
	}
	check("referral", []string{"P-1", "W2"}, 57, 17)
	if err := db.Update(markForeign); err != nil {
		t.Fatal(err)
	}
	db = reopen(t, db, path)
	check("referral", []string{"P-1", "W2"}, 57, 17)
}
