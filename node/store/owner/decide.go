package owner

import (
	"context"
	"crypto/rand"
	"fmt"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/store/location"
)

// unmarkedOwner is the ID of an owner that has left documents in the bucket, but neither a claim nor a marker.
const unmarkedOwner = "unmarked"

// decide returns the claim under which cluster c may use the bucket, which is either stored or has yet to be written.
// With ErrTakenOver, it returns the new owner's claim. It writes nothing.
func (g *Guard) decide(ctx context.Context, c Cluster) (claim, error) {
	h, err := readHistory(ctx, g.cfg.Bucket)
	if err != nil {
		return claim{}, err
	}
	if len(h.claims) == 0 {
		return g.decideFirstClaim(ctx, c, h)
	}
	switch latest, use := h.claims[len(h.claims)-1], g.useOf(c); {
	case latest.Cluster == c.ID:
		return latest, nil
	case latest.ID == g.cfg.TakeOver:
		return newClaim(c, latest.number+1, latest.ID), nil
	case h.includes(c.ID, use.markers...):
		return latest, fmt.Errorf("%w: %s now belongs to %s. This node accepts no documents and deletes nothing there: stop it. "+
			"If the takeover was a mistake, stop the other cluster and restart this node with %s",
			ErrTakenOver, g.cfg.Store, latest.describe(), takeOverAdvice(latest.ID))
	default:
		return claim{}, g.foreignError(latest.describe(), latest.ID)
	}
}

// decideFirstClaim is decide for a bucket without claims. It may carry the markers of several clusters, and each of
// those may make the first claim.
func (g *Guard) decideFirstClaim(ctx context.Context, c Cluster, h history) (claim, error) {
	use := g.useOf(c)
	if use.unrecorded || h.includes(c.ID, use.markers...) {
		return newClaim(c, 1, ""), nil
	}
	id, at := h.newestMarker()
	owner := fmt.Sprintf("the cluster that wrote the object %s%s on %s", location.MarkerPrefix, id, at.UTC().Format("2006-01-02 15:04 UTC"))
	if id == "" {
		used, err := hasDocuments(ctx, g.cfg.Bucket)
		if err != nil || !used || use.ownsUnmarked {
			return newClaim(c, 1, ""), err
		}
		id, owner = unmarkedOwner, "a cluster that has stored documents there but not its name"
	}
	if id == g.cfg.TakeOver {
		return newClaim(c, 1, id), nil
	}
	return claim{}, g.foreignError(owner, id)
}

// storeUse is the evidence that a cluster already uses the bucket.
type storeUse struct {
	markers      []string // IDs of the cluster's markers
	unrecorded   bool     // the node has run without recording its store
	ownsUnmarked bool     // documents in a bucket without markers are the cluster's
}

func (g *Guard) useOf(c Cluster) storeUse {
	g.mu.Lock()
	local := g.local
	g.mu.Unlock()
	use := storeUse{markers: []string{local.JoinedStore}, unrecorded: local.Unrecorded}
	if c.State == nil {
		return use
	}
	if r, ok := location.Recorded(c.State); ok {
		use.markers = append(use.markers, r.ID, r.Replaced)
		use.ownsUnmarked = r.IsBucket() || r.ID == g.cfg.Replaces
	}
	return use
}

// hasDocuments reports whether the bucket holds an original or a record.
func hasDocuments(ctx context.Context, bucket blob.Store) (found bool, err error) {
	for _, prefix := range []string{blob.Originals, "records/"} {
		err := bucket.List(ctx, prefix, "", func(blob.Info) error {
			found = true
			return blob.Stop
		})
		if err != nil {
			return false, fmt.Errorf("check whether the store is in use: %w", err)
		}
	}
	return found, nil
}

func newClaim(c Cluster, number int, former string) claim {
	id := c.ID + "-" + strings.ToLower(rand.Text()[:6])
	return claim{ID: id, Cluster: c.ID, Node: c.Node, At: time.Now().UTC(), Former: former, number: number}
}

// foreignError returns the refusal that names the bucket's owner and the ways out.
func (g *Guard) foreignError(owner, id string) error {
	stale := ""
	if g.cfg.TakeOver != "" {
		stale = fmt.Sprintf(" The setting blob.take_over = %q does not name this owner.", g.cfg.TakeOver)
	}
	return fmt.Errorf("%w: %s is used by %s.%s To add this node to that cluster, start it with an empty data folder, --join and a token "+
		"from recto nodes token create. For a separate installation, such as a test system, configure another bucket or prefix. "+
		"Only if that cluster is permanently lost, take its store over: start this node with %s",
		ErrForeign, g.cfg.Store, owner, stale, takeOverAdvice(id))
}

func takeOverAdvice(id string) string {
	return fmt.Sprintf("recto up --take-over %s, or with blob.take_over = %q in its configuration", id, id)
}
