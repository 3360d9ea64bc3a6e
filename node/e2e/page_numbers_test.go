package e2e_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest"
	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/reader"
)

// numberedDocument is a document that prints "Page 1 of 3" on its pages, with three rows on each page of items.
type numberedDocument struct {
	title     string // "Invoice", "Delivery note", "Purchase order" or any other
	number    int
	itemPages int
	closing   string // the text of one more page, or ""
	issuer    string // "" for the usual one
}

// pdf returns a file with the pages that have the given numbers.
func (d numberedDocument) pdf(numbers ...int) []byte { return pdfOfPages(d.pages(numbers...)...) }

// pages returns the content streams of the pages that have the given numbers.
func (d numberedDocument) pages(numbers ...int) []string {
	count, issuer := d.itemPages, "Bei Spiel GmbH;Weg 1, 24103 Kiel;VAT ID: DE129273398;IBAN: "+germanIBAN(7)
	if d.closing != "" {
		count++
	}
	if d.issuer != "" {
		issuer = d.issuer + ";Damm 9, 28195 Bremen;VAT ID: DE811128135;IBAN: " + germanIBAN(8)
	}
	var pages []string
	for _, n := range numbers {
		lines := strings.Split(issuer, ";")
		if n == 1 {
			lines = append(lines, "", "Bill to: Brise Kontor GmbH", "Kai 2, 20457 Hamburg", "", d.title)
		}
		lines = append(lines, fmt.Sprintf("%s number:|NR-41%03d", d.title, d.number), fmt.Sprintf("%s date:|2026-11-%02d", d.title, 13+d.number%15), "")
		var content strings.Builder
		for i, line := range append(lines, d.body(n)...) {
			for k, cell := range strings.Split(line, "|") {
				fmt.Fprintf(&content, "BT /F 10 Tf %d %d Td (%s) Tj ET\n", 60+130*k, 800-16*i, cell)
			}
		}
		pages = append(pages, content.String()+fmt.Sprintf("BT /F 9 Tf 480 50 Td (Page %d of %d) Tj ET\n", n, count))
	}
	return pages
}

func (d numberedDocument) body(page int) []string {
	if page > d.itemPages {
		return []string{d.closing}
	}
	price := func(row int) int { return 100 * (d.number + 3*row + 1) }
	lines, net := []string{"Description|Quantity|Unit price|Amount"}, 0
	for row := range 3 * page {
		if net += price(row); row >= 3*(page-1) {
			name := []string{"Brass", "Steel", "Copper"}[row/3] + []string{" hinge", " bolt", " pulley"}[row%3]
			lines = append(lines, fmt.Sprintf("%s|1|%d.00 EUR|%[2]d.00 EUR", name, price(row)))
		}
	}
	if page == d.itemPages && d.title != "Delivery note" {
		total := func(label string, percent int) string { return fmt.Sprintf("||%s|%d.00 EUR", label, net*percent/100) }
		lines = append(lines, "", total("Net total", 100), total("VAT 19%", 19), total("Total", 119))
	}
	return lines
}

const termsOfBusiness = "Goods remain our property until they are paid."

// pageHolds returns the texts of the holds of r that the page numbers have raised.
func pageHolds(r *doc.Result) string {
	var texts []string
	for _, h := range r.Holds {
		if slices.Contains([]doc.WarningCode{doc.WarnPagesMissing, doc.WarnPageRepeated, doc.WarnPagesOutOfOrder}, h.Warning) {
			texts = append(texts, h.Text)
		}
	}
	return strings.Join(texts, "; ")
}

