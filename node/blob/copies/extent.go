package copies

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	"github.com/recto-edge/recto/node/blob"
)

// Extent says how far what a member has is copied to where it belongs. Its zero value knows
// nothing, and what is not known counts as not copied.
type Extent struct {
	Set    string `json:"set"`    // names the members that shall keep copies, as this one sees them
	Whole  bool   `json:"whole"`  // all of it is on every member that shall keep it
	Spare  bool   `json:"spare"`  // all of it is on another member, too: this one may fail
	Due    int    `json:"due"`    // objects that lack copies or were not compared yet; above 0 unless Whole
	Bytes  int64  `json:"bytes"`  // of all objects; 0: not counted yet
	Copied int64  `json:"copied"` // of those whose copies are all there

	// Unconfirmed lists the other members whose objects this member has not yet recorded as
	// replicated. If one of them fails, this member cannot list objects.
	Unconfirmed []string `json:"unconfirmed,omitempty"`
}

// tally is some objects.
type tally struct {
	Objects int   `json:"objects"`
	Bytes   int64 `json:"bytes"`
}

// spread is what a member knows of the copies of what it has.
type spread struct {
	set    string   // the members for which everything was compared; what lacked copies is due
	spare  []string // the members among whom everything was on two at least, once; what came since is, too
	all    tally    // that this member has, as counted when the members had changed
	passed tally    // of these, compared since
}

// Extent says how far what this member has is copied.
func (c *Copies) Extent() Extent {
	v, s := c.now.Load(), &c.repair
	unconfirmed := c.strangers()
	s.mu.Lock()
	defer s.mu.Unlock()
	e := Extent{Set: v.set, Spare: s.spread.among(v), Bytes: s.spread.all.Bytes, Unconfirmed: unconfirmed}
	if len(v.members) == 0 {
		return e // who the members are is not known yet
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

// Confirm durably records that the objects of member id are replicated, if the extent
// that the member reported shows that.
func (c *Copies) Confirm(id string, reported Extent) error {
	v := c.now.Load()
	if !reported.Spare || reported.Set != v.set || c.placed(id) {
		return nil
	}
	s := &c.repair
	s.mu.Lock()
	defer s.mu.Unlock()
	if _, member := v.members[id]; !member || c.now.Load().set != v.set {
		return nil
	}
	s.placedBy[id] = true
	if err := c.keepNote(placedFile, slices.Sorted(maps.Keys(s.placedBy))); err != nil {
		delete(s.placedBy, id) // so that the next report is recorded again
		return fmt.Errorf("record that the objects of %s are replicated: %w", v.name(id), err)
	}
	return nil
}

// among says whether those that had everything between them all stay. While one leaves, what
// comes may be on one disk.
func (s *spread) among(v *view) bool {
	return len(s.spare) >= mostSynced && !slices.ContainsFunc(s.spare, func(id string) bool { return !slices.Contains(v.goal, id) })
}

// count counts what this member has, unless it is known how far that is copied.
func (c *Copies) count(ctx context.Context, v *view) error {
	s := &c.repair
	s.mu.Lock()
	known := s.spread.set == v.set
	s.mu.Unlock()
	if known || len(v.others()) == 0 {
		return nil
	}
	var all tally
	err := c.local.List(ctx, "", "", func(i blob.Info) error {
		all.Objects++
		all.Bytes += i.Size
		return nil
	})
	s.mu.Lock()
	defer s.mu.Unlock()
	s.spread.all, s.spread.passed = all, tally{}
	return err
}

// pass notes that an object was compared.
func (s *repairState) pass(size int64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.spread.passed.Objects++
	s.spread.passed.Bytes += size
}

// Notes of what is known of the copies. The first holds as long as the members are there; the
// second only from an orderly stop to the next start, since what is due changes all the time.
const (
	spareFile = ".spare"
	wholeFile = ".whole"
)

// maxNoted bounds the due objects that are written down.
const maxNoted = 1000

// noted is how wholeFile looks.
type noted struct {
	Set string           `json:"set"`
	All tally            `json:"all"`
	Due map[string]int64 `json:"due"`
}

// recall reads what was known at the last stop.
func (c *Copies) recall() error {
	s := &c.repair
	raw, err := c.local.ReadNote(spareFile)
	if err != nil {
		return err
	}
	if raw != nil && json.Unmarshal(raw, &s.spread.spare) != nil {
		s.spread.spare = nil // found again by the next round
	}
	if raw, err = c.local.ReadNote(wholeFile); err != nil || raw == nil {
		return err
	}
	var n noted
	if json.Unmarshal(raw, &n) == nil {
		s.spread.set, s.spread.all = n.Set, n.All
		maps.Copy(s.due, n.Due)
	}
	return c.local.DropNote(wholeFile)
}

// keepWhole writes down what is known when nothing changes it any more.
func (c *Copies) keepWhole() error {
	s := &c.repair
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.spread.set == "" || s.spread.set != c.now.Load().set || s.more || len(s.due) > maxNoted {
		return nil
	}
	raw, err := json.Marshal(noted{s.spread.set, s.spread.all, s.due})
	if err != nil {
		return err
	}
	return c.local.WriteNote(wholeFile, string(raw))
}
