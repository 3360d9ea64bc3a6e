package learn

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestCorrectionOfAHeldDocumentTeachesOnlyOnceApproved(t *testing.T) {
	s := newSite()
	l := s.learner()
	other := s.approveSlip(t, l, 0)
	held, _ := s.document(1, "Papier GmbH", "Tel +49 30 12345671", "Amount 12.50 EUR", "LOAD REJECTED")
	held.Result.AddHolds(doc.ReviewHold{Code: doc.HoldNewText, Quote: "LOAD REJECTED"})
	corrected := s.review(t, l, held, doc.Correction{Fields: map[string]*string{"amount": pointer("12.50")}})
	expectRemembered(t, l, "after the correction", other)
	catchUp(t, l)
	expectRemembered(t, l, "after the correction and a catch-up", other)
	approved := s.review(t, l, corrected, doc.Correction{Approve: true})
	catchUp(t, l)
	expectRemembered(t, l, "after the approval", other, approved)
}
