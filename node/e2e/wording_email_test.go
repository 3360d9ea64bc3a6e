package e2e_test

import (
	"bytes"
	"encoding/base64"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest"
)

const nettedNote = "This was netted against your rebate."

// startEmailSite starts a node with the default settings, on which the wording of a supplier has been read.
func startEmailSite(t *testing.T) (*wordingSite, *editSite) {
	s := startWordingSite(t, 1)
	s.approve(s.submit("first_invoice", ""))
	return s, &editSite{controlledSite: atMember(t, s.Site, s.Members[0])}
}

// wantEmailQuoted checks that r waits for a reader of nettedNote.
func wantEmailQuoted(t *testing.T, r doc.Record) {
	t.Helper()
	isNote := func(l doc.WordingLine) bool { return l.Source == doc.WordingInEmail && l.Text == nettedNote }
	if !r.HasReason(doc.ReasonUnreadWording) || !slices.ContainsFunc(r.Result.Wording.Lines, isNote) {
		t.Errorf("%s is %s for %v with %+v, want it to wait for its email", r.Name, r.State, r.ReviewReasons, r.Result.Wording)
	}
}

func TestWording_EmailCoversEveryOrigin(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	_, s := startEmailSite(t)
	plain := func(n int) []byte { return wordedInvoice(n, askForTransfer) }

	archive := s.upload("box.zip", zipOf(t, "mail.eml", mailWithNote(nettedNote, plain(5))))
	wantEmailQuoted(t, s.processed(archive.Children[0]))

	first := s.upload("first.pdf", plain(6))
	second := s.upload("second.eml", mailWithNote(nettedNote, page([3]any{60, 700, askForTransfer})))
	wantEmailQuoted(t, s.processed(s.join(first.ID, s.processed(second.Children[0]).ID).ID))

	xml := nodetest.Invoice("R-7781")
	total := regexp.MustCompile(`TaxInclusiveAmount[^>]*>([\d.]+)<`).FindSubmatch(xml)[1]
	pdf := page([3]any{60, 700, "Invoice number: R-7781"}, [3]any{60, 600, fmt.Sprintf("Total %s EUR", total)})
	attachment := "--b\r\nContent-Type: application/xml\r\nContent-Disposition: attachment; filename=a.xml\r\nContent-Transfer-Encoding: base64\r\n\r\n"
	pair := s.upload("pair.eml", bytes.Replace(mailWithNote(nettedNote, pdf), []byte("--b--"), []byte(attachment+base64.StdEncoding.EncodeToString(xml)+"\r\n--b--"), 1))
	if len(pair.Children) > 0 {
		t.Fatal("the PDF and the XML were not merged")
	}
	wantEmailQuoted(t, pair)
}

func TestWording_EmailOutsideTheScope(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	site, s := startEmailSite(t)
	clerk := s.key("reviewer", "invoice")
	r := site.submit("new_words", nettedNote)
	for _, path := range []string{documentPath(r.ID), documentPath(r.ID) + "/revisions", "/review/" + string(r.ID)} {
		if strings.Contains(s.must(clerk, "GET", path, ""), "netted") {
			t.Errorf("%s shows the text of the hidden email", path)
		}
	}
	if status, response := s.send(clerk, "POST", documentPath(r.ID)+"/review", `{"approve":true}`); status != http.StatusForbidden {
		t.Errorf("an approval without the email gives %d %.200s", status, response)
	}
	wantEmailQuoted(t, s.processed(r.ID))
	site.approve(r)

	r = site.submit("new_words", nettedNote, squaredUp) // only the page is unread
	s.must(clerk, "POST", documentPath(r.ID)+"/review", `{"approve":true}`)
	site.await(r, "done")
}
