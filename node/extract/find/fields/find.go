package fields

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/extract/locate"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/party"
)

// Place is where a value stands.
type Place struct {
	Page int // number of the page, 1 for the first
	Box  doc.Box
	Raw  string // as printed
}

// Finder finds values that are known on the pages of one document. It is not
// safe for concurrent use.
type Finder struct {
	r     *reader
	words *locate.Index
}

// NewFinder makes a Finder of a reading for fields of type t.
func NewFinder(reading doc.Reading, t doc.Type) *Finder {
	read := lesson.New
	if len(t.Schema) > 0 { // extraction has already guessed its labels, and the values are known
		read = lesson.NewWithoutGuesses
	}
	if !slices.ContainsFunc(reading.Pages, func(p doc.Page) bool { return p.Analysis != nil }) {
		reading.Pages = new(layout.Analysis).Attach(reading.Pages) // or else each value would analyse the pages again
	}
	r := newReader(read(reading, t).Widened())
	return &Finder{r, locate.New(r.page.Layout, r.page.Hints)}
}

// Hints says how the document writes its values.
func (f *Finder) Hints() value.Hints { return f.r.page.Hints }

// Parties returns a reader of the document's seller and buyer. masterData may be nil.
func (f *Finder) Parties(masterData *masterdata.MasterData) *party.Reader {
	return party.New(f.r.page.At(masterData))
}

// Find gives the place where the canonical value of a field most likely stands:
// as a candidate for that field, as a value of its type, or as these letters in
// this order.
func (f *Finder) Find(spec doc.FieldSpec, v string) (Place, bool) {
	want := value.CompareForm(spec.Type, v)
	same := func(c page.Candidate) bool { return value.CompareForm(spec.Type, c.Value) == want }
	for _, c := range f.choices(spec.Name) {
		if same(c.Candidate) {
			return f.place(c.Page, c.Box, c.Raw), true
		}
	}
	for _, c := range f.r.page.Candidates {
		if c.Type == spec.Type && same(c) {
			return f.place(c.Page, c.Box, c.Raw), true
		}
	}
	if spec.Type == doc.Currency {
		if rw, s, ok := f.words.FindCurrency(v); ok {
			return f.place(rw.Page, rw.BoxOf(s), rw.TextOf(s)), true
		}
	}
	best := locate.Best(f.words.FindText(v), func(m locate.Match) locate.Grade { return m.Grade })
	if len(best) == 0 || best[0].Grade == locate.WithinWord {
		return Place{}, false
	}
	return f.place(best[0].Page, best[0].Box, best[0].Raw), true
}

// findsAll says whether all values of a label, in any form, stand on the document.
func (f *Finder) findsAll(spec doc.FieldSpec, label string) bool {
	for _, v := range spec.Values(label) {
		value, ok := value.Canonical(spec.Type, v, f.Hints())
		if ok {
			_, ok = f.Find(spec, value)
		}
		if !ok {
			return false
		}
	}
	return true
}

func (f *Finder) place(page int, box doc.Box, raw string) Place {
	return Place{Page: f.r.page.PageNumber(page), Box: box, Raw: raw}
}

// choices gives the candidates of a field by its name.
func (f *Finder) choices(name string) []page.Scored {
	if i := f.r.fieldIndex(name); i >= 0 {
		return f.r.choices.Candidates(i)
	}
	return nil
}

// Doubts names the labels whose value stands nowhere on its document: the label
// contradicts the page, or the page was not read well. Nothing is learned from
// them but that other values are wrong.
func Doubts(t doc.Type, lessons []lesson.Lesson) []string {
	var out []string
	for _, l := range lessons {
		f := NewFinder(l.Reading, t)
		for _, spec := range t.Fields {
			label := l.Labels[spec.Name]
			if label != "" && spec.Type != doc.Table && spec.Type != doc.Currency && spec.Type != doc.Country && !f.findsAll(spec, label) {
				out = append(out, l.ID+": "+spec.Name)
			}
		}
	}
	return out
}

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
	spec, _ := f.r.page.Type.Field(field)
	for _, c := range f.choices(field) {
		if key := value.CompareForm(spec.Type, c.Value); len(out) < n && !seen[key] {
			seen[key] = true
			out = append(out, Choice{Value: c.Value, Row: c.Row, At: c.At})
		}
	}
	return out
}

// Holds gives the row and the place where a box of a page lies; false when no row does.
func (f *Finder) Holds(p Place) (row int, ok bool) {
	best := 0
	for _, rw := range f.r.page.Layout.Rows {
		w, h := min(rw.Box[2], p.Box[2])-max(rw.Box[0], p.Box[0]), min(rw.Box[3], p.Box[3])-max(rw.Box[1], p.Box[1])
		if f.r.page.PageNumber(rw.Page) == p.Page && w > 0 && h > 0 && w*h > best {
			best, row, ok = w*h, rw.Index, true
		}
	}
	return row, ok
}
