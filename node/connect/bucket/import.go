package bucket

import (
	"context"
	"errors"
	"io"
	"maps"
	"strings"
	"sync"
	"time"

	"github.com/cenkalti/backoff/v7"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/record"
)

const (
	maxConsecutiveFailures = 10 // beyond this, the server or key is at fault, not the objects
	maxObjectBackoff       = time.Hour
	maxObjectsPerMessage   = 500 // imported objects per peer message
)

// importObjects imports objects concurrently. It returns an error only if no objects can be imported at the
// moment. An object that the server refuses does not block the others.
func (w *watcher) importObjects(ctx context.Context, objects []Object) error {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	next := make(chan Object)
	var wg sync.WaitGroup
	var mu sync.Mutex
	consecutiveFailures, denials, imported := 0, 0, 0
	var denied error
	for range min(importConcurrency, len(objects)) {
		wg.Go(func() {
			for o := range next {
				err := w.importObject(ctx, o)
				if ctx.Err() != nil {
					continue
				}
				mu.Lock()
				switch {
				case err == nil:
					consecutiveFailures, imported = 0, imported+1
				case errors.Is(err, errDenied):
					consecutiveFailures, denials, denied = 0, denials+1, err
				case errors.Is(err, errRefused):
					consecutiveFailures = 0
				default:
					consecutiveFailures++
				}
				if stop := errors.Is(err, errNotAccepting); stop || consecutiveFailures >= maxConsecutiveFailures {
					cancel(err)
				}
				mu.Unlock()
			}
		})
	}
	for _, o := range objects {
		select {
		case next <- o:
		case <-ctx.Done():
		}
	}
	close(next)
	wg.Wait()
	w.announceImport(ctx, ImportedObject{})
	if ctx.Err() != nil {
		return context.Cause(ctx)
	}
	if imported == 0 && denials >= maxConsecutiveFailures {
		return denied // the key lacks permission for all objects
	}
	return nil
}

// errNotAccepting means that Recto itself cannot accept documents at the moment.
var errNotAccepting = errors.New("documents are not being accepted")

// errorRecordingReader records the error of the underlying reader, to distinguish a failed download from a failure
// in Recto.
type errorRecordingReader struct {
	io.Reader
	err error
}

// Read implements io.Reader.
func (r *errorRecordingReader) Read(b []byte) (int, error) {
	n, err := r.Reader.Read(b)
	if err != nil && !errors.Is(err, io.EOF) {
		r.err = err
	}
	return n, err
}

// importObject downloads one object, submits it as a document and records the import. A download error is shown
// with the object, which is retried later.
func (w *watcher) importObject(ctx context.Context, o Object) error {
	if !w.claimKey(o.Key) {
		return nil // already being imported, via both an event and the listing
	}
	defer w.releaseKey(o.Key)
	if e, err := w.b.index.getRecord(w.addr.bucketURL(), o.Key); err == nil && e.Mark == o.Mark {
		return nil
	}
	body, version, err := w.src.Open(ctx, o)
	if errors.Is(err, errGone) {
		return nil // left to the next listing
	}
	if err != nil {
		return w.recordReadFailure(ctx, o, err)
	}
	defer body.Close()
	in := &errorRecordingReader{Reader: body}
	d := doc.Delivery{
		Name: baseName(o.Key), Channel: "bucket", Sender: doc.BucketSender(w.name), Type: w.setting.Type,
		Origin: &doc.Origin{Bucket: w.addr.bucketURL(), Key: o.Key, Mark: o.Mark, Version: version},
	}
	if w.setting.Batch {
		d.Priority = doc.Batch
	}
	receipt, err := w.b.cfg.Documents.Submit(ctx, in, d)
	e := objectRecord{Mark: o.Mark, Version: version, Doc: receipt.ID, At: time.Now().UTC()}
	switch code := doc.CodeOf(err); {
	case err == nil:
	case in.err != nil:
		return w.recordReadFailure(ctx, o, in.err)
	case doc.DetailOf(err) == doc.DetailUnknownType:
		return errors.Join(errNotAccepting, err) // the type was deleted
	case code == doc.Invalid, code == doc.TooLarge, errors.Is(err, record.ErrErased):
		e.Why = messageOf(err)
		w.b.cfg.Logger.Warn("cannot import object", "bucket", w.name, "error", err)
	case code == doc.Unavailable, code == doc.Full:
		return errors.Join(errNotAccepting, err)
	default:
		return w.recordReadFailure(ctx, o, err)
	}
	if err := w.b.index.recordImport(w.addr.bucketURL(), o.Key, e, true); err != nil {
		return errors.Join(errNotAccepting, err)
	}
	w.mu.Lock()
	delete(w.readFailures, o.Key)
	w.status.Waiting = max(0, w.status.Waiting-1)
	w.mu.Unlock()
	if receipt.Duplicate || e.Doc == "" {
		w.announceImport(ctx, ImportedObject{w.addr.bucketURL(), o.Key, e})
		w.triggerWriteBack()
	}
	return nil
}

// announceImport notifies the other nodes that obj was imported, so that they do not import it again. It is for
// imports that leave no entry in the document log, such as duplicates. Notifications are queued and sent when the
// queue is full. Passing a zero obj sends the queue at once.
func (w *watcher) announceImport(ctx context.Context, obj ImportedObject) {
	w.mu.Lock()
	if obj.Key != "" {
		w.unannounced = append(w.unannounced, obj)
	}
	var batch []ImportedObject
	if len(w.unannounced) >= maxObjectsPerMessage || obj.Key == "" {
		batch, w.unannounced = w.unannounced, nil
	}
	w.mu.Unlock()
	if len(batch) > 0 {
		w.b.cfg.Members.Broadcast(ctx, PeerMessage{Name: w.name, Taken: batch})
	}
}

// baseName returns the last path element of an object key.
func baseName(key string) string {
	key = strings.TrimRight(key, "/")
	return key[strings.LastIndexByte(key, '/')+1:]
}

// recordReadFailure records that o could not be downloaded or stored, doubles its backoff and returns err.
func (w *watcher) recordReadFailure(ctx context.Context, o Object, err error) error {
	if ctx.Err() != nil {
		return err
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	t, hasFailed := w.readFailures[o.Key]
	if !hasFailed { // start short, as the server may have been down briefly
		t.delays = backoff.ExponentialBackOff{InitialInterval: initialBackoff, MaxInterval: maxObjectBackoff, Multiplier: 2}
	}
	t.FailedImport = doc.FailedImport{Key: o.Key, Why: messageOf(err), At: time.Now().UTC()}
	t.until = t.At.Add(t.delays.NextBackOff())
	w.readFailures[o.Key] = t
	return err
}

// failedObjects returns the bucket objects whose last import failed, by object key. It also forgets failures whose
// retry is long overdue, because those objects no longer exist.
func (w *watcher) failedObjects(now time.Time) map[string]readFailure {
	w.mu.Lock()
	defer w.mu.Unlock()
	maps.DeleteFunc(w.readFailures, func(_ string, f readFailure) bool { return now.Sub(f.until) > maxObjectBackoff })
	return maps.Clone(w.readFailures)
}
