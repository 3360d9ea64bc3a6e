package history

import (
	"testing"
	"time"
)

func TestCheckLinearizable(t *testing.T) {
	read := func(value string, at time.Duration) Access { return Access{Value: value, Start: at, End: at + 1} }
	write := Access{IsWrite: true, Value: "a", Start: 10, End: 20}
	failed := Access{IsWrite: true, IsUnknown: true, Value: "b", Start: 30, End: 40}
	for name, tc := range map[string]struct {
		accesses []Access
		want     int
	}{
		"either value during a write":       {[]Access{write, read("", 12), read("a", 14)}, 0},
		"the old value after a write":       {[]Access{write, read("", 22)}, 1},
		"the old value, marked":             {[]Access{write, {Start: 22, End: 23, IsMarked: true}}, 0},
		"the old value after the new one":   {[]Access{write, read("a", 12), read("", 14)}, 1},
		"a failed write without effect":     {[]Access{write, failed, read("a", 50)}, 0},
		"a failed write with a late effect": {[]Access{write, failed, read("a", 50), read("b", 60)}, 0},
		"a failed write that is undone":     {[]Access{write, failed, read("b", 50), read("a", 60)}, 1},
		"a value that nobody wrote":         {[]Access{write, read("c", 22)}, 1},
	} {
		if got := CheckLinearizable(tc.accesses); len(got) != tc.want {
			t.Errorf("%s: %v, want %d violations", name, got, tc.want)
		}
	}
}
