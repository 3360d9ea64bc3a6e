package fields

import (
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/lesson"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
)

// Place is where a value stands.
type Place struct {
	Page int // number of the page, 1 for the first
	Box  doc.Box
	Raw  string // as printed
}

// Finder finds values that are known on the pages of one document. It is not
// safe for concurrent use.
type Finder struct{ r *reader }

// NewFinder makes a Finder of a reading for fields of type t.
func NewFinder(reading doc.Reading, t doc.Type) *Finder {
	return &Finder{newReader(lesson.New(reading, t).Widened())}
}

// Hints says how the document writes its values.
func (f *Finder) Hints() value.Hints { return f.r.page.Hints }

// Find gives the place where the canonical value of a field most likely stands:
// as a candidate for that field, as a value of its type, or as these letters in
// this order.
func (f *Finder) Find(spec doc.FieldSpec, v string) (Place, bool) {
	want := value.CompareForm(spec.Type, v)
	same := func(c page.Candidate) bool { return value.CompareForm(spec.Type, c.Value) == want }
	for i := range f.r.page.Fields {
		if f.r.page.Fields[i].Name != spec.Name {
			continue
		}
		for _, c := range f.r.choices.Of(i) {
			if same(c.Candidate) {
				return f.place(c.Page, c.Box, c.Raw), true
			}
		}
	}
	for _, c := range f.r.page.Candidates {
		if c.Type == spec.Type && same(c) {
			return f.place(c.Page, c.Box, c.Raw), true
		}
	}
	if spec.Type == doc.Currency {
		if rw, s, ok := f.r.signOf(v); ok {
			return f.place(rw.Page, rw.BoxOf(s), rw.TextOf(s)), true
		}
	}
	return f.letters(value.Squash(v))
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
	p := Place{Page: page + 1, Box: box, Raw: raw}
	if n := f.r.page.Layout.Pages[page].Number; n > 0 {
		p.Page = n
	}
	return p
}

// letters finds a run of whole words that spell want, over the ends of lines.
func (f *Finder) letters(want string) (Place, bool) {
	if want == "" {
		return Place{}, false
	}
	for _, rw := range f.r.page.Layout.Rows {
		for from := range rw.Tokens {
			if box, raw, ok := f.follow(rw, from, want); ok {
				return f.place(rw.Page, box, raw), true
			}
		}
	}
	return Place{}, false
}

// follow spells want from a word on: along its line, then on lines below it that
// begin at about the same left edge.
func (f *Finder) follow(rw *layout.Row, from int, want string) (box doc.Box, raw string, ok bool) {
	left, slack := rw.Tokens[from].Box[0], 2*f.r.page.Layout.Heights[rw.Page]
	var words []string
	for {
		to, rest := layout.SpellOut(rw, from, want)
		if to == from {
			return box, "", false
		}
		for _, t := range rw.Tokens[from:to] {
			box, words = box.Union(t.Box), append(words, t.Text)
		}
		if want = rest; want == "" {
			return box, strings.Join(words, " "), true
		}
		if rw, from = f.lineBelow(rw, left, slack); rw == nil {
			return box, "", false
		}
	}
}

// lineBelow gives the nearest of the next lines that has a word at the left edge.
func (f *Finder) lineBelow(rw *layout.Row, left, slack int) (*layout.Row, int) {
	for _, next := range f.r.page.Layout.Below(rw, 2) {
		for k, t := range next.Tokens {
			if d := t.Box[0] - left; d >= -slack && d <= slack {
				return next, k
			}
		}
	}
	return nil, 0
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
			if label == "" || spec.Type == doc.Table || spec.Type == doc.Currency || spec.Type == doc.Country {
				continue
			}
			if !f.findsAll(spec, label) {
				out = append(out, l.ID+": "+spec.Name)
			}
		}
	}
	return out
}
