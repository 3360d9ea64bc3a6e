package e2e_test

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
)

// mailWith returns an e-mail with one attachment.
func mailWith(subject string, pdf []byte) []byte {
	return fmt.Appendf(nil, "From: a@example.com\r\nTo: b@example.com\r\nSubject: %s\r\nMIME-Version: 1.0\r\n"+
		"Content-Type: multipart/mixed; boundary=b\r\n\r\n--b\r\nContent-Type: application/pdf\r\n"+
		"Content-Disposition: attachment; filename=stack.pdf\r\nContent-Transfer-Encoding: base64\r\n\r\n%s\r\n--b--\r\n",
		subject, base64.StdEncoding.EncodeToString(pdf))
}

// mailedBatch is a batch of an invoice and a second document that arrived in two e-mails.
type mailedBatch struct{ mail, forwarded, batch, invoice, second doc.ID }

func (s *controlledSite) mailBatch(number, secondPage string) mailedBatch {
	s.t.Helper()
	pdf := pdfOfPages(testInvoice{number: number}.page(), bars+"\n", secondPage)
	mail := s.upload("first.eml", mailWith("first", pdf))
	forwarded, batch := s.upload("forwarded.eml", mailWith("forwarded", pdf)), s.processed(mail.Children[0])
	if len(batch.Children) != 2 {
		s.t.Fatalf("the batch has the parts %v", batch.Children)
	}
	return mailedBatch{mail.ID, forwarded.ID, batch.ID, s.processed(batch.Children[0]).ID, s.processed(batch.Children[1]).ID}
}

// wantErased checks that exactly the documents erased among all are erased.
func (s *controlledSite) wantErased(b mailedBatch, erased ...doc.ID) {
	s.t.Helper()
	for name, id := range map[string]doc.ID{"mail": b.mail, "forwarded mail": b.forwarded, "batch": b.batch, "invoice": b.invoice, "second": b.second} {
		if state := s.processed(id).State; (state == doc.StateErased) != slices.Contains(erased, id) {
			s.t.Errorf("the %s is %s", name, state)
		}
	}
}

func idForm(ids ...doc.ID) string {
	var values []string
	for _, id := range ids {
		values = append(values, "id="+string(id))
	}
	return strings.Join(values, "&")
}

func TestErasureNamesRelatedDocuments(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	s, ctx := newSiteWithoutPayments(t), t.Context()
	admin := s.key("admin", "")
	anna, ben := s.person(admin, "anna", "operator", ""), s.person(admin, "ben", "operator", "")
	s.check(s.admin.SetUserScope(ctx, "anna", accessscope.Scope{Types: []string{"invoice", "generic"}}.Clean())) // containers are generic

	// A container with a receipt is outside Anna's access scope.
	b := s.mailBatch("KW-1001", tillReceipt(21, "12:24", "41704"))
	s.check(s.admin.Hold(ctx, b.forwarded, "lawsuit"))
	preview, err := s.admin.PreviewErasure(ctx, b.invoice)
	s.check(err)
	var got []string
	for _, d := range preview.SharesPagesWith {
		got = append(got, fmt.Sprint(d.Name, " ", d.OtherPages, d.EraseFirst, d.Blocked != nil))
	}
	if want := []string{"first.eml 1 true true", "forwarded.eml 1 true true", "stack.pdf 1 true true"}; !slices.Equal(got, want) {
		t.Errorf("the preview has %q, want %q", got, want)
	}
	status, refusal := s.send(anna, "DELETE", "/api/v1/documents/"+string(b.invoice), "")
	if status != http.StatusConflict || strings.Contains(refusal, "lawsuit") || strings.Contains(refusal, string(b.forwarded)) {
		t.Errorf("erasing an invoice whose e-mail is on hold, outside the access scope: %d %s", status, refusal)
	}
	s.check(s.admin.Release(ctx, b.forwarded))
	for _, response := range []string{
		s.must(anna, "GET", "/api/v1/documents/"+string(b.invoice)+"/erasure", ""),
		s.must(anna, "POST", "/many/ask", idForm(b.invoice)),
		s.must(anna, "DELETE", "/api/v1/documents/"+string(b.invoice)+"?related=keep", ""),
	} {
		isCounted := strings.Contains(response, `"shares_pages_with_hidden":3`) || strings.Contains(response, "3 such documents")
		if !isCounted || strings.Contains(response, string(b.batch)) || strings.Contains(response, string(b.mail)) || strings.Contains(response, "stack") {
			t.Errorf("the documents outside the access scope are named, or not counted: %s", response)
		}
	}
	var tombstone doc.Record
	s.check(json.Unmarshal([]byte(s.must(ben, "DELETE", "/api/v1/documents/"+string(b.invoice), "")), &tombstone))
	if len(tombstone.SharesPagesWith) != 3 || s.processed(b.invoice).SharesPagesWith != nil {
		t.Errorf("erasing again names %v", tombstone.SharesPagesWith)
	}
	s.check(s.admin.Hold(ctx, b.second, "lawsuit"))
	page := s.must(ben, "POST", "/many/erase", idForm(b.invoice, b.batch, b.mail, b.forwarded)+"&related=keep")
	if !strings.Contains(page, "still contain the erased pages") || !strings.Contains(page, "lawsuit") {
		t.Errorf("the result does not name the files that a legal hold protects: %s", page)
	}
	s.wantErased(b, b.invoice)

	// Anna sees containers of invoices only until she erases one of those invoices. Each erasure needs two people.
	b = s.mailBatch("KW-2001", testInvoice{number: "KW-2002", net: 200}.page())
	s.check(s.admin.SetRetention(ctx, doc.Retention{Two: true}))
	all := idForm(b.invoice, b.batch, b.mail, b.forwarded) + "&related=keep"
	s.must(ben, "POST", "/many/erase", all)
	s.wantErased(b)
	page = s.must(anna, "POST", "/many/ask", idForm(b.invoice))
	for text, want := range map[string]int{`type="checkbox" name="id"`: 3, "erasure requested": 3, "1 page that remains": 3, "would be lost": 0} {
		if n := strings.Count(page, text); n != want {
			t.Errorf("the prompt has %q %d times, want %d", text, n, want)
		}
	}
	s.must(anna, "POST", "/many/erase", all)
	s.wantErased(b, b.invoice, b.batch, b.mail, b.forwarded)
	if status, _ := s.send(s.key("reviewer", ""), "GET", "/api/v1/documents/"+string(b.second)+"/erasure", ""); status != http.StatusForbidden {
		t.Errorf("a reviewer gets the status %d for a preview", status)
	}
}

