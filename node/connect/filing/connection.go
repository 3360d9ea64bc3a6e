package filing

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/lifecycle"
	"github.com/recto-edge/recto/node/store/record"
	"github.com/recto-edge/recto/node/store/wipe"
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

// inspect calls read with the ledger of a filing, unless the filing has written nothing. It waits at most erasureWait, even
// for a share that hangs, and returns the zero value after an error.
func inspect[T any](ctx context.Context, site connect.Site, system connect.SystemState[Filing], read func(context.Context, ledger) (T, error)) (T, error) {
	var zero, found T
	if decodeProgress(system.State).Address != filepath.Clean(system.Setting.Address) {
		return zero, nil
	}
	d, err := system.Setting.destination(ownerName(site, system.Name))
	if err != nil {
		return zero, err
	}
	ctx, cancel := context.WithTimeout(ctx, erasureWait)
	defer cancel()
	done := make(chan error, 1)
	go func() {
		done <- d.use(ctx, func(l ledger) (err error) {
			found, err = read(ctx, l)
			return err
		})
	}()
	select {
	case <-ctx.Done():
		return zero, ctx.Err()
	case err := <-done:
		if err != nil {
			return zero, err
		}
		return found, nil
	}
}

// IncompleteErasures implements connect.ErasureTracker. It includes the erasures that a filing has yet to carry out.
func (c connection) IncompleteErasures(ctx context.Context) (map[doc.ID]time.Time, error) {
	all := map[doc.ID]time.Time{}
	for _, system := range c.systems() {
		waiting, err := c.waitingErasures(ctx, system)
		if err != nil {
			return nil, err
		}
		isFolder := filepath.IsAbs(system.Setting.Address)
		if isFolder && len(waiting) == 0 {
			continue
		}
		found, err := inspect(ctx, c.site, system, func(ctx context.Context, l ledger) (map[doc.ID]*remainder, error) {
			return l.remainders(ctx, waiting)
		})
		if err != nil && !isFolder {
			return nil, doc.Errorf(doc.Unavailable, "the bucket of the filing %s cannot be checked for erased documents: %s", system.Name, err.Error())
		}
		for _, id := range waiting {
			if err != nil {
				connect.NoteIncomplete(all, id, time.Time{})
			}
		}
		for id, kept := range found {
			connect.NoteIncomplete(all, id, kept.Until)
		}
	}
	return all, nil
}

// waitingErasures returns the documents that were erased on request, and that a filing has not reached or is retrying.
func (c connection) waitingErasures(ctx context.Context, system connect.SystemState[Filing]) (ids []doc.ID, err error) {
	note := func(r doc.Record) {
		if lifecycle.IsErased(r) && !wipe.IsExpired(r) {
			ids = append(ids, r.ID)
		}
	}
	for _, id := range decodeProgress(system.State).Failed {
		r, _ := c.site.Records.GetOutline(ctx, id) // it may be missing
		note(r)
	}
	at, _ := connect.Acknowledged(c.site.State, connect.FilingKind, system.Name)
	for {
		var revisions []record.Revision
		if revisions, at, err = c.site.Log.Behind(ctx, at); len(revisions) == 0 || err != nil {
			return ids, err
		}
		for _, rev := range revisions {
			note(rev.Record)
			at.Seq = rev.Seq
		}
	}
}

// remainders returns the incomplete erasures, and those of waiting whose entries are not erased.
func (l ledger) remainders(ctx context.Context, waiting []doc.ID) (map[doc.ID]*remainder, error) {
	found, err := l.incompleteErasures(ctx)
	for _, id := range waiting {
		if err != nil {
			break
		}
		var isDone bool
		if _, isDone, err = l.erasureOf(ctx, id); !isDone {
			found[id] = &remainder{}
		}
	}
	return found, err
}

