package layout_test

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/extract/fixturetest"
)

// TestRowsFollowTheLines: what the source of the words calls one line is one row, though larger
// print beside it overlaps part of it better.
func TestRowsFollowTheLines(t *testing.T) {
	t.Parallel()
	orderType := doc.Type{Name: "buy", Fields: []doc.FieldSpec{
		{Name: "advertiser", Type: doc.Name, Labels: []string{"advertiser"}},
		{Name: "number", Type: doc.Identifier, Labels: []string{"invoice #"}},
	}}
	line := func(n, x, y0, y1 int, s string) (out []doc.Word) {
		for w := range strings.FieldsSeq(s) {
			out = append(out, doc.Word{Text: w, Box: doc.Box{x, y0, x + 9*len(w), y1}, Confidence: 1, Line: n})
			x += 9 * (len(w) + 1)
		}
		return out
	}
	p := doc.Page{Number: 1, Width: 2200, Height: 1700, Source: doc.FromText}
	for _, ws := range [][]doc.Word{
		line(5, 322, 129, 148, "KECI+KCFW Combo KECI+KCFW of Missoula"),
		line(4, 620, 125, 139, "Advertiser"), line(4, 805, 127, 146, "Right Direction Fund"), line(4, 1400, 124, 140, "Leslie Stone"),
	} {
		p.Words = append(p.Words, ws...)
	}
	if f := fixturetest.Field(fields.Pick(doc.Reading{Pages: []doc.Page{p}}, orderType), "advertiser"); f.Value != "Right Direction Fund" {
		t.Errorf("the advertiser is read as %q", f.Value)
	}
}

// TestRowsBesideHandwriting: what is written by hand between a label and its amount reaches
// over the rows above and below; each amount stays with the label that it is level with.
func TestRowsBesideHandwriting(t *testing.T) {
	t.Parallel()
	typ := doc.Type{Name: "slip", Title: "Slip", Fields: []doc.FieldSpec{
		{Name: "total", Type: doc.Money, Labels: []string{"total rounded"}},
		{Name: "paid", Type: doc.Money, Labels: []string{"cash"}},
	}}
	w := func(line int, text string, b doc.Box) doc.Word {
		return doc.Word{Text: text, Box: b, Line: line, Confidence: 0.99}
	}
	p := doc.Page{Number: 1, Width: 459, Height: 949, Source: doc.FromOCR, Words: []doc.Word{
		w(1, "TOTAL", doc.Box{21, 690, 70, 707}), w(1, "ROUNDED", doc.Box{82, 685, 154, 708}), w(1, "33-90", doc.Box{209, 675, 313, 732}), w(1, "33.90", doc.Box{382, 692, 432, 709}),
		w(2, "CASH", doc.Box{21, 711, 61, 728}), w(2, "50.00", doc.Box{380, 708, 432, 730}),
	}}
	fs := fields.Pick(doc.Reading{Pages: []doc.Page{p}}, typ)
	for name, want := range map[string]string{"total": "33.90", "paid": "50.00"} {
		if f := fixturetest.Field(fs, name); f.Value != want {
			t.Errorf("%s is read as %q, want %q", name, f.Value, want)
		}
	}
}

// TestRowsOfACrookedPage: where lines fall to the right an amount stays with its label, also
// when it stands lower than the label of the next row.
func TestRowsOfACrookedPage(t *testing.T) {
	t.Parallel()
	for _, slope := range []int{-45, -30, 30, 45} { // thousandths
		p := doc.Page{Number: 1, Width: 700, Height: 1000, Source: doc.FromOCR}
		put := func(line, x, y int, text string) {
			for _, w := range strings.Fields(text) {
				dy := slope * x / 1000
				p.Words = append(p.Words, doc.Word{Text: w, Box: doc.Box{x, y + dy, x + 10*len(w), y + 18 + dy}, Line: line, Confidence: 0.99})
				x += 10 * (len(w) + 1)
			}
		}
		for i, l := range []string{"Harbour Street Kitchen", "12 Harbour Street Leith", "thank you for coming in", "Cheeseburger with bacon", "Regular soda with ice", "Salad of the garden big", "Bread and butter on top"} {
			put(i, 40, 100+22*i, l)
		}
		for i, l := range [][2]string{{"Sub Total", "11.08"}, {"Sales Tax", "0.87"}, {"Order Total", "11.95"}, {"Gift Card", "3.00"}} {
			put(10+2*i, 40, 300+22*i, l[0])
			put(11+2*i, 560, 300+22*i, l[1])
		}
		fs := fields.Pick(doc.Reading{Pages: []doc.Page{p}}, fixturetest.Type(t, "receipt"))
		for field, want := range map[string]string{"net": "11.08", "tax": "0.87", "total": "11.95"} {
			if f := fixturetest.Field(fs, field); f.Value != want {
				t.Errorf("slope %d in 1000: %s is read as %q, want %q", slope, field, f.Value, want)
			}
		}
	}
}