func TestErasureOfAnOfferedEmailInvitesNoOtherErasure(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	s := newSiteWithoutPayments(t)
	admin, b := s.key("admin", ""), s.mailBatch("KW-2501", testInvoice{number: "KW-2502", net: 200}.page())
	prompt, form := s.must(admin, "POST", "/many/ask", idForm(b.invoice)), idForm(b.invoice, b.batch, b.mail)
	for _, id := range []doc.ID{b.batch, b.mail, b.forwarded} {
		if form += "&offered." + string(id) + "=true"; !strings.Contains(prompt, `name="offered.`+string(id)) {
			t.Errorf("the prompt does not mark %s as offered", id)
		}
	}
	page := s.must(admin, "POST", "/many/erase", form+"&related=keep")
	if !strings.Contains(page, string(b.forwarded)) || strings.Contains(page, string(b.second)) {
		t.Errorf("the result must name the forwarded e-mail, and not the second invoice:\n%s", visibleText(page))
	}
	s.wantErased(b, b.invoice, b.batch, b.mail)
}

func TestReviewNamesAnErasedOriginal(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	s, v := newSiteWithoutPayments(t), testInvoice{number: "KW-2601", net: 300}
	admin, original := s.key("admin", ""), s.finish(v)
	duplicate := s.upload("copy.pdf", append(v.pdf(), '\n'))
	s.must(admin, "DELETE", "/api/v1/documents/"+string(original.ID)+"?related=keep", "")
	page := visibleText(s.must(admin, "GET", "/review/"+string(duplicate.ID), ""))
	if !strings.Contains(page, "has since been erased") || strings.Contains(page, "Nothing to check") {
		t.Errorf("the review screen says:\n%s", page)
	}
}

func TestErasureNamesJoinedDocuments(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	s, ctx := newSiteWithoutPayments(t), t.Context()
	front := s.upload("front.pdf", testInvoice{number: "KW-3001"}.pdf()).ID
	mail := s.upload("back.eml", mailWith("back", pdfOfPages(typed("Terms of business", "Goods remain our property until they are paid."))))
	back := s.processed(mail.Children[0]).ID
	_, err := s.admin.Join(ctx, front, []doc.ID{back}, doc.JoinAppend, client.EditOptions{})
	s.check(err)
	joined := s.processed(s.processed(front).Children[0]).ID
	names := map[doc.ID]string{front: "front", back: "back", mail.ID: "mail", joined: "joined"}
	check := func(when string, wanted map[doc.ID]string) {
		t.Helper()
		for id, want := range wanted {
			preview, err := s.admin.PreviewErasure(ctx, id)
			var got []string
			for _, d := range preview.SharesPagesWith {
				got = append(got, fmt.Sprint(names[d.ID], "+", d.OtherPages))
			}
			if slices.Sort(got); err != nil || strings.Join(got, " ") != want {
				t.Errorf("%s, the pages of %s are in %v, error %v; want %s", when, names[id], got, err, want)
			}
		}
	}
	all := map[doc.ID]string{front: "joined+1", back: "joined+1 mail+0", mail.ID: "back+0 joined+1", joined: "back+0 front+0 mail+0"}
	check("after the join", all)
	_, err = s.admin.UndoPageEdit(ctx, front, client.EditOptions{})
	s.check(err)
	s.await("the join is undone", func() bool { return s.processed(joined).Replaced && !s.processed(back).Replaced })
	check("after the undo", all)
	tombstone, err := s.admin.EraseWithChoice(ctx, joined, doc.KeepRelated)
	if err != nil || len(tombstone.SharesPagesWith) != 3 {
		t.Errorf("the erasure names %v, error %v", tombstone.SharesPagesWith, err)
	}
	check("after the erasure", map[doc.ID]string{front: "", back: "mail+0", joined: "back+0 front+0 mail+0"})
}

