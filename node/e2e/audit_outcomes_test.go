package e2e_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
)

// auditedChanges returns the audit events that do causes, oldest first, apart from reads.
func (s *controlledSite) auditedChanges(do func()) []doc.AuditEvent {
	s.t.Helper()
	start := time.Now()
	do()
	events, _, err := s.admin.AuditEvents(s.t.Context(), url.Values{"from": {start.Format(time.RFC3339Nano)}})
	s.check(err)
	slices.Reverse(events)
	return slices.DeleteFunc(events, func(e doc.AuditEvent) bool {
		return slices.Contains([]string{"audit.view", "document.view", "document.search"}, e.Action)
	})
}

// wantAudited sends a request, compares its audit events with want, and returns the response. An event is written as
// "ACTOR ACTION STATUS SUBJECT DETAIL".
func (s *controlledSite) wantAudited(a *actor, method, path, body string, want ...string) (response string) {
	s.t.Helper()
	var got []string
	for _, e := range s.auditedChanges(func() { _, response = s.send(a, method, path, body) }) {
		got = append(got, strings.Join(strings.Fields(fmt.Sprintln(e.Name, e.Action, e.Status, e.About, e.Detail)), " "))
	}
	if !slices.Equal(got, want) {
		s.t.Errorf("%s %s is logged as %q, want %q", method, path, got, want)
	}
	return response
}

func TestAuditLogRecordsOutcomes(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	s := newControlledSite(t)
	admin := s.key("admin", "")
	anna := s.person(admin, "anna", "admin", "")
	checkAuditedDocuments(s, anna, s.person(admin, "bert", "admin", ""))
	checkAuditReader(s, admin, anna)

	s.wantAudited(anna, "POST", "/account/password", "old=x&password=one&again=other", "anna user.password 400")
	s.wantAudited(anna, "POST", "/account/second", "start=1")
	s.wantAudited(anna, "POST", "/cloud/pages", "pages=none", "anna cloud.set 400")
	s.wantAudited(anna, "PUT", "/api/v1/users/bert", `{"role":"reader","password":"short"}`, "anna user.change 204 bert reader")
	key, err := s.admin.NewKey(t.Context(), client.KeyRequest{Name: "erp", Role: "reader"})
	s.check(err)
	s.wantAudited(anna, "DELETE", "/api/v1/api-keys/"+key.Key.ID, "", "anna key.delete 204 erp key:"+key.Key.ID)

	checkAuditedUsers(s, admin, anna)

	s.must(admin, "PUT", "/api/v1/second-factor", `{"required":"all"}`)
	ben, invitation := newActor("ben", "", ""), s.invite(admin, "ben").Encode()
	s.wantAudited(ben, "POST", "/welcome", strings.Replace(invitation, "again=", "again=x", 1), "anonymous user.password 400 ben")
	page := s.wantAudited(ben, "POST", "/welcome", invitation, "ben user.password 200 ben")
	s.wantAudited(ben, "POST", "/welcome", invitation, "anonymous user.password 403 ben")
	s.wantAudited(ben, "POST", "/login/second", s.enrolmentForm(page).Encode(), "ben user.second 200 ben", "ben session.open 200")
	if result, err := s.admin.CheckAuditLog(t.Context()); err != nil || len(result.Problems) > 0 {
		t.Errorf("the log does not verify: %+v, %v", result, err)
	}
}

// checkAuditedDocuments places a legal hold on an invoice, and erases it with two people.
func checkAuditedDocuments(s *controlledSite, anna, bert *actor) {
	id := string(s.upload("a.pdf", testInvoice{number: "A-1", net: 9000}.pdf()).ID)
	s.wantAudited(anna, "POST", "/review/"+id, "do=skip")
	s.wantAudited(anna, "POST", "/review/"+id, "do=tag&tag=urgent", "anna document.tag 200")
	s.wantAudited(anna, "POST", "/api/v1/documents/"+id+"/bank-account", `{"answer":"once","correction":{"fields":{"invoice_number":"A-2"}}}`,
		"anna document.correct 200", "anna document.account 409")
	s.wantAudited(anna, "POST", "/retention/hold", "reason=lawsuit+7/26&document="+id, "anna document.hold 200 lawsuit 7/26")
	s.wantAudited(anna, "DELETE", "/api/v1/documents/"+id, "", "anna document.erase 409")
	s.must(anna, "DELETE", "/api/v1/documents/"+id+"/hold", "")

	s.must(anna, "POST", "/retention/two", "two=true")
	const secondPerson = "only after a second person confirms"
	prompt := s.must(anna, "POST", "/many/ask", "id="+id)
	result := s.wantAudited(anna, "POST", "/many/erase", "id="+id, "anna document.erase_request 202")
	if !strings.Contains(prompt, secondPerson) || !strings.Contains(result, secondPerson) {
		s.t.Errorf("the second person is not mentioned before and after:\n%s\n%s", visibleText(prompt), visibleText(result))
	}
	s.wantAudited(anna, "POST", "/retention/withdraw", "document="+id, "anna document.erase_withdraw 200")
	if err := s.admin.WithdrawErasure(s.t.Context(), doc.ID(id)); doc.CodeOf(err) != doc.NotFound {
		s.t.Errorf("withdrawing twice gives %v", err)
	}
	s.wantAudited(bert, "DELETE", "/api/v1/documents/"+id, "", "bert document.erase_request 202")
	if page := s.must(anna, "POST", "/many/ask", "id="+id); strings.Contains(page, secondPerson) {
		s.t.Errorf("the second person is told to wait for another: %s", visibleText(page))
	}
	s.wantAudited(anna, "POST", "/many/erase", "id="+id, "anna document.erase 200")
	s.wantAudited(anna, "POST", "/many/erase", "id="+id)
	s.wantAudited(anna, "DELETE", "/api/v1/documents/"+id, "")

	s.must(anna, "POST", "/retention/two", "two=")
	other := string(s.upload("b.pdf", testInvoice{number: "B-1", net: 8000}.pdf()).ID)
	s.wantAudited(anna, "POST", "/many/erase", "id="+id+"&id="+other, "anna document.erase 200")
}

