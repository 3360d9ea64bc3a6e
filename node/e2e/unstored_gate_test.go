package e2e_test

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
)

// newSiteWithReadInvoice returns a controlled site with one read invoice of the usual supplier.
func newSiteWithReadInvoice(t *testing.T) *controlledSite {
	t.Helper()
	s := newControlledSite(t)
	s.approved("first.pdf", testInvoice{number: "KW-7001"}.pdf())
	return s
}

func TestUnstoredInvoicePassesTheGateOfUploads(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	s := newSiteWithReadInvoice(t)
	stranger := testInvoice{number: "F-1", seller: "Fremdling Bau GmbH", vatID: "DE129273398", iban: germanIBAN(66), net: 500}
	forged := s.upload("forged.pdf", testInvoice{number: "KW-7002", iban: stranger.iban, net: 200}.pdf())
	_, err := s.admin.ResolveBankAccount(t.Context(), forged.ID, doc.AccountResolution{Answer: doc.AccountFraud})
	s.check(err)
	next := testInvoice{number: "KW-7003", net: 300}
	for name, c := range map[string]struct {
		file []byte
		want doc.ReasonCode
	}{
		"known supplier":   {next.pdf(), ""},
		"same file":        {testInvoice{number: "KW-7001"}.pdf(), doc.ReasonDuplicate},
		"changed account":  {testInvoice{number: "KW-7004", iban: germanIBAN(67), net: 400}.pdf(), doc.ReasonNewAccount},
		"fraud":            {stranger.pdf(), doc.ReasonRejectedAccount},
		"blocked supplier": {testInvoice{number: "H-1", seller: secretWord + " Handel AG", vatID: "DE811907980", iban: germanIBAN(2)}.pdf(), doc.ReasonBlockedSupplier},
		"covering e-mail":  {mailWith("Our courier has collected everything", next.pdf()), doc.ReasonUnreadWording},
		"unread wording":   {pdfOfPages(next.page() + "BT /F 11 Tf 72 300 Td (Unser Kurier hat alles beim Pfoertner eingesammelt.) Tj ET\n"), doc.ReasonUnreadWording},
	} {
		got, err := s.admin.ExtractShort(t.Context(), bytes.NewReader(c.file), int64(len(c.file)), "")
		s.check(err)
		isHeld := slices.ContainsFunc(got.ReviewReasons, func(r doc.ReviewReason) bool { return r.Code == c.want })
		isExplained := strings.Contains(strings.Join(got.Warnings, " "), string(c.want))
		if isPayable := c.want == ""; isHeld == isPayable || !isExplained || got.State != "" ||
			(got.Payment.Amount != "") != isPayable || (got.Verdict == doc.VerdictAccepted) != isPayable {
			t.Errorf("%s: %s with %+v, the reasons %v and the warnings %q; want %q", name, got.Verdict, got.Payment, got.ReviewReasons, got.Warnings, c.want)
		}
	}
	if r := s.upload("next.pdf", append(next.pdf(), '\n')); r.State != doc.StateDone {
		t.Errorf("after its extraction, the upload of an invoice waits for %v", r.ReviewReasons)
	}

	// A key that may not read documents learns nothing about them.
	station, err := client.New(s.url, s.key("station", "").key, client.TLS{})
	s.check(err)
	defer station.Close()
	for _, v := range []testInvoice{{number: "KW-7001"}, {number: "KW-7005", net: 600}} {
		got, err := station.ExtractShort(t.Context(), bytes.NewReader(v.pdf()), int64(len(v.pdf())), "")
		s.check(err)
		if got.Verdict != doc.VerdictAccepted || got.Payment.Amount != "" || len(got.ReviewReasons) > 0 || got.Wording != "" {
			t.Errorf("a station gets %+v for %s", got, v.number)
		}
	}
}

