package reader_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestRaisedAndStruckTextOfAPDF(t *testing.T) {
	t.Parallel()
	r := openReader(t)
	raised := func(text string) string { return ") Tj /R 6 Tf 3.5 Ts (" + text + ") Tj /R 10 Tf 0 Ts (" }
	const total = "490 420 Td (416,50 EUR) Tj ET"
	for name, c := range map[string]struct{ old, new, field, want string }{
		"a footnote mark": {"KB-2026-4724", "KB-2026-4724" + raised("1"), "invoice_number", "KB-2026-4724"},
		"raised cents":    {"416,50", "416" + raised("50"), "gross_total", "416.50"},
		"a struck-out total": {
			total, "490 420 Td (416,50 EUR) Tj -60 0 Td (516,50 EUR) Tj ET 429 423 m 485 423 l S", "gross_total", "416.50",
		},
		"a struck-out number": {"KB-2026-4724) Tj ET", "KB-2026-4711 KB-2026-4724) Tj ET 152 603 m 217 603 l S", "invoice_number", "KB-2026-4724"},
		"a line of a form":    {total, total + " 300 423 m 580 423 l S", "gross_total", "416.50"},
		"an invisible line":   {total, total + " q 1 G /M gs 489 423 m 545 423 l S Q", "gross_total", "416.50"},
	} {
		if !strings.Contains(invoiceText(), c.old) {
			t.Fatalf("%s: the invoice lacks %q", name, c.old)
		}
		out, err := r.Read(t.Context(), input(onePagePDF{content: strings.Replace(invoiceText(), c.old, c.new, 1)}.bytes(t)))
		if err != nil {
			t.Fatal(err)
		}
		if f := out.Result.Field(c.field); f == nil || f.Value != c.want || f.Box == nil {
			t.Errorf("%s: %s is %+v, want %s", name, c.field, f, c.want)
		}
		isStruck := slices.ContainsFunc(out.Reading.Pages[0].Words, func(w doc.Word) bool { return w.Style&doc.StyleStruck != 0 })
		if isStruck != strings.Contains(name, "struck") {
			t.Errorf("%s: a word is struck out: %t", name, isStruck)
		}
	}
}

func TestFontsAndRulingsOfAPDF(t *testing.T) {
	t.Parallel()
	page, _ := firstPageOf(t, openReader(t), onePagePDF{content: invoiceText() + stampText("Kopie", "0 0 0", 18, 0, 400, 800) + "0.25 w 60 541 m 540 541 l S"}.bytes(t))
	scale := page.DPI / 72
	title, body := page.Words[0], page.Words[1]
	if title.Style != doc.StyleBold || title.Size != float32(18*scale) || title.Order != len(page.Words) || body.Style != 0 || body.Font == title.Font || body.Order != 1 {
		t.Errorf("the title is %+v, and the first word %+v", title, body)
	}
	if x, y := int(300*scale), int((842-541)*scale); len(page.Rulings) != 1 || !page.Rulings[0].Overlaps(doc.Box{x, y - 6, x + 1, y + 6}) || page.Rulings[0].W() < int(470*scale) {
		t.Errorf("the rulings are %v", page.Rulings)
	}
}
