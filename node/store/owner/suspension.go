package owner

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/location"
	"github.com/recto-edge/recto/node/store/setting"
)

// erasureKey is the key of the erasureState. A restore never takes entries of its kind from a backup.
const erasureKey = "erasure"

// Suspension is the reason why a cluster erases nothing: it may lack legal holds on the documents in its bucket.
type Suspension string

// The reasons for a suspension.
const (
	AfterTakeover Suspension = "takeover"
	AfterCopy     Suspension = "copied_data_folder"
)

// err returns the refusal of an erasure.
func (s Suspension) err() error {
	if s == AfterCopy {
		return doc.Errorf(doc.Conflict, "erasure is suspended, because the data folder is a copy and may lack legal holds: "+
			"if the original node no longer runs, place the missing holds and run recto retention waive-holds REASON")
	}
	return doc.Errorf(doc.Conflict, "erasure is suspended, because this cluster took over its store without the former owner's legal holds: "+
		"restore a backup of that cluster, or run recto retention waive-holds REASON")
}

// erasureState is the cluster's entry about the suspension of erasure.
type erasureState struct {
	Claim     string     `json:"claim,omitempty"` // the ID of the latest takeover that the entry accounts for
	Suspended Suspension `json:"suspended,omitempty"`
}

func (g *Guard) erasureSetting() setting.Setting[erasureState] {
	return setting.New[erasureState](g.cluster.State, location.StateKind, erasureKey)
}

// dueState returns the stored erasure state and its version, and the state that follows from the claim and the data
// folder. A suspension thus applies before it is stored.
func (g *Guard) dueState() (stored, due erasureState, version uint64) {
	stored, version, err := g.erasureSetting().Get()
	due = stored
	if c := g.currentClaim(); c != nil && c.Former != "" && c.ID != stored.Claim {
		due = erasureState{Claim: c.ID, Suspended: AfterTakeover}
	}
	switch {
	case err != nil:
		due.Suspended = AfterTakeover
	case due.Suspended == "" && g.isCopy():
		due.Suspended = AfterCopy
	}
	return stored, due, version
}

// Suspension reports whether erasure is suspended, and why.
func (g *Guard) Suspension() (Suspension, bool) {
	_, due, _ := g.dueState()
	return due.Suspended, due.Suspended != ""
}

// CheckErasure returns nil if a document may be erased from the store now. It contacts the bucket. Errors: Conflict
// (erasure is suspended), Unavailable (the cluster is not, or cannot be confirmed as, the owner).
func (g *Guard) CheckErasure(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, checkTimeout)
	defer cancel()
	if err := g.confirm(ctx); err != nil {
		return err
	}
	if s, suspended := g.Suspension(); suspended {
		return s.err()
	}
	return nil
}

// RecordSuspension stores a new suspension for all nodes, and writes the audit event of a takeover.
func (g *Guard) RecordSuspension(ctx context.Context) error {
	stored, due, version := g.dueState()
	if due != stored {
		if err := g.erasureSetting().Put(ctx, due, version); err != nil {
			return fmt.Errorf("record the suspension of erasure: %w", err)
		}
		g.cfg.Logger.Warn("erasure is suspended", "error", due.Suspended.err())
	}
	if c := g.currentClaim(); c != nil && due.Claim != stored.Claim {
		g.cfg.Audit(ctx, "cluster.take_over", fmt.Sprintf("%s, from %s", g.cfg.Store, c.Former))
	}
	if g.isCopy() {
		return g.acceptFolder()
	}
	return nil
}

// Resume ends the suspension of erasure. It returns Conflict if there is none.
func (g *Guard) Resume(ctx context.Context) error {
	if err := g.Verify(ctx); err != nil {
		return err
	}
	if _, suspended := g.Suspension(); !suspended {
		return doc.Errorf(doc.Conflict, "erasure is not suspended, so there are no legal holds to waive")
	}
	if err := g.RecordSuspension(ctx); err != nil && doc.CodeOf(err) != doc.Conflict { // a conflict: it was just recorded
		return err
	}
	_, due, version := g.dueState()
	return g.erasureSetting().Put(ctx, erasureState{Claim: due.Claim}, version)
}

// ResumeAfterRestore ends the suspension that followed a takeover, if the backup whose settings were just restored has
// a former owner's legal holds. lookup returns a setting of the backup. The former owner is recognised by its marker.
func (g *Guard) ResumeAfterRestore(ctx context.Context, lookup func(kind, key string) []byte) error {
	if s, _ := g.Suspension(); s != AfterTakeover || g.cfg.Bucket == nil {
		return nil
	}
	h, err := readHistory(ctx, g.cfg.Bucket)
	if err != nil {
		return err
	}
	var store location.Record
	var erasure erasureState
	_ = json.Unmarshal(lookup(location.StateKind, location.StateKey), &store) // a backup may lack it
	_ = json.Unmarshal(lookup(location.StateKind, erasureKey), &erasure)      // normally absent
	unmarked := store.ID == "" && len(h.claims) > 0 && h.claims[0].Former == unmarkedOwner
	_, marked := h.markers[store.ID]
	own := marked && slices.Contains(g.useOf(g.cluster).markers, store.ID)
	if erasure.Suspended != "" || own || !marked && !unmarked {
		g.cfg.Logger.Warn("erasure stays suspended: the backup does not have the legal holds of the store's former owner")
		return nil
	}
	if err := g.Resume(ctx); err != nil {
		return fmt.Errorf("resume erasure: %w", err)
	}
	g.cfg.Audit(ctx, "cluster.resume_erasure", "")
	return nil
}
