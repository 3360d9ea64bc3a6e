// Package bucket imports documents from object stores: S3-compatible buckets and Azure Blob Storage containers.
//
// It guarantees that:
//   - the bucket listing decides what is imported, so a lost event loses no document;
//   - each object is imported once, by one node, and again only if its content changes;
//   - nothing is moved or deleted unless configured, and never before the document has been processed;
//   - an unreachable bucket blocks neither other buckets nor Recto.
package bucket

import (
	"context"
	"io"
	"log/slog"
	"maps"
	"sync"
	"time"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/setting"
	"github.com/recto-edge/recto/node/sys/background"
)

// Documents submits documents and looks up their records.
type Documents interface {
	Submit(ctx context.Context, r io.Reader, d doc.Delivery) (doc.Receipt, error)
	Get(ctx context.Context, id doc.ID) (doc.Record, error)
}

// Members lists and notifies the nodes that share the import work.
type Members interface {
	// AcceptingNodes returns the IDs of the nodes that currently accept documents.
	AcceptingNodes() []string
	// Broadcast delivers n to HandlePeerMessage on the other nodes, on a best-effort basis.
	Broadcast(ctx context.Context, n PeerMessage)
}

// PeerMessage is a message from one node to the others about the import bucket called Name. If Taken is empty, it
// asks them to scan the bucket for new objects. Otherwise Taken lists objects that the sender has imported and
// found to be duplicates. The other nodes cannot learn of those imports from the document log.
type PeerMessage struct {
	Name  string           `json:"name"`
	Taken []ImportedObject `json:"taken,omitempty"`
}

// ImportedObject identifies an imported object and holds its import record.
type ImportedObject struct {
	// Place is the URL of the bucket.
	Place string `json:"place"`
	// Key is the object's key in the bucket.
	Key string `json:"key"`
	objectRecord
}

// Config holds the dependencies and settings of Buckets.
type Config struct {
	Self      string // ID of this node
	Documents Documents
	State     setting.Store
	// Notes records which objects were imported. If it is lost, the document log restores most records, and
	// objects imported again are detected as duplicates.
	Notes   connect.LocalStore
	Members Members
	// KnownType reports whether a document type with the given name exists.
	KnownType func(name string) bool
	// SearchablePDF returns a processed document as a searchable PDF.
	SearchablePDF func(ctx context.Context, id doc.ID) (connect.TempFile, error)

	MaxBytes int64         // size limit per object
	URL      func() string // base URL of this node's API
	// Ready reports whether this node has caught up with the existing documents.
	Ready  func() bool
	Look   time.Duration // polling interval for a small bucket without events; 0 means a minute
	Logger *slog.Logger
}

// Buckets manages the import from all configured buckets.
type Buckets struct {
	cfg     Config
	index   objectIndex
	readers *background.Group

	mu   sync.Mutex
	open map[string]*watcher // by name
}

// New returns a Buckets that is idle until Start is called.
func New(cfg Config) *Buckets {
	if cfg.Look <= 0 {
		cfg.Look = time.Minute
	}
	return &Buckets{cfg: cfg, index: objectIndex{cfg.Notes, new(sync.Mutex)}, readers: background.New(), open: map[string]*watcher{}}
}

// Start watches the configured buckets and follows changes to the settings until Stop is called.
func (b *Buckets) Start() {
	changed, cancel := b.cfg.State.Watch(settingKind)
	b.readers.Go(func(ctx context.Context) {
		defer cancel()
		for {
			b.applySettings()
			select {
			case <-changed:
			case <-ctx.Done():
				b.stopAll()
				return
			}
		}
	})
}

// Stop stops all watchers and waits for them to finish.
func (b *Buckets) Stop() { b.readers.Stop() }

func (b *Buckets) stopAll() { b.stopWatchers(func(string, *watcher) bool { return true }) }

