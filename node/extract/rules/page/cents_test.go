package page

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

// Raised cents are smaller and higher than their amount, and so come as a line of their own before it.
func TestRaisedCents(t *testing.T) {
	word := func(text string, x, y, high, line int) doc.Word {
		return doc.Word{Text: text, Box: doc.Box{x, y, x + high*len(text)*6/10, y + high}, Confidence: 1, Line: line}
	}
	for name, tc := range map[string]struct {
		words []doc.Word
		want  string
	}{
		"raised": {[]doc.Word{word("90", 145, 37, 14, 0), word("Total", 10, 40, 24, 1), word("349", 100, 40, 24, 1)}, "Total 349,90"},
		"two lines": {[]doc.Word{word("95", 145, 37, 14, 0), word("Net", 10, 40, 24, 1), word("293", 100, 40, 24, 1), word("95", 145, 77, 14, 2), word("Tax", 10, 80, 24, 3), word("155", 100, 80, 24, 3)},
			"Net 293,95 Tax 155,95"},
		"a line above":  {[]doc.Word{word("90", 145, 10, 24, 0), word("Total", 10, 40, 24, 1), word("349", 100, 40, 24, 1)}, "90 Total 349"},
		"a note's mark": {[]doc.Word{word("2", 145, 37, 14, 0), word("Total", 10, 40, 24, 1), word("349", 100, 40, 24, 1)}, "2 Total 349"},
	} {
		t.Run(name, func(t *testing.T) {
			in := doc.Reading{Pages: []doc.Page{{Number: 1, Width: 400, Height: 200, Words: tc.words}}}
			var got []string
			for _, w := range joinCents(in).Pages[0].Words {
				got = append(got, w.Text)
			}
			if s := strings.Join(got, " "); s != tc.want {
				t.Errorf("%q, want %q", s, tc.want)
			}
		})
	}
}

// Cents in a column of their own need no sign of a currency where the amounts add up with them. Pieces beside pieces
// add up too, but nobody writes 00 of them.
func TestCentsInAColumn(t *testing.T) {
	for name, tc := range map[string]struct{ rows, want string }{
		"cents":           {"2.350 00/493 50/2.843 50", "2.350,00 493,50 2.843,50"},
		"English marks":   {"2,350 00/493 50/2,843 50", "2,350.00 493.50 2,843.50"},
		"pieces":          {"120 30/80 12/200 42", "120 30 80 12 200 42"},
		"does not add up": {"120 00/80 12/210 12", "120 00 80 12 210 12"},
	} {
		t.Run(name, func(t *testing.T) {
			p := doc.Page{Number: 1, Width: 400, Height: 200}
			for i, row := range strings.Split(tc.rows, "/") {
				whole, cents, _ := strings.Cut(row, " ")
				p.Words = append(p.Words, doc.Word{Text: whole, Box: doc.Box{100 - 10*len(whole), 40 * i, 100, 40*i + 20}, Confidence: 1, Line: i},
					doc.Word{Text: cents, Box: doc.Box{120, 40 * i, 140, 40*i + 20}, Confidence: 1, Line: i})
			}
			var got []string
			for _, w := range joinCents(doc.Reading{Pages: []doc.Page{p}}).Pages[0].Words {
				got = append(got, w.Text)
			}
			if s := strings.Join(got, " "); s != tc.want {
				t.Errorf("%q, want %q", s, tc.want)
			}
		})
	}
}