// TestRowsBesideALineOnEdge: a line that runs up the margin is read by itself, and not into the rows
// beside it.
func TestRowsBesideALineOnEdge(t *testing.T) {
	t.Parallel()
	for _, down := range []bool{false, true} {
		r := fixturetest.Lines("TALLERES ARANDA", "Calle Mayor 4 - 50016 Zaragoza", "", "", "Factura|Fecha", "25/0118|14/03/2025", "", "Total|630,60")
		y := 1600
		if down {
			y = 200
		}
		for _, w := range strings.Fields("Talleres Aranda Motor, S.L. Inscrita en el Registro Mercantil de Zaragoza, tomo 2.417, C.I.F. B12345674") {
			long := 9 * len(w)
			b := doc.Box{14, y - long, 28, y}
			if down {
				b = doc.Box{14, y, 28, y + long}
				y += long + 6
			} else {
				y -= long + 6
			}
			r.Pages[0].Words = append(r.Pages[0].Words, doc.Word{Text: w, Box: b, Line: 99, Confidence: 1})
		}
		for i := range r.Pages[0].Words { // OCR takes the total for a part of it
			if w := &r.Pages[0].Words[i]; w.Text == "630,60" {
				w.Line = 99
			}
		}
		fs := fields.Pick(r, fixturetest.Type(t, "invoice"))
		for name, want := range map[string]string{"gross_total": "630.60", "invoice_number": "25/0118", "seller_name": "Talleres Aranda Motor, S.L.", "seller_vat_id": "ESB12345674"} {
			if f := fixturetest.Field(fs, name); f.Value != want {
				t.Errorf("%s is read as %q, want %q", name, f.Value, want)
			}
		}
		if b := fixturetest.Field(fs, "seller_vat_id").Box; b == nil || b[0] != 14 || b[2] != 28 {
			t.Errorf("the number is said to stand at %v", b)
		}
	}
}

// TestRightToLeft: captions stand at the right of their values, and what is found has its place on the page as it is.
func TestRightToLeft(t *testing.T) {
	t.Parallel()
	own := doc.Type{Name: "own", Fields: []doc.FieldSpec{{Name: "number", Type: doc.Identifier, Labels: []string{"חשבונית"}}, {Name: "whom", Type: doc.Name, Labels: []string{"לכבוד"}}}}
	fs := fields.Pick(fixturetest.Pages(`
1048            :חשבונית
204.00          :סכום
גורן אקו        :לכבוד`), own)
	if f := fixturetest.Field(fs, "number"); f.Value != "1048" || f.Box == nil || f.Box[0] != 40 {
		t.Errorf("number %+v", f)
	}
	if f := fixturetest.Field(fs, "whom"); f.Value != "אקו גורן" {
		t.Errorf("whom %+v", f)
	}
}

func TestLineOfATextLayerStaysOneRowAmongSlopingLines(t *testing.T) {
	t.Parallel()
	words := []doc.Word{{Text: "Invoice", Box: doc.Box{90, 65, 200, 88}}, {Text: "20260306", Box: doc.Box{1430, 66, 1570, 88}}}
	for line := 1; line <= 8; line++ { // descenders make each line seem to fall
		y := 100 + 40*line
		words = append(words, doc.Word{Text: "Street", Box: doc.Box{90, y, 170, y + 18}, Line: line}, doc.Word{Text: "way", Box: doc.Box{260, y + 5, 320, y + 23}, Line: line})
	}
	text := layout.Arrange(doc.Reading{Pages: []doc.Page{{Number: 1, Width: 1654, Height: 2339, Source: doc.FromText, Words: words}}})
	if got := text.Rows[0].Text; got != "Invoice\t20260306" {
		t.Errorf("the first row is %q", got)
	}
}

func TestCellsAreInReadingOrderWithAndWithoutMirroring(t *testing.T) {
	t.Parallel()
	reading := fixturetest.Pages("1 488.00      HP Laser 410 שחור למדפסת טונר")
	const description = "טונר למדפסת שחור HP Laser 410"
	if got := layout.Arrange(reading).Rows[0].Text; got != "1 488.00\t"+description {
		t.Errorf("as printed: %q", got)
	}
	mirrored, _ := layout.Deskew(reading)
	if got := layout.Arrange(mirrored).Rows[0].Text; got != description+"\t1 488.00" {
		t.Errorf("mirrored: %q", got)
	}
}
