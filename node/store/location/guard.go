package location

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"time"

	"github.com/recto-edge/recto/embedded/durable"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/store/setting"
)

const (
	// StateKind is the kind of the Record in the cluster state.
	StateKind = "store"
	// StateKey is the key of the Record in the cluster state.
	StateKey = "location"
	// LastFile is the file in the data folder that holds the Location with which the node last started.
	LastFile = "store.json"

	markerText    = "This object identifies the store of a Recto cluster. Do not delete it.\n"
	bucketTimeout = 10 * time.Second
)

// ErrMismatch reports that a node's store is not the store of its cluster.
var ErrMismatch = errors.New("this node and its cluster use different stores")

// Guard compares the store of one node with the store of its cluster. It is safe for concurrent use.
type Guard struct {
	Own      Location
	Bucket   blob.Store // the object store at Own; nil for files
	Dir      string     // the node's data folder
	Replaces string     // the ID of a recorded store that Own may replace
	// OnJoin, if set, is called when CheckJoin passes.
	OnJoin func(markerID string) error

	mismatch  atomic.Pointer[Record]
	moved     atomic.Bool            // the recorded address was this node's, and its store now has another
	candidate atomic.Pointer[string] // the ID under which this node tries to record its store
}

// record returns the cluster's entry about its store.
func record(state setting.Store) setting.Setting[Record] {
	return setting.New[Record](state, StateKind, StateKey)
}

// Recorded returns the cluster's entry about its store, and reports whether there is one.
func Recorded(state setting.Store) (Record, bool) { return record(state).Lookup() }

// Cluster returns the store of the cluster. Until a store is recorded, it returns this node's, without an ID.
func (g *Guard) Cluster(state setting.Store) Record {
	if r, ok := record(state).Lookup(); ok {
		return r
	}
	return Record{Location: g.Own}
}

// JoinInfo returns what a joining node passes to CheckJoin.
func (g *Guard) JoinInfo(state setting.Store) []byte {
	raw, _ := json.Marshal(g.Cluster(state)) // strings always marshal
	return raw
}

// CheckJoin returns an error unless this node uses the store of the cluster that it is about to join.
func (g *Guard) CheckJoin(ctx context.Context, info []byte) error {
	var r Record
	if err := json.Unmarshal(info, &r); err != nil {
		return fmt.Errorf("read the cluster's storage settings: %w", err)
	}
	if err := g.require(ctx, r); err != nil {
		return fmt.Errorf("%w. Nothing was changed, and the join token is still valid", err)
	}
	if g.OnJoin == nil {
		return nil
	}
	return g.OnJoin(r.ID)
}

// CheckStart returns an error if the node's settings were changed to a store that is not the cluster's. It must be
// called before the node writes to the store. alone is true if the cluster has no other node.
func (g *Guard) CheckStart(ctx context.Context, state setting.Store, alone bool) error {
	path := filepath.Join(g.Dir, LastFile)
	raw, err := os.ReadFile(path)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	var last Location
	known := json.Unmarshal(raw, &last) == nil // the file may be missing
	if known && last.sameAddress(g.Own) {
		return nil
	}
	r, recorded := record(state).Lookup()
	if known && recorded && !r.sameAddress(g.Own) && !g.mayReplace(r, alone) {
		if err := g.require(ctx, r); err != nil {
			return fmt.Errorf("%w. To move the cluster to this node's store instead, set blob.replaces = %q on every node, "+
				"as the manual describes under \"Change the store\"", err, r.ID)
		}
		g.moved.Store(last.sameAddress(r.Location))
	}
	if raw, err = json.Marshal(g.Own); err != nil {
		return err
	}
	return durable.WriteFile(path, bytes.NewReader(append(raw, '\n')))
}

// mayReplace reports whether a node may start with its own store in place of the recorded one. A single node may
// always move from files to a bucket, because it uploads its files.
func (g *Guard) mayReplace(r Record, alone bool) bool {
	return g.Replaces == r.ID || alone && !r.IsBucket() && g.Own.IsBucket()
}

