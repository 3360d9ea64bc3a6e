package deadline

import (
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

func TestDueAt_TakesTheShortestDeadline(t *testing.T) {
	start := time.Unix(1_800_000_000, 0)
	p := Policy{
		Types:   map[string]time.Duration{"invoice": 48 * time.Hour, "referral": time.Hour},
		Sources: map[string]time.Duration{"key:ab": 4 * time.Hour},
	}
	for _, c := range []struct {
		accessType, sender string
		want               time.Duration
	}{
		{"invoice", "user:anna", 48 * time.Hour}, {"invoice", "key:ab", 4 * time.Hour}, {"referral", "key:ab", time.Hour},
		{"letter", "key:ab/anna", 4 * time.Hour}, {"invoice+referral", "", time.Hour}, {"letter", "key:abc", 0}, {"", "", 0},
	} {
		got := p.DueAt(doc.DeadlineBasis{Start: start, AccessType: c.accessType, Sender: c.sender})
		if c.want == 0 && !got.IsZero() || c.want != 0 && got.Sub(start) != c.want {
			t.Errorf("%s from %s is due at %v, want after %v", c.accessType, c.sender, got, c.want)
		}
	}
	finished := doc.Record{Arrival: doc.Arrival{Type: "invoice", Sender: "key:ab", ReceivedAt: start}, State: doc.StateDone}
	if got := p.DueAt(BasisOf(finished)); !got.IsZero() {
		t.Errorf("a finished document is due at %v", got)
	}
}