func TestContradictingEntryNeedsAnAcknowledgement(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	s := newSiteWithReadInvoice(t)
	own := germanIBAN(90)
	_, err := s.admin.SetCompanies(t.Context(), []doc.Company{{Name: "Brise Kontor GmbH", Country: "DE", Currency: "EUR", Accounts: []string{own}}})
	s.check(err)
	anna := s.person(s.key("admin", ""), "anna", "reviewer", "")
	count := 0
	upload := func(more string) doc.ID {
		count++
		v := testInvoice{number: fmt.Sprint("KW-", 7100+count), date: fmt.Sprintf("%02d.11.2026", count), net: 200}
		return s.upload("invoice.pdf", pdfOfPages(v.page()+more)).ID
	}
	review := func(id doc.ID, body string, wantHeld bool) {
		t.Helper()
		s.must(anna, "POST", "/api/v1/documents/"+string(id)+"/review", `{"approve":true,`+body+`}`)
		if r := s.processed(id); r.HasReason(doc.ReasonContradictedEntry) != wantHeld || wantHeld && r.Payment.Amount != "" {
			t.Errorf("after %s, the invoice is %s with %v and %+v", body, r.State, r.ReviewReasons, r.Payment)
		}
	}
	for _, entry := range []string{
		`"due_total":"200.00"`, `"due_total":"288.00"`, `"prepaid_total":"-5000.00"`, `"currency":"USD"`,
		`"iban":"` + own + `"`, `"iban":"` + germanIBAN(91) + `"`, `"account_number":"20-55-34 70990417"`,
	} {
		review(upload(""), `"fields":{`+entry+`}`, true)
	}

	const acknowledged = `"acknowledge":["contradicted_entry"]`
	id := upload("")
	review(id, `"fields":{"due_total":"523.00"}`, true)
	review(id, `"fields":{"due_total":"524.00"},`+acknowledged, true) // the acknowledgement is about the first entry
	s.must(s.key("admin", ""), "POST", "/api/v1/documents/"+string(id)+"/retry", `{}`)
	if r := s.processed(id); !r.HasReason(doc.ReasonContradictedEntry) {
		t.Errorf("after reprocessing, the invoice is %s with %v", r.State, r.ReviewReasons)
	}
	if page := s.must(anna, "GET", "/review/"+string(id), ""); !strings.Contains(page, `name="acknowledge" value="contradicted_entry"`) {
		t.Errorf("the review screen does not ask:\n%s", visibleText(page))
	}
	if review(id, acknowledged, false); s.processed(id).Payment.Amount != "524.00" {
		t.Errorf("the acknowledged invoice has %+v", s.processed(id).Payment)
	}

	id = upload("")
	review(id, `"fields":{"due_total":"523.00"}`, true)
	review(id, `"fields":{"due_total":"238.00"}`, false)
	review(upload(""), `"fields":{"due_total":"523.00"},`+acknowledged, false)
	review(upload("BT /F 11 Tf 72 300 Td (Wie besprochen genuegen uns 188,00 EUR.) Tj ET\n"), `"fields":{"due_total":"188.00"}`, false)
}

func TestBillsToAChangedAccountAreManualUntilTheChangeIsExported(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	s := newSiteWithReadInvoice(t)
	admin := s.key("admin", "")
	invoice := func(n int) []byte {
		return testInvoice{number: fmt.Sprint("KW-730", n), date: fmt.Sprintf("%02d.11.2026", n), net: 100 * n, iban: germanIBAN(70)}.pdf()
	}
	changed := s.upload("changed.pdf", invoice(2))
	_, err := s.admin.ResolveBankAccount(t.Context(), changed.ID, doc.AccountResolution{Answer: doc.AccountRight, Asked: "Al"})
	s.check(err)
	s.must(admin, "POST", "/api/v1/documents/"+string(changed.ID)+"/review", `{"approve":true}`)
	s.approved("next.pdf", invoice(3))
	download := func(bills string) string {
		return s.must(admin, "GET", "/api/v1/export?template=xero&bills="+bills, "")
	}
	if open, manual := download("open"), download("manual"); strings.Contains(open, "KW-730") || !strings.Contains(manual, "KW-7303") {
		t.Errorf("the open bills are\n%s\nand the manual ones\n%s", open, manual)
	}
	if batch := s.must(admin, "POST", "/api/v1/export/batches", `{"template":"xero"}`); strings.Count(batch, `"reason":"manual"`) != 2 {
		t.Errorf("the batch of open bills is %s", batch)
	}
	s.must(admin, "POST", "/api/v1/export/batches", `{"template":"xero","bills":"manual"}`)
	s.approved("later.pdf", invoice(4))
	if open := download("open"); !strings.Contains(open, "KW-7304") || strings.Contains(open, "KW-7303") {
		t.Errorf("after the change was exported, the open bills are\n%s", open)
	}
}

