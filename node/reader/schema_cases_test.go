package reader_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/outcomes"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/jsonschema"
)

// TestSchemaTablesAreRightOrDoubted reads the generated documents in testdata/tables, each with its own schema.
func TestSchemaTablesAreRightOrDoubted(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	var cases []struct {
		File, Check string
		Want        []map[string]any
	}
	if err := json.Unmarshal(readTableFixture(t, "cases.json"), &cases); err != nil || len(cases) == 0 {
		t.Fatalf("%d cases: %v", len(cases), err)
	}
	r, record := openReader(t), outcomes.Open(t, "testdata/tables/outcomes.txt")
	for _, c := range cases {
		name, extension, _ := strings.Cut(c.File, ".")
		t.Run(name, func(t *testing.T) {
			if extension != "pdf" {
				testenv.Slow(t)
			}
			typ, err := jsonschema.Convert(readTableFixture(t, name+".schema.json"), jsonschema.AdHocName)
			if err != nil {
				t.Fatal(err)
			}
			res := r.ReadWithSchema(t.Context(), input(readTableFixture(t, c.File)), typ, nil)
			if res.Error != nil {
				t.Fatal(res.Error)
			}
			got, err := jsonschema.Judge(typ, doc.Record{Result: res.Result}, false)
			if err != nil {
				t.Fatal(err)
			}
			var data map[string][]map[string]any
			if err := json.Unmarshal(got.Data, &data); err != nil {
				t.Fatal(err)
			}
			isRight := slices.EqualFunc(data[strings.TrimPrefix(typ.Fields[0].Pointer, "/")], c.Want, hasWantedCells)
			stops := !got.Complete || len(got.Doubts) > 0
			record.Check(t, c.File, outcomes.Describe(isRight, stops))
			holds := map[string]bool{"right_or_stopped": isRight || stops, "right_and_passes": isRight && !stops, "stopped": stops}
			if !holds[c.Check] {
				t.Errorf("want %s, got right %t, problems %v, doubts %v: %s", c.Check, isRight, got.Problems, got.Doubts, got.Data)
			}
		})
	}
}

func readTableFixture(t *testing.T, name string) []byte {
	t.Helper()
	b, err := os.ReadFile(filepath.Join("testdata", "tables", name))
	if err != nil {
		t.Fatal(err)
	}
	return b
}

// hasWantedCells reports whether got has the values of want. Texts are compared by their letters and digits.
func hasWantedCells(got, want map[string]any) bool {
	normalise := func(v any) any {
		if text, ok := v.(string); ok || v == nil {
			return value.Squash(text)
		}
		return v
	}
	for name, v := range want {
		if normalise(got[name]) != normalise(v) {
			return false
		}
	}
	return true
}
