package members

import (
	"context"
	"slices"

	"github.com/recto-edge/recto/cluster"
	"github.com/recto-edge/recto/node/blob/copies"
	"github.com/recto-edge/recto/node/doc"
)

// Holders gives the members that keep copies of originals and records.
func (m *Members) Holders() []copies.Member {
	var out []copies.Member
	all := m.control.Members()
	lost := slices.ContainsFunc(all, givenUp)
	for _, o := range all {
		if o.State == cluster.Active || o.State == cluster.Draining || o.State == cluster.Leaving {
			out = append(out, copies.Member{ID: o.ID, Name: o.Name, Up: m.isUp(o.ID), Leaving: o.State == cluster.Leaving, Came: !o.Founder && !lost})
		}
	}
	return out
}

// givenUp says whether a member was removed with what only it had: what others shared with
// it may be on one disk since.
func givenUp(o cluster.Member) bool { return o.State == cluster.Removed && o.GivenUp }

// extentOf says how far what a member has is copied, as far as it said so a moment ago.
func (m *Members) extentOf(id string) copies.Extent {
	own := m.has.Copies.Extent()
	if id == m.cfg.Node {
		return own
	}
	h, up := m.known.of(id)
	switch {
	case !up:
		return copies.Extent{}
	case h.Extent.Set == "" && !h.Copies.Round.IsZero(): // a version that does not say how far it is compares at its start, too
		return copies.Extent{Set: own.Set, Whole: h.Copies.Due == 0, Spare: m.has.Copies.Placed(id), Due: h.Copies.Due}
	}
	return h.Extent
}

// addExtents says how far the files are copied to the members of today: as far as the one is
// that has most left. Who does not answer, or sees other members, may lack anything. The
// files count as whole only when every member has also recorded that the others' are.
func (m *Members) addExtents(v *doc.ClusterView) {
	var keep []string
	for _, x := range v.Members {
		if x.State == doc.MemberActive || x.State == doc.MemberDraining {
			keep = append(keep, x.ID)
		}
	}
	set, all := copies.SetOf(keep), &v.Copies
	all.Whole, all.Due = true, 0
	counted := true
	var unconfirmed []string
	for i := range v.Members {
		x := &v.Members[i]
		if x.State == doc.MemberJoining || x.State == doc.MemberRemoved {
			continue
		}
		e := m.extentOf(x.ID)
		x.CopiesDue = e.Due
		all.Due += e.Due
		all.Whole = all.Whole && e.Whole && e.Set == set && len(e.Unconfirmed) == 0
		unconfirmed = append(unconfirmed, e.Unconfirmed...)
		counted = counted && (e.Whole || e.Bytes > 0)
		if left, most := e.Bytes-e.Copied, all.Bytes-all.Copied; left > most || left == most && e.Bytes > all.Bytes {
			all.Bytes, all.Copied = e.Bytes, e.Copied
		}
		if o, _ := m.control.Member(x.ID); len(keep) > 1 && m.has.Bucket == nil && !m.spare(o, e) {
			x.Needed = "files are"
		}
	}
	for i := range v.Members {
		if x := &v.Members[i]; len(keep) > 1 && m.has.Bucket == nil && slices.Contains(unconfirmed, x.ID) {
			x.Needed = "files are"
		}
	}
	if !all.Whole {
		all.Due = max(1, all.Due)
	}
	if !counted {
		all.Bytes, all.Copied = 0, 0
	}
}

// spare says whether all files that a member has are known to be on another one, too.
func (m *Members) spare(o cluster.Member, e copies.Extent) bool {
	return e.Spare || m.has.Copies.Placed(o.ID) && (!o.Founder || e.Set == "")
}

// mostCopies is how many copies of an object there are when there are as many
// members.
const mostCopies = 3

// copiesView says how this member's copies are.
func (m *Members) copiesView() doc.CopiesView {
	s, e := m.has.Copies.Status(), m.has.Copies.Extent()
	v := doc.CopiesView{
		Kind: "files", Damaged: s.Damaged, Want: min(mostCopies, len(m.Holders())), Whole: e.Whole, Due: e.Due, Bytes: e.Bytes, Copied: e.Copied, Checked: s.Checked, Healed: s.Healed, Round: s.Finished,
	}
	if m.has.Bucket != nil {
		v.Kind = "s3"
		v.Waiting, v.Away = m.has.Bucket()
	}
	return v
}

// safeWithout gives the share of what a member keeps that the others keep, too,
// and what is missing while it is not all.
func (m *Members) safeWithout(ctx context.Context, id string) (share float64, why string) {
	d, err := m.has.Copies.Drained(ctx, id)
	switch {
	case err != nil:
		return 0, err.Error()
	case d.Safe:
		return 1, ""
	}
	return min(max(d.Done, 0), 0.99), d.Why
}
