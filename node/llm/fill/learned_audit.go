package fill

import (
	"crypto/sha256"
	"encoding/binary"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/learned/induction"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
)

// An audit sends a document to the model although its layout could read it. The choice depends only on the document's
// digest and on the stored outcomes of earlier audits, so all nodes choose alike, and a restart loses no count.

// The audited share of a layout's documents starts at the maximum, and each agreeing audit halves it.
const (
	maxAuditShare = 0.2
	minAuditShare = 0.02
)

// agreementsToResume is the number of audits in a row that must agree before a layout reads alone again after an
// unresolved audit. The differing answer may not stop the layout by itself: an overruled table is not learned.
const agreementsToResume = 2

// auditShare returns the share of documents to audit after the given audits, which are ordered oldest first.
func auditShare(audits []lesson.Audit) float64 {
	share := maxAuditShare
	for _, a := range audits {
		if share = max(share/2, minAuditShare); !a.Agreed {
			share = maxAuditShare
		}
	}
	return share
}

// isAuditDue reports whether the document is chosen for an audit. Reprocessing causes no audit.
func (c *session) isAuditDue() bool {
	sum := sha256.Sum256([]byte("layout audit " + c.document.Record.ID))
	draw := float64(binary.BigEndian.Uint32(sum[:])) / (1 << 32)
	if usedLayout(c.document.Record) || draw >= maxAuditShare && !slices.ContainsFunc(c.audits, c.isUnresolved) {
		return false // without grouping the examples
	}
	audits := c.layoutAudits()
	return draw < auditShare(audits) || slices.ContainsFunc(audits[max(0, len(audits)-agreementsToResume):], c.isUnresolved)
}

// isUnresolved reports whether the audit a disagreed, and no reviewer has decided between the layout and the model.
func (c *session) isUnresolved(a lesson.Audit) bool {
	return !a.Agreed && !slices.ContainsFunc(c.examples, func(e *induction.Example) bool { return e.ID == a.ID && e.Reviewed })
}

// precedesFailedAudit reports whether the layout has already read the document, and the next audit disagreed.
func (c *session) precedesFailedAudit() bool {
	r := c.document.Record
	if !usedLayout(r) {
		return false
	}
	audits := c.layoutAudits()
	next := slices.IndexFunc(audits, func(a lesson.Audit) bool { return a.ReceivedAt.After(r.ReceivedAt) })
	return next >= 0 && !audits[next].Agreed
}

// layoutAudits returns the audits of the document's layout, oldest first.
func (c *session) layoutAudits() []lesson.Audit {
	if len(c.audits) == 0 {
		return nil
	}
	inLayout := map[doc.ID]bool{}
	for _, group := range induction.Group(c.examples) {
		if slices.Contains(group, c.layout.Layout) {
			for _, id := range group {
				inLayout[id] = true
			}
		}
	}
	audits := slices.DeleteFunc(slices.Clone(c.audits), func(a lesson.Audit) bool { return !inLayout[a.ID] })
	slices.SortStableFunc(audits, func(a, b lesson.Audit) int { return a.ReceivedAt.Compare(b.ReceivedAt) })
	return audits
}
