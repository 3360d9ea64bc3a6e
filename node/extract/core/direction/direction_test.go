package direction

import (
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

// hebrew replaces lower-case letters with Hebrew letters, so that editors do not reorder the test cases.
func hebrew(text string) string {
	return strings.Map(func(r rune) rune {
		if r >= 'a' && r <= 'z' {
			return 'א' + r - 'a'
		}
		return r
	}, text)
}

// printed returns the words of a line in monospaced type.
func printed(line string) (words []doc.Word) {
	x := 0
	for text := range strings.SplitSeq(line, " ") {
		if text != "" {
			words = append(words, doc.Word{Text: hebrew(text), Box: doc.Box{x, 0, x + 10*len(text), 15}})
		}
		x += 10*len(text) + 10
	}
	return words
}

func joined(words []doc.Word) string {
	var texts []string
	for _, w := range words {
		texts = append(texts, w.Text)
	}
	return strings.Join(texts, " ")
}

func TestFromVisual(t *testing.T) {
	t.Parallel()
	for visual, want := range map[string]string{
		"INV-0412 :rebmun eciovni":            "invoice number: INV-0412",
		"17/03/2026:etad":                     "date:17/03/2026",
		`d"tl repap`:                          `paper lt"d`,
		"afiah ,14 teerts":                    "street 14, haifa",
		"2026 hcram 17":                       "17 march 2026",
		"HP LASER 410 renot kcalb wen":        "new black toner HP LASER 410",
		"%15 xat":                             "tax 15%",
		"(%15) xat":                           "tax (15%)",
		"(15%) xat":                           "tax (15%)",
		")15%( xat":                           "tax (15%)",
		"(100 ten) latot":                     "total (net 100)",
		"(ten 100) latot":                     "total (100 net)",
		"12.50- tnuocsid":                     "discount -12.50",
		"-12.50 tnuocsid":                     "discount -12.50",
		"1 488.00    6    renot":              "toner 6 1 488.00",
		"SA03 8000 0000 :knab ruo":            "our bank: SA03 8000 0000",
		"BILL TO: dtl repap":                  "BILL TO: paper ltd",
		"INVOICE NO    20412    7 :on    A B": "INVOICE NO 20412 no: 7 A B",
		"TOTAL ,14 )A(":                       "TOTAL ,14 )A(",
	} {
		words := printed(visual)
		if FromVisual(words); joined(words) != hebrew(want) {
			t.Errorf("%q is read as %q, want %q", visual, joined(words), hebrew(want))
		}
	}
}

func TestOrderKeepsTextsAndIsIdempotent(t *testing.T) {
	t.Parallel()
	words := printed("720.00    100) (net HX 410 toner black")
	Order(words)
	once := slices.Clone(words)
	if Order(words); !slices.Equal(words, once) || joined(words) != hebrew("black toner HX 410 (net 100) 720.00") {
		t.Errorf("ordered once: %q, twice: %q", joined(once), joined(words))
	}
}
