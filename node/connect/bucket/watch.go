package bucket

import (
	"context"
	"encoding/json"
	"errors"
	"strings"
	"sync"
	"time"

	"github.com/cenkalti/backoff/v7"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/background"
)

const (
	importConcurrency       = 4    // objects imported concurrently
	importBatchSize         = 2000 // new objects that a listing collects before importing them
	pagesPerInterval        = 10   // a bucket with more pages is listed less often
	freeListingsPerInterval = 10   // listings per interval of a one-page bucket, if requests are free
	listingWaitFactor       = 20   // wait at least this multiple of a listing's duration ...
	notifiedWaitFactor      = 5    // ... or this multiple after a notification
	initialBackoff          = 2 * time.Second
	maxListedFailures       = 50                  // failed objects named in the status
	recordRetention         = 30 * 24 * time.Hour // for records of deleted objects, whose documents may still be corrected
)

// watcher imports from one bucket and writes the results back.
type watcher struct {
	b    *Buckets
	name string
	// raw is the setting as stored, kept to detect changes.
	raw     string
	setting doc.BucketSetting
	addr    address
	only    []string // file name patterns
	src     Source
	// readers runs the watcher's goroutines.
	readers *background.Group

	woken, writeBackDue chan struct{} // capacity 1; trigger a listing and a write-back round
	notified            chan string   // keys from server notifications

	mu               sync.Mutex
	status           doc.Bucket
	readFailures     map[string]readFailure      // objects that could not be downloaded, by key
	failedWriteBacks map[string]writeBackFailure // by key; used only by runWriteBack
	busy             map[string]bool             // objects being imported, by key
	unannounced      []ImportedObject            // imports not yet broadcast to other nodes
	lastPruned       time.Time                   // when records were last pruned; used only by runScans
	pages            int                         // pages of the last listing; used only by runScans
	last             string                      // last key of that listing; used only by runScans
}

// readFailure is the backoff state of an object that recently failed to download.
type readFailure struct {
	doc.FailedImport
	delays backoff.ExponentialBackOff
	// until is the earliest time of the next attempt.
	until time.Time
}

// startWatcher starts importing from the named bucket in the background, and returns the watcher that does so. raw
// is the bucket's stored setting, as JSON. If the setting is invalid, the watcher imports nothing and shows the
// error in its status.
func (b *Buckets) startWatcher(name string, raw []byte) *watcher {
	w := &watcher{
		b: b, name: name, raw: string(raw), readers: background.New(), woken: make(chan struct{}, 1), writeBackDue: make(chan struct{}, 1),
		notified: make(chan string, eventQueueSize), busy: map[string]bool{},
		status: doc.Bucket{Name: name}, readFailures: map[string]readFailure{}, failedWriteBacks: map[string]writeBackFailure{},
	}
	var s storedSetting
	err := json.Unmarshal(raw, &s)
	if err != nil {
		err = doc.Errorf(doc.Unavailable, "its settings cannot be decrypted on this node: configure the bucket again, with its secret")
	} else {
		w.setting, w.status.Setting = s.BucketSetting, redactSetting(s.BucketSetting)
		w.src, w.addr, err = newSource(s.BucketSetting)
	}
	if err == nil {
		w.only, err = parseNamePatterns(s.BucketSetting)
	}
	if err != nil {
		w.updateStatus(func(s *doc.Bucket) { s.Away = messageOf(err) })
		return w
	}
	w.updateStatus(func(*doc.Bucket) {})
	w.readers.Go(w.runWriteBack)
	if s.Paused {
		return w
	}
	w.readers.Go(w.runScans)
	w.readers.Go(w.listenForEvents)
	w.readers.Go(w.importNotifiedObjects)
	b.cfg.Logger.Info("importing from bucket", "bucket", name, "set_by", s.By)
	return w
}

func (w *watcher) stop() { w.readers.Stop() }

// triggerListing requests an early listing of the bucket.
func (w *watcher) triggerListing() { signalNonBlocking(w.woken) }

