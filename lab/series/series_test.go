package main

import (
	"cmp"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/lab/floors"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/outcomes"
)

// replayInProcess measures the named series on a new node in this process.
func replayInProcess(t *testing.T, o options, folder string, names []string) map[string][]outcome {
	t.Helper()
	o.binary, o.words = cmp.Or(os.Getenv("RECTO_BIN"), "../../bin/recto"), cmp.Or(o.words, t.TempDir())
	_, err := os.Stat(o.binary)
	testenv.Require(t, "the binary of make build", err)
	results, err := measure(t.Context(), t.Output(), o, folder, names)
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range names {
		if s := scoreOf(results[name]); s.wrong+s.altered+s.unfinished > 0 {
			t.Errorf("%s: got %+v, want none wrong, altered or unfinished", name, s)
		}
	}
	return results
}

func TestRealSeriesStayAboveTheirFloors(t *testing.T) {
	testenv.Slow(t)
	folder, names := testenv.Data(t, "real_series"), []string{"calibrations", "forex-rates", "tax-collections"}
	words := cmp.Or(os.Getenv("RECTO_WORDS"), t.TempDir())
	for _, o := range []options{{words: words}, {words: words, noModel: true, points: true}} {
		for name, results := range replayInProcess(t, o, folder, names) {
			for _, f := range o.figuresOf(name, scoreOf(results)) {
				if err := floors.Check(f.name, f.count); err != nil {
					t.Error(err)
				}
			}
		}
	}
}

func TestLoadSeriesConvertsADataSet(t *testing.T) {
	folder := filepath.Join(t.TempDir(), "sroie")
	const lines = `{"id":"a","file":"a.jpg","fields":{"company":"A","date":"23/04/2021","total":"1,204.50"}}
{"id":"b","file":"b.jpg","fields":{"total":"2.00"}}`
	files := fstest.MapFS{labelsFile: {Data: []byte(lines)}, "a.jpg": {}, "b.jpg": {}}
	if err := os.CopyFS(folder, files); err != nil {
		t.Fatal(err)
	}
	s, err := loadSeries(folder, options{})
	if err != nil || len(s.documents) != 1 || s.documents[0].File != "a.jpg" {
		t.Fatalf("got %+v, %v; want only a.jpg", s.documents, err)
	}
	if differences := listDifferences(s.documents[0].Data, map[string]any{"date": "2021-04-23", "total": 1204.5}); differences != nil {
		t.Error(differences)
	}
}

// TestInventedSeriesAreLearned replays the series in testdata. A reviewer teaches those with "review" in their name.
func TestInventedSeriesAreLearned(t *testing.T) {
	testenv.Slow(t)
	entries, err := os.ReadDir("testdata")
	if err != nil {
		t.Fatal(err)
	}
	record := outcomes.Open(t, "testdata/outcomes.txt")
	for _, noModel := range []bool{false, true} {
		var names []string
		for _, e := range entries {
			if e.IsDir() && strings.Contains(e.Name(), "review") == noModel {
				names = append(names, e.Name())
			}
		}
		for name, results := range replayInProcess(t, options{noModel: noModel}, "testdata", names) {
			course := courseOf(results)
			record.Check(t, name, course)
			end := course[len(course)-4:]
			isLearned := strings.Trim(end, ".a") == "" && strings.Contains(end, ".")
			if strings.Contains(course, "D") || !isLearned {
				t.Errorf("%s: the course is %s, want no failed audit, and the last four documents read by the layout", name, course)
			}
		}
	}
}

func TestWithVariations(t *testing.T) {
	docType := doc.Type{Fields: []doc.FieldSpec{
		{Pointer: "/name"}, {Pointer: "/date", Type: doc.Date}, {Pointer: "/state", Type: doc.Choice},
		{Pointer: "/rows", Type: doc.Table, Columns: []doc.FieldSpec{{Pointer: "/item"}}},
	}}
	data := func(name, date, item string) map[string]any {
		return map[string]any{"name": name, "date": date, "state": "open", "rows": []any{map[string]any{"item": item}}}
	}
	d := document{Data: data("NORDHOLM AB", "2024-10-05", "Bolt M8x20"), Printed: map[string]string{"/date": "on 10/5/2024"}}
	for rate, want := range map[float64]any{0: d.Data, 1: data("Nordholm", "10/5/2024", "BOLT M8x20")} {
		if differences := listDifferences(withVariations(docType, d, rate, rand.New(rand.NewPCG(1, 1))).Data, want); differences != nil {
			t.Errorf("rate %v: %q", rate, differences)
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
