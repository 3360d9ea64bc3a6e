package layout_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
)

// TestBesideTwoLines lays out a value that stands beside its caption in two languages, and one that stands beside the lower line alone.
func TestBesideTwoLines(t *testing.T) {
	t.Parallel()
	word := func(text string, x, y, line int) doc.Word {
		return doc.Word{Text: text, Box: doc.Box{x, y, x + 10*len(text), y + 20}, Confidence: 1, Line: line}
	}
	rows := func(y int) (out []string) {
		p := doc.Page{Number: 1, Width: 800, Height: 600, Words: []doc.Word{word("Rechnungsnummer", 50, 100, 0), word("4711", 400, y, 1), word("Number", 50, 126, 2)}}
		for _, rw := range layout.Arrange(doc.Reading{Pages: []doc.Page{p}}).Rows {
			out = append(out, rw.Text)
		}
		return out
	}
	for y, want := range map[int][]string{113: {"Rechnungsnummer\t4711", "Number"}, 126: {"Rechnungsnummer", "Number\t4711"}} {
		if d := cmp.Diff(want, rows(y)); d != "" {
			t.Errorf("at %d (-want +got):\n%s", y, d)
		}
	}
}
