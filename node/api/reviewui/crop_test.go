package reviewui

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

// TestCrop_WholeLabels: what a value is called is shown in one piece, beside it or in a picture of its own, and the
// value itself is never cut.
func TestCrop_WholeLabels(t *testing.T) {
	t.Parallel()
	page := func(words ...doc.Box) doc.Page {
		p := doc.Page{Number: 1, Width: 1600, Height: 2000}
		for _, b := range words {
			p.Words = append(p.Words, doc.Word{Box: b})
		}
		return p
	}
	value := doc.Box{1000, 500, 1090, 520}
	for name, c := range map[string]struct {
		page  doc.Page
		label int // where the label begins
		own   bool
	}{
		"near":         {page(doc.Box{800, 500, 860, 520}, doc.Box{866, 500, 960, 520}), 800, false},
		"would be cut": {page(doc.Box{560, 500, 640, 520}, doc.Box{648, 500, 740, 520}), 560, false},
		"far away":     {page(doc.Box{100, 500, 160, 520}, doc.Box{166, 500, 260, 520}), 100, true},
	} {
		c.page.Words = append(c.page.Words, doc.Word{Box: value})
		b := viewBuilder{pages: []doc.Page{c.page}}
		got := b.cropAround(doc.Field{Page: 1, Box: &value})
		if got == nil || (got.Label != nil) != c.own {
			t.Errorf("%s: %+v", name, got)
			continue
		}
		from := got.X
		if c.own {
			from = got.Label.X
		}
		if from > c.label || got.X > value[0] || got.X+got.W < value[2] {
			t.Errorf("%s: begins at %d, the label at %d; %+v", name, from, c.label, got)
		}
	}
}
