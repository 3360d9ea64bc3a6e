package copies

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	"github.com/recto-edge/recto/node/store/blob"
)

// ReplicationStatus is the replication status of the objects on one node. The zero value means unknown, which counts as not
// replicated.
type ReplicationStatus struct {
	Set    string `json:"set"`    // identifies the set of replica nodes, as this node sees it
	Whole  bool   `json:"whole"`  // every object is on every node that should hold it
	Spare  bool   `json:"spare"`  // every object is also on another node, so this node may fail
	Due    int    `json:"due"`    // objects that lack replicas or are not yet compared; above 0 unless Whole
	Bytes  int64  `json:"bytes"`  // of all objects; 0: not counted yet
	Copied int64  `json:"copied"` // bytes of the fully replicated objects

	// Unconfirmed lists the other nodes whose objects this node has not yet recorded as replicated. If one of them
	// fails, this node cannot list objects.
	Unconfirmed []string `json:"unconfirmed,omitempty"`
}

// objectTotals is a number of objects and their total size.
type objectTotals struct {
	Objects int   `json:"objects"`
	Bytes   int64 `json:"bytes"`
}

// replicationProgress tracks how far this node has verified that its stored objects have replicas on other nodes.
type replicationProgress struct {
	set    string       // identifies the set of nodes against which all objects were compared; objects that lacked replicas are queued for copying
	spare  []string     // IDs of nodes among which every object was found to have two replicas; newer objects have two as well
	all    objectTotals // objects on this node, counted after the last membership change
	passed objectTotals // the part of all that has been compared with the other nodes so far
}

// ReplicationStatus returns the replication status of this node's objects.
func (c *Copies) ReplicationStatus() ReplicationStatus {
	v, s := c.now.Load(), &c.repair
	unconfirmed := c.strangers()
	s.mu.Lock()
	defer s.mu.Unlock()
	e := ReplicationStatus{Set: v.set, Spare: s.spread.isRedundant(v), Bytes: s.spread.all.Bytes, Unconfirmed: unconfirmed}
	if len(v.members) == 0 {
		return e // the membership is not known yet
	}
	if len(v.members) == 1 {
		e.Whole = true
		return e
	}
	due := int64(0)
	for _, size := range s.due {
		due += size
	}
	if s.spread.set == v.set && !s.more {
		e.Whole, e.Due, e.Copied = len(s.due) == 0, len(s.due), max(0, e.Bytes-due)
		return e
	}
	e.Due = max(1, s.spread.all.Objects-s.spread.passed.Objects+len(s.due))
	e.Copied = min(e.Bytes, max(0, s.spread.passed.Bytes-due))
	return e
}

// Confirm durably records that another node's objects all have a second replica. id is that node's ID, and
// reported is the replication status that it sent. Confirm does nothing unless the status shows this for the
// current set of nodes.
func (c *Copies) Confirm(id string, reported ReplicationStatus) error {
	v := c.now.Load()
	if !reported.Spare || reported.Set != v.set || c.placed(id) {
		return nil
	}
	s := &c.repair
	s.mu.Lock()
	defer s.mu.Unlock()
	if _, isMember := v.members[id]; !isMember || c.now.Load().set != v.set {
		return nil
	}
	s.placedBy[id] = true
	if err := c.keepNote(placedFile, slices.Sorted(maps.Keys(s.placedBy))); err != nil {
		delete(s.placedBy, id) // so that the next report is recorded again
		return fmt.Errorf("record that the objects of %s are replicated: %w", v.name(id), err)
	}
	return nil
}

// isRedundant reports whether this node could fail without losing any stored object. That requires every object to
// have a replica on another node that stays in the cluster. v is the current cluster membership. The result is
// false while one of the replica nodes is leaving, because a new object may then be on a single disk.
func (s *replicationProgress) isRedundant(v *view) bool {
	return len(s.spare) >= mostSynced && !slices.ContainsFunc(s.spare, func(id string) bool { return !slices.Contains(v.goal, id) })
}

// countLocalObjects counts the objects on this node and their bytes, as the total for reporting the progress of a
// replication check. It also resets that progress to zero. v is the current cluster membership. It does nothing if
// replication was already checked for that membership, or if there are no other nodes.
func (c *Copies) countLocalObjects(ctx context.Context, v *view) error {
	s := &c.repair
	s.mu.Lock()
	known := s.spread.set == v.set
	s.mu.Unlock()
	if known || len(v.others()) == 0 {
		return nil
	}
	var all objectTotals
	err := c.local.List(ctx, "", "", func(i blob.Info) error {
		all.Objects++
		all.Bytes += i.Size
		return nil
	})
	s.mu.Lock()
	defer s.mu.Unlock()
	s.spread.all, s.spread.passed = all, objectTotals{}
	return err
}

// recordCompared counts one more object, of the given size in bytes, as checked against its replicas on the other
// nodes.
func (s *repairState) recordCompared(size int64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.spread.passed.Objects++
	s.spread.passed.Bytes += size
}

// Local files that persist the replication status. spareFile is valid as long as its nodes remain members.
// wholeFile is valid only from a clean shutdown to the next start, because the set of due objects changes
// constantly.
const (
	spareFile = ".spare"
	wholeFile = ".whole"
)

// maxSavedDue is the maximum number of due objects with which the status is still saved at shutdown.
const maxSavedDue = 1000

// savedProgress is the replication status that a node saves as JSON at shutdown and restores at the next start.
type savedProgress struct {
	// identifies the set of nodes against which all objects were compared
	Set string `json:"set"`
	// number and size of the objects on this node
	All objectTotals `json:"all"`
	// objects that still lack replicas, by key
	Due map[string]int64 `json:"due"`
}

// loadProgress restores the replication status that was saved at the last shutdown. It then deletes the saved
// file, so that the status is used only once.
func (c *Copies) loadProgress() error {
	s := &c.repair
	raw, err := c.local.ReadNote(spareFile)
	if err != nil {
		return err
	}
	if raw != nil && json.Unmarshal(raw, &s.spread.spare) != nil {
		s.spread.spare = nil // the next repair round rebuilds it
	}
	if raw, err = c.local.ReadNote(wholeFile); err != nil || raw == nil {
		return err
	}
	var n savedProgress
	if json.Unmarshal(raw, &n) == nil {
		s.spread.set, s.spread.all = n.Set, n.All
		maps.Copy(s.due, n.Due)
	}
	return c.local.DropNote(wholeFile)
}

// saveProgress saves the replication status to a local file for the next start. It is called at shutdown, when the
// status can no longer change. It saves nothing if the status is incomplete, or if too many objects still lack
// replicas.
func (c *Copies) saveProgress() error {
	s := &c.repair
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.spread.set == "" || s.spread.set != c.now.Load().set || s.more || len(s.due) > maxSavedDue {
		return nil
	}
	raw, err := json.Marshal(savedProgress{s.spread.set, s.spread.all, s.due})
	if err != nil {
		return err
	}
	return c.local.WriteNote(wholeFile, string(raw))
}
