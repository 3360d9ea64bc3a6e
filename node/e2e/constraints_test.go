package e2e_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
)

const referralSchema = `{"title":"Therapy referral","required":["reference"],"properties":{
	"reference":{"type":"string","format":"identifier"},"sessions":{"type":"integer","minimum":1,"maximum":12}}}`

func referral(n, sessions int) []byte {
	return batchPDF(typed("Alderbrook Clinic Group", "Therapy referral", "", fmt.Sprint("Reference: R-", 1000+n),
		fmt.Sprint("Sessions: ", sessions), "", "Please attach the signed consent form."))
}

func TestValueThatBreaksAConstraintWaits(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	s := startSchemaSite(t, nil)
	s.expectOneVerdict("unreviewed", verdictCase{referral(0, 40), referralSchema, "problem invalid/sessions"})
	s.importSchema("referral/schema", referralSchema)
	review := func(id doc.ID, sessions string) doc.Record {
		c := doc.Correction{Approve: true}
		if sessions != "" {
			c.Fields = map[string]*string{"sessions": &sessions}
		}
		_, err := s.Review(t.Context(), id, c)
		s.check(err)
		r, err := s.Wait(t.Context(), id, nil)
		s.check(err)
		return r
	}
	expect := func(what string, r doc.Record, state doc.State, sessions int) {
		t.Helper()
		want := map[doc.State]string{doc.StateReview: "problem invalid/sessions"}[state]
		if got := describeVerdict(r.DataProblems, r.DataDoubts); r.State != state || got != want || !strings.Contains(string(r.Data), fmt.Sprintf(`"sessions":%d}`, sessions)) {
			t.Errorf("%s: %s with %s and the findings %q", what, r.State, r.Data, got)
		}
	}
	for n := 1; n <= 2; n++ {
		review(s.process(string(referral(n, 4*n)), "referral").ID, "")
	}
	high, valid := s.process(string(referral(3, 40)), "referral"), s.process(string(referral(4, 12)), "referral")
	expect("above the maximum", high, doc.StateReview, 40)
	expect("below the minimum", s.process(string(referral(5, 0)), "referral"), doc.StateReview, 0)
	expect("at the maximum", valid, doc.StateDone, 12)
	expect("corrected beyond the maximum", review(valid.ID, "13"), doc.StateReview, 13)
	expect("approved after the finding was shown", review(valid.ID, "13"), doc.StateDone, 13)
	expect("corrected after the approval", review(valid.ID, "14"), doc.StateReview, 14)
	expect("corrected into the range", review(high.ID, "4"), doc.StateDone, 4)
}

func TestAssigneeMustBeAbleToReview(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	s := startSchemaSite(t, nil)
	s.importSchema("referral/schema", referralSchema)
	for name, role := range map[string]string{"anna": "reviewer", "ben": "reviewer", "carl": "reader"} {
		_, err := s.AddUser(t.Context(), name, role)
		s.check(err)
	}
	s.check(s.SetUserScope(t.Context(), "anna", accessscope.Scope{Types: []string{"referral"}}))
	s.check(s.SetUserScope(t.Context(), "ben", accessscope.Scope{Types: []string{"invoice"}}))
	path := "/api/v1/documents/" + string(s.process(string(referral(1, 4)), "referral").ID) + "/assign"
	for to, refusal := range map[string]string{
		"Anna": "", "reviewer": "", "": "", "Laboratory": "no user or role", "carl": "no user or role", "reader": "no user or role", "ben": "access scope",
	} {
		status, body := s.tracedRequest(http.MethodPost, path, "application/json", strings.NewReader(fmt.Sprintf(`{"to":%q}`, to)))
		if (status == http.StatusOK) != (refusal == "") || !strings.Contains(body, refusal) {
			t.Errorf("%q: status %d, %.200s", to, status, body)
		}
	}
}
