package main

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// TestDataIsSwitched: a weight that no rule asks for, or a function of words that has moved, would be reported as worth nothing.
func TestDataIsSwitched(t *testing.T) {
	into := t.TempDir()
	rules, _, err := instrument("../..", into, options{})
	if err != nil {
		t.Fatal(err)
	}
	names, _ := filepath.Glob(filepath.Join(into, "*.go"))
	var all strings.Builder
	for _, name := range names {
		b, _ := os.ReadFile(name)
		all.Write(b)
	}
	if !strings.Contains(all.String(), "rulesOff.Words(") {
		t.Errorf("%s has no function %s", wordsFile, wordsFunc)
	}
	for _, r := range rules {
		if r.Kind == kindWeight && !strings.Contains(all.String(), "weight."+r.Text+"Now()") {
			t.Errorf("no rule asks for the weight %s", r.Text)
		}
	}
}

func TestWeightsAreWritten(t *testing.T) {
	read := func(root string) (weights []Rule, values []float64) {
		parts, err := dataRules(root)
		if err != nil {
			t.Fatal(err)
		}
		for _, r := range parts {
			if r.Kind == kindWeight {
				weights, values = append(weights, r), append(values, r.Value)
			}
		}
		return weights, values
	}
	root := t.TempDir()
	if err := os.CopyFS(filepath.Join(root, filepath.Dir(weightFile)), os.DirFS(filepath.Join("../..", filepath.Dir(weightFile)))); err != nil {
		t.Fatal(err)
	}
	weights, want := read(root)
	want[0], want[len(want)-1] = 0.0625, 1
	if err := writeWeights(filepath.Join(root, weightFile), weights, want); err != nil {
		t.Fatal(err)
	}
	if _, got := read(root); !slices.Equal(got, want) {
		t.Errorf("read %v, wrote %v", got, want)
	}
}
