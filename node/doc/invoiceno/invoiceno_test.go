package invoiceno

import (
	"strings"
	"testing"
)

func TestMatch(t *testing.T) {
	t.Parallel()
	parse := func(s string) Number {
		if series, text, ok := strings.Cut(s, "|"); ok {
			return Number{series, text}
		}
		return Number{Text: s}
	}
	for _, c := range []struct {
		a, b          string // "series|number" or "number"
		same, variant bool
	}{
		{"RE-2026-0077", "re 2026/77", true, true},
		{"RE-2026-0077", "RE20260077", true, true},
		{"RE20260077", "RE-2026-77", true, true},
		{"RE0077", "RE-77", true, true},
		{"RE-2O26-OO77", "RE-2026-0077", true, true},
		{"HX-410", "НХ-410", true, true},  // Cyrillic
		{"ΗΧ-0410", "нх 410", true, true}, // Greek and Cyrillic
		{"СО-410", "C0410", true, true},
		{"ΤΔΑ-410", "TAA-410", false, false},
		{"RE-100", "RE-10", false, false},
		{"RE-101", "RE-110", false, false},
		{"7-01-12", "7-11-02", false, false},
		{"GH-6046", "GH-6046-1", false, true},
		{"GH-6046-1", "GH-6046-2", false, false},
		{"2026/MN/048", "MN/048/2026", false, true},
		{"RE-2026-77", "2026-0077", false, true},
		{"RE-77", "GS-77", false, false},
		{"A|100", "B|100", false, false},
		{"A|100", "B-100", false, false},
		{"A|100", "A-100", true, true},
		{"A|100", "A0100", true, true},
		{"A|100", "100", true, true},
		{"A|100", "100/A", false, true},
		{"A|A-100", "A|100", true, true},
		{"001|1234", "000.001.234", true, true},
		{"1|23", "12|3", false, false},
		{"1|23", "123", false, false},
		{"", "", false, false},
	} {
		for _, pair := range [][2]Number{{parse(c.a), parse(c.b)}, {parse(c.b), parse(c.a)}} {
			a, b := pair[0], pair[1]
			if same, variant := a.Keys().Match(b.Keys()), a.Variants().Match(b.Variants()); same != c.same || variant != c.variant {
				t.Errorf("%v and %v: same %t, variant %t; want %t, %t", a, b, same, variant, c.same, c.variant)
			}
		}
	}
}
