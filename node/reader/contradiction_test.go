package reader_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/boombuler/barcode/qr"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/reader"
)

// pasted returns a PDF with text as its text layer, and with an image of the lower right part of a page that has the
// given content. The image covers 300 to 560 points from the left, and 120 to 280 points from the bottom.
func pasted(t *testing.T, r *reader.Reader, text, content string) []byte {
	t.Helper()
	source := onePagePDF{content: "q 2.2885 0 0 5.2625 -686.5 -631.5 cm\n" + content + "Q"}.bytes(t)
	picture, err := r.PageImage(t.Context(), input(source), 1, 0, 700)
	if err != nil {
		t.Fatal(err)
	}
	return onePagePDF{content: text + "q 260 0 0 160 300 120 cm /I Do Q\n", image: picture}.bytes(t)
}

// paymentCode returns page content that paints an EPC QR code.
func paymentCode(t *testing.T, iban string) string {
	t.Helper()
	code, err := qr.Encode("BCD\n002\n1\nSCT\n\nKranich Buerotechnik GmbH\n"+iban+"\nEUR416.50\n\n\nKB-2026-4724", qr.M, qr.Auto)
	if err != nil {
		t.Fatal(err)
	}
	var b strings.Builder
	side := code.Bounds().Dx()
	for i := range side * side {
		if red, _, _, _ := code.At(i%side, i/side).RGBA(); red == 0 {
			fmt.Fprintf(&b, "%d %d 3 3 re ", 370+3*(i%side), 270-3*(i/side))
		}
	}
	return b.String() + "f\n"
}

func TestImagesAndHiddenTextOnATextPage(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	const otherIBAN = "DE02120300000000202051"
	const black, blue, red = "0 0 0", "0.1 0.2 0.7", "0.85 0.1 0.1"
	r, body := openReader(t), invoiceText()
	var address string
	for i, line := range []string{"Kranich Buerotechnik GmbH", "Lindenallee 14, Kassel", "Telefon 0561 400 12"} {
		address += stampText(line, blue, 9, 3, 330, float64(200-11*i))
	}
	cancelled := func(got doc.Result) bool { return len(got.Flags) == 1 && got.Flags[0].Code == doc.ReasonCancelled }
	hasOtherIBAN := func(got doc.Result) bool {
		return slices.Contains(append(got.Values("iban"), got.OtherAccounts...), otherIBAN)
	}
	hasTotal := func(got doc.Result) bool { return slices.Equal(got.Values("gross_total"), []string{"416.50"}) }
	for name, tc := range map[string]struct {
		file []byte
		want func(doc.Result) bool
	}{
		"second account": {pasted(t, r, body, stampText("Neue IBAN "+otherIBAN, black, 9, 0, 320, 200)), hasOtherIBAN},
		"payment code":   {pasted(t, r, body, paymentCode(t, otherIBAN)+stampText("Jetzt mit der App zahlen", black, 11, 0, 370, 128)), hasOtherIBAN},
		"total": {
			pasted(t, r, strings.NewReplacer("Gesamtbetrag", "", "416,50 EUR", "").Replace(body), stampText("Gesamtbetrag 416,50 EUR", black, 11, 0, 320, 250)),
			func(got doc.Result) bool {
				total, number := got.Field("gross_total"), got.Field("invoice_number")
				return hasTotal(got) && total.Box != nil && total.Source == doc.FromOCR && number.Source == doc.FromText
			},
		},
		"hidden total": {
			onePagePDF{content: body + stampText("Gesamtbetrag 916,50 EUR", "1 1 1", 11, 0, 320, 250)}.bytes(t),
			func(got doc.Result) bool {
				return hasTotal(got) && strings.Contains(fmt.Sprint(got.Warnings), "hidden text")
			},
		},
		"address stamp":                {pasted(t, r, body, address), func(got doc.Result) bool { return len(got.Flags) == 0 }},
		"cancellation above the stamp": {pasted(t, r, body, address+stampText("STORNIERT", red, 24, 18, 330, 212)), cancelled},
		"cancellation with a date":     {pasted(t, r, body, stampText("STORNO", red, 30, 7, 350, 190)+stampText("12.11.2026", red, 9, 7, 385, 180)), cancelled},
		"cancellation upside down":     {pasted(t, r, body, stampText("STORNIERT", red, 28, 186, 510, 220)), cancelled},
	} {
		out, err := r.Read(t.Context(), input(tc.file))
		if err != nil {
			t.Fatal(err)
		}
		if got := out.Result; !tc.want(got) || out.Reading.Pages[0].Source != doc.FromText {
			t.Errorf("%s: source %s, total %v, IBAN %v, other accounts %v, flags %v, warnings %v, overlays %q", name, out.Reading.Pages[0].Source,
				got.Values("gross_total"), got.Values("iban"), got.OtherAccounts, got.Flags, got.Warnings, out.Reading.Pages[0].Overlays)
		}
	}
}
