package connect

import (
	"context"
	"io"
	"time"

	"github.com/recto-edge/recto/node/audit"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
)

// deedsPeriod is how often a system is given who did what.
const deedsPeriod = 3 * time.Second

// Deeds gives who did what since the last call, also while the system was away, and a place for ToldDeeds. A system that
// was just added has what came since then.
func (t *Task) Deeds(ctx context.Context) ([]doc.Deed, audit.Place, error) {
	if t.site.Journal == nil || time.Since(t.looked) < deedsPeriod {
		return nil, audit.Place{}, nil
	}
	if t.now.Deeds == nil {
		since := time.Now().UTC()
		if t.first {
			since = t.now.Of
		}
		t.now.Deeds, t.dirty = &audit.Place{Since: since}, true
		t.save(ctx, true)
	}
	if t.feed == nil {
		t.feed = t.site.Journal().Follow(*t.now.Deeds)
	}
	t.looked = time.Now()
	return t.feed.Next(ctx)
}

// ToldDeeds says that the system has all deeds up to a place: what comes behind is given again after a failure.
func (t *Task) ToldDeeds(p audit.Place) { t.now.Deeds, t.dirty = &p, true }

// Backup writes everything that the site keeps, or what came after a time.
func (t *Task) Backup(ctx context.Context, w io.Writer, after time.Time) error {
	return t.site.Backup(ctx, w, after)
}

// Name is what the admin called the system.
func (t *Task) Name() string { return t.name }

// People are those who sign in.
func (t *Task) People() *auth.Auth { return t.site.Deliver.Auth }

// State is what all members agree on.
func (t *Task) State() State { return t.site.State }
