package documents_test

import (
	"archive/zip"
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"mime/multipart"
	"net/http"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest"
	"github.com/recto-edge/recto/node/extract/read/pdffile"
)

// textPDF returns a PDF with a page for each word of pages. Each page looks like the beginning of an invoice.
func textPDF(pages string) []byte {
	var out bytes.Buffer
	words := strings.Fields(pages)
	m := pdffile.NewMerger(&out, len(words))
	font := pdffile.Dict{"Type": pdffile.Name("Font"), "Subtype": pdffile.Name("Type1"), "BaseFont": pdffile.Name("Helvetica")}
	for i, word := range words {
		text := fmt.Sprintf("BT /F 12 Tf 20 TL 50 780 Td (%[1]s Trading Ltd) ' (Invoice) ' (Invoice number: %[1]s-100) ' (Date: 2026-03-02) ' (Total: 119.00 EUR) ' (Page 1 of 1) ' ET", word)
		m.AddPage(i, pdffile.Dict{
			"MediaBox": pdffile.Array{0, 0, 595, 842}, "Contents": &pdffile.Stream{Data: []byte(text)}, "Resources": pdffile.Dict{"Font": pdffile.Dict{"F": font}},
		})
	}
	m.Close()
	return out.Bytes()
}

type file struct {
	name string
	data []byte
}

func zipOf(files ...file) []byte {
	var out bytes.Buffer
	z := zip.NewWriter(&out)
	for _, f := range files {
		w, _ := z.Create(f.name)
		w.Write(f.data)
	}
	z.Close()
	return out.Bytes()
}

