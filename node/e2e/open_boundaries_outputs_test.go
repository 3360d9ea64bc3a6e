package e2e_test

import (
	"archive/zip"
	"context"
	"encoding/base64"
	"io/fs"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/connect/bucket/buckettest"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/export/templates"
)

func TestOpenBoundaries_WithholdTheirEmailAndTheirRows(t *testing.T) {
	t.Parallel()
	s := startScopedSite(t)
	mail := s.submit("post.eml", []byte("From: a@example.org\r\nSubject: post\r\nMIME-Version: 1.0\r\nContent-Type: multipart/mixed; boundary=b\r\n\r\n--b\r\n"+
		"Content-Type: application/pdf\r\nContent-Disposition: attachment; filename=post.pdf\r\nContent-Transfer-Encoding: base64\r\n\r\n"+
		base64.StdEncoding.EncodeToString(batchPDF(glazierInvoice(1), secrecyAgreement()))+"\r\n--b--\r\n"))
	mixed, key := s.settled(mail.Children[0]), s.key("reviewer", "invoice", "generic")
	s.wantBoundary(mixed, "contract")
	isExported := func() bool {
		workbook := s.send(s.admin, "GET", "/api/v1/export?unreviewed=true&template="+templates.DefaultID("invoice"), "", http.StatusOK)
		archive, err := zip.NewReader(strings.NewReader(workbook), int64(len(workbook)))
		s.must(nil, err)
		return slices.ContainsFunc(archive.File, func(f *zip.File) bool {
			content, _ := fs.ReadFile(archive, f.Name)
			return strings.Contains(string(content), "TG-33181")
		})
	}
	s.send(key, "GET", documentPath(mail.ID)+"/original", "", http.StatusNotFound)
	s.lacks(key, string(mail.ID), "/api/v1/documents")
	s.send(s.admin, "POST", "/many/approve", "id="+string(mixed.ID), http.StatusOK)
	s.wantBoundary(s.settled(mixed.ID), "contract")
	if isExported() {
		t.Error("the export of unreviewed invoices has the file")
	}

	s.send(s.admin, "POST", documentPath(mixed.ID)+"/split", `{"documents":[{"pages":[1,2]}]}`, http.StatusOK)
	s.send(key, "GET", documentPath(mail.ID)+"/original", "", http.StatusOK)
	if !isExported() {
		t.Error("after the answer, the export lacks the invoice")
	}
}

func TestOpenBoundaries_GetNoPDFInABucket(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	server, s := buckettest.NewServer(t), startScopedSite(t)
	setting := server.CreateBucket("inbox", "")
	setting.ResultPDF = true
	server.Put("inbox", "post.pdf", string(batchPDF(glazierInvoice(1), secrecyAgreement())))
	s.must(s.member.SetBucket(t.Context(), "scans", setting))
	s.site.Until("the result states why it has no PDF", func(context.Context) bool {
		return strings.Contains(server.Read("inbox", "post.pdf.recto.json"), "several documents")
	})
	hasPDF := func(context.Context) bool { return slices.Contains(server.Keys("inbox"), "post.pdf.recto.pdf") }
	if hasPDF(t.Context()) {
		t.Error("the bucket has the PDF before the answer")
	}
	list, err := s.member.List(t.Context(), doc.Query{})
	s.must(nil, err)
	s.must(s.member.Review(t.Context(), list.Documents[0].ID, doc.Correction{Approve: true}))
	s.site.Until("the approved document has its PDF", hasPDF)
}
