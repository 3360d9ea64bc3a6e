package batches

import (
	"cmp"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/export/templates"
	"github.com/recto-edge/recto/node/result/booking"
)

// compareBills moves the bills that are manual because of another bill to their file.
func (t *templateState) compareBills(decided []*booking.Entry) {
	if t == nil {
		return
	}
	t.isManual = templates.FindManual(t.renderer.Template, decided)
	for id := range t.isManual {
		t.files[id] = doc.BillsManual
	}
}

// assignFile returns the reason why the planned file leaves out e, and whether the batch mentions e at all. All
// bills are compared with each other before they are divided between their files. A replaced invoice belongs to
// the batch of its correction: an earlier record of the replacement would keep the correction out as a repeat.
func (t *templateState) assignFile(e *booking.Entry) (reason booking.Reason, isListed bool) {
	if t == nil {
		return e.Why, true
	}
	switch file := cmp.Or(t.files[cmp.Or(e.ReplacedBy, e.ID)], doc.BillsOpen); {
	case file == t.selected:
		return e.Why, true
	case t.selected != doc.BillsOpen || e.ReplacedBy != "":
		return "", false
	default:
		return cmp.Or(e.Why, templates.ReasonForFile(file)), true
	}
}
