package membership

import (
	"testing"
	"time"
)

func TestRestartSlotsDoNotOverlap(t *testing.T) {
	nodes := []string{"c", "a", "b"}
	now := time.Now().Truncate(3 * restartSlot).Add(restartSlot / 2)
	for node, want := range map[string]time.Duration{"b": restartSlot / 2, "c": 3 * restartSlot / 2, "a": 5 * restartSlot / 2} {
		if got := untilRestartSlot(now, nodes, node); got != want {
			t.Errorf("node %s waits %v, want %v", node, got, want)
		}
	}
}
