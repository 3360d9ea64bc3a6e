package jsonschema

import "testing"

func TestPatternChecksLeadingLookaheads(t *testing.T) {
	const decimal = `^(?!^[-+.]*$)[+-]?0*\d*\.?\d*$`
	for _, c := range []struct {
		source, text string
		want         bool
	}{
		{decimal, "12.50", true},
		{decimal, "-", false},
		{decimal, "12,50", false},
		{`^(?!0{4})(?=.*[)A-Z])\w{5}$`, "0001A", true},
		{`^(?!0{4})(?=.*[)A-Z])\w{5}$`, "0000A", false},
		{`^(?!0{4})(?=.*[)A-Z])\w{5}$`, "00012", false},
		{`^(?!(a|b)c)\w+$`, "bc", false},
		{`^(?!(a|b)c)\w+$`, "abc", true},
		{`^(?!a)\d+|a`, "a", true},     // the lookahead concerns only the first alternative
		{`^(?:(?!a)\d|a)$`, "a", true}, // likewise
		{`(?!a)\w`, "ab", true},        // a match may start later
	} {
		if p, _ := newPattern(c.source); p.MatchString(c.text) != c.want {
			t.Errorf("%s on %q: got %t, want %t", c.source, c.text, !c.want, c.want)
		}
	}
}
