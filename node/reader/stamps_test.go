package reader_test

import (
	"bytes"
	"fmt"
	"image/jpeg"
	"math"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/reader"
)

// invoiceText returns the page content of an invoice that is processed without review.
func invoiceText() string {
	var b strings.Builder
	for i, line := range []string{
		"Kranich Buerotechnik GmbH", "Lindenallee 14, 34117 Kassel", "", "", "Hafenbau Nord AG", "Kaistrasse 8", "24103 Kiel", "", "", "Rechnung",
		"Rechnungsnummer: KB-2026-4724", "Rechnungsdatum: 09.11.2026", "", "Pos. Bezeichnung|Menge|Einzelpreis|Betrag",
		"1 Tonerkartusche schwarz fuer Laserdrucker|2|100,00|200,00", "2 Kopierpapier A4 weiss, Karton zu 2500 Blatt|4|25,00|100,00",
		"3 Ordner breit mit Rueckenschild, blau|10|5,00|50,00", "", "|Nettobetrag||350,00 EUR", "|Umsatzsteuer 19 %||66,50 EUR", "|Gesamtbetrag||416,50 EUR", "",
		"Zahlbar innerhalb von 14 Tagen ohne Abzug. Wird der Auftrag storniert, berechnen wir 10 %.", "", "USt-IdNr. DE999812346   IBAN DE92 9999 0000 0012 3456 01",
	} {
		for column, cell := range strings.Split(line, "|") {
			fmt.Fprintf(&b, "BT /R 10 Tf %d %d Td (%s) Tj ET\n", []int{60, 320, 410, 490}[column], 780-18*i, cell)
		}
	}
	return b.String()
}

// stampText returns page content that paints text in a colour, turned counter-clockwise.
func stampText(text, colour string, size, degrees, x, y float64) string {
	sin, cos := math.Sincos(degrees * math.Pi / 180)
	return fmt.Sprintf("q %s rg BT /B %g Tf %.4f %.4f %.4f %.4f %g %g Tm (%s) Tj ET Q\n", colour, size, cos, sin, -sin, cos, x, y, text)
}

// onePagePDF is an A4 page with an optional annotation and an optional JPEG, which the content paints as /I.
type onePagePDF struct {
	content, annotation, appearance string
	image                           []byte
}

func (p onePagePDF) bytes(t *testing.T) []byte {
	t.Helper()
	stream := func(dict, data string) string {
		return fmt.Sprintf("<<%s/Length %d>>\nstream\n%s\nendstream", dict, len(data), data)
	}
	const fonts = "/Font<</R<</Type/Font/Subtype/Type1/BaseFont/Helvetica>>/B<</Type/Font/Subtype/Type1/BaseFont/Helvetica-Bold/Encoding/WinAnsiEncoding>>>>"
	image := "null"
	if p.image != nil {
		c, err := jpeg.DecodeConfig(bytes.NewReader(p.image))
		if err != nil {
			t.Fatal(err)
		}
		image = stream(fmt.Sprintf("/Subtype/Image/Width %d/Height %d/ColorSpace/DeviceRGB/BitsPerComponent 8/Filter/DCTDecode", c.Width, c.Height), string(p.image))
	}
	var b bytes.Buffer
	b.WriteString("%PDF-1.7\n")
	xref := "xref\n0 7\n0000000000 65535 f \n"
	for i, object := range []string{
		"<</Type/Catalog/Pages 2 0 R>>", "<</Type/Pages/Count 1/Kids[3 0 R]>>",
		"<</Type/Page/Parent 2 0 R/MediaBox[0 0 595 842]/Contents 4 0 R/Annots[" + p.annotation + "]/Resources<<" + fonts + "/XObject<</I 5 0 R>>/ExtGState<</M<</BM/Multiply>>>>>>>>",
		stream("", p.content), image, stream("/Subtype/Form/BBox[0 0 595 842]/Resources<<"+fonts+">>", p.appearance),
	} {
		xref += fmt.Sprintf("%010d 00000 n \n", b.Len())
		fmt.Fprintf(&b, "%d 0 obj\n%s\nendobj\n", i+1, object)
	}
	fmt.Fprintf(&b, "%strailer\n<</Size 7/Root 1 0 R>>\nstartxref\n%d\n%%%%EOF\n", xref, b.Len())
	return b.Bytes()
}

