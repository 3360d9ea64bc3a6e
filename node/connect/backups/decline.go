package backups

import (
	"context"

	"github.com/recto-edge/recto/node/store/setting"
)

// StatusKind is the kind in the shared state of what the health check knows about backups without a schedule.
const StatusKind = "backup_status"

// Decision is an admin's answer to the health warning about documents without a backup.
type Decision struct {
	Declined bool `json:"declined"`
}

func storedDecision(state setting.Store) setting.Setting[Decision] {
	return setting.New[Decision](state, StatusKind, "decision")
}

// IsDeclined reports whether an admin has declined scheduled backups. state holds the encrypted settings.
func IsDeclined(state setting.Store) bool {
	d, _ := storedDecision(state).Lookup()
	return d.Declined
}

// save stores the decision.
func (d Decision) save(ctx context.Context, state setting.Store) error {
	return storedDecision(state).Overwrite(ctx, d)
}
