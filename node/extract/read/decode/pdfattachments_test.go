package decode_test

import (
	"fmt"
	"io"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/decode"
)

func TestDocumentsInAPDFAreDocuments(t *testing.T) {
	inner := pdf(page{text: visible})
	file := func(n int, name string, body []byte) []string {
		return []string{
			fmt.Sprintf("<</Type /Filespec /F (%s) /UF (%s) /EF <</F %d 0 R>>>>", name, name, n+1),
			fmt.Sprintf("<</Type /EmbeddedFile /Length %d>>\nstream\n%s\nendstream", len(body), body),
		}
	}
	more := append(file(14, "bill.pdf", inner), file(16, "data.xml", []byte("<?xml version=\"1.0\"?><Invoice/>"))...)
	more = append(more, "<</Type /Annot /Subtype /FileAttachment /Rect [50 600 70 620] /FS 19 0 R>>")
	more = append(more, file(19, "pinned.pdf", inner)...)
	b := pdfWith("/Names <</EmbeddedFiles <</Names [(a) 14 0 R (b) 16 0 R]>>>>", more, page{text: visible, dict: "/Annots [18 0 R]"})
	f := open(t, b)
	if d := cmp.Diff([]string{"bill.pdf", "pinned.pdf"}, names(f)); d != "" || f.NumPages != 1 {
		t.Fatalf("%d pages, %q %s", f.NumPages, f.Warnings, d)
	}
	for _, p := range f.Parts {
		rc, err := p.Open()
		if err != nil {
			t.Fatal(err)
		}
		if got, err := io.ReadAll(rc); err != nil || string(got) != string(inner) {
			t.Errorf("%s is not what was enclosed: %v", p.Name, err)
		}
	}
}

func TestCoverOfAPortfolio(t *testing.T) {
	words := func(text ...string) []doc.Page {
		p := doc.Page{}
		for _, w := range text {
			p.Words = append(p.Words, doc.Word{Text: w})
		}
		return []doc.Page{p}
	}
	if !decode.IsPortfolioCover(words("For", "the", "best", "experience,", "open", "this", "PDF", "portfolio", "in", "Acrobat")) || !decode.IsPortfolioCover(words()) {
		t.Error("a cover is taken for a document")
	}
	if decode.IsPortfolioCover(words("Letter", "about", "our", "portfolio")) {
		t.Error("a letter is taken for a cover")
	}
}
