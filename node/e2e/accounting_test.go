package e2e_test

import (
	"bytes"
	"context"
	"encoding/csv"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/e2e/nodetest"
)

// accountingNode is a single node with helpers for the files of an accounts department.
type accountingNode struct {
	*rights
	site   *nodetest.Site
	member *nodetest.Member
	admin  string // API key
}

func startAccountingNode(t *testing.T) accountingNode {
	t.Helper()
	s := nodetest.Start(t, 1)
	access, err := node.LocalAccess(s.Members[0].Data)
	if err != nil {
		t.Fatal(err)
	}
	return accountingNode{&rights{t: t, url: access.URL, http: &http.Client{Timeout: patience}}, s, s.Members[0], access.Key}
}

// fixture returns a file of the reader's accounting fixtures.
func (n accountingNode) fixture(name string) []byte {
	n.t.Helper()
	file, err := os.ReadFile("../reader/testdata/accounting/" + name)
	if err != nil {
		n.t.Fatal(err)
	}
	return file
}

// process submits a file and returns its record once it is processed.
func (n accountingNode) process(name string, file []byte) doc.Record {
	n.t.Helper()
	receipt, err := n.member.Submit(n.t.Context(), name, bytes.NewReader(file), int64(len(file)), client.SubmitOptions{})
	if err != nil {
		n.t.Fatal(err)
	}
	return n.await(receipt.ID, 0)
}

// await returns the first processed revision of a document after the given one.
func (n accountingNode) await(id doc.ID, after uint64) (r doc.Record) {
	n.t.Helper()
	n.site.Until("the document is processed", func(ctx context.Context) bool {
		var err error
		r, err = n.member.Get(ctx, id)
		return err == nil && r.State.Settled() && r.Revision > after
	})
	return r
}

// scopedKey returns a reader's API key that sees only one document type.
func (n accountingNode) scopedKey(documentType string) string {
	n.t.Helper()
	k, err := n.member.NewKey(n.t.Context(), client.KeyRequest{Name: documentType, Role: "reader", Sees: accessscope.Scope{Types: []string{documentType}}})
	if err != nil {
		n.t.Fatal(err)
	}
	return k.Secret
}

// uploadForm submits a form with one file and returns the page in the response.
func (n accountingNode) uploadForm(path, name, content string) string {
	n.t.Helper()
	body := fmt.Sprintf("--b\r\nContent-Disposition: form-data; name=file; filename=%q\r\n\r\n%s\r\n--b--\r\n", name, content)
	req, err := http.NewRequestWithContext(n.t.Context(), http.MethodPost, n.url+path, strings.NewReader(body))
	if err != nil {
		n.t.Fatal(err)
	}
	req.Header.Set("Authorization", "Bearer "+n.admin)
	req.Header.Set("Content-Type", "multipart/form-data; boundary=b")
	res, err := n.http.Do(req)
	if err != nil {
		n.t.Fatal(err)
	}
	defer func() { _ = res.Body.Close() }()
	page, err := io.ReadAll(res.Body)
	if err != nil {
		n.t.Fatal(err)
	}
	return string(page)
}

// TestFilesToBookings follows files from their upload to the DATEV export.
func TestFilesToBookings(t *testing.T) {
	t.Parallel()
	n := startAccountingNode(t)
	nodetest.SwitchPaymentsOn(t, n.member)
	companies := []doc.Company{{Name: "Hafenbau Nord AG", VAT: []string{"DE999900016"}, Country: "DE"}, {Name: "Hafenbau Süd GmbH", VAT: []string{"DE999121210"}}}
	if _, err := n.member.SetCompanies(t.Context(), companies); err != nil {
		t.Fatal(err)
	}
	for _, name := range strings.Fields(`ordinary.xml refund-81.xml refund-503.xml refund-381.xml storno.pdf korrektur.pdf replaced-1.xml replaced-2.xml
		deposit-1.xml deposit-2-final.xml proforma-325.xml for-a-stranger.xml for-the-sister.xml reverse-charge.xml intra-community.xml foreign-19.xml
		statement-no-year.pdf`) {
		nodetest.ApproveFirstInvoice(t, n.member, n.process(name, n.fixture(name)))
	}
	settings := doc.Datev{Company: companies[0].Name}
	if err := json.Unmarshal(n.fixture("accounts.json"), &settings); err != nil {
		t.Fatal(err)
	}
	body, err := n.member.Datev(t.Context(), doc.Export{Query: doc.Query{State: doc.StateDone}}, settings)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = body.Close() }()
	table := csv.NewReader(body)
	table.Comma, table.FieldsPerRecord = ';', -1
	rows, err := table.ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, row := range rows[2:] {
		got = append(got, row[0]+" "+row[1])
	}
	// The corrections on paper and the deposit may instead wait for review or be left out.
	got = slices.DeleteFunc(got, func(b string) bool { return slices.Contains([]string{"7485,10 S", "7497,00 S", "1190,00 H"}, b) })
	slices.Sort(got)
	if want := []string{"7437,50 H", "7449,40 S", "7461,30 S", "7473,20 S", "7520,80 H"}; !slices.Equal(got, want) {
		t.Errorf("bookings = %q, want %q", got, want)
	}
}