func input(file []byte) extract.Input {
	return extract.Input{Question: extract.Question{Types: types.Shipped()}, Name: "invoice", R: bytes.NewReader(file), Size: int64(len(file))}
}

func TestCancellationStamps(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	r, err := reader.Open(reader.Config{Parallel: 1})
	if err != nil {
		t.Fatal(err)
	}
	defer r.Close()
	scan := func(content string) []byte {
		picture, err := r.PageImage(t.Context(), input(onePagePDF{content: content}.bytes(t)), 1, 0, 1240)
		if err != nil {
			t.Fatal(err)
		}
		return picture
	}
	const red, black, faint = "0.85 0.1 0.1", "0 0 0", "0.85 0.85 0.85"
	const paintImage = "q /M gs 595 0 0 842 0 0 cm /I Do Q\n"
	body := invoiceText()
	pdf := func(p onePagePDF) []byte { return p.bytes(t) }
	files := map[string][]byte{
		"comment":        pdf(onePagePDF{content: body, annotation: "<</Subtype/Text/Rect[500 700 520 720]/Contents(storniert! nicht zahlen)>>"}),
		"standard stamp": pdf(onePagePDF{content: body, annotation: "<</Subtype/Stamp/Rect[400 700 520 740]/Name/SBVoid>>"}),
		"text on a scan": pdf(onePagePDF{content: paintImage + stampText("VOID", red, 60, 30, 200, 450), image: scan(body)}),
		"letter-spaced":  pdf(onePagePDF{content: body + stampText("S T O R N I E R T", red, 30, 20, 150, 450)}),
	}
	for name, stamp := range map[string]string{
		"level":            stampText("UNG\\334LTIG", red, 30, 0, 350, 660),
		"in the head":      stampText("STORNO", red, 26, 0, 400, 770),
		"slanted":          stampText("ANNUL\\311E", black, 32, 20, 340, 620),
		"upside down":      stampText("STORNIERT", red, 32, 170, 520, 660),
		"across the table": stampText("STORNIERT", red, 54, 25, 130, 420),
		"black across":     stampText("CANCELLED", black, 54, -15, 130, 570),
		"watermark":        stampText("CANCELLED", faint, 90, 45, 110, 250),
		"short watermark":  stampText("VOID", faint, 140, 35, 150, 380),
	} {
		files[name+", text"] = pdf(onePagePDF{content: stamp + body})
		files[name+", annotation"] = pdf(onePagePDF{content: body, annotation: "<</Subtype/Stamp/Rect[0 0 595 842]/AP<</N 6 0 R>>>>", appearance: stamp})
		files[name+", image"] = pdf(onePagePDF{content: body + paintImage, image: scan(stamp)})
		if strings.Contains(name, "across") || name == "watermark" { // OCR of a whole page is slow
			files[name+", scan"] = scan(stamp + body)
		}
	}
	flags := func(file []byte) doc.Result {
		out, err := r.Read(t.Context(), input(file))
		if err != nil {
			t.Fatal(err)
		}
		return out.Result
	}
	for name, file := range files {
		if got := flags(file); len(got.Flags) != 1 || got.Flags[0].Code != doc.ReasonCancelled || got.Route != doc.RouteReview {
			t.Errorf("%s: type %s, route %s, flags %v; want a cancellation", name, got.Type, got.Route, got.Flags)
		}
	}
	for name, file := range map[string][]byte{
		"no stamp":       pdf(onePagePDF{content: body}),
		"paid":           pdf(onePagePDF{content: stampText("BEZAHLT", red, 54, 25, 130, 420) + body}),
		"hidden comment": pdf(onePagePDF{content: body, annotation: "<</Subtype/Text/F 2/Rect[500 700 520 720]/Contents(storniert)>>"}),
	} {
		if got := flags(file); len(got.Flags) > 0 {
			t.Errorf("%s: flags %v, want none", name, got.Flags)
		}
	}
}