func readFixture(t *testing.T, path string) []byte {
	t.Helper()
	b, err := os.ReadFile("../../../" + path)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

const decodeFixtures = "node/extract/read/decode/testdata/"

// joinSite is a running node, with the calls that the tests of joined uploads share.
type joinSite struct {
	*nodetest.Member
	url, key string
}

func startJoinSite(t *testing.T) joinSite {
	t.Helper()
	if testing.Short() {
		t.Skip("starts a node")
	}
	m := nodetest.New(t, nil).Add()
	access, err := node.LocalAccess(m.Data)
	if err != nil {
		t.Fatal(err)
	}
	return joinSite{m, access.URL, access.Key}
}

// join uploads files as one document, and returns the receipt and the outcome.
func (s joinSite) join(t *testing.T, order doc.JoinOrder, files ...file) (doc.Receipt, doc.Record) {
	t.Helper()
	var all []client.JoinedFile
	for _, f := range files {
		all = append(all, client.JoinedFile{Name: f.name, Content: bytes.NewReader(f.data)})
	}
	receipt, err := s.SubmitJoined(t.Context(), all, order, client.SubmitOptions{Reference: "PO-1"})
	if err != nil {
		t.Fatal(err)
	}
	rec, err := s.WaitJoined(t.Context(), receipt.ID, nil)
	if err != nil {
		t.Fatal(err)
	}
	return receipt, rec
}

// pages returns the first word of each page of a document.
func (s joinSite) pages(t *testing.T, rec doc.Record) string {
	t.Helper()
	if rec.Result == nil || len(rec.Children) > 0 {
		t.Fatalf("the document is %s, with the reason %v and the children %v", rec.State, rec.Reason, rec.Children)
	}
	var words []string
	for n := range rec.Result.Pages {
		page, err := s.Words(t.Context(), rec.ID, n+1)
		if err != nil || len(page.Words) == 0 || page.Source != doc.FromText {
			t.Fatalf("page %d has %d words from %q: %v", n+1, len(page.Words), page.Source, err)
		}
		words = append(words, page.Words[0].Text)
	}
	return strings.Join(words, " ")
}

// send sends a request, decodes the response into out, and returns the status.
func (s joinSite) send(t *testing.T, method, path, media string, body []byte, out any) int {
	t.Helper()
	req, _ := http.NewRequestWithContext(t.Context(), method, s.url+"/api/v1/documents"+path, bytes.NewReader(body))
	req.Header.Set("Authorization", "Bearer "+s.key)
	req.Header.Set("Content-Type", media)
	res, err := http.DefaultClient.Do(req)
	if err != nil {
		t.Fatal(err)
	}
	defer res.Body.Close()
	if out != nil {
		if err := json.NewDecoder(res.Body).Decode(out); err != nil {
			t.Fatalf("status %d: %v", res.StatusCode, err)
		}
	}
	return res.StatusCode
}

func formOf(files ...file) (media string, body []byte) {
	var out bytes.Buffer
	form := multipart.NewWriter(&out)
	for _, f := range files {
		w, _ := form.CreateFormFile("file", f.name)
		w.Write(f.data)
	}
	form.Close()
	return form.FormDataContentType(), out.Bytes()
}

func TestJoinedUpload(t *testing.T) {
	s := startJoinSite(t)
	fronts, backs := file{"z fronts.pdf", textPDF("Alpha Bravo")}, file{`a "backs".pdf`, textPDF("Xray Yankee")}
	t.Run("orders", func(t *testing.T) {
		for _, c := range []struct {
			order     doc.JoinOrder
			files     []file
			want      string
			duplicate bool
		}{
			{doc.JoinAppend, []file{fronts, backs}, "Alpha Bravo Xray Yankee", false},
			{doc.JoinAppend, []file{backs, fronts}, "Xray Yankee Alpha Bravo", false},
			{doc.JoinInterleave, []file{fronts, backs}, "Alpha Xray Bravo Yankee", false},
			{doc.JoinInterleaveReversed, []file{fronts, backs}, "Alpha Yankee Bravo Xray", false},
			{doc.JoinAppend, []file{fronts, backs}, "Alpha Bravo Xray Yankee", true},
		} {
			receipt, rec := s.join(t, c.order, c.files...)
			if got := s.pages(t, rec); got != c.want || receipt.Duplicate != c.duplicate || rec.Parent != receipt.ID || rec.Reference != "PO-1" {
				t.Errorf("%s: the pages are %s, want %s; receipt %+v, arrival %+v", c.order, got, c.want, receipt, rec.Arrival)
			}
		}
	})
	t.Run("the files are stored unchanged", func(t *testing.T) {
		receipt, _ := s.join(t, doc.JoinAppend, fronts, backs)
		r, _, err := s.Original(t.Context(), receipt.ID)
		if err != nil {
			t.Fatal(err)
		}
		defer r.Close()
		if b, _ := io.ReadAll(r); !bytes.Contains(b, fronts.data) || !bytes.Contains(b, backs.data) {
			t.Error("the archive lacks a file")
		}
	})
	t.Run("wait", func(t *testing.T) {
		for i, name := range []string{"1.pdf", "renamed.pdf"} {
			var got []doc.Record
			media, body := formOf(file{name, textPDF("Echo")}, backs)
			if status := s.send(t, "POST", "?join=append&wait=2m", media, body, &got); status != http.StatusOK || len(got) != 1 {
				t.Fatalf("status %d with %d documents", status, len(got))
			}
			var state struct{ Joined doc.ID }
			s.send(t, "GET", "/"+string(got[0].Parent)+"/state", "", nil, &state)
			if pages := s.pages(t, got[0]); pages != "Echo Xray Yankee" || got[0].Duplicate != (i > 0) || state.Joined != got[0].ID {
				t.Errorf("%s: the pages are %s, duplicate %v, joined %q", name, pages, got[0].Duplicate, state.Joined)
			}
		}
	})
	t.Run("a ZIP file", func(t *testing.T) {
		var got doc.Record
		archive := zipOf(file{"scan (10).pdf", textPDF("Ten")}, file{"Scan (2).pdf", textPDF("Two")}, file{"Thumbs.db", []byte("\x00\x01")}, file{"scan.pdf", textPDF("One")})
		s.send(t, "PUT", "/post.zip?join=append&wait=2m", "application/zip", archive, &got)
		if pages := s.pages(t, got); pages != "One Two Ten" || got.Name != "post, joined.pdf" {
			t.Errorf("%s has the pages %s", got.Name, pages)
		}
	})
	t.Run("an Office file keeps its exact words", func(t *testing.T) {
		_, rec := s.join(t, doc.JoinAppend, file{"cover.pdf", textPDF("Cover")}, file{"contract.docx", readFixture(t, decodeFixtures+"office/contract.docx")})
		if pages := s.pages(t, rec); !strings.HasPrefix(pages, "Cover ") {
			t.Errorf("the pages are %s", pages)
		}
	})
	t.Run("damage carries over", func(t *testing.T) {
		whole := textPDF("Torn")
		_, rec := s.join(t, doc.JoinAppend, fronts, file{"torn.pdf", whole[:bytes.Index(whole, []byte("xref"))]})
		if rec.State != doc.StateReview || !slices.ContainsFunc(rec.Result.WarningDetails, func(w doc.Warning) bool { return w.Code == doc.WarnPDFDamaged }) {
			t.Errorf("the document is %s: %v, %+v", rec.State, rec.Reason, rec.Result)
		}
	})
	t.Run("causes of failure", func(t *testing.T) {
		for want, second := range map[string]file{
			"locked.pdf cannot be joined: it has a password":      {"locked.pdf", readFixture(t, decodeFixtures+"encrypted.pdf")},
			"ubl.xml cannot be joined: it is an e-invoice":        {"ubl.xml", nodetest.Invoice("1")},
			"zugferd.pdf cannot be joined: it is an e-invoice":    {"zugferd.pdf", readFixture(t, "packaging/samples/e-invoice-zugferd.pdf")},
			"inner.zip cannot be joined: it contains other files": {"inner.zip", zipOf(backs)},
			"noise.bin cannot be joined":                          {"noise.bin", []byte("\x00\x01\x02\x03")},
			"2 fronts and 1 backs":                                {"one.pdf", textPDF("Xray")},
		} {
			for _, files := range [][]file{{fronts, second}, {{"both.zip", zipOf(file{"1/" + fronts.name, fronts.data}, file{"2/" + second.name, second.data})}}} {
				_, rec := s.join(t, doc.JoinInterleave, files...)
				if rec.State != doc.StateFailed || !strings.Contains(rec.Reason.Message, want) || len(rec.Children) > 0 {
					t.Errorf("%s: %s with the reason %v, want %q", files[0].name, rec.State, rec.Reason, want)
				}
			}
		}
	})
	t.Run("all or nothing", func(t *testing.T) {
		before, _ := s.List(t.Context(), doc.Query{})
		first := file{"new.pdf", textPDF("Kilo")}
		media, whole := formOf(first, backs)
		emptyMedia, withEmpty := formOf(first, file{"empty.pdf", nil})
		second := bytes.LastIndex(whole, []byte("Content-Disposition"))
		for name, status := range map[string]int{
			"cut in a file":     s.send(t, "POST", "?join=append", media, whole[:len(whole)-200], nil),
			"cut between files": s.send(t, "POST", "?join=append", media, whole[:second], nil),
			"an empty file":     s.send(t, "POST", "?join=append", emptyMedia, withEmpty, nil),
			"an unknown order":  s.send(t, "POST", "?join=shuffle", media, whole, nil),
		} {
			if status/100 != 4 {
				t.Errorf("%s: status %d", name, status)
			}
		}
		if after, err := s.List(t.Context(), doc.Query{}); err != nil || after.Matched != before.Matched {
			t.Errorf("%d documents, and %d before: %v", after.Matched, before.Matched, err)
		}
	})
}
