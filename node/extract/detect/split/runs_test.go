package split

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/structure/pageroles"
)

func TestBacksStayWithTheirFronts(t *testing.T) {
	scan := func(number int, text string, confidence float64) doc.Page {
		p := doc.Page{Number: number, Width: 1000, Height: 1400, Source: doc.FromOCR}
		for i, line := range strings.Split(text, "|") {
			x := 100
			for w := range strings.FieldsSeq(line) {
				p.Words = append(p.Words, doc.Word{Text: w, Line: i, Confidence: confidence, Box: doc.Box{x, 100 + 40*i, x + 12*len(w), 120 + 40*i}})
				x += 12*len(w) + 10
			}
		}
		return p
	}
	front := scan(1, "Anker Tools Ltd|Invoice|Invoice number: 47110|Total 416.50", 1)
	for name, c := range map[string]struct {
		number     int
		text       string
		confidence float64
		want       bool
	}{
		"stamp":              {2, "RECEIVED|14.03.2026|Accounts Payable", 1, true},
		"the front's amount": {2, "PAID 416.50", 1, true},
		"show-through":       {2, strings.Repeat("btl elooT 19xnA|", 12), 0.7, true},
		"small receipt":      {2, "City Parking|3.50", 1, false},
		"another invoice":    {2, "Invoice|Invoice number: 58220", 1, false},
		"letter":             {2, strings.Repeat("thank you for your letter|", 5), 1, false},
		"after a blank back": {3, "Annual report", 1, false},
	} {
		pages := []doc.Page{front, {Number: 2, Blank: true}}
		pages = append(pages[:c.number-1], scan(c.number, c.text, c.confidence))
		if isBack := len(findRuns(pageroles.Of(pages), Site{})[0].printedPages()) == 1; isBack != c.want {
			t.Errorf("%s: got %v", name, !c.want)
		}
	}
}