// erasureOf reports whether the ledger needs no erasure of a document, or has completed it, and returns what remains then.
func (l ledger) erasureOf(ctx context.Context, id doc.ID) (kept *remainder, isDone bool, err error) {
	v := visit{ledger: l, work: l.work(id, 0), record: doc.Record{Arrival: doc.Arrival{ID: id}}}
	if err := v.load(ctx); err != nil {
		return nil, false, ignore(err, errConflict)
	}
	return v.entry.Kept, v.entry.isErased() && v.entry.IsPurged || v.number == 0 && v.entry.Stem == "", nil
}

// erasureReport collects why an erasure is not complete.
type erasureReport struct {
	longest *remainder
	reasons []string
}

func (r *erasureReport) add(kept *remainder, format string, args ...any) {
	r.longest, r.reasons = longer(r.longest, kept), append(r.reasons, fmt.Sprintf(format, args...))
}

// addVersions adds the versions that the bucket of the named filing keeps, unless kept is nil.
func (r *erasureReport) addVersions(name string, kept *remainder) {
	switch {
	case kept == nil:
	case kept.Until.IsZero():
		r.add(kept, "the bucket of the filing %s keeps versions of the files: release their legal hold, or grant what recto connect filing test %[1]s names", name)
	default:
		r.add(kept, "the bucket of the filing %s locks the files until %s UTC, and Recto deletes them then", name, kept.Until.Format(time.DateTime))
	}
}

// reason returns nil if nothing was added.
func (r *erasureReport) reason() *doc.Error {
	if r.longest == nil {
		return nil
	}
	reason := doc.Errorf(doc.Conflict, "the erasure is not complete: %s", strings.Join(r.reasons, "; "))
	if reason.Detail = record.DetailErasurePending; !r.longest.Until.IsZero() {
		reason.Until = &r.longest.Until
	}
	return reason
}

// Retained implements connect.Retainer.
func (c connection) Retained(ctx context.Context, tombstone doc.Record) *doc.Error {
	var report erasureReport
	stored := connect.StoredSettings[Filing](c.site.State, connect.FilingKind)
	for _, name := range slices.Sorted(maps.Keys(stored)) {
		if stored[name].Address == "" { // its settings cannot be read, as after a restore
			report.add(&remainder{}, "the filing %s removes its files only once you have added it again", name)
		}
	}
	for _, system := range c.systems() {
		_, isPaused := connect.Acknowledged(c.site.State, connect.FilingKind, system.Name)
		kept, err := inspect(ctx, c.site, system, func(ctx context.Context, l ledger) (*remainder, error) {
			return awaitPurge(ctx, l, tombstone.ID, isPaused)
		})
		if report.addVersions(system.Name, kept); err != nil {
			report.add(&remainder{}, "the filing %s has yet to remove its files: check that it is running", system.Name)
		}
	}
	return report.reason()
}

// PendingReason implements connect.ErasureTracker.
func (c connection) PendingReason(id doc.ID) *doc.Error {
	var report erasureReport
	for _, system := range c.systems() {
		if kept, isListed := decodeProgress(system.State).Retained[id]; isListed {
			report.addVersions(system.Name, &kept)
		}
	}
	return report.reason()
}

var errPaused = errors.New("the filing is paused")

// awaitPurge waits until the leader has removed an erased document from a versioned bucket, and returns what remains. Nothing
// can remain elsewhere, unless the filing is paused.
func awaitPurge(ctx context.Context, l ledger, id doc.ID, isPaused bool) (*remainder, error) {
	for {
		if kept, isDone, err := l.erasureOf(ctx, id); isDone || err != nil {
			return kept, err
		}
		if isPaused {
			return nil, errPaused
		}
		b, isBucket := l.store.(bucket)
		if !isBucket {
			return nil, nil
		}
		if isVersioned, err := b.keepsVersions(ctx); !isVersioned || err != nil {
			return nil, err
		}
		if !background.Sleep(ctx, time.Second/10) {
			return nil, ctx.Err()
		}
	}
}
