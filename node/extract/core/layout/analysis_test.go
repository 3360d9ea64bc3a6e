package layout_test

import (
	"reflect"
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
)

// pageWithLines returns a page with one word in each line.
func pageWithLines(number int, lines ...string) doc.Page {
	p := doc.Page{Number: number, Width: 800, Height: 800}
	for i, text := range lines {
		p.Words = append(p.Words, doc.Word{Text: text, Line: i, Box: doc.Box{50, 40 * i, 150, 40*i + 20}, Confidence: 1})
	}
	return p
}

func arrange(pages ...doc.Page) *layout.Text { return layout.Arrange(doc.Reading{Pages: pages}) }

func TestAnalysisDoesNotChangeRows(t *testing.T) {
	t.Parallel()
	describe := func(text *layout.Text) (out []any) {
		for _, r := range text.Rows {
			out = append(out, r.Page, r.Index, r.Text, r.Box)
		}
		return append(out, text.Heights)
	}
	plain := []doc.Page{pageWithLines(1, "Invoice", "Total"), pageWithLines(2), pageWithLines(3, "Terms", "Notes")}
	shared := new(layout.Analysis).Attach(plain)
	compare := func(from, to int) {
		t.Helper()
		if got, want := describe(arrange(shared[from:to]...)), describe(arrange(plain[from:to]...)); !reflect.DeepEqual(got, want) {
			t.Errorf("pages %d to %d: got %v, want %v", from+1, to, got, want)
		}
	}
	for _, part := range [][2]int{{2, 3}, {0, 3}, {1, 3}, {2, 3}, {0, 1}} {
		compare(part[0], part[1])
	}
	plain[0].Words[0].Text = "Reminder" // also changes shared
	compare(0, 3)
	if slices.ContainsFunc(plain, func(p doc.Page) bool { return p.Analysis != nil }) {
		t.Error("Attach modified its argument")
	}
}

func TestCachedComputesOncePerRowAndKey(t *testing.T) {
	t.Parallel()
	type key struct{ n int }
	pages := new(layout.Analysis).Attach([]doc.Page{pageWithLines(1, "Invoice"), pageWithLines(2, "Terms")})
	calls := 0
	for _, text := range []*layout.Text{arrange(pages[0]), arrange(pages[1]), arrange(pages...)} {
		for _, r := range text.Rows {
			for n := range 2 {
				if got := layout.Cached(r, key{n}, func() string { calls++; return r.Text[n:] }); got != r.Text[n:] {
					t.Errorf("got %q, want %q", got, r.Text[n:])
				}
			}
		}
	}
	if calls != 4 {
		t.Errorf("two rows and two keys took %d calls", calls)
	}
}