// triggerWriteBack requests that pending results be written back to the bucket now.
func (w *watcher) triggerWriteBack() { signalNonBlocking(w.writeBackDue) }

// signalNonBlocking sends on c unless a signal is already pending.
func signalNonBlocking(c chan struct{}) {
	select {
	case c <- struct{}{}:
	default:
	}
}

// updateStatus applies change to the bucket's status.
func (w *watcher) updateStatus(change func(*doc.Bucket)) {
	w.mu.Lock()
	defer w.mu.Unlock()
	change(&w.status)
}

// runScans repeatedly lists the bucket and imports new objects until ctx ends, backing off after errors.
func (w *watcher) runScans(ctx context.Context) {
	delays, lastErrText := backoff.ExponentialBackOff{InitialInterval: initialBackoff, MaxInterval: w.pollInterval(), Multiplier: 2}, ""
	for {
		for !w.b.cfg.Ready() { // otherwise old objects would be imported again
			if !background.Sleep(ctx, time.Second) {
				return
			}
		}
		took, err := w.scanBucket(ctx)
		if ctx.Err() != nil {
			return
		}
		wait, minWait := max(w.nextListingDelay(), listingWaitFactor*took), max(initialBackoff/2, notifiedWaitFactor*took)
		text := ""
		if err != nil {
			text = messageOf(err)
			wait = delays.NextBackOff()
			minWait = wait
		} else {
			delays.Reset()
		}
		w.updateStatus(func(s *doc.Bucket) { s.Away = text })
		if text != lastErrText && text != "" {
			w.b.cfg.Logger.Warn("bucket unavailable; retrying", "bucket", w.name, "error", err)
		}
		lastErrText = text
		if !w.waitForNextScan(ctx, wait, minWait) {
			return
		}
	}
}

// pollInterval returns how long to wait between checks for new objects in a small bucket, one that can be listed
// with a single request. The interval is longer for cloud providers that charge for each request.
func (w *watcher) pollInterval() time.Duration {
	if w.addr.billsPerRequest() {
		return w.b.cfg.Look
	}
	return w.b.cfg.Look / freeListingsPerInterval
}

// nextListingDelay returns how long to wait before listing the bucket again. The more pages the last listing had,
// the longer the wait. Regular listings are needed even if the server sends notifications of new objects, because
// it may hold those back.
func (w *watcher) nextListingDelay() time.Duration {
	pages := time.Duration(w.pages)
	return max(min(pages*w.pollInterval(), w.b.cfg.Look), pages*w.b.cfg.Look/pagesPerInterval)
}

// waitForNextScan blocks until the next full listing of the bucket is due. That is normally after the duration
// wait. A call of triggerListing ends the wait early, but not before minWait has passed. Meanwhile it periodically
// imports objects whose keys sort after all known keys. It returns false if ctx ended.
func (w *watcher) waitForNextScan(ctx context.Context, wait, minWait time.Duration) bool {
	if !background.Sleep(ctx, min(wait, minWait)) {
		return false
	}
	end, tick := time.NewTimer(wait-min(wait, minWait)), time.NewTicker(w.pollInterval())
	defer end.Stop()
	defer tick.Stop()
	for {
		select {
		case <-ctx.Done():
			return false
		case <-end.C:
			return true
		case <-w.woken:
			return true
		case <-tick.C:
			w.scanTail(ctx)
		}
	}
}

// filterObjects returns the objects of page that are importable and are not folder placeholders.
func (w *watcher) filterObjects(page []Object) []Object {
	out := make([]Object, 0, len(page))
	for _, o := range page {
		folder := o.Size == 0 && strings.HasSuffix(o.Key, "/")
		if !folder && w.isImportable(o.Key) {
			out = append(out, o)
		}
	}
	return out
}

// messageOf returns the user-facing message of err, or "" if err is nil.
func messageOf(err error) string {
	if err == nil {
		return ""
	}
	var e *doc.Error
	if errors.As(err, &e) {
		return e.Message
	}
	return err.Error()
}
