package paper_test

import (
	"bytes"
	"testing"

	"github.com/recto-edge/recto/lab/chaos/paper"
)

func TestMake_SameForEver(t *testing.T) {
	// What was recorded under a seed must stay what that seed sends.
	for i, want := range map[int]string{
		0: "5db8e5414c82a36017eceb97354e1432e5918903c546061abd65e601a8c9915f", 1: "1a37a62387f1f4c65bc6189704d4fa4952867ab56516ab1aa08fd7e150bc498f", 7: "c0ac4cfc6d35dfa0b8e45ffa76d7d4d0091439207ef3a5a687df8eb48c25ff5d", 19: "b71de13811d678b09add0a92025881b42e4cc99d2ccd15dc01a345c9646f9588",
	} {
		if got := paper.Make(42, i).SHA256; got != want {
			t.Errorf("document %d: %s, want %s", i, got, want)
		}
	}
}

func TestMake_EachItsOwn(t *testing.T) {
	seen := map[string]string{}
	for seed := range uint64(20) {
		for i := range 100 {
			p := paper.Make(seed, i)
			if before, ok := seen[p.SHA256]; ok {
				t.Fatalf("%s and %s have the same bytes", before, p.Name)
			}
			seen[p.SHA256] = p.Name
			if !p.ID.Valid() || !bytes.Contains(p.Body, []byte(p.Number)) {
				t.Errorf("%s: id %q, or its number is not in it", p.Name, p.ID)
			}
		}
	}
}
