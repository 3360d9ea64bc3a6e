package reader_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/boombuler/barcode/qr"
	"github.com/google/go-cmp/cmp"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/reader"
)

// readWithCache returns the first page of file, and its words, overlays and codes as one text. It fails the test if the
// page differs from one that is read without cache.
func readWithCache(t *testing.T, r *reader.Reader, cache *countingCache, file []byte) (page doc.Page, text string) {
	t.Helper()
	in := input(file)
	in.Regions = cache
	out, err := r.Read(t.Context(), in)
	if err != nil {
		t.Fatal(err)
	}
	page = out.Reading.Pages[0]
	uncached, text := firstPageOf(t, r, file)
	if diff := cmp.Diff(uncached, page); diff != "" {
		t.Errorf("the result depends on the cache:\n%s", diff)
	}
	return page, fmt.Sprint(text, page.Overlays, page.Symbols)
}

func TestChangedImageIsRead(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	const black = "0 0 0"
	r, cache := openReader(t), &countingCache{}
	slip := paymentSlip(t, r, "4471902385")
	for _, step := range []struct {
		name         string
		file         []byte
		want, absent string
	}{
		{"first", invoiceWithSlip(t, slip, 100, ""), "4471902385", ""},
		{"other text elsewhere", invoiceWithSlip(t, slip, 100, stampText("Auftrag 12", black, 9, 0, 400, 700)), "4471902385", ""},
		{"text on the image", invoiceWithSlip(t, slip, 100, stampText("Betrag 416,50", black, 10, 0, 80, 125)), "416,50", ""},
		{"other text on the image", invoiceWithSlip(t, slip, 100, stampText("Betrag 77,10", black, 10, 0, 80, 125)), "4471902385", ""},
		{"another digit", invoiceWithSlip(t, paymentSlip(t, r, "4471902386"), 100, ""), "4471902386", "4471902385"},
		{"painted over", invoiceWithSlip(t, slip, 100, "1 g 143 150 200 25 re f\n"), "Kontonummer", "4471902385"},
		{"stamp", onePagePDF{
			content: "q 300 0 0 90 60 100 cm /I Do Q\n" + invoiceText(), image: slip,
			annotation: "<</Subtype/Stamp/Rect[0 0 595 842]/AP<</N 6 0 R>>>>", appearance: stampText("BEZAHLT", "0.85 0.1 0.1", 20, 0, 200, 115),
		}.bytes(t), "BEZAHLT", ""},
	} {
		_, text := readWithCache(t, r, cache, step.file)
		if !strings.Contains(text, step.want) || step.absent != "" && strings.Contains(text, step.absent) {
			t.Errorf("%s: text %q; want it with %q and without %q", step.name, text, step.want, step.absent)
		}
	}
}

func TestTextOverKnownPageOfTermsIsRead(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	r, cache := openReader(t), &countingCache{}
	terms := imageOf(t, r, invoiceText(), 595, 842)
	for i, customer := range []string{"880123", "7754"} {
		content := "q 595 0 0 842 0 0 cm /I Do Q\n" + stampText("Kundennummer "+customer, "0 0 0", 9, 0, 60, 60)
		page, text := readWithCache(t, r, cache, onePagePDF{content: content, image: terms}.bytes(t))
		if page.Source != doc.FromOCR || !strings.Contains(text, "416,50") || !strings.Contains(text, customer) {
			t.Errorf("page %d: source %s, text %q", i, page.Source, text)
		}
	}
}

// invoiceWithCodeMask returns an invoice whose EPC QR code is an image mask.
func invoiceWithCodeMask(t *testing.T, iban string) []byte {
	t.Helper()
	code, err := qr.Encode("BCD\n002\n1\nSCT\n\nKranich Buerotechnik GmbH\n"+iban+"\nEUR416.50\n\n\nKB-2026-4724", qr.M, qr.Auto)
	if err != nil {
		t.Fatal(err)
	}
	side := code.Bounds().Dx()
	var rows string
	for i := range side * side { // a module is 8 x 8 pixels
		red, _, _, _ := code.At(i%side, i/side).RGBA()
		rows += fmt.Sprintf("%02x", uint8(red))
		if (i+1)%side == 0 {
			rows += strings.Repeat(rows[len(rows)-2*side:], 7)
		}
	}
	file := onePagePDF{content: invoiceText() + "q 120 0 0 120 370 140 cm /I Do Q\n", appearance: rows + ">"}.bytes(t)
	return []byte(strings.NewReplacer("/I 5 0 R", "/I 6 0 R", "/Subtype/Form",
		fmt.Sprintf("/Subtype/Image/ImageMask true/Width %d/Height %[1]d/Filter/ASCIIHexDecode", 8*side)).Replace(string(file)))
}

func TestChangedPaymentCodeIsRead(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	const usual, other = "DE92999900000012345601", "DE02120300000000202051"
	r := openReader(t)
	blank := imageOf(t, r, "", 300, 300)
	for name, invoice := range map[string]func(iban string) []byte{
		"image":      func(iban string) []byte { return pasted(t, r, invoiceText(), paymentCode(t, iban)) },
		"image mask": func(iban string) []byte { return invoiceWithCodeMask(t, iban) },
		"paths on a known image": func(iban string) []byte {
			return onePagePDF{content: invoiceText() + "q 160 0 0 160 350 130 cm /I Do Q\n" + paymentCode(t, iban), image: blank}.bytes(t)
		},
	} {
		cache := &countingCache{}
		for i, iban := range []string{usual, usual, other} {
			page, _ := readWithCache(t, r, cache, invoice(iban))
			if len(page.Symbols) != 1 || !strings.Contains(page.Symbols[0].Text, iban) {
				t.Errorf("%s, invoice %d: codes %v, want one with %s", name, i, page.Symbols, iban)
			}
		}
	}
}
