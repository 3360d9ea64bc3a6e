package connect

import (
	"context"
	"io"
	"time"

	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/compliance/audit"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/setting"
)

// auditPollInterval is the minimum interval between reads of the audit log for one system.
const auditPollInterval = 3 * time.Second

// NextAuditEvents returns the next audit events to send to the task's external system. They include the events
// written while that system was unreachable, but none from before it was added. Pass the cursor to AckAuditEvents
// once the events are delivered. A call within auditPollInterval of the previous one returns nothing.
func (t *Task) NextAuditEvents(ctx context.Context) ([]doc.AuditEvent, audit.Cursor, error) {
	if t.site.Journal == nil || time.Since(t.lastAuditPoll) < auditPollInterval {
		return nil, audit.Cursor{}, nil
	}
	if t.progress.Deeds == nil {
		since := time.Now().UTC()
		if t.first {
			since = t.progress.Of
		}
		t.progress.Deeds, t.dirty = &audit.Cursor{Since: since}, true
		t.saveCheckpoint(ctx, true)
	}
	if t.feed == nil {
		t.feed = t.site.Journal().Follow(*t.progress.Deeds)
	}
	t.lastAuditPoll = time.Now()
	return t.feed.Next(ctx)
}

// AckAuditEvents records that the external system has received all audit events up to cursor. Later events are
// delivered again after a failure.
func (t *Task) AckAuditEvents(cursor audit.Cursor) { t.progress.Deeds, t.dirty = &cursor, true }

// Backup writes a full backup to w, or an incremental backup if after is not zero.
func (t *Task) Backup(ctx context.Context, w io.Writer, after time.Time) error {
	return t.site.Backup(ctx, w, after)
}

// Name returns the name that the administrator gave the external system that this task serves.
func (t *Task) Name() string { return t.name }

// Auth returns the node's user and authentication service.
func (t *Task) Auth() *auth.Auth { return t.site.Deliver.Auth }

// State returns the replicated state that all nodes share.
func (t *Task) State() setting.Store { return t.site.State }
