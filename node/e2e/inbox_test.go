package e2e_test

import (
	"context"
	"encoding/json"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
)

// The inbox, its API and the claims of a real node apply the same search and filters, within the access scope.
func TestInboxFilters(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	s := newControlledSite(t)
	admin := s.key("admin", "")
	anna, outsider := s.person(admin, "anna", "reviewer", ""), s.key("reviewer", "contract")
	s.finish(testInvoice{number: "A-1001", net: 1000})
	stranger := s.upload("stranger.pdf", testInvoice{number: "A-1002", buyer: "Tischlerei Beispiel GmbH", net: 300}.pdf())
	fraud := s.upload("account.pdf", testInvoice{number: "A-1003", iban: germanIBAN(9), net: 400}.pdf())
	list := func(caller *actor, query string) (ids []doc.ID, next string) {
		var page doc.List
		s.check(json.Unmarshal([]byte(s.must(caller, "GET", "/api/v1/review/documents?"+query, "")), &page))
		for _, d := range page.Documents {
			ids = append(ids, d.ID)
		}
		return ids, page.Next
	}
	s.site.Until("the search finds the buyer", func(context.Context) bool { ids, _ := list(anna, "q=tischlerei"); return len(ids) == 1 })
	supplier := "supplier=" + url.QueryEscape(fraud.Result.Facts().Vendor)
	for query, want := range map[string][]doc.ID{
		supplier: {stranger.ID, fraud.ID}, "supplier=Nobody": nil, "q=tischlerei": {stranger.ID}, "q=A-1001": nil,
		"reason=new_account": {fraud.ID}, "assignee=me": nil, "assignee=none&q=A-1003": {fraud.ID},
	} {
		page := s.must(anna, "GET", "/review?"+query, "")
		if got, _ := list(anna, query); !slices.Equal(got, want) || strings.Count(page, "data-key=") != len(want) {
			t.Errorf("%s lists %v, and %d rows in the inbox; want %v", query, got, strings.Count(page, "data-key="), want)
		}
		if got, _ := list(outsider, query); len(got) > 0 {
			t.Errorf("%s lists %v outside the access scope", query, got)
		}
	}
	if page := s.must(outsider, "GET", "/review?assignee=any", "") + s.must(outsider, "GET", "/", ""); strings.Contains(page, "Werkzeuge") || strings.Contains(page, "new_account") {
		t.Error("the filters offer a supplier or a reason from outside the access scope")
	}
	_, next := list(anna, "limit=1")
	if got, end := list(anna, "limit=1&cursor="+next); !slices.Equal(got, []doc.ID{fraud.ID}) || end != "" {
		t.Errorf("the second page lists %v and continues at %q", got, end)
	}
	if status, _ := s.send(anna, "GET", "/api/v1/review/documents?limit=-1", ""); status != http.StatusBadRequest {
		t.Errorf("a negative limit gets status %d", status)
	}
	if got := s.must(anna, "POST", "/api/v1/review/claims", `{"reason":"new_account","n":3}`); !strings.Contains(got, string(fraud.ID)) || strings.Contains(got, string(stranger.ID)) {
		t.Errorf("claiming by reason returns %s", got)
	}
	if got := textBetween(s.must(anna, "GET", "/", ""), `href="/review?reason=new_account"`, "</a>"); !strings.Contains(got, "row-reason fraud") {
		t.Errorf("the overview shows the fraud warning as %q", got)
	}
	if got := visibleText(textBetween(s.must(anna, "GET", "/suppliers", ""), "<tbody>", "</tbody>")); !strings.HasSuffix(got, "Confirmed 1 1,190.00 EUR 4 Nov 2026") {
		t.Errorf("the supplier's row is %q, want only the finished invoice in its figures", got)
	}
}
