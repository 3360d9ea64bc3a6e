package batches

import (
	"cmp"

	"github.com/recto-edge/recto/node/export/templates"
	"github.com/recto-edge/recto/node/result/booking"
)

// assignFile returns the reason why the planned file leaves out e, and whether the batch mentions e at all. Open and
// settled bills are compared with each other before they are divided between their files. A replaced invoice belongs to
// the batch of its correction: an earlier record of the replacement would keep the correction out as a repeat.
func (t *templateState) assignFile(e *booking.Entry) (reason booking.Reason, isListed bool) {
	switch {
	case t == nil || t.settled[cmp.Or(e.ReplacedBy, e.ID)] == t.selectsSettled:
		return e.Why, true
	case t.selectsSettled || e.ReplacedBy != "":
		return "", false
	}
	return cmp.Or(e.Why, templates.Settled), true
}
