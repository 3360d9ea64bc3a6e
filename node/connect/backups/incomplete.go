package backups

import (
	"context"
	"time"

	"github.com/recto-edge/recto/node/sys/background"
)

// incompleteError reports a backup that was stored, but lacks objects. Such a backup is kept, because a lost original
// must not stop the backups of all other documents. It is no base for later backups, and lets no backup expire.
type incompleteError struct {
	name  string
	cause error
}

func (e *incompleteError) Error() string { return e.name + " was saved, but " + e.cause.Error() }
func (e *incompleteError) Unwrap() error { return e.cause }

// maxRetryDelay limits the delay between incomplete backups to a little over a day.
const maxRetryDelay = 128 * retryDelay

// withIncomplete returns the state after the incomplete backup name was stored. It keeps the two latest incomplete
// backups and deletes the one before them, so that retries do not fill the destination.
func (m scheduleState) withIncomplete(ctx context.Context, s Schedule, name string) scheduleState {
	if dest, err := s.openDestination(); err == nil && m.Partial[0] != "" {
		_ = dest.remove(ctx, m.Partial[0]) // otherwise it expires with the other backups
	}
	m.Partial, m.Incomplete, m.Checked = [2]string{m.Partial[1], name}, m.Incomplete+1, false
	return m
}

// delay returns the time between a failed backup and the next attempt. It doubles with each incomplete backup,
// because each is a whole run.
func (m scheduleState) delay() time.Duration {
	return background.RetryDelay(m.Incomplete, retryDelay, maxRetryDelay)
}

// base returns the start of the backup that the next one may continue, or zero if the next one must be full.
func (m scheduleState) base() time.Time {
	if !m.Checked {
		return time.Time{}
	}
	return m.Good
}
