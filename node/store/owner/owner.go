// Package owner ensures that only one cluster uses a bucket.
//
// A cluster claims a bucket by creating the next object of a numbered series, with a conditional write. The highest
// number names the owner. A cluster that has never owned the bucket is refused. A former owner may still read, so
// that its legal holds can be backed up, but can neither write nor delete. Legal holds are not in the bucket, so a
// new owner erases nothing until they are restored or waived.
package owner

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/store/location"
	"github.com/recto-edge/recto/node/store/setting"
)

// checkTimeout limits one verification of ownership.
const checkTimeout = 10 * time.Second

// Both errors have the code Unavailable, so that senders keep their files and try again.
var (
	// ErrForeign reports that the bucket belongs to another cluster, and has never belonged to this one.
	ErrForeign error = doc.Errorf(doc.Unavailable, "the store belongs to another cluster")
	// ErrTakenOver reports that another cluster has taken the bucket over from this one.
	ErrTakenOver error = doc.Errorf(doc.Unavailable, "another cluster has taken over this cluster's store")
)

// Config holds the settings of a Guard.
type Config struct {
	Bucket   blob.Store        // nil if the store is the data folder, which no other cluster can use
	Store    location.Location // the address of Bucket
	Dir      string            // the node's data folder
	TakeOver string            // the ID of the owner from which the bucket may be taken over
	Replaces string            // see location.Guard
	// Unrecorded lets the cluster claim a bucket without claims, whatever it holds. It is remembered until then.
	Unrecorded bool
	// Audit writes an audit event for a change that no request made.
	Audit  func(ctx context.Context, action, detail string)
	Logger *slog.Logger
}

// Cluster describes the cluster of this node.
type Cluster struct {
	ID    string
	Node  string // name and address of this node, by which an administrator recognises the cluster
	State setting.Store
	Alone bool   // the cluster has no other node
	Inode uint64 // of a file in the data folder that is never replaced; 0 if unknown
}

// Guard checks that the cluster of one node owns the node's bucket. After Start, it is safe for concurrent use.
type Guard struct {
	cfg     Config
	cluster Cluster

	mu    sync.Mutex
	local localState
	claim *claim // this cluster's claim, if it was the latest at the last verification
}

// Open returns a Guard. It does not contact the bucket.
func Open(cfg Config) (*Guard, error) {
	g := &Guard{cfg: cfg}
	if cfg.Bucket == nil {
		return g, nil
	}
	return g, g.loadLocalState()
}

// CheckNewCluster returns ErrForeign if the bucket would refuse the cluster that this node is about to create. The
// node then stops with a data folder that can still join a cluster. Start reports all other errors.
func (g *Guard) CheckNewCluster(ctx context.Context, clusterID string) error {
	if g.cfg.Bucket == nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, checkTimeout)
	defer cancel()
	if _, err := g.decide(ctx, Cluster{ID: clusterID}); errors.Is(err, ErrForeign) {
		return err
	}
	return nil
}

// Start attaches the Guard to the node's cluster. It must be called before the bucket is used.
func (g *Guard) Start(c Cluster) error {
	g.cluster = c
	if g.cfg.Bucket == nil || g.isCopy() {
		return nil
	}
	return g.acceptFolder()
}

// Verify reads the claims in the bucket and returns nil if this cluster is the owner. It claims a bucket that has no
// owner, or whose owner Config.TakeOver names. Errors: ErrForeign, ErrTakenOver, and those of the bucket.
func (g *Guard) Verify(ctx context.Context) error {
	if g.cfg.Bucket == nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, checkTimeout)
	defer cancel()
	for {
		c, err := g.decide(ctx, g.cluster)
		if err != nil || c.stored {
			return errors.Join(err, g.noteResult(c, err))
		}
		// Reading the claims again also covers a server that ignores the condition of the write.
		if err := c.write(ctx, g.cfg.Bucket); err != nil && doc.CodeOf(err) != doc.Conflict {
			return fmt.Errorf("claim %s: %w", g.cfg.Store, err)
		}
	}
}

// noteResult records the result of a verification: the latest claim, and why it is not this cluster's.
func (g *Guard) noteResult(latest claim, result error) error {
	g.mu.Lock()
	defer g.mu.Unlock()
	local := g.local
	switch {
	case result == nil:
		if g.claim == nil || g.claim.ID != latest.ID {
			g.cfg.Logger.Info("this cluster owns the store", "store", g.cfg.Store.String(), "owner", latest.ID, "taken_over_from", latest.Former)
		}
		g.claim, local.Unrecorded, local.Successor = &latest, false, Successor{}
	case errors.Is(result, ErrTakenOver):
		if g.claim != nil || local.Successor.ID != latest.ID {
			g.cfg.Logger.Error("the store was taken over; this node no longer writes or deletes there", "error", result)
		}
		g.claim, local.Successor = nil, Successor{ID: latest.ID, Cluster: latest.Cluster, Node: latest.Node}
	case errors.Is(result, ErrForeign):
		g.claim = nil
	}
	return g.saveLocalState(local)
}

// currentClaim returns this cluster's claim, or nil unless the last verification found it to be the latest.
func (g *Guard) currentClaim() *claim {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.claim
}

// confirm is like Verify, but normally needs only one request, for the claim that would follow this cluster's.
func (g *Guard) confirm(ctx context.Context) error {
	if c := g.currentClaim(); c != nil {
		_, err := g.cfg.Bucket.Stat(ctx, claimKey(c.number+1))
		if doc.CodeOf(err) == doc.NotFound {
			return nil
		}
		if err != nil {
			return fmt.Errorf("check the owner of the store: %w", err)
		}
	}
	return g.Verify(ctx)
}

// IsOwner reports whether the last verification found this cluster to be the owner.
func (g *Guard) IsOwner() bool { return g.cfg.Bucket == nil || g.currentClaim() != nil }

// Successor is the cluster that has taken the bucket over from this one.
type Successor struct {
	ID      string `json:"id"` // the value of blob.take_over that takes the bucket back
	Cluster string `json:"cluster"`
	Node    string `json:"node"`
}

// TakenOver returns the new owner and true if this cluster is known to have lost the bucket. The result survives a
// restart, so that it also applies while the bucket is unreachable.
func (g *Guard) TakenOver() (Successor, bool) {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.local.Successor, g.local.Successor.ID != ""
}
