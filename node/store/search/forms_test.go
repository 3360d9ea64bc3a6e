package search

import (
	"slices"
	"testing"
)

// Amounts and days are found however they are typed.
func TestForms(t *testing.T) {
	t.Parallel()
	for typed, want := range map[string][]string{
		"1693,37": {"1693.37"}, "1.693,37": {"1693.37"}, "1,693.37": {"1693.37"}, "1'693.37": {"1693.37"}, "1693.37": nil, "12.500": {"12500"}, "1693": nil,
		"23.11.2026": {"2026-11-23"}, "5/4/2026": {"2026-04-05", "2026-05-04"}, "11/23/2026": {"2026-11-23"},
		"müller": nil, "re-1,5": nil, "1,2,3": nil,
	} {
		if got := valueVariants(typed); got[0] != typed || !slices.Equal(got[1:], want) {
			t.Errorf("%q: %q, want %q", typed, got[1:], want)
		}
	}
}
