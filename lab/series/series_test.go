package main

import (
	"cmp"
	"maps"
	"math/rand/v2"
	"os"
	"slices"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
)

// floors holds the least numbers of documents that are read alone, and that have no doubt. Raise them after an
// improvement.
var floors = map[string]struct{ alone, withoutDoubt int }{
	"calibrations":    {15, 25},
	"forex-rates":     {21, 25},
	"tax-collections": {24, 36},
}

func TestRealSeriesStayAboveTheirFloors(t *testing.T) {
	testenv.Slow(t)
	folder := testenv.Data(t, "real_series")
	o := options{binary: cmp.Or(os.Getenv("RECTO_BIN"), "../../bin/recto")}
	_, err := os.Stat(o.binary)
	testenv.Require(t, "the binary of make build", err)
	results, err := measure(t.Context(), t.Output(), o, folder, slices.Sorted(maps.Keys(floors)))
	if err != nil {
		t.Fatal(err)
	}
	for name, floor := range floors {
		s := scoreOf(results[name])
		if s.alone < floor.alone || s.withoutDoubt < floor.withoutDoubt || s.wrong+s.altered+s.unfinished > 0 {
			t.Errorf("%s: got %+v, want at least %+v, and none wrong, altered or unfinished", name, s, floor)
		}
	}
}

func TestListDifferences(t *testing.T) {
	got := map[string]any{"name": "A  B", "note": "", "total": "1", "rows": []any{1.0, 2.0}}
	want := map[string]any{"name": "A B", "note": nil, "total": 1.0, "rows": []any{1.0}, "paid": false}
	expected := []string{"/paid is <nil>, not false", "/rows/1 is 2, not <nil>", `/total is "1", not 1`}
	if differences := listDifferences(got, want); !slices.Equal(differences, expected) {
		t.Errorf("got %q", differences)
	}
}

func TestWithErrorsKeepsTheRate(t *testing.T) {
	rows := []any{map[string]any{"buy": 1.0, "sell": 2.0}}
	d := document{Data: map[string]any{"name": "A", "net": 3.0, "total": 4.0, "paid": true, "rows": rows}}
	random, wrong := rand.New(rand.NewPCG(1, 1)), 0
	for range 2000 {
		for name, v := range withErrors(d, 0.02, random).Data {
			wrong += min(1, len(listDifferences(v, d.Data[name])))
		}
	}
	if wrong < 170 || wrong > 230 {
		t.Errorf("%d of 10,000 values are wrong", wrong)
	}
}
