package layout_test

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
)

func TestRaisedAndStruckWordsJoinNoValue(t *testing.T) {
	t.Parallel()
	for printed, want := range map[string]string{ // ^ precedes a raised word, and ~ a struck-out one
		"Total ~120.00 95.00": "Total 95.00", "HT-20418 ^1": "HT-20418", "1,250.00 ^a EUR": "1,250.00 EUR", "^2 Net 40": "Net 40",
		"12 m ^2": "12 m²", "4.5 10 ^9 /L": "4.5 10⁹ /L", "210 ^3": "210", "March 1 ^st 2026": "March 1st 2026", "N ^o 7": "No 7", "^$ 432": "$ 432",
	} {
		page, x := doc.Page{Source: doc.FromText}, 0
		for text := range strings.FieldsSeq(printed) {
			w := doc.Word{Text: strings.TrimLeft(text, "^~"), Size: 20, Style: map[byte]doc.TextStyle{'^': doc.StyleRaised, '~': doc.StyleStruck}[text[0]]}
			if w.Style != doc.StyleRaised {
				x += 6
			}
			w.Box = doc.Box{x, 0, x + 10*len(w.Text), 20}
			if page.Words, x = append(page.Words, w), w.Box[2]; w.Style == doc.StyleStruck {
				x = w.Box[0]
			}
		}
		if got := layout.Arrange(doc.Reading{Pages: []doc.Page{page}}).Rows[0].Text; got != want {
			t.Errorf("%q: got %q, want %q", printed, got, want)
		}
	}
}
