package e2e_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accounting"
	"github.com/recto-edge/recto/node/e2e/nodetest"
)

// lifeKind is one kind of stored file.
type lifeKind struct {
	name string
	role doc.DocumentRole
	// build returns a file of this kind with the invoice v, the current document that has v, and a word that finds the file.
	build func(s *lifeSite, v lifeInvoice) (file, heir doc.ID, word string)
}

var lifeKinds = []lifeKind{
	{"invoice", doc.AsDocument, func(s *lifeSite, v lifeInvoice) (file, heir doc.ID, word string) {
		id := s.file(v.page).ID
		return id, id, v.word
	}},
	{"invoice with an attachment", doc.AsDocument, func(s *lifeSite, v lifeInvoice) (file, heir doc.ID, word string) {
		r := s.upload("terms.pdf", pdfWithAttachment(v.page, pdfOfPages(s.notePage())))
		s.processed(r.Children[0])
		return r.ID, r.ID, v.word
	}},
	{"e-mail", doc.AsContainer, func(s *lifeSite, v lifeInvoice) (file, heir doc.ID, word string) {
		word = s.newWord()
		r := s.upload("mail.eml", mailWithNote("Regards from "+word, pdfOfPages(v.page)))
		return r.ID, r.Children[0], word
	}},
	{"e-mail in an archive", doc.AsContainer, func(s *lifeSite, v lifeInvoice) (file, heir doc.ID, word string) {
		word = s.newWord()
		r := s.upload("box.zip", zipOf(s.t, "mail.eml", mailWithNote("Regards from "+word, pdfOfPages(v.page))))
		return r.ID, r.Children[0], word
	}},
	{"batch", doc.AsContainer, func(s *lifeSite, v lifeInvoice) (file, heir doc.ID, word string) {
		r := s.upload("batch.pdf", pdfOfPages(v.page, bars+"\n", s.newInvoice().page))
		return r.ID, r.Children[0], v.word
	}},
	{"file with a dropped page", doc.AsContainer, func(s *lifeSite, v lifeInvoice) (file, heir doc.ID, word string) {
		word = s.newWord()
		id := s.settle(s.file(v.page, termsPage+wordLine(word)).ID).ID
		return id, s.made(s.tryCut(id, 2, []int{1}))[0].ID, word
	}},
	{"first source of a join", doc.AsContainer, func(s *lifeSite, v lifeInvoice) (file, heir doc.ID, word string) {
		id := s.settle(s.file(v.page).ID).ID
		return id, s.join(id, s.file(s.notePage()).ID).ID, v.word
	}},
	{"second source of a join", doc.AsReplaced, func(s *lifeSite, v lifeInvoice) (file, heir doc.ID, word string) {
		id := s.settle(s.file(v.page).ID).ID
		return id, s.join(s.file(s.notePage()).ID, id).ID, v.word
	}},
	{"undone join", doc.AsReplaced, func(s *lifeSite, v lifeInvoice) (file, heir doc.ID, word string) {
		first, second := s.settle(s.file(v.page).ID).ID, s.file(s.notePage()).ID
		joined := s.settle(s.join(first, second).ID).ID
		s.made(s.tryUndo(first))
		s.await("the join is undone", func() bool { return s.processed(joined).Replaced && !s.processed(second).Replaced })
		return joined, first, v.word
	}},
	{"part that was split again", doc.AsReplaced, func(s *lifeSite, v lifeInvoice) (file, heir doc.ID, word string) {
		id := s.file(s.newInvoice().page, v.page, s.notePage()).ID
		part := s.settle(s.made(s.tryCut(id, 0, []int{1}, []int{2}, []int{3}))[1].ID).ID
		return part, s.made(s.tryCut(id, 0, []int{1}, []int{2, 3}))[1].ID, v.word
	}},
}

// lifeCase is a file of one kind on a node.
type lifeCase struct {
	lifeKind
	invoice    lifeInvoice
	file, heir doc.ID
	word       string
}

func TestLifeCycle_EveryKindAndConsumer(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	onLifeSites(t, func(s *lifeSite) {
		ctx := s.t.Context()
		s.check(s.admin.SetRetention(ctx, doc.Retention{Rules: []doc.RetentionRule{{Type: "invoice", Days: 7, Erase: true}}}))
		exported := s.settle(s.file(s.newInvoice().page).ID).ID
		_, err := s.admin.CreateBatch(ctx, doc.Query{}, accounting.BatchRequest{Format: doc.ExportCSV})
		s.check(err)
		var cases []lifeCase
		for _, kind := range lifeKinds {
			c := lifeCase{lifeKind: kind, invoice: s.newInvoice()}
			c.file, c.heir, c.word = kind.build(s, c.invoice)
			if s.processed(c.heir).Kind() != "invoice" {
				_, err := s.admin.Review(ctx, c.heir, doc.Correction{Type: "invoice"})
				s.check(err)
			}
			cases = append(cases, c)
		}
		for _, d := range s.listAll() {
			s.settle(d.ID)
		}
		s.checkOutputsAgree("before any erasure")
		totals := s.signedTotals("/api/v1/export?format=csv&type=invoice", "signed_gross")
		for _, c := range cases {
			s.checkStoredCase(c, totals)
		}
		for _, c := range cases {
			s.checkSearch(c)
		}
		if s.hasClock() {
			s.checkSweeps(cases, exported)
		}
	})
}

