package fill

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

// TestTurns: a server on the network that answers one question after the other has time for both.
func TestTurns(t *testing.T) {
	t.Parallel()
	for _, p := range []doc.Provider{{Name: "mine", LAN: true}, {Name: "outside"}} {
		all := providerLimiter{slots: map[string]chan struct{}{}}
		first, done, err := all.acquire(t.Context(), p)
		if err != nil || first != p.RequestTimeout() {
			t.Fatalf("%s: %v for the first question, %v", p.Name, first, err)
		}
		second, _, err := all.acquire(t.Context(), p)
		if longer := second > first; err != nil || longer != p.LAN {
			t.Errorf("%s: %v for the second question, %v", p.Name, second, err)
		}
		done()
	}
}