// feederMishaps lists files, and the hold that each must get.
var feederMishaps = map[string]struct {
	file []byte
	want string
}{
	"complete": {numberedDocument{title: "Delivery note", number: 1, itemPages: 3}.pdf(1, 2, 3), ""},
	"debit on the unscanned back": {
		numberedDocument{title: "Invoice", number: 2, itemPages: 1, closing: "The amount will be collected by direct debit."}.pdf(1),
		"pages are missing: scan page 2 of 2 again",
	},
	"invoice without its middle":  {numberedDocument{title: "Invoice", number: 3, itemPages: 3}.pdf(1, 3), "pages are missing: scan page 2 of 3 again"},
	"order without its middle":    {numberedDocument{title: "Purchase order", number: 4, itemPages: 3}.pdf(1, 3), "pages are missing: scan page 2 of 3 again"},
	"delivery without its middle": {numberedDocument{title: "Delivery note", number: 5, itemPages: 3}.pdf(1, 3), "pages are missing: scan page 2 of 3 again"},
	"delivery without its end":    {numberedDocument{title: "Delivery note", number: 6, itemPages: 3}.pdf(1), "pages are missing: scan page 2-3 of 3 again"},
	"delivery with a page twice": {
		numberedDocument{title: "Delivery note", number: 7, itemPages: 3}.pdf(1, 2, 2, 3),
		"page 3 repeats the page with the number 2: drop one of the two",
	},
	"delivery with swapped pages": {
		numberedDocument{title: "Delivery note", number: 8, itemPages: 3}.pdf(1, 3, 2),
		"the pages are out of order, because page 2 has the number 3: put them in order",
	},
}

func TestPageNumbers_HoldAFeedersMishaps(t *testing.T) {
	t.Parallel()
	s := newSiteWithoutPayments(t)
	for name, c := range feederMishaps {
		r := s.upload(name+".pdf", c.file)
		if got := pageHolds(r.Result); got != c.want || c.want != "" && r.State != doc.StateReview {
			t.Errorf("%s is %s with the holds %q, want %q", name, r.State, got, c.want)
		}
		if first := r.Result.EntryOfPage(1); first.Printed != 1 || first.Of < 2 {
			t.Errorf("%s: the account of page 1 is %+v", name, first)
		}
	}
}

func TestPageNumbers_HoldAPartOfABatch(t *testing.T) {
	t.Parallel()
	s := &editSite{controlledSite: newSiteWithoutPayments(t)}
	note := func(number int, pages ...int) []string {
		return numberedDocument{title: "Delivery note", number: number, itemPages: 3}.pages(pages...)
	}
	sheet := []string{printed(t, "")}
	parts := s.made(s.upload("stack.pdf", batchPDF(slices.Concat(note(1, 1, 2, 3), sheet, note(2, 1, 3), sheet, note(3, 1, 2, 3))...)), nil)
	if len(parts) != 3 {
		t.Fatalf("the batch has %d parts", len(parts))
	}
	for i, want := range []string{"", "pages are missing: scan page 2 of 3 again", ""} {
		if got := pageHolds(parts[i].Result); got != want || want != "" && parts[i].State != doc.StateReview {
			t.Errorf("part %d is %s with the holds %q, want %q", i+1, parts[i].State, got, want)
		}
	}
}

// withInvoiceXML returns file, which pdfOfPages has made, with an incremental update that embeds xml.
func withInvoiceXML(file []byte, xml string) []byte {
	previous := bytes.LastIndex(file, []byte("\nxref\n")) + 1
	xref := ""
	for _, o := range []struct {
		number int
		body   string
	}{
		{1, "<</Type /Catalog /Pages 2 0 R /Names <</EmbeddedFiles <</Names [(factur-x.xml) 98 0 R]>>>> /AF [98 0 R]>>"},
		{98, "<</Type /Filespec /F (factur-x.xml) /UF (factur-x.xml) /AFRelationship /Data /EF <</F 99 0 R>>>>"},
		{99, fmt.Sprintf("<</Type /EmbeddedFile /Subtype /text#2Fxml /Length %d>>\nstream\n%s\nendstream", len(xml), xml)},
	} {
		xref += fmt.Sprintf("%d 1\n%010d 00000 n \n", o.number, len(file))
		file = fmt.Appendf(file, "%d 0 obj\n%s\nendobj\n", o.number, o.body)
	}
	return fmt.Appendf(file, "xref\n%strailer\n<</Size 100 /Root 1 0 R /Prev %d>>\nstartxref\n%d\n%%%%EOF\n", xref, previous, len(file))
}