// checkAuditedUsers checks that the audit log has all effects of a change to a user, and no change that had none.
func checkAuditedUsers(s *controlledSite, admin, anna *actor) {
	invitation := s.invite(admin, "ivy").Encode()
	s.wantAudited(newActor("ivy", "", ""), "POST", "/welcome", invitation, "ivy user.password 200 ivy", "ivy session.open 200")
	s.wantAudited(anna, "POST", "/api/v1/users/ivy/reinstate", "")
	s.wantAudited(anna, "DELETE", "/api/v1/users/ivy/second-factor", "")
	s.wantAudited(anna, "POST", "/people/ivy/second", "confirm=1")
	s.wantAudited(anna, "POST", "/people/ivy/suspend", "confirm=1", "anna user.suspend 200 ivy")
	s.wantAudited(anna, "POST", "/people/ivy/suspend", "confirm=1")
	s.wantAudited(anna, "POST", "/api/v1/users/ivy/reinstate", "", "anna user.reinstate 204 ivy")
	s.wantAudited(anna, "POST", "/api/v1/users/nobody/reinstate", "", "anna user.reinstate 404 nobody")

	carl, want := s.person(admin, "carl", "admin", ""), []string{"anna user.delete 204 carl"}
	for _, name := range []string{"first", "second"} {
		var created struct{ Key struct{ ID string } }
		s.check(json.Unmarshal([]byte(s.must(carl, "POST", "/api/v1/api-keys", `{"role":"reader","name":"`+name+`"}`)), &created))
		want = append(want, "anna key.delete 200 "+name+" key:"+created.Key.ID)
	}
	s.wantAudited(anna, "DELETE", "/api/v1/users/carl", "", want...)
}

// checkAuditReader checks the filters of the audit log, and what a reader with a limited scope is told.
func checkAuditReader(s *controlledSite, admin, anna *actor) {
	limited := s.person(admin, "aud", "auditor", "invoice")
	for reader, isLimited := range map[*actor]bool{limited: true, anna: false} {
		var answer client.AuditPage
		s.check(json.Unmarshal([]byte(s.must(reader, "GET", "/api/v1/audit/entries", "")), &answer))
		if page := s.must(reader, "GET", "/audit", ""); strings.Contains(page, "entries are hidden") != isLimited || answer.Limited != isLimited {
			s.t.Errorf("%s is told that entries are hidden: %t, on the page %.300s", reader.name, answer.Limited, visibleText(page))
		}
	}
	for reader, want := range map[*actor]int{limited: http.StatusForbidden, anna: http.StatusOK} { // a proof with gaps would be false
		for _, path := range []string{"/retention/erased.csv", "/api/v1/retention/erased"} {
			if status, _ := s.send(reader, "GET", path, ""); status != want {
				s.t.Errorf("%s gets status %d for %s, want %d", reader.name, status, path, want)
			}
		}
		if page := s.must(reader, "GET", "/retention", ""); strings.Contains(page, "Your access is limited") != (reader == limited) {
			s.t.Errorf("%s sees the page %s", reader.name, visibleText(page))
		}
	}
	options := textBetween(s.must(anna, "GET", "/audit", ""), `<select name="action">`, "</select>")
	seen := map[string]bool{}
	for _, label := range regexp.MustCompile(`>[^<]+</option>`).FindAllString(options, -1) {
		if seen[label] {
			s.t.Errorf("the filter lists %s twice", label)
		}
		seen[label] = true
	}
	events, _, err := s.admin.AuditEvents(s.t.Context(), url.Values{"action": {"document.hold"}})
	s.check(err)
	for _, name := range []string{"Pacific/Kiritimati", "Pacific/Pago_Pago"} { // at any time, one has another date than UTC
		zone, err := time.LoadLocation(name)
		s.check(err)
		for days := -1; days <= 1; days++ {
			day := events[0].At.In(zone).AddDate(0, 0, days).Format(time.DateOnly)
			file := s.must(anna, "GET", "/audit.csv?action=document.hold&from="+day+"&to="+day+"&zone="+name, "")
			if strings.Contains(file, "lawsuit") != (days == 0) || days == 0 && !strings.Contains(file, day+"T") {
				s.t.Errorf("for %s in %s, the log is %s", day, name, file)
			}
		}
	}
	if status, _ := s.send(anna, "GET", "/audit?zone=Nowhere", ""); status != http.StatusBadRequest {
		s.t.Errorf("an unknown zone gets status %d", status)
	}
}
