package plan

import (
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// FileReplicationSteps returns a progress step for file replication if it is incomplete or its state is unknown.
// remaining is the estimated time left, or 0 if unknown. It returns nil while a node is unreachable, because
// replication cannot finish then and an alarm reports that.
func FileReplicationSteps(v doc.ClusterView, remaining time.Duration) []doc.ClusterStep {
	if v.Copies.Whole {
		return nil
	}
	for _, m := range v.Members {
		if !m.Up && m.State != doc.MemberRemoved && m.State != doc.MemberJoining {
			return nil
		}
	}
	step := doc.ClusterStep{Text: v.Copies.Progress(), Done: unknown}
	if v.Copies.Bytes > 0 {
		step.Done = float64(v.Copies.Copied) / float64(v.Copies.Bytes)
	}
	if remaining > 0 {
		step.Text += ", about " + approxDuration(remaining) + " more"
	}
	return []doc.ClusterStep{step}
}