func TestPageNumbers_DoNotHoldAnEInvoice(t *testing.T) {
	t.Parallel()
	const xml = `<CrossIndustryInvoice xmlns="urn:un:unece:uncefact:data:standard:CrossIndustryInvoice:100">
<ExchangedDocument><ID>NR-41003</ID><TypeCode>380</TypeCode>
<IssueDateTime><DateTimeString format="102">20261116</DateTimeString></IssueDateTime></ExchangedDocument>
<SupplyChainTradeTransaction><ApplicableHeaderTradeAgreement><SellerTradeParty><Name>Bei Spiel GmbH</Name></SellerTradeParty>
</ApplicableHeaderTradeAgreement><ApplicableHeaderTradeSettlement><InvoiceCurrencyCode>EUR</InvoiceCurrencyCode>
<SpecifiedTradeSettlementHeaderMonetarySummation><TaxBasisTotalAmount>14400.00</TaxBasisTotalAmount>
<TaxTotalAmount currencyID="EUR">2736.00</TaxTotalAmount><GrandTotalAmount>17136.00</GrandTotalAmount>
</SpecifiedTradeSettlementHeaderMonetarySummation></ApplicableHeaderTradeSettlement></SupplyChainTradeTransaction></CrossIndustryInvoice>`
	s := newSiteWithoutPayments(t)
	r := s.upload("hybrid.pdf", withInvoiceXML(slices.Clone(feederMishaps["invoice without its middle"].file), xml))
	isFromXML := slices.ContainsFunc(r.Result.Fields, func(f doc.Field) bool { return f.Source == doc.FromXML })
	if !isFromXML || pageHolds(r.Result) != "" || r.Result.HasWarning(doc.WarnPagesMissing) {
		t.Errorf("read from XML: %v, with %s", isFromXML, describeHolds(r))
	}
	if got := r.Result.EntryOfPage(2); got.Printed != 3 || got.Of != 3 {
		t.Errorf("the account of page 2 is %+v", got)
	}
}

func TestPageNumbers_HoldAFeedersMishapsInScans(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	files, err := reader.Open(reader.Config{})
	if err != nil {
		t.Fatal(err)
	}
	defer files.Close()
	for name, c := range feederMishaps {
		path := filepath.Join(t.TempDir(), "scan.pdf")
		if err := os.WriteFile(path, c.file, 0o600); err != nil {
			t.Fatal(err)
		}
		in := extract.Input{PictureOnly: true, Question: extract.Question{Types: types.Shipped()}}
		got := files.File(t.Context(), in, path, reader.FileOptions{})[0]
		if got.Error != nil || pageHolds(got.Result) != c.want {
			t.Errorf("%s: got %+v, %v; want %q", name, got.Result, got.Error, c.want)
		}
	}
}

