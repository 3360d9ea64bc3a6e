package mailbox

import (
	"strings"
	"testing"
)

// The position is saved when a poll is interrupted, so that a retry does not download imported messages again.
func TestIMAP_InterruptedPollSavesItsPosition(t *testing.T) {
	t.Parallel()
	s, f := newServer(t), newFixture(t)
	c := s.client()
	for n := range 3 {
		s.put(c, letter(n, 10))
	}
	f.intake.limit = 2
	f.runUntil(s.setting(), "the full disk is reported", func(problem string) bool { return strings.Contains(problem, "disk is full") })
	if last := f.stored().Last; last != 2 {
		t.Errorf("the saved position is UID %d, want 2", last)
	}
}
