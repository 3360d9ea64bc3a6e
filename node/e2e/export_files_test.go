package e2e_test

import (
	"archive/zip"
	"bytes"
	"context"
	"encoding/json"
	"io"
	"maps"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	cdpbrowser "github.com/chromedp/cdproto/browser"
	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node"
	"github.com/recto-edge/recto/node/api/openapi/openapitest"
	"github.com/recto-edge/recto/node/connect/bucket"
	"github.com/recto-edge/recto/node/connect/bucket/buckettest"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest"
	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
	"github.com/recto-edge/recto/node/e2e/nodetest/deadline"
)

const omissionsFile = "_NOT-EXPORTED.txt"

// connectAsAdmin returns the running member i of site, with an admin's key.
func connectAsAdmin(t *testing.T, site *nodetest.Site, i int) scopedSite {
	t.Helper()
	access, err := node.LocalAccess(site.Members[i].Data)
	if err != nil {
		t.Fatal(err)
	}
	return scopedSite{&rights{t: t, url: access.URL, http: &http.Client{Timeout: patience}}, site, site.Members[i], access.Key}
}

// unzipFiles returns the content of each file in a ZIP archive, by name.
func unzipFiles(t *testing.T, archive string) map[string]string {
	t.Helper()
	z, err := zip.NewReader(strings.NewReader(archive), int64(len(archive)))
	if err != nil {
		t.Fatal(err)
	}
	all := map[string]string{}
	for _, f := range z.File {
		r, err := f.Open()
		if err != nil {
			t.Fatal(err)
		}
		content, err := io.ReadAll(r)
		if err != nil {
			t.Fatal(err)
		}
		all[f.Name] = string(content)
	}
	return all
}

func wantFileNames(t *testing.T, got map[string]string, want ...string) {
	t.Helper()
	if names := slices.Sorted(maps.Keys(got)); !slices.Equal(names, want) {
		t.Fatalf("the files are %q, want %q; report: %s", names, want, got[omissionsFile])
	}
}

func scannedReceipt(t *testing.T) []byte {
	t.Helper()
	content, err := os.ReadFile("../../ui/testdata/receipt-1.jpg")
	if err != nil {
		t.Fatal(err)
	}
	return content
}

func invoiceAndContract(t *testing.T) []byte {
	t.Helper()
	return batchPDF(shopInvoice("RE-1", "119.00"), printed(t, "contract"), typed("Agreement", "between two parties"))
}