func TestPageNumbers_EveryOutputReportsTheHold(t *testing.T) {
	t.Parallel()
	const message = "scan page 2 of 3 again"
	s, file := newSiteWithoutPayments(t), feederMishaps["delivery without its middle"].file
	station, err := s.admin.NewKey(t.Context(), client.KeyRequest{Name: "Copier", Role: "station"})
	s.check(err)
	scanner := newActor("Copier", "station", "")
	scanner.key = station.Secret
	request, err := http.NewRequestWithContext(t.Context(), http.MethodPut, s.url+"/api/v1/documents/scan.pdf", bytes.NewReader(file))
	s.check(err)
	request.Header.Set("Authorization", "Bearer "+station.Secret)
	response, err := scanner.http.Do(request)
	s.check(err)
	if s.check(response.Body.Close()); response.StatusCode != http.StatusAccepted {
		t.Fatalf("the station's upload has the status %s", response.Status)
	}
	r, anna := s.upload("scan.pdf", file), s.person(s.key("admin", ""), "anna", "admin", "")

	exported, err := s.admin.Export(t.Context(), doc.Export{Format: "jsonl", Query: doc.Query{State: doc.StateReview}})
	s.check(err)
	defer exported.Close()
	lines, err := io.ReadAll(exported)
	s.check(err)
	for output, c := range map[string]struct{ text, marker string }{
		"station": {s.must(anna, "GET", "/station", ""), `data-paper="again"`},
		"review":  {s.must(anna, "GET", "/review/"+string(r.ID), ""), `href="/review/` + string(r.ID) + `/pages" data-edit-pages`},
		"result":  {s.must(anna, "GET", "/api/v1/documents/"+string(r.ID)+"?view=short", ""), `"verdict":"incomplete"`},
		"export":  {string(lines), `"verdict":"incomplete"`},
	} {
		text := strings.NewReplacer("\u2068", "", "\u2069", "").Replace(c.text)
		if !strings.Contains(text, message) || !strings.Contains(text, c.marker) || strings.Contains(text, `name="last_page_not_needed"`) {
			t.Errorf("the %s lacks %q or %q, or offers to dismiss the hold: %.1500s", output, message, c.marker, text)
		}
	}
	schema := []byte(`{"properties": {"delivery_note_number": {"type": "string"}}}`)
	strict, err := s.admin.ExtractStrict(t.Context(), bytes.NewReader(file), int64(len(file)), schema)
	if !errors.Is(err, client.ErrDoubtful) || strict.Complete || !strings.Contains(fmt.Sprint(strict.Problems), message) {
		t.Errorf("a strict extraction returns %+v, %v", strict, err)
	}
	if r, err = s.admin.Review(t.Context(), r.ID, doc.Correction{Type: "invoice"}); err != nil || pageHolds(r.Result) != "pages are missing: "+message {
		t.Errorf("after a change of type: %+v, %v", r.Result, err)
	}
	if _, err := s.admin.Review(t.Context(), r.ID, doc.Correction{Approve: true, LastPageNotNeeded: true}); doc.CodeOf(err) != doc.Invalid {
		t.Errorf("dismissing a page in the middle returns %v", err)
	}
}

func TestLastPageNotNeeded_InTheBrowser(t *testing.T) {
	t.Parallel()
	b, s := openTab(t, patience), newSiteWithoutPayments(t)
	front := func(n int) doc.Record {
		return s.upload(fmt.Sprint(n, ".pdf"), numberedDocument{title: "Invoice", number: n, itemPages: 1, closing: termsOfBusiness}.pdf(1))
	}
	first := front(1)
	s.person(s.key("admin", ""), "anna", "reviewer", "")
	b.do("sign in", browser.Navigate(s.url+"/login"), chromedp.SendKeys(chromedp.CSS(`[name=name]`), "anna"),
		chromedp.SendKeys(chromedp.CSS(`[name=password]`), testPassword+"\r"), chromedp.WaitReady(chromedp.CSS(`body[data-events]`)))
	b.do("tick the box", browser.Navigate(s.url+"/review/"+string(first.ID)), chromedp.WaitReady(chromedp.CSS(`[data-approve]`)),
		chromedp.Click(chromedp.CSS(`[name=last_page_not_needed]`)))
	b.shot("last-page")
	b.until(s, "the approval is sent", `(() => {
		const desk = document.querySelector('[data-desk]');
		desk?.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', ctrlKey: true, bubbles: true }));
		return !desk || 'decidedNow' in desk.dataset;
	})()`)
	// The page opens the inbox by itself, which would replace a page that the test has opened meanwhile.
	b.do("the review ends", chromedp.WaitVisible(chromedp.CSS(`[data-queue]`)))
	s.await("the approval is stored", func() bool { return s.processed(first.ID).IsApproved() })
	s.await("the audit log has the statement", func() bool {
		events, _, _ := s.admin.AuditEvents(t.Context(), map[string][]string{"action": {"document.review"}})
		return slices.ContainsFunc(events, func(e doc.AuditEvent) bool { return strings.Contains(e.Detail, "last_page_not_needed") })
	})
	later := front(2)
	if later.State != doc.StateDone || len(later.Result.DismissedHolds) != 1 {
		t.Fatalf("the later invoice is %s with %s", later.State, describeHolds(later))
	}
	b.do("see the notice", browser.Navigate(s.url+"/documents/"+string(later.ID)), chromedp.WaitVisible(chromedp.CSS(`[data-optional-page]`)))
	s.must(s.key("admin", ""), "POST", "/api/v1/documents/"+string(first.ID)+"/undo", `{}`)
	for _, r := range []doc.Record{s.processed(later.ID), front(3)} {
		if _, isOffered := r.Result.LastPageHold(); r.State != doc.StateReview || !isOffered {
			t.Errorf("after the undo, %s is %s with %s", r.Name, r.State, describeHolds(r))
		}
	}
}

