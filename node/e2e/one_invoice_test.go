package e2e_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
)

// nordlicht is the list of suppliers of a site that buys from one.
const nordlicht = "Lieferantennr;Name;USt-IdNr.;IBAN;Telefon;PLZ;Ort\n70001;Nordlicht Bürobedarf GmbH;DE999900016;DE04999900000000004711;+49 40 66969 120;20457;Hamburg\n"

// knowing tells a node who its site is and whom it buys from.
func (p *process) knowing(list string) {
	p.t.Helper()
	p.ask(http.MethodPut, "/api/v1/companies", `{"companies":[{"name":"Brise Kontor GmbH","vat_ids":["DE999907770"],"country":"DE","currency":"EUR"}]}`, http.StatusOK, nil)
	code, body, err := p.call(http.MethodPost, "/api/v1/suppliers/import?name=a.csv", bytes.NewReader([]byte(list)))
	if err != nil || code != http.StatusOK {
		p.t.Fatalf("import the suppliers: %d %s %v", code, body, err)
	}
	var read doc.SupplierImport
	if err := json.Unmarshal(body, &read); err != nil {
		p.t.Fatal(err)
	}
	p.ask(http.MethodPost, "/api/v1/suppliers/import/apply", fmt.Sprintf(`{"digest":%q}`, read.Digest), http.StatusNoContent, nil)
}

// TestOneInvoiceOnManyPapers delivers an invoice as two PDFs, a scan, a photograph and a copy, with a reminder before
// it and a proof of payment: one of them is posted, and a word about each copy settles the rest.
func TestOneInvoiceOnManyPapers(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	p := newProcess(t)
	p.start()
	p.ready()
	p.knowing(nordlicht)
	papers := []string{"reminder.pdf", "photo.jpg", "scan.pdf", "invoice.pdf", "invoice-again.pdf", "copy.pdf", "paid.pdf"}
	ids := map[string]doc.ID{}
	for _, name := range papers {
		content, err := os.ReadFile(filepath.Join("testdata/one-invoice", name))
		if err != nil {
			t.Fatal(err)
		}
		r, ok := p.upload(name, content)
		if !ok {
			t.Fatalf("%s is not acknowledged", name)
		}
		ids[name] = r.ID
	}
	p.settled(len(papers))
	posted := func() (out []string) {
		for _, name := range papers {
			if r := p.record(ids[name]); r.State == doc.StateDone && r.Result.Type == doc.TypeBooked {
				out = append(out, name)
			}
		}
		return out
	}
	first := posted()
	if len(first) != 1 {
		t.Fatalf("posted are %v, want one", first)
	}
	for _, notice := range []string{"reminder.pdf", "paid.pdf"} {
		p.until(notice+" is filed beside its invoice", func() bool {
			r := p.record(ids[notice])
			return r.State == doc.StateDone && r.Result.Type == doc.TypeNotice && slices.ContainsFunc(r.Twins, func(t doc.Duplicate) bool { return t.Answer == doc.TwinBeside })
		})
	}
	for _, name := range papers {
		if r := p.record(ids[name]); r.State == doc.StateReview {
			p.ask(http.MethodPost, "/api/v1/documents/"+string(r.ID)+"/duplicates", fmt.Sprintf(`{"answer":"same","of":%q}`, ids[first[0]]), http.StatusOK, nil)
		}
	}
	for _, name := range papers {
		if r := p.record(ids[name]); !r.State.Settled() || r.State == doc.StateReview {
			t.Errorf("%s is %s", name, r.State)
		}
	}
	if got := posted(); len(got) != 1 {
		t.Errorf("after the answers %v are posted, want one", got)
	}
}

// TestANewSiteSetsItselfUp does what an admin does on the first day: say who the site is, and drop the list of its suppliers on
// the page. RECTO_SCREENSHOTS keeps pictures.
func TestANewSiteSetsItselfUp(t *testing.T) {
	t.Parallel()
	b := openTab(t, patience)
	p := newProcess(t)
	p.start()
	p.ready()
	b.signUp(p, "http://"+p.addr)
	const buyer = `<cac:AccountingCustomerParty><cac:Party><cac:PartyTaxScheme><cbc:CompanyID>DE999907770</cbc:CompanyID><cac:TaxScheme><cbc:ID>VAT</cbc:ID></cac:TaxScheme></cac:PartyTaxScheme>` +
		`<cac:PartyLegalEntity><cbc:RegistrationName>Brise Kontor GmbH</cbc:RegistrationName></cac:PartyLegalEntity></cac:Party></cac:AccountingCustomerParty>`
	sellers := []string{"Papier GmbH", "Anker Werkzeuge KG", "Kranz OHG"}
	for i, seller := range sellers {
		body := strings.NewReplacer("Papier GmbH", seller, "<cac:LegalMonetaryTotal>", buyer+"<cac:LegalMonetaryTotal>").Replace(string(invoiceXML(fmt.Sprint("S-", i))))
		if _, ok := p.upload(fmt.Sprint(i, ".xml"), []byte(body)); !ok {
			t.Fatal("not acknowledged")
		}
	}
	p.settled(len(sellers))
	b.do("say who the site is", browser.Navigate("http://"+p.addr+"/settings/company"), chromedp.Click(chromedp.CSS(`form[action="/suppliers/us"] button.primary`)),
		chromedp.WaitReady(chromedp.CSS(`#us [name=at][value="0"]`)), chromedp.WaitReady(chromedp.CSS(`html[data-started]`)))
	b.shot("site-ours")
	b.do("open the suppliers", browser.Navigate("http://"+p.addr+"/suppliers"), chromedp.WaitReady(chromedp.CSS(`html[data-started]`)))
	eval[bool](b, fmt.Sprintf(`(() => {
		const files = new DataTransfer();
		files.items.add(new File([%q], 'lieferanten.csv'));
		document.body.dispatchEvent(new DragEvent('drop', { dataTransfer: files, bubbles: true, cancelable: true }));
		return true;
	})()`, nordlicht))
	b.do("use the list", chromedp.WaitReady(chromedp.CSS(`form[action="/suppliers/use"] button`)), chromedp.Click(chromedp.CSS(`form[action="/suppliers/use"] button`)), chromedp.WaitReady(chromedp.CSS(`[data-active-list]`)))
	b.shot("site-suppliers")
	var site struct {
		Companies []doc.Company `json:"companies"`
	}
	p.ask(http.MethodGet, "/api/v1/companies", "", http.StatusOK, &site)
	var known doc.SupplierPage
	p.ask(http.MethodGet, "/api/v1/suppliers", "", http.StatusOK, &known)
	listed := slices.DeleteFunc(slices.Clone(known.Suppliers), func(s doc.SupplierSummary) bool { return s.Learned })
	if len(site.Companies) != 1 || site.Companies[0].Name != "Brise Kontor GmbH" || len(listed) != 1 || listed[0].Number != "70001" || len(p.all()) != len(sellers) {
		t.Errorf("the site is %+v and knows %+v; %d documents", site.Companies, known.Suppliers, len(p.all()))
	}
}
