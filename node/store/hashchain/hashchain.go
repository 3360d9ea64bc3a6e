// Package hashchain implements per-node hash chains, so that no log entry can be modified, removed or inserted
// undetected.
//
// Each entry contains the digest of the previous entry. The last entry is written to the node's own disk before it
// goes to the store, so its number is never reused after a crash. Each node publishes the end of its chain to the
// others, so truncation is detected too. The package does not interpret the entries.
package hashchain

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"github.com/recto-edge/recto/embedded/durable"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/store/setting"
)

// Link is the header that chains an entry to the previous entry of the same node.
type Link struct {
	// ID of the node that wrote the entry
	Member string    `json:"member"`
	Number uint64    `json:"number"` // 1 for the first
	Prev   string    `json:"prev"`   // SHA-256 of the previous entry as stored; empty for the first
	At     time.Time `json:"at"`
}

// Digest returns the hex SHA-256 of a stored entry, which the next entry records as Prev.
func Digest(entry []byte) string {
	sum := sha256.Sum256(entry)
	return hex.EncodeToString(sum[:])
}

// Last is the most recent entry of a chain, as stored on the node's own disk.
type Last struct {
	Number  uint64          `json:"number"`
	Key     string          `json:"key"`
	Entry   json.RawMessage `json:"entry"`
	Account json.RawMessage `json:"account,omitempty"` // caller state saved with the entry
}

// digest returns the digest of the entry, or "" if the chain is empty.
func (l Last) digest() string {
	if l.Number == 0 {
		return ""
	}
	return Digest(l.Entry)
}

// Config identifies the writing node and where its chain is stored.
type Config struct {
	// ID of this node
	Member string
	File   string // local file for the last entry
	Store  blob.Store
	State  setting.Store
	// where the end of each node's chain is published in State
	Ends Ends
	Name string // name of the log in messages, such as "the egress log"
	// Later returns this node's last entry in the store if it is newer than behind, the last entry on disk, and
	// nil otherwise.
	Later func(ctx context.Context, behind Last) (*Last, error)
	// Account returns caller state to save with the last entry, and Resume restores it after a restart. Both may
	// be nil.
	Account func() []byte
	Resume  func([]byte) error
	Logger  *slog.Logger
}

// Writer appends entries to this node's hash chain. It is safe for concurrent use.
type Writer struct {
	cfg Config

	mu        sync.Mutex
	ready     bool
	last      Last
	pending   bool   // last may not have reached the store
	published uint64 // last entry number published to the shared state
}

// New returns a Writer. It performs no I/O.
func New(cfg Config) *Writer { return &Writer{cfg: cfg} }

// LoadHead finds the end of this node's chain from the local file and the store. After it has succeeded once, it does
// nothing.
func (w *Writer) LoadHead(ctx context.Context) error {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.loadLocked(ctx)
}

// loadLocked finds the end of this node's chain from the local file and the store, unless it has done so before.
// The caller must hold w.mu.
func (w *Writer) loadLocked(ctx context.Context) error {
	if w.ready {
		return nil
	}
	raw, err := os.ReadFile(w.cfg.File)
	switch {
	case errors.Is(err, fs.ErrNotExist):
	case err != nil:
		return fmt.Errorf("read the end of %s: %w", w.cfg.Name, err)
	default:
		if err := json.Unmarshal(raw, &w.last); err != nil {
			return fmt.Errorf("read the end of %s in %s: %w", w.cfg.Name, w.cfg.File, err)
		}
	}
	later, err := w.cfg.Later(ctx, w.last)
	if err != nil {
		return err
	}
	if later != nil { // the local file is lost or out of date
		w.last, w.ready = *later, true
		return nil
	}
	if w.last.Number > 0 {
		w.pending = true
		if w.cfg.Resume != nil {
			if err := w.cfg.Resume(w.last.Account); err != nil {
				return err
			}
		}
	}
	w.ready = true
	return nil
}

// Append adds an entry to this node's hash chain and returns the entry's number. build receives the header that
// links to the previous entry, and returns the storage key and the encoded entry. After an error the entry may
// exist nevertheless; it is then written again before the next entry.
func (w *Writer) Append(ctx context.Context, build func(Link) (key string, entry []byte, err error)) (uint64, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if err := w.flushLocked(ctx); err != nil {
		return 0, err
	}
	next := Last{Number: w.last.Number + 1}
	key, entry, err := build(Link{Member: w.cfg.Member, Number: next.Number, Prev: w.last.digest(), At: time.Now().UTC()})
	if err != nil {
		return 0, err
	}
	next.Key, next.Entry = key, entry
	if w.cfg.Account != nil {
		next.Account = w.cfg.Account()
	}
	raw, err := json.Marshal(next)
	if err != nil {
		return 0, err
	}
	if err := durable.MkdirAll(filepath.Dir(w.cfg.File)); err != nil {
		return 0, err
	}
	w.last, w.pending = next, true
	if err := durable.WriteFile(w.cfg.File, bytes.NewReader(raw)); err != nil {
		return 0, err
	}
	return next.Number, w.storeLast(ctx)
}

// Flush writes the last entry of this node's chain to the store if it may not be there yet.
func (w *Writer) Flush(ctx context.Context) error {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.flushLocked(ctx)
}

// flushLocked loads the chain if necessary and writes its last entry to the store if it may not be there yet. The
// caller must hold w.mu.
func (w *Writer) flushLocked(ctx context.Context) error {
	if err := w.loadLocked(ctx); err != nil || !w.pending {
		return err
	}
	return w.storeLast(ctx)
}

// storeLast writes the last entry to the store and records whether it is still pending. The caller must hold w.mu.
func (w *Writer) storeLast(ctx context.Context) error {
	err := w.cfg.Store.Put(ctx, w.last.Key, bytes.NewReader(w.last.Entry), int64(len(w.last.Entry)))
	w.pending = err != nil
	return err
}

// End returns the end of this node's chain. Its Number is 0 until the chain is loaded.
func (w *Writer) End() End {
	w.mu.Lock()
	defer w.mu.Unlock()
	return End{Number: w.last.Number, Digest: w.last.digest(), At: time.Now().UTC()}
}

// End identifies the last entry of a node's chain at the time it was published.
type End struct {
	Number uint64    `json:"number"`
	Digest string    `json:"digest"`
	At     time.Time `json:"at"`
}

// Ends specifies where in the cluster's shared state each node publishes the last entry of its hash chain. Kind is
// the kind of setting. The key is Prefix followed by the node's ID.
type Ends struct{ Kind, Prefix string }

// Load reads from s the last hash chain entry that each node has published, and returns those entries by node ID.
func (e Ends) Load(s setting.Store) (map[string]End, error) {
	out := map[string]End{}
	for _, end := range setting.NewGroup[End](s, e.Kind).List(e.Prefix) {
		if end.Err != nil {
			return nil, end.Err
		}
		out[strings.TrimPrefix(end.Key, e.Prefix)] = end.Value
	}
	return out, nil
}

// PublishEnd writes the end of this node's chain to the shared state, if it has changed and the last entry is
// stored. A failure is only logged.
func (w *Writer) PublishEnd(ctx context.Context) {
	end := w.End()
	w.mu.Lock()
	skip := end.Number == w.published || w.pending
	w.mu.Unlock()
	if skip {
		return
	}
	if err := setting.New[End](w.cfg.State, w.cfg.Ends.Kind, w.cfg.Ends.Prefix+w.cfg.Member).Set(ctx, end); err != nil {
		w.cfg.Logger.Warn("cannot publish hash chain end to other nodes", "of", w.cfg.Name, "error", err)
		return
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	w.published = end.Number
}