func TestLastPageNotNeeded_OnThreeNodes(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	site := nodetest.Start(t, 3)
	nodes, serial := site.Running(), 0
	schema := `{"title": "Service report", "properties": {"service_report_number": {"type": "string"}}}`
	if err := nodes[0].ImportSchema(t.Context(), "service_report", []byte(schema)); err != nil {
		t.Fatal(err)
	}
	for title, typeName := range map[string]string{"Invoice": "invoice", "Service report": "service_report"} {
		usual := numberedDocument{title: title, itemPages: 1, closing: termsOfBusiness}
		send := func(m *nodetest.Member, d numberedDocument, pages ...int) doc.Record {
			t.Helper()
			serial++
			d.number = serial
			r, err := m.Process(t.Context(), fmt.Sprint(serial, ".pdf"), d.pdf(pages...), client.SubmitOptions{Type: typeName})
			if err != nil {
				t.Fatal(err)
			}
			return r
		}
		approve := func(r doc.Record, notNeeded bool) {
			t.Helper()
			if _, err := nodes[0].Review(t.Context(), r.ID, doc.Correction{Approve: true, LastPageNotNeeded: notNeeded}); err != nil {
				t.Fatal(err)
			}
		}
		// awaitAll waits until the extraction on each node holds a front, or does not.
		awaitAll := func(what string, isHeld bool) {
			t.Helper()
			for _, m := range nodes {
				site.Until(typeName+": "+what, func(ctx context.Context) bool {
					file := usual.pdf(1)
					got, err := m.ExtractAs(ctx, bytes.NewReader(file), int64(len(file)), typeName)
					return err == nil && strings.Contains(fmt.Sprint(got), "pages are missing") == isHeld
				})
			}
		}
		approve(send(nodes[0], usual, 1), false)
		source := send(nodes[0], usual, 1)
		if pageHolds(source.Result) == "" {
			t.Fatalf("%s: a plain approval has dismissed the hold", typeName)
		}
		approve(source, true)
		for range 9 { // more than a layout's template holds
			approve(send(nodes[0], usual, 1, 2), false)
		}
		nodes[2].Stop()
		nodes[2].Start()
		site.Settle()
		awaitAll("the statement applies", false)
		if r := send(nodes[2], usual, 1); pageHolds(r.Result) != "" || len(r.Result.DismissedHolds) != 1 {
			t.Errorf("%s: a later front has %s, and the dismissed holds %v", typeName, describeHolds(r), r.Result.DismissedHolds)
		}
		longer, foreign := usual, usual
		longer.itemPages, foreign.issuer = 2, "Nordlicht Handel AG"
		for name, r := range map[string]doc.Record{
			"another count": send(nodes[1], longer, 1, 2), "another issuer": send(nodes[1], foreign, 1), "the first page": send(nodes[1], usual, 2),
		} {
			if pageHolds(r.Result) == "" {
				t.Errorf("%s: the statement covers %s", typeName, name)
			}
		}
		if _, err := nodes[1].EraseWithChoice(t.Context(), source.ID, doc.KeepRelated); err != nil {
			t.Fatal(err)
		}
		awaitAll("the erasure ends the statement", true)
	}
}