// require returns an error that names both stores, unless this node uses the store r.
func (g *Guard) require(ctx context.Context, r Record) error {
	same, err := g.uses(ctx, r)
	switch {
	case err != nil:
		return fmt.Errorf("cannot check that %s is the cluster's store, %s: %w. The cluster's settings are %s", g.Own, r.Location, err, r.Settings())
	case same:
		return nil
	case r.sameAddress(g.Own):
		return fmt.Errorf("%w: %s lacks the object %s, which identifies the cluster's store. "+
			"Check that this address leads to the same server on every node", ErrMismatch, g.Own, r.markerKey())
	}
	return fmt.Errorf("%w: the cluster stores originals in %s, but this node is set to store them in %s. "+
		"Copy the [blob] settings of the other nodes, or restore this node's former settings: %s", ErrMismatch, r.Location, g.Own, r.Settings())
}

// uses reports whether this node's store is the store r.
func (g *Guard) uses(ctx context.Context, r Record) (bool, error) {
	if !r.IsBucket() || !g.Own.IsBucket() || r.ID == "" {
		return r.sameAddress(g.Own), nil
	}
	ctx, cancel := context.WithTimeout(ctx, bucketTimeout)
	defer cancel()
	_, err := g.Bucket.Stat(ctx, r.markerKey())
	if doc.CodeOf(err) == doc.NotFound {
		return false, nil
	}
	return err == nil, err
}

// Sync records this node's store if the cluster has no record or the store replaces the recorded one, and updates
// Status. It is called periodically. After an error, Status keeps its last result.
func (g *Guard) Sync(ctx context.Context, state setting.Store, alone bool) error {
	r, version, err := record(state).Get()
	if version == 0 || err != nil {
		return g.claim(ctx, state, version, "")
	}
	same, err := g.uses(ctx, r)
	switch {
	case err != nil:
		return err
	case same:
		g.mismatch.Store(nil)
		if g.moved.Load() { // so that new nodes are given the new address
			r.Location = g.Own
			err = record(state).Put(ctx, r, version)
			g.moved.Store(err != nil)
		}
		return err
	case g.Replaces == r.ID:
		return g.claim(ctx, state, version, r.ID)
	case g.mayReplace(r, alone), !r.IsBucket() && r.Replaced == "":
		// If a cluster mixes files with a bucket, only the bucket can be the cluster's store,
		// whichever node recorded its store first, because a node with a bucket also reads the other nodes' files.
		return g.claim(ctx, state, version, "")
	}
	g.mismatch.Store(&r)
	return nil
}

// claim records this node's store as the cluster's, if the record still has the given version.
func (g *Guard) claim(ctx context.Context, state setting.Store, version uint64, replaced string) error {
	ctx, cancel := context.WithTimeout(ctx, bucketTimeout)
	defer cancel()
	r := Record{Location: g.Own, Replaced: replaced}
	var err error
	if r.ID, err = g.mark(ctx, replaced); err != nil {
		return fmt.Errorf("mark %s as the cluster's store: %w", g.Own, err)
	}
	if err := record(state).Put(ctx, r, version); err != nil {
		return fmt.Errorf("record the cluster's store: %w", err)
	}
	g.mismatch.Store(nil)
	return nil
}

// mark returns an ID for this node's store, and writes the marker object with that ID into a bucket. The ID stays
// the same until the store is recorded, so that retries without a quorum leave only one marker.
func (g *Guard) mark(ctx context.Context, replaced string) (string, error) {
	id := g.candidate.Load()
	if id == nil || *id == replaced {
		id = new(strings.ToLower(rand.Text()[:12]))
		g.candidate.Store(id)
	}
	if !g.Own.IsBucket() {
		return *id, nil
	}
	return *id, g.Bucket.Put(ctx, Record{ID: *id}.markerKey(), strings.NewReader(markerText), int64(len(markerText)))
}

// Status returns the cluster's store and true if the last Sync found that this node uses another store.
func (g *Guard) Status() (cluster Record, differs bool) {
	if r := g.mismatch.Load(); r != nil {
		return *r, true
	}
	return Record{}, false
}