func TestAccountingFilesKeepThePaymentInstruction(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	s := newSiteWithReadInvoice(t)
	admin := s.key("admin", "")
	const deposit = "BT /F 11 Tf 330 432 Td (Bereits bezahlt) Tj ET\nBT /F 11 Tf 460 432 Td (38,00 EUR) Tj ET\n" +
		"BT /F 11 Tf 330 420 Td (Restbetrag) Tj ET\nBT /F 11 Tf 460 420 Td (200,00 EUR) Tj ET\n"
	if r := s.approved("part.pdf", pdfOfPages(testInvoice{number: "KW-7202", net: 200}.page()+deposit)); r.Payment.Amount != "200.00" {
		t.Fatalf("the part-paid invoice is %s with %+v", r.State, r.Payment)
	}
	other := s.upload("other.pdf", testInvoice{number: "KW-7203", net: 300, iban: germanIBAN(70)}.pdf())
	_, err := s.admin.ResolveBankAccount(t.Context(), other.ID, doc.AccountResolution{Answer: doc.AccountOnce})
	s.check(err)
	s.must(admin, "POST", "/api/v1/documents/"+string(other.ID)+"/review", `{"approve":true}`)
	want := func(query, numbers string) {
		t.Helper()
		file := s.must(admin, "GET", "/api/v1/export?template=xero&"+query, "")
		for _, number := range []string{"KW-7001", "KW-7202", "KW-7203"} {
			if strings.Contains(file, number) != strings.Contains(numbers, number) {
				t.Errorf("the download with %s must have only %q:\n%s", query, numbers, file)
			}
		}
	}
	want("bills=open", "KW-7001")
	want("bills=manual", "KW-7202 KW-7203")

	if batch := s.must(admin, "POST", "/api/v1/export/batches", `{"template":"xero"}`); strings.Count(batch, `"reason":"manual"`) != 2 {
		t.Errorf("the batch of open bills is %s", batch)
	}
	want("bills=open", "")
	want("bills=open&all=true", "KW-7001")
	if page := visibleText(s.must(admin, "GET", "/download?template=xero", "")); !strings.Contains(page, "1 invoice is left out") || !strings.Contains(page, "2 bills have another") {
		t.Errorf("the download page says:\n%s", page)
	}
	if batch := s.must(admin, "POST", "/api/v1/export/batches", `{"template":"xero","bills":"manual"}`); !strings.Contains(batch, "-manual-0002.csv") {
		t.Errorf("the batch of manual bills is %s", batch)
	}
	want("bills=manual", "")
	for _, page := range []string{"/exports/1", "/exports/2", "/exports?format=template:xero&bills=manual"} {
		if text := visibleText(s.must(admin, "GET", page, "")); !strings.Contains(text, "Keep them out of your payment runs") && !strings.Contains(text, "Export bills to pay manually") {
			t.Errorf("%s says:\n%s", page, text)
		}
	}

	const datev = `{"consultant":1001,"client":1,"year":"2026-01-01","expense":"4900","skip":true,"vendors":[{"tax_id":"DE136695976","account":"70001"}]}`
	file := s.must(admin, "POST", "/api/v1/export/datev", datev)
	for row := range strings.Lines(file) {
		if cells := strings.Split(row, ";"); strings.Contains(row, "KW-") && (cells[14] == "1") == strings.Contains(row, "KW-7001") {
			t.Errorf("the payment block is wrong in %.200s", row)
		}
	}
	s.must(admin, "POST", "/api/v1/export/batches", `{"format":"datev","datev":`+datev+`}`)
	if again := s.must(admin, "POST", "/api/v1/export/datev", datev); strings.Count(file, "KW-") != 3 || strings.Contains(again, "KW-") {
		t.Errorf("DATEV has %d invoices before its batch, and %d after it", strings.Count(file, "KW-"), strings.Count(again, "KW-"))
	}
	if all := s.must(admin, "POST", "/api/v1/export/datev?all=true", datev); all != file {
		t.Errorf("with all, the DATEV file is\n%s", all)
	}
}

func TestContradictingEntryReturnsToTheReviewScreen(t *testing.T) {
	t.Parallel()
	c := openReviewScreen(t, "reviewer")
	r := c.site.upload("1.pdf", testInvoice{number: "KW-7301"}.pdf())
	c.open("/documents/", r.ID)
	c.enter("currency", "USD")
	c.approveAnyway()
	c.stored(r.ID, "the entry is questioned", func(r doc.Record) bool { return r.HasReason(doc.ReasonContradictedEntry) })
	c.shows(`[data-finding=currency]`, "The entered value USD contradicts the page")
	c.shot("contradicted-entry")
	c.approveAnyway()
	if r = c.stored(r.ID, "the invoice is done", isDone); r.Result.Payment.Currency != "USD" {
		t.Errorf("the invoice has %+v", r.Result.Payment)
	}
}
