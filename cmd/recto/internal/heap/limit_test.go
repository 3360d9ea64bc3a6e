package heap

import "testing"

func TestHeapWatch(t *testing.T) {
	t.Parallel()
	const mb = 1 << 20
	var w Limiter
	for i, step := range []struct{ used, want int64 }{
		{20, 232},  // with room for the rules and engines, which the first document loads
		{250, 298}, // a page is being read: it fits, with some air
		{30, 232},
		{100, 232}, {100, 232}, {100, 232}, {100, 232}, {100, 232}, // for long, but not for a minute
		{100, 288}, // it stays
		{400, 448},
		{60, 232}, // the log was begun anew
	} {
		if got := w.nextLimit(uint64(step.used * mb)); got != step.want*mb {
			t.Errorf("look %d: the limit is %d MB with %d in use, want %d", i, got/mb, step.used, step.want)
		}
	}
}

// Memory is given back when nothing has been done for a while, and only when there is some.
func TestRests(t *testing.T) {
	t.Parallel()
	const mb = 1 << 20
	var w Limiter
	made := uint64(0)
	for i, step := range []struct {
		made, spare uint64
		want        bool
	}{
		{300, 80, false}, // it was just started
		{1, 80, false}, {1, 80, false}, {1, 80, false}, {1, 80, false}, {1, 80, false},
		{1, 80, true},
		{1, 2, false}, // it was given back
		{1, 13, true},
		{50, 60, false}, // a page is being read
		{1, 60, false},
	} {
		made += step.made * mb
		if got := w.shouldRelease(made, step.spare*mb); got != step.want {
			t.Errorf("look %d: rests is %v, want %v", i, got, step.want)
		}
	}
}

// Periodic tasks do not postpone the release, whenever they run. Steady work does.
func TestReleaseDespitePeriodicTasks(t *testing.T) {
	t.Parallel()
	const mb = 1 << 20
	releases := func(allocations [idleSamples]uint64) bool {
		var w Limiter
		total := uint64(500 * mb)
		released := w.shouldRelease(total, 100*mb)
		for _, n := range allocations {
			total += n * mb
			released = w.shouldRelease(total, 100*mb)
		}
		return released
	}
	for i := range idleSamples {
		allocations := [idleSamples]uint64{1, 1, 1, 1, 1, 1}
		allocations[i] = 9 // measured on an idle node
		if !releases(allocations) {
			t.Errorf("no release after allocating %v MB", allocations)
		}
	}
	if steady := [idleSamples]uint64{5, 5, 5, 5, 5, 5}; releases(steady) {
		t.Errorf("release after allocating %v MB", steady)
	}
}