func TestEmbeddedAttachments(t *testing.T) {
	t.Parallel()
	n := startAccountingNode(t)
	r := n.process("invoice.xml", n.fixture("with-enclosure.xml"))
	path := "/api/v1/documents/" + string(r.ID)
	if page := n.send(n.admin, "GET", "/documents/"+string(r.ID), "", http.StatusOK); !strings.Contains(page, path+"/attachments/1") || !strings.Contains(page, "Stundennachweis.pdf") {
		t.Error("the document's page does not offer the attachment")
	}
	body, err := n.member.Attachment(t.Context(), r.ID, 1)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = body.Close() }()
	if file, err := io.ReadAll(body); err != nil || !bytes.HasPrefix(file, []byte("%PDF-")) || int64(len(file)) != r.Result.Attachments[0].Size {
		t.Errorf("the attachment has %d bytes: %v", len(file), err)
	}
	n.send(n.admin, "GET", path+"/attachments/2", "", http.StatusNotFound)
	n.send(n.scopedKey("invoice"), "GET", path+"/attachments/1", "", http.StatusOK)
	n.send(n.scopedKey("contract"), "GET", path+"/attachments/1", "", http.StatusNotFound)
	if _, err := n.member.EraseWithChoice(t.Context(), r.ID, doc.KeepRelated); err != nil {
		t.Fatal(err)
	}
	n.send(n.admin, "GET", path+"/attachments/1", "", http.StatusNotFound)
}

// TestEmailWithALot sends an e-mail with a lot of two invoices and a further invoice.
func TestEmailWithALot(t *testing.T) {
	t.Parallel()
	n := startAccountingNode(t)
	single := string(n.fixture("national-fatturapa.xml"))
	body := regexp.MustCompile(`(?s)<FatturaElettronicaBody>.*</FatturaElettronicaBody>`).FindString(single)
	lot := strings.Replace(single, body, body+strings.Replace(body, "41/PA", "42/PA", 1), 1)
	const part = "--b\r\nContent-Type: application/xml\r\nContent-Disposition: attachment; filename=%q\r\n\r\n%s\r\n"
	mail := n.process("mail.eml", fmt.Appendf(nil, "From: a@example.com\r\nTo: b@example.com\r\nSubject: Fatture\r\nMIME-Version: 1.0\r\n"+
		"Content-Type: multipart/mixed; boundary=b\r\n\r\n"+part+part+"--b--\r\n", "lot.xml", lot, "other.xml", n.fixture("ordinary.xml")))
	if len(mail.Children) != 2 {
		t.Fatalf("the e-mail has %d parts, want 2", len(mail.Children))
	}
	container := n.await(mail.Children[0], 0)
	var numbers []string
	for _, id := range container.Children {
		numbers = append(numbers, n.await(id, 0).Result.Facts().Number)
	}
	if !slices.Equal(numbers, []string{"41/PA", "42/PA"}) || container.State != doc.StateDone {
		t.Fatalf("the lot is %s, with the invoices %q", container.State, numbers)
	}
	for _, before := range []doc.Record{mail, container} {
		queued, err := n.member.Retry(t.Context(), before.ID, "", "")
		if err != nil {
			t.Fatal(err)
		}
		if after := n.await(before.ID, queued.Revision); !slices.Equal(after.Children, before.Children) {
			t.Errorf("reprocessing %s changed its parts from %q to %q", before.Name, before.Children, after.Children)
		}
	}
	key := n.scopedKey("invoice")
	n.send(key, "GET", "/api/v1/documents/"+string(container.Children[1])+"/original", "", http.StatusOK)
	n.send(key, "GET", "/api/v1/documents/"+string(mail.ID)+"/original", "", http.StatusNotFound)
}

func TestChoosingColumnsOfASupplierList(t *testing.T) {
	t.Parallel()
	n := startAccountingNode(t)
	const list = "Nr;Lieferantennummer;Name\n17;70001;Anker KG\n"
	preview, err := n.member.ImportSuppliersWithColumns(t.Context(), "list.csv", strings.NewReader(list), int64(len(list)), doc.ColumnSelection{Number: "Nr"})
	if err != nil || preview.First[0].Number != "17" || !preview.Choices[0].Chosen {
		t.Fatalf("got %+v, %v", preview, err)
	}
	page := n.uploadForm("/suppliers/import", "list.csv", list)
	chooser := regexp.MustCompile(`/suppliers/import\?digest=\w+`).FindString(page)
	if chooser == "" || strings.Contains(page, `<button class="button primary">Import 1 supplier`) {
		t.Fatal("the preview does not ask for the column before the list can be used")
	}
	page = n.send(n.admin, "POST", chooser, "name=list.csv&number_column=1", http.StatusOK)
	digest := regexp.MustCompile(`name="digest" value="(\w+)"`).FindStringSubmatch(page)
	if digest == nil || !strings.Contains(page, `<button class="button primary">Import 1 supplier`) {
		t.Fatal("the list cannot be used after the choice")
	}
	if err := n.member.ActivateSupplierList(t.Context(), digest[1], "list.csv"); err != nil {
		t.Fatal(err)
	}
	if got, err := n.member.Suppliers(t.Context(), "", ""); err != nil || len(got.Suppliers) != 1 || got.Suppliers[0].Number != "17" {
		t.Errorf("got %+v, %v", got.Suppliers, err)
	}
	n.send(n.admin, "POST", "/suppliers/import?digest="+digest[1], "number_column=2", http.StatusNotFound) // the file is deleted
}
