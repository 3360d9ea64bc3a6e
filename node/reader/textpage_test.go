package reader_test

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/reader"
)

var openOnce = sync.OnceValues(func() (*reader.Reader, error) { return reader.Open(reader.Config{Parallel: 4}) })

// openReader returns a reader without a cache. The tests share it, because starting its engines takes longer than most tests.
func openReader(t *testing.T) *reader.Reader {
	t.Helper()
	r, err := openOnce()
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func firstPageOf(t *testing.T, r *reader.Reader, file []byte) (page doc.Page, text string) {
	t.Helper()
	words, err := r.Words(t.Context(), input(file))
	if err != nil {
		t.Fatal(err)
	}
	page = words.Reading.Pages[0]
	for _, w := range page.Words {
		text += w.Text + " "
	}
	return page, text
}

func TestTextInAnImageIsReadOnEveryInvoice(t *testing.T) {
	t.Parallel()
	r := openReader(t)
	withFooter := func(text string) []byte {
		footer, err := r.PageImage(t.Context(), input(onePagePDF{content: stampText(text, "0 0 0", 9, 0, 60, 60)}.bytes(t)), 1, 0, 0)
		if err != nil {
			t.Fatal(err)
		}
		return onePagePDF{content: "q 595 0 0 842 0 0 cm /I Do Q\n" + invoiceText(), image: footer}.bytes(t)
	}
	file := withFooter("Kontonummer 4471902385")
	first, text := firstPageOf(t, r, file)
	i := slices.IndexFunc(first.Words, func(w doc.Word) bool { return w.Text == "4471902385" })
	if first.Source != doc.FromText || i < 0 {
		t.Fatalf("source %s, text %q; want the text layer and the footer", first.Source, text)
	}
	if b := first.Words[i].Box; b[3] < first.Height*91/100 || b[3] > first.Height*94/100 || b[0] < first.Width/6 {
		t.Errorf("the account number is at %v on a page of %d x %d", b, first.Width, first.Height)
	}
	again, _ := firstPageOf(t, r, file)
	if diff := cmp.Diff(first, again); diff != "" {
		t.Errorf("a repeated image is read differently:\n%s", diff)
	}
	if _, text := firstPageOf(t, r, withFooter("Kontonummer 4471902386")); !strings.Contains(text, "4471902386") {
		t.Errorf("a changed digit is not read: %q", text)
	}
}

func TestOnlyGarbledWordsAreReadByOCR(t *testing.T) {
	t.Parallel()
	// Code 253 of the font T shows Ü, but has no Unicode mapping.
	const font = "/T<</Type/Font/Subtype/Type3/FontMatrix[.001 0 0 .001 0 0]/FontBBox[0 0 1000 1000]/FirstChar 253/LastChar 253/Widths[722]" +
		"/Encoding<</Differences[253/g1]>>/CharProcs<</g1 6 0 R>>>>"
	content := invoiceText()
	for i := range 5 {
		content += fmt.Sprintf("BT /T 11 Tf 60 %d Td (\\375) Tj /R 11 Tf (berweisung 1%d) Tj ET\n", 300-18*i, i)
	}
	file := onePagePDF{content: content, appearance: "722 0 d0 BT /R 1000 Tf (\\334) Tj ET"}.bytes(t)
	file = bytes.ReplaceAll(file, []byte("/Helvetica>>"), []byte("/Helvetica/Encoding/WinAnsiEncoding>>"))
	file = bytes.Replace(file, []byte("/Font<<"), []byte("/Font<<"+font), 1)
	page, text := firstPageOf(t, openReader(t), file)
	if page.Source != doc.FromText || strings.Count(text, "Überweisung 1") != 5 || !strings.Contains(text, "416,50") {
		t.Errorf("source %s, text %q; want the text layer with five repaired words", page.Source, text)
	}
}
