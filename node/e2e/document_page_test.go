package e2e_test

import (
	"regexp"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
)

// The document page states each document's status and history, and offers only what the user's role permits.
func TestDocumentPage(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	s := newSiteWithoutPayments(t)
	admin, reader := s.key("admin", ""), s.key("reader", "")
	anna := s.person(admin, "anna", "reviewer", "")
	markup := regexp.MustCompile(`<[^>]*>`)
	expect := func(user *actor, r doc.Record, editable bool, phrases ...string) {
		t.Helper()
		page := s.must(user, "GET", "/documents/"+string(r.ID), "")
		if got := strings.Contains(page, " data-desk "); got != editable {
			t.Errorf("%s as %s: editable is %v, want %v", r.Name, user.name, got, editable)
		}
		text := markup.ReplaceAllString(page, "")
		for _, phrase := range phrases {
			if !strings.Contains(text, phrase) {
				t.Errorf("%s as %s: the page lacks %q", r.Name, user.name, phrase)
			}
		}
	}

	invoice := testInvoice{number: "R-2041"}
	original := s.finish(invoice)
	expect(anna, original, false, "Edit values", "Reopen for review", "Recto received the file")

	duplicate := s.upload("copy.pdf", append(invoice.pdf(), '\n'))
	expect(reader, duplicate, false, "Possible duplicate")
	s.must(anna, "POST", "/review/"+string(duplicate.ID)+"/before", "stay=true&answer=same+"+string(original.ID))
	expect(anna, duplicate, false, "Duplicate of invoice R-2041", "anna marked the document as a duplicate.", "Reopen for review")

	large := s.upload("large.pdf", testInvoice{number: "R-2042", net: 10000}.pdf())
	expect(anna, large, true, "a second person must approve this document", "Approve (1 of 2)")
	s.must(anna, "POST", "/review/"+string(large.ID), "stay=true&do=approve")
	expect(reader, large, false, "Awaiting second approval", "anna gave the first of two approvals.")

	s.must(admin, "DELETE", "/api/v1/documents/"+string(large.ID), "")
	expect(reader, large, false, "Erased document", "erased the document.")
}
