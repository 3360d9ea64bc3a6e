package e2e_test

import (
	"context"
	"html"
	"regexp"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
)

var markupPattern = regexp.MustCompile(`<[^>]*>`)

// visibleText returns the text of an HTML fragment, with single spaces.
func visibleText(markup string) string {
	return strings.Join(strings.Fields(html.UnescapeString(markupPattern.ReplaceAllString(markup, " "))), " ")
}

// textBetween returns the part of page from the first occurrence of start to the following end, or "".
func textBetween(page, start, end string) string {
	_, rest, _ := strings.Cut(page, start)
	part, _, _ := strings.Cut(rest, end)
	return part
}

// The inbox, the document list and the reports of a real node show reasons, true statuses and totals, within the access scope.
func TestLists(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	s := newControlledSite(t)
	admin := s.key("admin", "")
	anna := s.person(admin, "anna", "reviewer", "")
	path := func(r doc.Record) string { return "/api/v1/documents/" + string(r.ID) }

	original := s.finish(testInvoice{number: "A-1001", net: 1000})
	credit := s.upload("credit.pdf", testInvoice{number: "G-7", heading: "Wertausgleich", net: 200}.pdf())
	s.must(anna, "POST", path(credit)+"/review", `{"approve":true,"fields":{"type_code":"381"}}`)
	duplicate := s.upload("again.pdf", append(testInvoice{number: "A-1001", net: 1000}.pdf(), '\n'))
	s.must(anna, "POST", path(duplicate)+"/duplicates", `{"answer":"same"}`)
	rejected := s.upload("stranger.pdf", testInvoice{number: "T-1", buyer: "Tischlerei Beispiel GmbH", net: 300}.pdf())
	s.must(anna, "POST", path(rejected)+"/reject", `{"reason":"not_ours"}`)
	archive := s.upload("post.zip", zipOf(t, "account.pdf", testInvoice{number: "A-1002", iban: germanIBAN(9), net: 400}.pdf()))
	waiting := s.processed(archive.Children[0])

	s.site.Until("a search shows the matching passage of the page", func(context.Context) bool {
		excerpt := visibleText(textBetween(s.must(anna, "GET", "/documents?q=A-1002", ""), `class="excerpt">`, "</a>"))
		return strings.Contains(excerpt, "Rechnungsnummer: A-1002")
	})
	list, inbox := s.must(anna, "GET", "/documents", ""), s.must(anna, "GET", "/review?order=-due", "")
	row := func(page string, r doc.Record) string { return textBetween(page, `data-key="`+string(r.ID), "</tr>") }
	for _, c := range [][2]string{
		{row(list, original), "A-1001 4 Nov 2026 18 Nov 2026 1,190.00 EUR Done"},
		{row(list, credit), "−238.00 EUR"},
		{row(list, duplicate), "Duplicate Original: A-1001.pdf"},
		{row(list, rejected), "Rejected Wrong recipient."},
		{row(list, waiting), "New bank account"},
		{row(inbox, waiting), "New bank account"},
		{textBetween(list, `class="totals">`, "</p>"), "Total 1,428.00 EUR"},
		{textBetween(inbox, `class="totals">`, "</p>"), "Total 476.00 EUR"},
		{row(s.must(anna, "GET", "/documents?state=container", ""), archive), "post.zip"},
	} {
		if got := visibleText(c[0]); !strings.Contains(got, c[1]) {
			t.Errorf("got %q, want it to contain %q", got, c[1])
		}
	}
	if row(list, archive) != "" || strings.Contains(s.must(anna, "GET", "/documents?state=failed", ""), "data-key=") {
		t.Error("the archive is listed, or a rejected document is listed as failed")
	}
	if state := s.processed(duplicate.ID).State; state != doc.StateFailed {
		t.Errorf("the API state of a duplicate is %s, want failed", state)
	}
	outsider := s.key("operator", "contract")
	if strings.Contains(s.must(outsider, "GET", "/documents", ""), `class="totals"`) || strings.Contains(s.must(outsider, "GET", "/api/v1/reports", ""), "EUR") {
		t.Error("a key without access to invoices is shown their total")
	}

	s.must(anna, "POST", path(waiting)+"/bank-account", `{"answer":"once"}`)
	report := s.must(anna, "GET", "/reports", "")
	for chart, want := range map[string]string{"spend": "Werkzeuge KG 3 documents 1,428.00 EUR", "reason": "New bank account 1", "corrections": "Werkzeuge KG in 1 of 3 1"} {
		if got := visibleText(textBetween(report, `data-report="`+chart, "</section>")); !strings.Contains(got, want) {
			t.Errorf("the chart %s shows %q, want it to contain %q", chart, got, want)
		}
	}
}
