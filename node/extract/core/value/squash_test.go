package value

import "testing"

func TestSquashAgreesWithTheGeneralImplementation(t *testing.T) {
	t.Parallel()
	for r := range rune(0x10000) {
		for _, s := range []string{string(r), "Ab " + string(r) + "é1", string(r) + "\xff", "иاか가" + string(r) + "\u0306か가"} {
			if got, want := Squash(s), squashUnicode(s); got != want {
				t.Errorf("Squash(%q) = %q, want %q", s, got, want)
			}
		}
	}
}
