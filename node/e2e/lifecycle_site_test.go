package e2e_test

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"net/http"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/changes"
	"github.com/recto-edge/recto/node/doc/listing"
	"github.com/recto-edge/recto/node/e2e/nodetest"
)

// lifeSite is a node on which the life cycle of documents is tested.
type lifeSite struct {
	*editSite
	api *actor
}

// onLifeSites runs test on a node in this process, whose sweeps take any date. If RECTO_BIN is set, it also runs test on
// that binary, where hasClock is false.
func onLifeSites(t *testing.T, test func(*lifeSite)) {
	t.Helper()
	run := func(s *controlledSite) { test(&lifeSite{&editSite{controlledSite: s}, s.key("admin", "")}) }
	t.Run("clock", func(t *testing.T) {
		site := nodetest.Start(t, 1)
		run(atMember(t, site, site.Members[0]))
	})
	if os.Getenv("RECTO_BIN") == "" {
		return
	}
	t.Run("binary", func(t *testing.T) {
		s, _ := startProcessSite(t)
		s.setPayments(false)
		run(s)
	})
}

func (s *lifeSite) hasClock() bool { return s.site != nil }

// lifeInvoice is the page of an invoice with a total and a word that no other page has.
type lifeInvoice struct{ page, total, word string }

func (s *lifeSite) newWord() string {
	s.uploads++
	return fmt.Sprintf("Zinnober%c%cweg", 'a'+s.uploads/26, 'a'+s.uploads%26)
}

func wordLine(word string) string { return "BT /F 9 Tf 72 100 Td (Lieferung ab " + word + ") Tj ET\n" }

func (s *lifeSite) newInvoice() lifeInvoice {
	word, net := s.newWord(), 100*(10+s.uploads)
	page := testInvoice{number: fmt.Sprintf("LC-%d", 4000+s.uploads), net: net}.page()
	return lifeInvoice{page + wordLine(word), fmt.Sprintf("%d.00", net*119/100), word}
}

// pdfWithAttachment returns a PDF of one page that embeds the file attachment.
func pdfWithAttachment(page string, attachment []byte) []byte {
	file, xref := []byte("%PDF-1.7\n"), ""
	objects := []string{
		"<</Type /Catalog /Pages 2 0 R /Names <</EmbeddedFiles <</Names [(annex.pdf) 6 0 R]>>>>>>", "<</Type /Pages /Count 1 /Kids [4 0 R]>>",
		"<</Type /Font /Subtype /Type1 /BaseFont /Helvetica /Encoding /WinAnsiEncoding>>",
		"<</Type /Page /Parent 2 0 R /MediaBox [0 0 595 842] /Contents 5 0 R /Resources <</Font <</F 3 0 R>>>>>>",
		fmt.Sprintf("<</Length %d>>\nstream\n%sendstream", len(page), page), "<</Type /Filespec /F (annex.pdf) /UF (annex.pdf) /EF <</F 7 0 R>>>>",
		fmt.Sprintf("<</Type /EmbeddedFile /Length %d>>\nstream\n%s\nendstream", len(attachment), attachment),
	}
	for i, body := range objects {
		xref += fmt.Sprintf("%010d 00000 n \n", len(file))
		file = fmt.Appendf(file, "%d 0 obj\n%s\nendobj\n", i+1, body)
	}
	return fmt.Appendf(file, "xref\n0 8\n0000000000 65535 f \n%strailer\n<</Size 8 /Root 1 0 R>>\nstartxref\n%d\n%%%%EOF\n", xref, len(file))
}

// mailWithNote returns an e-mail with a covering note and one attachment.
func mailWithNote(note string, pdf []byte) []byte {
	return bytes.Replace(mailWith("Invoice", pdf), []byte("--b\r\n"), []byte("--b\r\nContent-Type: text/plain\r\n\r\n"+note+"\r\n--b\r\n"), 1)
}

// settle waits for a document and its parts, and approves those that wait for review.
func (s *lifeSite) settle(id doc.ID) doc.Record {
	s.t.Helper()
	r := s.processed(id)
	for _, child := range r.Children {
		s.settle(child)
	}
	if r = s.processed(id); r.State == doc.StateReview {
		return s.approve(id)
	}
	return r
}

func (s *lifeSite) isStored(id doc.ID) bool {
	status, _ := s.send(s.api, "GET", documentPath(id)+"/original", "")
	return status == http.StatusOK
}

