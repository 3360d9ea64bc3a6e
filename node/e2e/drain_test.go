package e2e_test

import (
	"context"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest"
)

// A member that was drained is started again, as for an upgrade: that it takes no
// documents is all that it lacks.
func TestDrainedMember_SaysOnlyThatItIsDraining(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	s := nodetest.Start(t, 2)
	s.Settle()
	m := s.Running()[1]
	if err := m.Drain(t.Context(), m.Name, true); err != nil {
		t.Fatal(err)
	}
	s.Until("it is draining", func(ctx context.Context) bool {
		v, err := m.Cluster(ctx)
		for _, x := range v.Members {
			if x.Name == m.Name && x.State == doc.MemberDraining {
				return err == nil
			}
		}
		return false
	})
	m.Stop()
	m.Start()
	s.Until("nothing else is missing", func(ctx context.Context) bool {
		missing, err := m.Ready(ctx)
		return err == nil && len(missing) == 1 && strings.Contains(missing[0], "draining")
	})
}
