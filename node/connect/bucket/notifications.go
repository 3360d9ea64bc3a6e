package bucket

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"time"

	"github.com/recto-edge/recto/node/sys/background"
)

// eventQueueSize is the number of notified keys that may wait for lookup. If the queue is full, the bucket is
// listed instead.
const eventQueueSize = 5_000

// assignedNode returns the node responsible for an object, by rendezvous hashing. All nodes compute the same
// result, and adding or removing a node reassigns few objects.
func assignedNode(nodes []string, bucketURL, key string) string {
	var best string
	var bestHash [sha256.Size]byte
	for _, m := range nodes {
		if s := sha256.Sum256([]byte(bucketURL + nul + key + nul + m)); best == "" || bytes.Compare(s[:], bestHash[:]) > 0 {
			best, bestHash = m, s
		}
	}
	return best
}

// listenForEvents receives the server's notifications of new objects, reconnecting until ctx ends.
func (w *watcher) listenForEvents(ctx context.Context) {
	for {
		err := w.src.Listen(ctx, w.handleObjectEvent)
		wait := 10 * time.Second
		switch {
		case errors.Is(err, errUnsupported):
			wait = time.Hour // the server may have been replaced by then
		case err != nil:
			w.triggerListing() // a listing reports an unreachable server promptly
		}
		if !background.Sleep(ctx, wait) {
			return
		}
		w.triggerListing() // catch up on missed events
	}
}

// handleObjectEvent queues a newly created object for import if it matches the filter and is assigned to this
// node.
func (w *watcher) handleObjectEvent(key string) {
	if !w.isImportable(key) || assignedNode(w.b.cfg.Members.AcceptingNodes(), w.addr.bucketURL(), key) != w.b.cfg.Self {
		return
	}
	select {
	case w.notified <- key:
	default:
		w.triggerListing()
	}
}

// importNotifiedObjects imports the objects queued by notifications until ctx ends, which avoids listing a large
// bucket for each of them. Errors are left to the next listing.
func (w *watcher) importNotifiedObjects(ctx context.Context) {
	for {
		var chosen []Object
		select {
		case <-ctx.Done():
			return
		case key := <-w.notified:
			for more := true; more; {
				o, err := w.lookUpObject(ctx, key)
				if err != nil {
					w.triggerListing()
				} else if o.Size > 0 && (w.b.cfg.MaxBytes == 0 || o.Size <= w.b.cfg.MaxBytes) {
					chosen = append(chosen, o)
				}
				select {
				case key = <-w.notified:
				default:
					more = false
				}
			}
		}
		if !w.b.cfg.Ready() || w.importObjects(ctx, chosen) != nil {
			w.triggerListing()
		}
	}
}

var errFound = errors.New("found")

// lookUpObject returns the listing entry for key. It returns errGone if there is no such object, or if the server
// encodes the key differently in notifications.
func (w *watcher) lookUpObject(ctx context.Context, key string) (o Object, err error) {
	err = w.src.List(ctx, key, "", func(page []Object) error {
		for _, x := range page {
			if x.Key == key {
				o = x
				return errFound
			}
		}
		return errGone // an exact match would sort first
	})
	if errors.Is(err, errFound) {
		return o, nil
	}
	if err == nil {
		err = errGone
	}
	return o, err
}

// claimKey marks an object as being imported on this node. It returns false if the object is already claimed.
func (w *watcher) claimKey(key string) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.busy[key] {
		return false
	}
	w.busy[key] = true
	return true
}

// releaseKey marks an object as no longer being imported on this node.
func (w *watcher) releaseKey(key string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	delete(w.busy, key)
}
