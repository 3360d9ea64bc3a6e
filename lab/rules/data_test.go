package main

import (
	"os"
	"path/filepath"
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
