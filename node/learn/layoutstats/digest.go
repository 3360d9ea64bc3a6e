package layoutstats

import (
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/store/digestcodec"
)

// DigestName is the name under which the document index stores the result of Digest. Raise its number when a change
// alters what entryOf returns or how it is encoded.
const DigestName = "layouts2"

// Digest returns what a Tracker needs of r at start-up, or nil if r does not count.
func Digest(r doc.Record, _ []byte) []byte {
	e := entryOf(r)
	if e == nil {
		return nil
	}
	return digestcodec.Encode(e.code)
}

// entry records how one document was read. It holds none of the document's content, and is immutable.
type entry struct {
	id, layout       doc.ID
	typeName, sender string
	receivedAt       time.Time
	outcome          doc.LayoutOutcome // empty if the result does not record it
	isReviewed       bool
	isUnchecked      bool // the document is neither approved, rejected nor being reprocessed
	areas            []changedArea
}

// entryOf returns the entry of r, or nil if r has no result of a type with its own layouts, or may contain
// a document of another type.
func entryOf(r doc.Record) *entry {
	if r.Result == nil || r.State == doc.StateErased || !types.ReliesOnLayouts(r.Result.Type) || accessscope.IsMixed(r) {
		return nil
	}
	e := &entry{
		id: r.ID, typeName: r.Result.Type, sender: r.Sender, receivedAt: r.ReceivedAt, isReviewed: r.Review != nil,
		isUnchecked: r.State.Settled() && r.State != doc.StateFailed && !r.IsApproved(),
	}
	if use := r.Result.Layout; use != nil {
		e.layout, e.outcome = use.ID, use.Outcome
	}
	e.areas = changedAreas(r.Result)
	e.areas = e.areas[:min(len(e.areas), maxAreas)]
	return e
}

func (e *entry) code(c *digestcodec.Codec) {
	c.Strings((*string)(&e.layout), &e.typeName, &e.sender, (*string)(&e.outcome))
	c.Time(&e.receivedAt)
	c.Flags(&e.isReviewed, &e.isUnchecked)
	digestcodec.Slice(c, &e.areas, (*changedArea).code)
}

func (e *entry) isAudit() bool { return e.outcome == doc.LayoutAuditAgreed || e.isFailedAudit() }

func (e *entry) isFailedAudit() bool { return e.outcome == doc.LayoutAuditDisagreed }

// reliesOnLayout reports whether the document has values that only the layout has read.
func (e *entry) reliesOnLayout() bool {
	return e.isUnchecked && (e.outcome == doc.LayoutReadAlone || e.outcome == doc.LayoutSentInPart)
}
