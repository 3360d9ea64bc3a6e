package fields

import (
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/value"
)

// Choice is a value that a field may have, and the row where it stands.
type Choice struct {
	Value string
	Row   int // index in Text().Rows
	At    layout.Span
}

// Text gives the document as rows of cells.
func (f *Finder) Text() *layout.Text { return f.r.page.Layout }

// Best gives the likeliest values of a field by its captions and its place, best first, each
// once and n at most.
func (f *Finder) Best(field string, n int) []Choice {
	var out []Choice
	seen := map[string]bool{}
	for i, spec := range f.r.page.Fields {
		if spec.Name != field {
			continue
		}
		for _, c := range f.r.choices.Of(i) {
			key := value.CompareForm(spec.Type, c.Value)
			if len(out) < n && !seen[key] {
				seen[key] = true
				out = append(out, Choice{Value: c.Value, Row: c.Row, At: c.At})
			}
		}
	}
	return out
}

// Holds gives the row and the place where a box of a page lies; false when no row does.
func (f *Finder) Holds(p Place) (row int, ok bool) {
	best := 0
	for _, rw := range f.r.page.Layout.Rows {
		if f.place(rw.Page, rw.Box, "").Page != p.Page {
			continue
		}
		w, h := min(rw.Box[2], p.Box[2])-max(rw.Box[0], p.Box[0]), min(rw.Box[3], p.Box[3])-max(rw.Box[1], p.Box[1])
		if w > 0 && h > 0 && w*h > best {
			best, row, ok = w*h, rw.Index, true
		}
	}
	return row, ok
}