func TestExportFiles(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	site := nodetest.Start(t, 1)
	openapitest.ValidateResponses(t, site.Members[0].Node())
	s := connectAsAdmin(t, site, 0)
	batch, scan := s.submit("payroll.pdf", invoiceAndContract(t)), s.submit("scan.jpg", scannedReceipt(t))
	broken := s.submit("broken.pdf", []byte("%PDF-1.7 broken"))
	get := func(key string, id doc.ID, format string, status int) string {
		t.Helper()
		return s.send(key, "GET", documentPath(id)+"/file?format="+format, "", status)
	}
	export := func(key, query string) map[string]string {
		t.Helper()
		return unzipFiles(t, s.send(key, "GET", "/api/v1/export/files?"+query, "", http.StatusOK))
	}

	pdf := get(s.admin, scan.ID, "pdf", http.StatusOK)
	if !strings.Contains(pdf, "pdfaid") || !strings.Contains(strings.ToLower(get(s.admin, scan.ID, "text", http.StatusOK)), "trittwerk") {
		t.Error("the scan is no PDF/A, or its text lacks the shop")
	}
	get(s.admin, broken.ID, "pdf", http.StatusConflict)
	get(s.admin, scan.ID, "docx", http.StatusBadRequest)
	get(s.key("station"), scan.ID, "pdf", http.StatusForbidden)
	s.send(s.admin, "GET", "/api/v1/export/files?name="+url.QueryEscape("{suplier}"), "", http.StatusBadRequest)

	all := export(s.admin, "name="+url.QueryEscape("{type}/{file}"))
	wantFileNames(t, all, omissionsFile, "contract/payroll, page 3.pdf", "invoice/payroll, page 1.pdf", scan.Kind()+"/scan.pdf")
	if report := all[omissionsFile]; !strings.HasPrefix(report, string(broken.ID)+"\tbroken.pdf\t") || strings.Count(report, "\n") != 1 {
		t.Errorf("the report is %q", report)
	}
	if all[scan.Kind()+"/scan.pdf"] != pdf {
		t.Error("the export and the download differ")
	}

	limited := s.key("reader", "contract")
	get(limited, batch.ID, "text", http.StatusNotFound)
	get(limited, batch.Children[0], "text", http.StatusNotFound)
	visible := export(limited, "format=text&name="+url.QueryEscape("{file}"))
	wantFileNames(t, visible, "batch, page 3.txt")
	if text := visible["batch, page 3.txt"]; !strings.Contains(text, "between two parties") || strings.Contains(text, "RE-1") {
		t.Errorf("the part's text is %q", text)
	}
	site.Until("the audit log has the exported document", func(ctx context.Context) bool {
		events, _, _ := s.member.AuditEvents(ctx, url.Values{"document": {string(batch.Children[1])}})
		return slices.ContainsFunc(events, func(e doc.AuditEvent) bool { return e.Action == "document.download" && e.Detail == "text" })
	})

	s.member.Stop()
	if err := os.Remove(filepath.Join(s.member.Data, "cache.db")); err != nil {
		t.Fatal(err)
	}
	s.member.Start()
	s = connectAsAdmin(t, site, 0)
	s.settled(scan.ID)
	if get(s.admin, scan.ID, "pdf", http.StatusOK) != pdf {
		t.Error("the PDF differs after the loss of the cache")
	}

	s.send(s.admin, "DELETE", documentPath(scan.ID), "", http.StatusOK)
	get(s.admin, scan.ID, "pdf", http.StatusNotFound)
	wantFileNames(t, export(s.admin, "format=markdown&name=same"), omissionsFile, "same (2).md", "same.md")
}

func TestExportFiles_OnEveryNode(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	site := nodetest.Start(t, 3)
	scan := connectAsAdmin(t, site, 0).submit("scan.jpg", scannedReceipt(t))
	var first []byte
	for i, m := range site.Members {
		connectAsAdmin(t, site, i).settled(scan.ID)
		r, err := m.DocumentFile(t.Context(), scan.ID, "pdf")
		if err != nil {
			t.Fatal(err)
		}
		pdf, err := io.ReadAll(r)
		if r.Close(); i == 0 {
			first = pdf
		}
		if err != nil || !bytes.HasPrefix(pdf, []byte("%PDF")) || !bytes.Equal(pdf, first) {
			t.Errorf("%s returns another file: %v", m.Name, err)
		}
	}
}

func TestBucket_WritesAndErasesResultPDFs(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	server := buckettest.NewServer(t)
	s := connectAsAdmin(t, nodetest.Start(t, 1), 0)
	setting := server.CreateBucket("inbox", "")
	setting.ResultPDF, setting.After = true, doc.ObjectDeleted
	server.Put("inbox", "earlier.jpg.recto.pdf", string(batchPDF(typed("A result of an earlier run"))))
	server.Put("inbox", "scan.jpg", string(scannedReceipt(t)))
	server.Put("inbox", "batch.pdf", string(invoiceAndContract(t)))
	if _, err := s.member.SetBucket(t.Context(), "scans", setting); err != nil {
		t.Fatal(err)
	}
	resultOf := func(key string) (r bucket.Result) {
		s.site.Until(key+" has a result", func(context.Context) bool {
			return json.Unmarshal([]byte(server.Read("inbox", key+".recto.json")), &r) == nil
		})
		return r
	}
	wantKeys := func(want ...string) {
		t.Helper()
		want = append(want, "earlier.jpg.recto.pdf")
		slices.Sort(want)
		s.site.Until("the bucket has "+strings.Join(want, ", "), func(context.Context) bool { return slices.Equal(server.Keys("inbox"), want) })
	}
	scan, batch := resultOf("scan.jpg"), resultOf("batch.pdf")
	if len(scan.PDFs) != 1 || len(batch.PDFs) != 2 || !strings.Contains(server.Read("inbox", "scan.jpg.recto.pdf"), "pdfaid") {
		t.Fatalf("the PDFs are %+v and %+v", scan.PDFs, batch.PDFs)
	}
	wantKeys("scan.jpg.recto.json", "scan.jpg.recto.pdf", "batch.pdf.recto.json", batch.PDFs[0].Key, batch.PDFs[1].Key)
	s.send(s.admin, "DELETE", documentPath(scan.ID), "", http.StatusOK)
	s.send(s.admin, "DELETE", documentPath(batch.PDFs[0].Document)+"?related=keep", "", http.StatusOK)
	wantKeys("batch.pdf.recto.json", batch.PDFs[1].Key)
	s.send(s.admin, "DELETE", documentPath(batch.ID)+"?related=keep", "", http.StatusOK)
	wantKeys()
	if list, err := s.member.List(t.Context(), doc.Query{Text: "recto.pdf"}); err != nil || len(list.Documents) > 0 {
		t.Errorf("result PDFs were imported: %+v, %v", list.Documents, err)
	}
}

