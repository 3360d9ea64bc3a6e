package main

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/learn/eval"
)

func TestPrintedFindsOnlyFinishedSets(t *testing.T) {
	root := t.TempDir()
	for _, dir := range []string{"a", "b.part", "traps/invoices", "aged.part/receipts"} {
		if err := os.MkdirAll(filepath.Join(root, dir), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(filepath.Join(root, dir, eval.LabelFile), nil, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	var names []string
	for _, s := range findGeneratedSets(root) {
		names = append(names, s.name())
	}
	if want := []string{"a", "traps/invoices"}; !slices.Equal(names, want) {
		t.Errorf("found %v, want %v", names, want)
	}
}

func TestOnlyPartlyLabelledPapersLoseTheirOtherFields(t *testing.T) {
	r := doc.Result{Fields: []doc.Field{{Name: "date"}, {Name: "total"}}}
	c := eval.Case{Labels: map[string]json.RawMessage{"total": []byte(`"1.00"`)}}
	if got := keepLabelledFields(c, r).Fields; len(got) != 2 {
		t.Errorf("a fully labelled paper keeps %v", got)
	}
	c.Notes = map[string]string{"labelled": "partly"}
	if got := keepLabelledFields(c, r).Fields; len(got) != 1 || got[0].Name != "total" || r.Fields[0].Name != "date" {
		t.Errorf("a partly labelled paper keeps %v of %v", got, r.Fields)
	}
}

func TestSpreadReachesTheLastSets(t *testing.T) {
	all := []int{0, 1, 2, 3, 4, 5, 6, 7, 8, 9}
	for most, want := range map[int][]int{0: all, 3: {0, 3, 6}, 11: all} {
		if got := sampleEvenly(all, most); !slices.Equal(got, want) {
			t.Errorf("at most %d: %v, want %v", most, got, want)
		}
	}
}