// checkStoredCase checks the role, the total, the rejection and the protection of a file.
func (s *lifeSite) checkStoredCase(c lifeCase, totals map[string]int) {
	t := s.t
	if r := s.processed(c.file); r.Role != c.role || totals[c.invoice.total] != 1 {
		t.Errorf("%s: the role is %q, want %q; the invoice counts %d times", c.name, r.Role, c.role, totals[c.invoice.total])
	}
	if !s.isProtected(c.file) {
		t.Errorf("%s: the period of the invoice does not protect it", c.name)
	}
	if c.role != doc.AsContainer {
		return
	}
	status, response := s.send(s.api, "POST", documentPath(c.file)+"/reject", `{"reason":"not_ours"}`)
	if status != http.StatusConflict || !strings.Contains(response, string(c.heir)) {
		t.Errorf("%s: rejecting it gives %d %.200s, want a refusal that names the invoice", c.name, status, response)
	}
}

// checkSearch checks that the API and the list of documents find the text of a file.
func (s *lifeSite) checkSearch(c lifeCase) {
	s.await(c.name+": its text is found", func() bool {
		return strings.Contains(s.must(s.api, "GET", "/api/v1/documents?q="+c.word, ""), `"id":"`+string(c.file))
	})
	want := c.file
	if c.word == c.invoice.word { // the list shows a part in place of its container
		want = c.heir
	}
	s.await(c.name+": the list shows its text", func() bool {
		return strings.Contains(s.must(s.api, "GET", "/documents?q="+c.word, ""), `data-key="`+string(want))
	})
}

// checkSweeps lets the periods of cases end. exported is the only invoice that a batch contains.
func (s *lifeSite) checkSweeps(cases []lifeCase, exported doc.ID) {
	t, ctx := s.t, s.t.Context()
	wantStored := func(when string, want bool) {
		for _, c := range cases {
			if s.isStored(c.file) != want || s.isStored(c.heir) != want {
				t.Errorf("%s, %s: the file is stored: %t, and the invoice: %t", c.name, when, s.isStored(c.file), s.isStored(c.heir))
			}
		}
	}
	if s.sweep(8); s.isStored(exported) {
		t.Error("the exported invoice is still stored")
	}
	wantStored("before the export", true)
	_, err := s.admin.CreateBatch(ctx, doc.Query{}, accounting.BatchRequest{Format: doc.ExportCSV})
	s.check(err)
	var holds []doc.ID
	for i, c := range cases { // a hold on either protects both
		holds = append(holds, []doc.ID{c.file, c.heir}[i%2])
		s.check(s.admin.Hold(ctx, holds[i], "lawsuit"))
	}
	s.sweep(400)
	wantStored("under legal hold", true)
	for _, id := range holds {
		s.check(s.admin.Release(ctx, id))
	}
	s.sweep(400)
	wantStored("after its period", false)
	s.check(s.admin.SetRetention(ctx, doc.Retention{Rules: []doc.RetentionRule{{Type: "*", Days: 7, Erase: true}}}))
	if s.sweep(400); len(s.storedIDs()) > 0 {
		t.Errorf("%v remain after all periods", s.storedIDs())
	}
	folder := &process{data: s.admin.Data}
	s.await("no byte of the pages remains", func() bool { return len(folder.holding(t, "Zinnober")) == 0 })
}

// TestLifeCycle_ErasedEmailLeavesNoText erases only the file with an e-mail, whose invoice stays.
func TestLifeCycle_ErasedEmailLeavesNoText(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	site := nodetest.Start(t, 1)
	member := atMember(t, site, site.Members[0])
	s, folder := &lifeSite{&editSite{controlledSite: member}, member.key("admin", "")}, &process{data: site.Members[0].Data}
	for _, kind := range lifeKinds {
		if !strings.HasPrefix(kind.name, "e-mail") {
			continue
		}
		file, heir, word := kind.build(s, s.newInvoice())
		s.settle(file)
		_, err := s.admin.EraseWithChoice(t.Context(), file, doc.KeepRelated)
		s.check(err)
		s.await(kind.name+": no byte of its text remains", func() bool {
			return len(folder.holding(t, word))+len(folder.holding(t, strings.ToLower(word))) == 0
		})
		if !s.isStored(heir) || strings.Contains(s.must(s.api, "GET", documentPath(heir), ""), word) {
			t.Errorf("%s: its invoice is gone, or still shows the text", kind.name)
		}
	}
	s.checkOutputsAgree("after erasing the e-mails")
}