func (s *lifeSite) listAll() []doc.Summary {
	s.t.Helper()
	list, err := s.admin.List(s.t.Context(), doc.Query{Limit: 500})
	s.check(err)
	return list.Documents
}

// storedIDs returns the documents whose original can be downloaded, sorted.
func (s *lifeSite) storedIDs() (ids []doc.ID) {
	for _, d := range s.listAll() {
		if s.isStored(d.ID) {
			ids = append(ids, d.ID)
		}
	}
	slices.Sort(ids)
	return ids
}

// signedTotals counts the rows of an export by their signed total.
func (s *lifeSite) signedTotals(path, column string) map[string]int {
	s.t.Helper()
	rows, err := csv.NewReader(strings.NewReader(s.must(s.api, "GET", path, ""))).ReadAll()
	s.check(err)
	totals, i := map[string]int{}, slices.Index(rows[0], column)
	for _, row := range rows[1:] {
		totals[row[i]]++
	}
	delete(totals, "")
	return totals
}

// checkOutputsAgree checks that the proof of erasure, the list, the change feed and the counters call exactly those
// documents erased whose original is gone, that they agree on roles, and that no total is exported twice.
func (s *lifeSite) checkOutputsAgree(when string) {
	s.t.Helper()
	ctx, proof := s.t.Context(), s.must(s.api, "GET", "/api/v1/retention/erased", "")
	feed, err := s.admin.Changes(ctx, changes.Query{Limit: changes.MaxLimit})
	s.check(err)
	counts := map[doc.State]int{}
	for _, d := range s.listAll() {
		r, isGone := s.processed(d.ID), !s.isStored(d.ID)
		change := feed.Changes[slices.IndexFunc(feed.Changes, func(c changes.DocumentChange) bool { return c.ID == d.ID })]
		for output, isErased := range map[string]bool{
			"proof": strings.Contains(proof, string(d.ID)), "list": d.State == doc.StateErased, "feed": change.State == doc.StateErased, "record": r.State == doc.StateErased,
		} {
			if isErased != isGone {
				s.t.Errorf("%s: the %s calls %s erased: %t, but its original is gone: %t", when, output, d.Name, isErased, isGone)
			}
		}
		if d.Role != r.Role || change.Role != r.Role {
			s.t.Errorf("%s: %s has the roles %q, %q in the list and %q in the feed", when, d.Name, r.Role, d.Role, change.Role)
		}
		if counts[r.State]++; r.Replaced {
			counts[r.State]--
			counts[doc.State(listing.Replaced)]++
		}
	}
	overview, err := s.admin.Overview(ctx)
	s.check(err)
	for _, state := range []doc.State{doc.StateErased, doc.StateFailed, doc.State(listing.Replaced)} {
		if overview.ByState[state] != counts[state] {
			s.t.Errorf("%s: %d documents are counted as %s, want %d", when, overview.ByState[state], state, counts[state])
		}
	}
	for total, n := range s.signedTotals("/api/v1/export?format=csv", "signed_gross") {
		if n > 1 {
			s.t.Errorf("%s: the total %s is exported %d times", when, total, n)
		}
	}
}

// sweep runs automatic erasure so many days from now. It checks that the preview has listed exactly what is erased.
func (s *lifeSite) sweep(days int) {
	s.t.Helper()
	before := s.storedIDs()
	preview, err := s.admin.PreviewRetention(s.t.Context(), time.Now().UTC().AddDate(0, 0, days).Format(time.DateOnly))
	s.check(err)
	var announced []doc.ID
	for _, d := range preview.Documents {
		announced = append(announced, d.ID)
	}
	if !slices.Equal(s.storedIDs(), before) {
		s.t.Fatal("the preview has erased documents")
	}
	_, err = s.admin.Node().EraseExpired(s.t.Context(), preview.At)
	s.check(err)
	if slices.Sort(announced); !slices.Equal(announced, slices.DeleteFunc(before, s.isStored)) {
		s.t.Errorf("after %d days, the preview lists %v, but the sweep erased %v", days, announced, before)
	}
	s.checkOutputsAgree(fmt.Sprintf("after %d days", days))
}

// isProtected reports whether a legal hold or a period forbids erasing a document.
func (s *lifeSite) isProtected(id doc.ID) bool {
	s.t.Helper()
	preview, err := s.admin.PreviewErasure(s.t.Context(), id)
	s.check(err)
	return preview.Blocked != nil
}
