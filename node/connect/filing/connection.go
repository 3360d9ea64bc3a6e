package filing

import (
	"context"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/record"
	"github.com/recto-edge/recto/node/sys/background"
)

// erasureWait is how long the response to an erasure waits for the leader to remove the files from a versioned bucket.
const erasureWait = 10 * time.Second

// standardConnection is what connect.Named opens for a kind that awaits documents.
type standardConnection interface {
	connect.Connection
	connect.Destination
	connect.Service[Filing]
}

// connection holds all filings of a node.
type connection struct {
	standardConnection
	site connect.Site
}

var _ interface {
	connect.Retainer
	connect.ErasureTracker
	connect.FieldUser
} = connection{}

func newKind() connect.Kind {
	kind := named.Kind()
	open := kind.Open
	kind.Open = func(site connect.Site) connect.Connection { return connection{open(site).(standardConnection), site} }
	return kind
}

// systems returns the filings whose settings can be read, in order of name. Paused filings count too.
func (c connection) systems() (all []connect.SystemState[Filing]) {
	for _, name := range slices.Sorted(maps.Keys(connect.StoredSettings[Filing](c.site.State, connect.FilingKind))) {
		if system, err := connect.StoredSystem[Filing](c.site.State, connect.FilingKind, name); err == nil {
			all = append(all, system)
		}
	}
	return all
}

// CheckTypeChange implements connect.FieldUser.
func (c connection) CheckTypeChange(before, after doc.Type) error {
	for _, system := range c.systems() {
		s := system.Setting
		if lost := s.missingPlaceholder(after); lost != "" && s.selectsType(after.Name) && s.missingPlaceholder(before) == "" {
			return doc.Errorf(doc.Invalid, "the type lacks the field for %s, which the filing %s uses in its file names: keep the field, or change the filing first",
				lost, system.Name)
		}
	}
	return nil
}

// useBuckets calls do for each filing that has written to a bucket, and passes each failure to fail.
func (c connection) useBuckets(ctx context.Context, do func(name string, l ledger) error, fail func(name string, err error)) {
	for _, system := range c.systems() {
		s := system.Setting
		if filepath.IsAbs(s.Address) || decodeProgress(system.State).Address != filepath.Clean(s.Address) {
			continue
		}
		d, err := s.destination(ownerName(c.site, system.Name))
		if err == nil {
			err = d.use(ctx, func(l ledger) error { return do(system.Name, l) })
		}
		if err != nil {
			fail(system.Name, err)
		}
	}
}

// IncompleteErasures implements connect.ErasureTracker.
func (c connection) IncompleteErasures(ctx context.Context) (all map[doc.ID]time.Time, failure error) {
	all = map[doc.ID]time.Time{}
	c.useBuckets(ctx, func(_ string, l ledger) error {
		found, err := l.incompleteErasures(ctx)
		for id, kept := range found {
			connect.NoteIncomplete(all, id, kept.Until)
		}
		return err
	}, func(name string, err error) {
		failure = doc.Errorf(doc.Unavailable, "the bucket of the filing %s cannot be checked for erased documents: %s", name, err.Error())
	})
	return all, failure
}

// Retained implements connect.Retainer.
func (c connection) Retained(ctx context.Context, tombstone doc.Record) *doc.Error {
	ctx, cancel := context.WithTimeout(ctx, erasureWait)
	defer cancel()
	var longest *remainder
	var reasons []string
	note := func(kept *remainder, format string, args ...any) {
		longest, reasons = longer(longest, kept), append(reasons, fmt.Sprintf(format, args...))
	}
	c.useBuckets(ctx, func(name string, l ledger) error {
		kept, err := awaitPurge(ctx, l, tombstone.ID)
		switch {
		case kept == nil || err != nil:
		case kept.Until.IsZero():
			note(kept, "the bucket of the filing %s keeps versions of the files: release their legal hold, or grant what recto connect filing test %[1]s names", name)
		default:
			note(kept, "the bucket of the filing %s locks the files until %s UTC, and Recto deletes them then", name, kept.Until.Format(time.DateTime))
		}
		return err
	}, func(name string, _ error) {
		note(&remainder{}, "the filing %s has yet to remove the files from its bucket", name)
	})
	if longest == nil {
		return nil
	}
	reason := doc.Errorf(doc.Conflict, "the erasure is not complete: %s", strings.Join(reasons, "; "))
	if reason.Detail = record.DetailErasurePending; !longest.Until.IsZero() {
		reason.Until = &longest.Until
	}
	return reason
}

// awaitPurge waits until the leader has removed an erased document from a versioned bucket, and returns what remains.
func awaitPurge(ctx context.Context, l ledger, id doc.ID) (*remainder, error) {
	for {
		v := visit{ledger: l, work: l.work(id, 0), record: doc.Record{Arrival: doc.Arrival{ID: id}}}
		err := v.load(ctx)
		if err == nil && (v.entry.IsPurged || v.number == 0 && v.entry.Stem == "") || ignore(err, errConflict) != nil {
			return v.entry.Kept, err
		}
		if isVersioned, err := l.store.(bucket).keepsVersions(ctx); !isVersioned || err != nil {
			return nil, err
		}
		if !background.Sleep(ctx, time.Second/10) {
			return nil, ctx.Err()
		}
	}
}