func TestExportFiles_InTheBrowser(t *testing.T) {
	t.Parallel()
	b, p, dir := openTab(t, deadline.Journey), newProcess(t), t.TempDir()
	p.start()
	p.ready()
	origin := "http://" + p.addr
	b.signUp(p, origin)
	if _, err := chromedp.Call(b.ctx, cdpbrowser.SetDownloadBehavior, cdpbrowser.SetDownloadBehaviorParams{
		Behavior: cdpbrowser.SetDownloadBehaviorBehaviorAllow, DownloadPath: dir, BrowserContextID: chromedp.FromContext(b.ctx).BrowserContextID,
	}); err != nil {
		t.Fatal(err)
	}
	download := func(button, name string) (content string) {
		t.Helper()
		eval[bool](b, `(document.querySelector('`+button+`').click(), true)`)
		p.until(name+" is downloaded", func() bool {
			raw, _ := os.ReadFile(filepath.Join(dir, name))
			content = string(raw)
			return content != ""
		})
		return content
	}
	query := url.Values{"reference": {"<b>PO-7</b>"}, "metadata": {`{"site":"<i>Kiel</i>"}`}}
	var receipt doc.Receipt
	p.ask(http.MethodPut, "/api/v1/documents/bill.pdf?"+query.Encode(), string(batchPDF(shopInvoice("RE-1", "119.00"))), http.StatusAccepted, &receipt)
	p.settled(1)

	b.do("open the downloads", browser.Navigate(origin+"/documents/"+string(receipt.ID)),
		chromedp.Click(chromedp.CSS(`[data-metadata] summary`)), chromedp.Click(chromedp.CSS(`[data-downloads] summary`)),
		chromedp.WaitVisible(chromedp.CSS(`[data-format=text]`)))
	b.shot("document-downloads")
	if text := eval[string](b, `document.body.innerText`); !strings.Contains(text, "<b>PO-7</b>") || !strings.Contains(text, "<i>Kiel</i>") {
		t.Errorf("the page lacks the reference or the metadata: %s", text)
	}
	if text := download(`[data-format=text]`, "bill.txt"); !strings.Contains(text, "RE-1") {
		t.Errorf("the text is %q", text)
	}

	name, submit := chromedp.CSS(`[data-files] [name=name]`), `[data-files] button`
	b.do("misspell a placeholder", browser.Navigate(origin+"/download?type=invoice"), chromedp.SetValue(name, "{suplier}"),
		chromedp.Click(chromedp.CSS(submit)), chromedp.WaitVisible(chromedp.CSS(`[data-files] .notice`)), chromedp.SetValue(name, "{date} {number}"))
	b.shot("export-files")
	wantFileNames(t, unzipFiles(t, download(submit, "documents.zip")), "2026-11-02 RE-1.pdf")
	ticked := await[string](b, `fetch('/many/download/files', { method: 'POST', body: new URLSearchParams('format=text&id=`+string(receipt.ID)+`') })
		.then((r) => r.text())`)
	if !strings.Contains(ticked, "RE-1.txt") {
		t.Errorf("the export of a ticked document is %q", ticked)
	}
}
