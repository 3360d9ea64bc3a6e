package alphabet

import "testing"

func TestRestoreCurrencySign(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		script     Script
		read, want string
	}{
		{Thai, "B4,534.13", "฿4,534.13"},
		{Hangul, "W858,000", "₩858,000"},
		{Thai, "W858,000", "W858,000"},
		{Greek, "B4,534.13", "B4,534.13"},
	} {
		if got := c.script.RestoreCurrencySign(c.read); got != c.want {
			t.Errorf("%s, %s: got %s, want %s", c.script, c.read, got, c.want)
		}
	}
}
