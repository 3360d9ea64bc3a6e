package history

import (
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// Erasure is one request to one node to erase a document. If it was not acknowledged, it may or may not have taken effect.
type Erasure struct {
	ID      doc.ID    `json:"id"`
	Member  string    `json:"member"`
	Start   time.Time `json:"start"`
	End     time.Time `json:"end"`
	Acked   bool      `json:"acked"`
	Problem string    `json:"problem,omitempty"` // why it was not acknowledged
}

// Erased counts the documents whose erasure was acknowledged.
func (h History) Erased() int {
	n := 0
	for _, s := range h.Documents() {
		if s.Erased {
			n++
		}
	}
	return n
}

// EndsErased reports whether the last of a document's revisions is a tombstone.
func EndsErased(revisions []doc.Record) bool {
	return len(revisions) > 0 && revisions[len(revisions)-1].State == doc.StateErased
}

// mustBeErased reports whether the erasure of s was acknowledged, or was requested and is shown by any node.
func (c *checker) mustBeErased(s Sent) bool {
	return s.Erased || s.EraseRequested && slices.ContainsFunc(c.views, func(v View) bool { return EndsErased(v.Revisions[s.ID]) })
}

// checkErased checks that every node shows only the tombstone of s, and that the disks hold the tombstone and nothing else.
func (c *checker) checkErased(s Sent) {
	var tombstone uint64
	for _, v := range c.views {
		revisions := v.Revisions[s.ID]
		switch {
		case !EndsErased(revisions):
			c.say(Revived, s.ID, v.Member, "the document is not shown as erased: %d revisions %s", len(revisions), v.Problems[s.ID])
			continue
		case slices.ContainsFunc(revisions, func(r doc.Record) bool { return r.State != doc.StateErased }):
			c.say(Revived, s.ID, v.Member, "%d revisions are shown", len(revisions))
		case v.Originals[s.ID] != "":
			c.say(Revived, s.ID, v.Member, "the original can be downloaded")
		}
		tombstone = max(tombstone, revisions[len(revisions)-1].Revision)
	}
	archived := false
	for _, d := range c.final.Disks {
		if _, has := d.Originals[s.SHA256]; has || d.Arrivals[s.ID] > 0 {
			c.say(Residue, s.ID, d.Member, "the disk has the original (%v) or intake records (%d)", has, d.Arrivals[s.ID])
		}
		for number := range d.Records[s.ID] {
			if archived = archived || number == tombstone; number < tombstone {
				c.say(Residue, s.ID, d.Member, "the disk has revision %d, which precedes the tombstone %d", number, tombstone)
			}
		}
	}
	if tombstone > 0 && len(c.final.Disks) > 0 && !archived {
		c.say(Archive, s.ID, "", "the tombstone %d is on no disk", tombstone)
	}
}