func TestLifeCycle_Duplicates(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	onLifeSites(t, func(s *lifeSite) {
		v := s.newInvoice()
		original, again := s.settle(s.file(v.page).ID).ID, s.file(v.page, s.notePage()).ID
		s.must(s.api, "POST", documentPath(again)+"/duplicates", `{"answer":"same"}`)
		s.checkOutputsAgree("with a duplicate")
		for id, other := range map[doc.ID]doc.ID{original: again, again: original} {
			preview, err := s.admin.PreviewErasure(s.t.Context(), id)
			if err != nil || len(preview.Duplicates) != 1 || preview.Duplicates[0].ID != other || len(preview.SharesPagesWith) > 0 {
				s.t.Errorf("the preview is %+v, %v; want the duplicate", preview, err)
			}
		}
		if page := s.must(s.api, "POST", "/many/ask", idForm(original)); !strings.Contains(page, string(again)) {
			s.t.Error("the prompt does not offer the duplicate")
		}
		tombstone, err := s.admin.EraseWithChoice(s.t.Context(), original, doc.KeepRelated)
		if err != nil || !slices.Equal(tombstone.RemainingDuplicates, []doc.ID{again}) {
			s.t.Errorf("the erasure names %v, %v; want the duplicate", tombstone.RemainingDuplicates, err)
		}

		mail := s.upload("mail.eml", mailWith("Invoice", pdfOfPages(s.newInvoice().page)))
		for _, id := range []doc.ID{s.settle(mail.Children[0]).ID, mail.ID} { // its part first
			s.must(s.api, "POST", documentPath(id)+"/reject", `{"reason":"not_ours"}`)
		}
	})
}

func TestRetentionPage_ShowsTheEffectBeforeSaving(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	onLifeSites(t, func(s *lifeSite) {
		id := s.settle(s.file(s.newInvoice().page).ID).ID
		s.must(s.api, "POST", "/retention", "type=invoice&years=10")
		for _, c := range []struct {
			path, form string
			want       []string
		}{
			{"/retention", "type=receipt&years=1&days=7&erase=true", []string{`value="receipt" selected`, `value="7"`}},
			{"/retention/country", "country=DE", []string{"1 stored document", `name="country" value="DE"`}},
			{"/retention", "type=invoice&days=7&erase=true", []string{`data-erased-count="1"`, `name="confirmed"`}},
		} {
			_, page := s.send(s.api, "POST", c.path, c.form)
			for _, want := range c.want {
				if !strings.Contains(page, want) {
					s.t.Errorf("%s: the page lacks %s", c.form, want)
				}
			}
			if status, err := s.admin.Retention(s.t.Context()); err != nil || !slices.Equal(status.Rules, []doc.RetentionRule{{Type: "invoice", Years: 10}}) {
				s.t.Fatalf("%s: the rules are %+v, %v; want them unchanged", c.form, status.Rules, err)
			}
		}
		s.must(s.api, "POST", "/retention", "type=invoice&days=7&erase=true&confirmed=true")
		s.check(s.admin.Hold(s.t.Context(), s.settle(s.file(s.newInvoice().page).ID).ID, "lawsuit"))
		page := s.must(s.api, "GET", "/retention/preview?at=2200-01-01", "")
		erased, kept := textBetween(page, "Documents that would be erased", "</section>"), textBetween(page, "would be kept", "</section>")
		if !strings.Contains(erased, "/documents/"+string(id)) || !strings.Contains(kept, "legal hold") || strings.Contains(kept, "/documents/") {
			s.t.Errorf("the preview would erase %q, and keep %q", erased, kept)
		}
		if response := s.must(s.key("auditor", "receipt"), "GET", "/api/v1/retention/preview?at=2200-01-01", ""); !strings.Contains(response, `"count":0`) {
			s.t.Errorf("the preview ignores the access scope: %s", response)
		}
		for _, day := range []string{"2020-01-01", "tomorrow"} {
			if status, _ := s.send(s.api, "GET", "/retention/preview?at="+day, ""); status != http.StatusBadRequest {
				s.t.Errorf("a preview of %s has the status %d", day, status)
			}
		}
	})
}
