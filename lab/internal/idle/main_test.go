package main

import "testing"

func TestCheckIdle(t *testing.T) {
	const before = "cpu  1000 0 500 9000 0 0 0 0 0 0\ncpu0 1 2 3"
	for after, isIdle := range map[string]bool{
		"cpu  1020 0 510 9570 0 0 0 0 0 0":   true,
		"cpu  1300 0 500 9300 0 0 0 0 0 0":   false,
		"cpu  1000 300 500 9300 0 0 0 0 0 0": false,
		"cpu  1000 0 500 9300 0 0 0 300 0 0": false,
		"":                                   false,
	} {
		if err := checkIdle(before, after); (err == nil) != isIdle {
			t.Errorf("%q: got %v, want idle: %v", after, err, isIdle)
		}
	}
}
