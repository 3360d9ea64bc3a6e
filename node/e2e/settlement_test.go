package e2e_test

import (
	"fmt"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
)

func TestSettlementAnswerEndsWithUndoOrErasure(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	s := newControlledSite(t)
	admin := s.key("admin", "")
	upload := func(n int) doc.Record {
		return s.upload(fmt.Sprint(n, ".pdf"), harbourInvoice(n, "Invoice number:", "|This invoice has been paid."))
	}
	asks := func(r doc.Record) bool {
		return r.State == doc.StateReview && r.Result.HasWarning(doc.WarnPaymentUnconfirmed) &&
			r.Result.Field("payment_method") == nil && r.Result.Payment.Amount == "" && r.Result.Payment.MethodBasis == doc.MethodAssumed
	}
	first := upload(1)
	path := "/api/v1/documents/" + string(first.ID)
	s.must(s.person(admin, "ben", "reviewer", ""), "POST", "/many/approve", "id="+string(first.ID))
	if r := s.processed(first.ID); !asks(r) {
		t.Fatalf("after a bulk approval, the invoice is %s with %+v", r.State, r.Result.Payment)
	}
	answerAndUpload := func(n int) doc.ID {
		s.must(admin, "POST", path+"/review", `{"approve": true, "fields": {"payment_method": "none"}}`)
		r := upload(n)
		if p := r.Result.Payment; r.State != doc.StateDone || p.Method != doc.PayNothing || p.MethodBasis != doc.MethodReviewed {
			t.Fatalf("invoice %d is %s for %v, with %+v", n, r.State, r.ReviewReasons, p)
		}
		return r.ID
	}
	second := answerAndUpload(2)
	s.must(admin, "POST", path+"/reopen", `{}`)
	if r := s.processed(second); !asks(r) {
		t.Errorf("after the undo, the second invoice is %s with %+v", r.State, r.Result.Payment)
	}
	third := answerAndUpload(3)
	_, err := s.admin.Erase(t.Context(), first.ID)
	s.check(err)
	s.await("the answer is forgotten", func() bool {
		s.must(admin, "POST", "/api/v1/documents/"+string(third)+"/retry", `{}`)
		return asks(s.processed(third))
	})
}