// stopWatchers stops some of the bucket watchers and waits for them to exit. selected is called with each bucket's
// name and watcher, and returns true to stop that watcher. b.mu is not held during the wait, because a watcher's
// last imports call Changed, which must not block.
func (b *Buckets) stopWatchers(selected func(string, *watcher) bool) {
	b.mu.Lock()
	old := map[string]*watcher{}
	for name, w := range b.open {
		if selected(name, w) {
			old[name] = w
			delete(b.open, name)
		}
	}
	b.mu.Unlock()
	for _, w := range old {
		w.stop()
	}
}

// applySettings starts, restarts and stops watchers to match the stored settings.
func (b *Buckets) applySettings() {
	settings := b.cfg.State.List(settingKind)
	var removed []string
	b.stopWatchers(func(name string, w *watcher) bool {
		raw, ok := settings[name]
		if !ok {
			removed = append(removed, name)
		}
		return !ok || string(raw) != w.raw
	})
	for _, name := range removed {
		b.cfg.Logger.Info("bucket removed; import stopped", "bucket", name)
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	for name, raw := range settings {
		if b.open[name] == nil {
			b.open[name] = b.startWatcher(name, raw)
		}
	}
}

// HandlePeerMessage records the imports that another node reports in msg or, if there are none, triggers a listing
// of the bucket.
func (b *Buckets) HandlePeerMessage(_ context.Context, msg PeerMessage) error {
	for _, t := range msg.Taken {
		if err := b.index.recordImport(t.Place, t.Key, t.objectRecord, false); err != nil {
			return err
		}
	}
	b.mu.Lock()
	w := b.open[msg.Name]
	b.mu.Unlock()
	if w == nil {
		return connect.NotFoundError(settingKind, msg.Name)
	}
	if len(msg.Taken) == 0 {
		w.triggerListing()
	}
	return nil
}

// ScanNow makes all nodes list the named bucket now.
func (b *Buckets) ScanNow(ctx context.Context, name string) error {
	n := PeerMessage{Name: name}
	if err := b.HandlePeerMessage(ctx, n); err != nil {
		return err
	}
	b.cfg.Members.Broadcast(ctx, n)
	return nil
}

// Changed keeps the bucket import up to date with a new document revision, rec. If the document came from a
// bucket, it records the source object as imported, since another node may have imported it. If processing has
// finished, it schedules the result to be written back to the bucket. It must be called for every revision of
// every document, in log order.
func (b *Buckets) Changed(rec doc.Record) {
	var err error
	if o := rec.Origin; o != nil { // another node may have imported it
		err = b.index.recordImport(o.Bucket, o.Key, objectRecord{Mark: o.Mark, Version: o.Version, Doc: rec.ID, At: rec.ReceivedAt}, false)
	}
	bucketURLs := map[string]bool{}
	hasResult := rec.State.Settled() && !b.index.hasNoImports()
	// A document extracted from a container file is part of that file's result.
	for id, depth := rec.ID, 0; err == nil && hasResult && id != "" && depth < maxNestingDepth; depth++ {
		var more map[string]bool
		if more, err = b.index.markDocumentPending(id); err == nil {
			maps.Copy(bucketURLs, more)
			id = b.parentOf(rec, id)
		}
	}
	if err != nil {
		b.cfg.Logger.Warn("recording bucket import failed; the object may be imported again", "id", rec.ID, "error", err)
	}
	if len(bucketURLs) == 0 {
		return
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, w := range b.open {
		if bucketURLs[w.addr.bucketURL()] {
			w.triggerWriteBack()
		}
	}
}

// maxNestingDepth is the number of levels of nested documents that are followed.
const maxNestingDepth = 5

// parentOf returns the ID of the container file, such as an e-mail, from which the document id was extracted, or
// "" if there is none. current is a record that the caller already has. If it is the record of id, no lookup is
// needed.
func (b *Buckets) parentOf(current doc.Record, id doc.ID) doc.ID {
	if id == current.ID {
		return current.Parent
	}
	r, err := b.cfg.Documents.Get(context.Background(), id)
	if err != nil {
		return ""
	}
	return r.Parent
}