func TestEraseCommandNamesRelatedDocuments(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	p := newProcess(t)
	p.start()
	p.ready()
	receipt, _ := p.upload("monday.pdf", batchPDF(shopInvoice("RE-1001", "119.00"), bars, shopInvoice("RE-1002", "238.00")))
	p.settled(3)
	parts := p.record(receipt.ID).Children
	if out := p.command("", "ls", "--role", "container"); !strings.Contains(strings.Join(strings.Fields(out), " "), string(receipt.ID)+" container - ") {
		t.Errorf("recto ls does not show the batch as a container: %s", out)
	}
	p.wantOutcome(1, "--keep-related", "erase", string(parts[0]))
	for _, step := range []struct {
		flags         []string
		want          string
		part, inBatch bool // whether each is erased afterwards
	}{
		{[]string{"--dry-run"}, "monday.pdf (other pages that remain in other documents: 1)", false, false},
		{[]string{"--keep-related"}, "is erased\nOther documents contain pages of " + string(parts[0]) + ":\n  " + string(receipt.ID), true, false},
		{[]string{"--with-related"}, string(receipt.ID) + " is erased\n", true, true},
	} {
		out := p.command("", slices.Concat([]string{"erase", string(parts[0])}, step.flags)...)
		isErased := func(id doc.ID) bool { return p.record(id).State == doc.StateErased }
		if !strings.Contains(out, step.want) || isErased(parts[0]) != step.part || isErased(receipt.ID) != step.inBatch || isErased(parts[1]) {
			t.Errorf("recto erase %v prints %q, want %q; the batch is %s", step.flags, out, step.want, p.record(receipt.ID).State)
		}
	}
}

func TestErasureNeedsAChoiceAboutEmailsAndCopies(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	s, ctx := newControlledSite(t), t.Context()
	admin, page := s.key("admin", ""), typed("Dear Ms Berg,", "your appointment at our clinic in Harbour Road has moved to 14 March.", "Kind regards")
	mail := s.upload("first.eml", mailWith("first", pdfOfPages(page)))
	letter := s.processed(mail.Children[0])
	forwarded := s.upload("second.eml", mailWith("second", append(pdfOfPages(page), "% saved again\n"...)))
	saved := s.processed(forwarded.Children[0])
	other := s.upload("other.pdf", pdfOfPages(strings.Replace(page, "14 March", "15 March", 1)))

	if _, err := s.admin.Erase(ctx, letter.ID); doc.DetailOf(err) != doc.DetailRelatedDocuments || !strings.Contains(err.Error(), string(saved.ID)) {
		t.Errorf("an erasure without a choice gives %v", err)
	}
	status, prompt := s.send(admin, "POST", "/many/erase", idForm(letter.ID))
	if status != http.StatusConflict || !strings.Contains(prompt, `name="related" value="erase"`) || !strings.Contains(prompt, "offered."+string(saved.ID)) {
		t.Errorf("the form without a choice gives %d:\n%s", status, visibleText(prompt))
	}
	if s.processed(letter.ID).State == doc.StateErased {
		t.Fatal("the letter was erased without a choice")
	}
	tombstone, err := s.admin.EraseWithChoice(ctx, letter.ID, doc.EraseRelated)
	if err != nil || tombstone.ID != letter.ID || len(tombstone.SharesPagesWith) > 0 {
		t.Errorf("the erasure leaves %v, error %v", tombstone.SharesPagesWith, err)
	}
	for _, r := range []doc.Record{mail, letter, forwarded, saved, other} {
		if state := s.processed(r.ID).State; (state == doc.StateErased) == (r.ID == other.ID) {
			t.Errorf("%s is %s", r.Name, state)
		}
	}

	last := s.upload("last.eml", mailWith("last", append(pdfOfPages(page), '\n')))
	s.must(admin, "POST", "/many/erase", idForm(s.processed(last.Children[0]).ID)+"&related=erase&offered."+string(last.ID)+"=true")
	if state := s.processed(last.ID).State; state != doc.StateErased {
		t.Errorf("the offered e-mail is %s", state)
	}
	_, err = s.admin.Erase(ctx, other.ID) // it has no related documents
	s.check(err)
}
