package e2e_test

import (
	"bytes"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
)

// awaitFound waits until a search for word finds the document id.
func (s *lifeSite) awaitFound(word string, id doc.ID) {
	s.t.Helper()
	s.await("a search finds "+word, func() bool {
		return strings.Contains(s.must(s.api, "GET", "/api/v1/documents?q="+word, ""), `"id":"`+string(id))
	})
}

func TestLifeCycle_MailBringsAnErasedFileAgain(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	onLifeSites(t, func(s *lifeSite) {
		ctx, v := s.t.Context(), s.newInvoice()
		first := s.upload("first.eml", mailWith("first", pdfOfPages(v.page)))
		invoice := s.settle(first.Children[0]).ID
		_, err := s.admin.EraseWithChoice(ctx, invoice, doc.KeepRelated)
		s.check(err)
		again := s.upload("again.eml", mailWith("again", pdfOfPages(v.page)))
		for range 2 {
			isCause := func(h doc.ReviewHold) bool {
				return strings.Contains(h.Text, "stack.pdf") && strings.Contains(h.Text, "erased")
			}
			if r := s.processed(again.ID); r.State != doc.StateReview || !slices.ContainsFunc(r.OpenHolds(), isCause) {
				s.t.Fatalf("the second e-mail is %s with the holds %+v; want it to wait for the erased file", r.State, r.OpenHolds())
			}
			if r := s.processed(first.ID); r.State != doc.StateDone {
				s.t.Errorf("the first e-mail is %s, although the erasure has named it", r.State)
			}
			s.awaitFound(v.word, again.ID)
			for _, id := range []doc.ID{first.ID, again.ID} {
				s.must(s.api, "POST", documentPath(id)+"/retry", "")
			}
		}
		preview, err := s.admin.PreviewErasure(ctx, invoice)
		if err != nil || !slices.ContainsFunc(preview.SharesPagesWith, func(d doc.RelatedDocument) bool { return d.ID == again.ID }) {
			s.t.Errorf("the related documents are %+v, %v; want the second e-mail", preview.SharesPagesWith, err)
		}
		for _, id := range []doc.ID{first.ID, again.ID} {
			_, err = s.admin.EraseWithChoice(ctx, s.processed(id).ID, doc.KeepRelated)
			s.check(err)
		}
		s.checkOutputsAgree("after erasing the e-mails")
		folder := &process{data: s.admin.Data}
		s.await("no byte of the invoice remains", func() bool { return len(folder.holding(s.t, v.word)) == 0 })
	})
}

func TestLifeCycle_HoldOnAMailForbidsEditingItsAttachment(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	onLifeSites(t, func(s *lifeSite) {
		mail := s.upload("mail.eml", mailWith("Invoice", pdfOfPages(s.newInvoice().page, s.notePage())))
		attachment, other := s.processed(mail.Children[0]).ID, s.file(s.notePage()).ID
		s.check(s.admin.Hold(s.t.Context(), mail.ID, "lawsuit"))
		_, dropErr := s.tryCut(attachment, 2, []int{1})
		_, joinErr := s.tryJoin(other, attachment)
		for _, err := range []error{dropErr, joinErr} {
			if doc.CodeOf(err) != doc.Conflict || !strings.Contains(err.Error(), "legal hold") {
				s.t.Fatalf("got %v, want a refusal because of the legal hold", err)
			}
		}
		s.check(s.admin.Release(s.t.Context(), mail.ID))
		s.made(s.tryCut(attachment, 2, []int{1}))
	})
}

func TestLifeCycle_SearchFindsBothVersionsOfABody(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	onLifeSites(t, func(s *lifeSite) {
		body := func(plain, html string) string {
			return "Content-Type: multipart/alternative; boundary=a\r\n\r\n--a\r\nContent-Type: text/plain\r\n\r\n" + plain +
				"\r\n--a\r\nContent-Type: text/html\r\n\r\n<p>" + html + "</p>\r\n--a--\r\n"
		}
		plain, html := s.newWord(), s.newWord()
		withAttachment := bytes.Replace(mailWith("Invoice", pdfOfPages(s.newInvoice().page)), []byte("--b\r\n"), []byte("--b\r\n"+body(plain, html)+"--b\r\n"), 1)
		id := s.upload("note.eml", withAttachment).ID
		s.awaitFound(plain, id)
		s.awaitFound(html, id)

		plain = s.newWord()
		id = s.upload("receipt.eml", []byte("From: a@example.com\r\nSubject: Receipt\r\nMIME-Version: 1.0\r\n"+body(plain, "Total 12.50 EUR"))).ID
		s.awaitFound(plain, id)
	})
}
