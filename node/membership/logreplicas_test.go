package membership

import (
	"testing"

	"github.com/recto-edge/recto/node/store/queue"
)

// A leaving node's replica counts as redundant only if the other nodes have every replica that is needed.
func TestIsReplicatedWithout(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		change func(*logReplication)
		want   bool
	}{
		"three other replicas":      {func(*logReplication) {}, true},
		"the leaving node lags":     {func(s *logReplication) { s.current = []string{"a", "b", "c"} }, true},
		"another node lags":         {func(s *logReplication) { s.current = []string{"a", "b", "d"} }, false},
		"a replica is truncated":    {func(s *logReplication) { s.copies["c"] = queue.ReplicaState{Last: 10} }, false},
		"a replica is corrupt":      {func(s *logReplication) { s.bad["b"] = "differs" }, false},
		"a node did not respond":    {func(s *logReplication) { delete(s.copies, "b") }, false},
		"the replica is released":   {func(s *logReplication) { delete(s.copies, "d") }, false},
		"one replica is configured": {func(s *logReplication) { s.replicas = 1 }, false},
	} {
		s := logReplication{replicas: 3, last: 5000, current: []string{"a", "b", "c", "d"}, copies: map[string]queue.ReplicaState{}, bad: map[string]string{}}
		for _, id := range s.current {
			s.copies[id] = queue.ReplicaState{Last: s.last}
		}
		c.change(&s)
		if got := s.isReplicatedWithout([]string{"d"}); got != c.want {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
}
