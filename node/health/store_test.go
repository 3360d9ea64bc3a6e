package health

import (
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

func TestStoreChecks(t *testing.T) {
	t.Parallel()
	const mismatch = "integrity critical store_mismatch"
	bucket := NodeFacts{Store: "bucket x", Bucket: true}
	for name, c := range map[string]struct {
		b             NodeFacts
		want, message string
	}{
		"same store":       {bucket, "", ""},
		"files":            {NodeFacts{Store: "files", ClusterStore: "bucket x", MissingOriginals: 3}, mismatch, "uploads its files"},
		"other bucket":     {NodeFacts{Store: "bucket y", Bucket: true, ClusterStore: "bucket x"}, mismatch, "copy the node's objects"},
		"no marker":        {NodeFacts{Store: "bucket x", Bucket: true, ClusterStore: "bucket x", ClusterStoreID: "k7"}, mismatch, "check/store-k7"},
		"taken over":       {NodeFacts{Store: "bucket x", Bucket: true, NewOwner: "c2, attic", NewOwnerID: "c2-k7"}, "integrity critical store_taken_over", "take_over to c2-k7"},
		"missing original": {NodeFacts{Store: "bucket x", Bucket: true, MissingOriginals: 2}, "integrity critical originals_missing", "at least 2"},
	} {
		f, m := healthyFacts(), newTestMonitor()
		f.Nodes = map[string]NodeFacts{"a": bucket, "b": c.b, "c": bucket}
		m.after(0, f)
		if got := m.after(time.Minute, f); got != c.want || got != "" && !strings.Contains(m.Report().Problems[0].Message, c.message) {
			t.Errorf("%s: got %+v, want %q with %q", name, m.Report().Problems, c.want, c.message)
		}
	}
}

func TestRemovedNodeReportsOnlyItsRemoval(t *testing.T) {
	t.Parallel()
	f := healthyFacts()
	f.Removed, f.Cluster.Leader, f.Cluster.Members[1].Up, f.Cluster.Members[2].Up = true, "", false, false
	if got := newTestMonitor().after(0, f); got != "nodes critical removed" {
		t.Errorf("got %q", got)
	}
}

func TestNodeWithAnUnsupportedVersion(t *testing.T) {
	t.Parallel()
	f := healthyFacts()
	old := &f.Cluster.Members[2]
	old.Up, f.Nodes = false, map[string]NodeFacts{f.Cluster.Self: {Unsupported: map[string]string{old.ID: "0.14.0"}}}
	if got := evaluate(f)[0]; got.Code != "version" || !strings.Contains(got.Message, "0.14.0") {
		t.Errorf("got %+v", got)
	}
}

func TestDeadNode(t *testing.T) {
	t.Parallel()
	f := healthyFacts()
	dead := &f.Cluster.Members[2]
	dead.Up, dead.Role = false, "voter"
	if n := ReachableLogCopies(f.Cluster); n != 2 {
		t.Errorf("%d copies of the log are reachable, want 2", n)
	}
	if message := evaluate(f)[0].Message; !strings.Contains(message, "remove it and then add") {
		t.Errorf("the advice differs from the manual: %s", message)
	}
	dead.State = doc.MemberRemoved
	if got := newTestMonitor().after(0, f); got != "" {
		t.Errorf("after the removal: %q", got)
	}
}
