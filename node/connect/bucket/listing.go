package bucket

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// listing is the state of one scan of a bucket.
type listing struct {
	w *watcher
	// at is when the scan began.
	at time.Time
	// nodes holds the IDs of the nodes that share the import work.
	nodes []string
	// failed holds the objects whose last import failed, by key.
	failed map[string]readFailure
	status doc.Bucket
	chosen []Object // objects that this node is to import
	// existing is the set of all keys listed. It is nil unless old import records are to be pruned.
	existing map[string]bool
	// pages is the number of result pages read so far.
	pages int
	// last is the last key listed so far.
	last       string
	importTime time.Duration // time spent importing objects
	stopped    error         // a local error, not the server's, that ended the listing
}

// newListing returns the initial state for one scan of the watcher's bucket.
func (w *watcher) newListing() *listing {
	at := time.Now().UTC()
	return &listing{w: w, at: at, nodes: w.b.cfg.Members.AcceptingNodes(), failed: w.failedObjects(at)}
}

// recordRejected counts an object that can never be imported and lists it in the status with the reason.
func (l *listing) recordRejected(key, reason string) {
	if l.status.Refused++; len(l.status.Unread) < maxListedFailures {
		l.status.Unread = append(l.status.Unread, doc.FailedImport{Key: key, Why: reason, At: l.at})
	}
}

// page handles one page of results from a bucket listing, and queues the new objects for import. Once many objects
// are queued, it imports them before the next page is requested. An interrupted listing therefore still makes
// progress.
func (l *listing) page(ctx context.Context, page []Object) error {
	if l.stopped = l.classifyObjects(page); l.stopped == nil && len(l.chosen) >= importBatchSize {
		l.w.updateStatus(func(s *doc.Bucket) {
			s.Objects, s.Waiting = max(s.Objects, l.status.Objects), l.status.Waiting
		})
		l.stopped = l.importChosen(ctx)
	}
	return l.stopped
}

// importChosen imports the objects selected so far and updates the waiting count.
func (l *listing) importChosen(ctx context.Context) error {
	chosen, began := l.chosen, time.Now()
	l.chosen = nil
	err := l.w.importObjects(ctx, chosen)
	l.importTime += time.Since(began)
	if err != nil {
		return err
	}
	records, err := l.w.b.index.getRecords(l.w.addr.bucketURL(), chosen)
	for i, e := range records {
		if e.Mark == chosen[i].Mark {
			l.status.Waiting--
		}
	}
	return err
}

// classifyObjects decides what to do with each object in one page of a bucket listing. Objects that can never be
// imported, such as empty ones, are reported in the bucket's status. Objects that are already imported are
// skipped. New objects are queued for import.
func (l *listing) classifyObjects(page []Object) error {
	l.pages++
	for _, o := range page {
		if l.last = o.Key; l.existing != nil {
			l.existing[o.Key] = true
		}
	}
	w, bucketURL := l.w, l.w.addr.bucketURL()
	page = w.filterObjects(page)
	records, err := w.b.index.getRecords(bucketURL, page)
	if err != nil {
		return err
	}
	l.status.Objects += len(page)
	for i, o := range page {
		switch e := records[i]; {
		case o.Size == 0:
			l.recordRejected(o.Key, "the object is empty")
		case w.b.cfg.MaxBytes > 0 && o.Size > w.b.cfg.MaxBytes:
			l.recordRejected(o.Key, "the object is larger than limits.max_bytes allows")
		case e.Mark == o.Mark && e.Why != "":
			l.recordRejected(o.Key, e.Why)
		case e.Mark == o.Mark:
		default:
			l.selectForImport(o)
		}
	}
	return nil
}

// selectForImport queues the new bucket object o for import by this node. The object is not queued if it is
// assigned to another node, or if it recently failed to download and is not yet due for a retry. In every case it
// is counted as waiting in the bucket's status.
func (l *listing) selectForImport(o Object) {
	l.status.Waiting++
	failure, hasFailed := l.failed[o.Key]
	if hasFailed { // listed before the refused objects, so that the connection's status can name it
		l.status.Unread = slices.Insert(l.status.Unread, min(l.status.Stuck, maxListedFailures), failure.FailedImport)
		l.status.Unread = l.status.Unread[:min(len(l.status.Unread), maxListedFailures)]
		l.status.Stuck++
	}
	if isDue := !failure.until.After(l.at); isDue && assignedNode(l.nodes, l.w.addr.bucketURL(), o.Key) == l.w.b.cfg.Self {
		l.chosen = append(l.chosen, o)
	}
}

// scanBucket lists the bucket and imports its new objects. Once a day it also prunes old records. It returns the
// time spent on listing alone.
func (w *watcher) scanBucket(ctx context.Context) (took time.Duration, err error) {
	l, began := w.newListing(), time.Now()
	if l.at.Sub(w.lastPruned) > 24*time.Hour {
		l.existing = map[string]bool{}
	}
	if err = l.listAll(ctx); err == nil {
		w.pages, w.last = l.pages, l.last
		w.updateStatus(func(s *doc.Bucket) {
			s.Objects, s.Waiting, s.Stuck, s.Refused = l.status.Objects, l.status.Waiting, l.status.Stuck, l.status.Refused
			s.Unread, s.ListedAt = l.status.Unread, &l.at
		})
	}
	if err == nil && l.existing != nil {
		w.lastPruned = l.at
		err = w.b.index.pruneRecords(w.addr.bucketURL(), w.addr.prefix, func(key string) bool { return l.existing[key] }, l.at.Add(-recordRetention))
	}
	if l.stopped == nil {
		err = cmp.Or(l.importChosen(ctx), err)
	}
	return time.Since(began) - l.importTime, err
}

// listAll lists the bucket to its end. It resumes an interrupted listing, because a large bucket on a slow server
// would otherwise never be listed completely.
func (l *listing) listAll(ctx context.Context) error {
	for lastErr := error(nil); ; {
		from := l.last
		err := l.w.src.List(ctx, l.w.addr.prefix, from, func(page []Object) error { return l.page(ctx, page) })
		if errors.Is(err, errUnsupported) && lastErr != nil {
			return lastErr
		}
		if err == nil || l.stopped != nil || l.last == from || ctx.Err() != nil {
			return err
		}
		lastErr = err
	}
}

// scanTail is a cheap check for new objects between full listings of a large bucket. It lists and imports only the
// objects whose keys sort after the last key of the previous listing. If keys start with a date or number, those
// are the new objects. Errors are left to the next full listing.
func (w *watcher) scanTail(ctx context.Context) {
	l := w.newListing()
	page := func(page []Object) error { return l.page(ctx, page) }
	if w.last == "" || !w.b.cfg.Ready() || w.src.List(ctx, w.addr.prefix, w.last, page) != nil || l.last == "" {
		return
	}
	w.last = l.last
	w.updateStatus(func(s *doc.Bucket) {
		s.Objects, s.Waiting, s.Refused = s.Objects+l.status.Objects, s.Waiting+l.status.Waiting, s.Refused+l.status.Refused
	})
	if l.importChosen(ctx) != nil {
		w.triggerListing()
	}
}
