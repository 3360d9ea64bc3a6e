package owner

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/store/location"
)

const (
	// checkPrefix begins the keys of claims and of location's markers. Backups of every release omit these keys.
	checkPrefix  = "check/"
	claimPrefix  = checkPrefix + "owner-"
	maxClaimSize = 64 << 10
)

// claim is an object in the bucket that names its owner. Claims are never changed or deleted.
type claim struct {
	// ID is what blob.take_over must name to replace this claim. It differs for each claim, also of one cluster, so
	// that a setting that was left in a configuration file has no further effect.
	ID      string    `json:"id"`
	Cluster string    `json:"cluster"`
	Node    string    `json:"node"`
	At      time.Time `json:"at"`
	Former  string    `json:"former,omitempty"` // the ID of the owner from which the bucket was taken over

	number int
	stored bool
}

func claimKey(number int) string { return fmt.Sprintf("%s%06d", claimPrefix, number) }

// write stores the claim. It returns Conflict if another claim has its number.
func (c claim) write(ctx context.Context, bucket blob.Store) error {
	raw, err := json.Marshal(c)
	if err != nil {
		return err
	}
	return bucket.Put(ctx, claimKey(c.number), bytes.NewReader(raw), int64(len(raw)))
}

// describe names the claim's cluster for an administrator.
func (c claim) describe() string {
	if c.Cluster == "" {
		return "a cluster that the damaged object " + claimKey(c.number) + " no longer names"
	}
	return fmt.Sprintf("cluster %s, whose node %s claimed it on %s", c.Cluster, c.Node, c.At.UTC().Format("2006-01-02 15:04 UTC"))
}

// readClaim reads a claim. A damaged claim belongs to no cluster, but can be taken over.
func readClaim(ctx context.Context, bucket blob.Store, number int) (claim, error) {
	raw, err := blob.ReadAll(ctx, bucket, claimKey(number), maxClaimSize)
	if err != nil {
		return claim{}, err
	}
	var c claim
	if json.Unmarshal(raw, &c) != nil || c.ID == "" {
		c = claim{ID: fmt.Sprintf("damaged-%d", number)}
	}
	c.number, c.stored = number, true
	return c, nil
}

// history is what a bucket records about the clusters that have used it.
type history struct {
	claims  []claim              // oldest first
	markers map[string]time.Time // when each of location's markers was written, by ID
}

func readHistory(ctx context.Context, bucket blob.Store) (history, error) {
	h := history{markers: map[string]time.Time{}}
	err := bucket.List(ctx, checkPrefix, "", func(i blob.Info) error {
		if id, ok := strings.CutPrefix(i.Key, location.MarkerPrefix); ok {
			h.markers[id] = i.Modified
		}
		number, err := strconv.Atoi(strings.TrimPrefix(i.Key, claimPrefix))
		if err != nil || i.Key != claimKey(number) {
			return nil
		}
		c, err := readClaim(ctx, bucket, number)
		h.claims = append(h.claims, c)
		return err
	})
	if err != nil {
		return history{}, fmt.Errorf("check the owner of the store: %w", err)
	}
	return h, nil
}

// includes reports whether a cluster has claimed the bucket, or has written one of the given markers.
func (h history) includes(clusterID string, markerIDs ...string) bool {
	for _, c := range h.claims {
		if c.Cluster == clusterID {
			return true
		}
	}
	for _, id := range markerIDs {
		if _, ok := h.markers[id]; ok {
			return true
		}
	}
	return false
}

// newestMarker returns the ID of the marker that was written last, or "" if there is none.
func (h history) newestMarker() (id string, at time.Time) {
	for other, written := range h.markers {
		if id == "" || written.After(at) || written.Equal(at) && other > id {
			id, at = other, written
		}
	}
	return id, at
}

// Describe returns the cluster that has claimed a bucket, as its ID and a description. Both are empty if the bucket
// has no claim.
func Describe(ctx context.Context, bucket blob.Store) (clusterID, description string, err error) {
	h, err := readHistory(ctx, bucket)
	if len(h.claims) == 0 {
		return "", "", err
	}
	latest := h.claims[len(h.claims)-1]
	return latest.Cluster, latest.describe(), nil
}
