// Package page finds what may be a value on the pages of a document, and says how it stands to
// the captions of fields.
//
// New makes a Page: rows and cells, typed candidates (dates, amounts, numbers, names of
// currencies), the captions of a type's fields, and what candidates say about each other. The
// page is never changed afterwards; party, items, taxes, sums and prose take it and give values back.
//
// Rank gives the candidates of a field by the rules alone, best first: each is scored by its
// caption (beside.go, labels.go) and its place (features.go).
package page

import (
	"regexp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/site"
	"github.com/recto-edge/recto/node/extract/ticks"
	"github.com/recto-edge/recto/node/extract/value"
)

// Page is a document with its typed candidates and the captions of the fields of one type. New
// makes it, and nobody changes it afterwards.
type Page struct {
	Layout     *layout.Text
	Hints      value.Hints
	Type       doc.Type
	Fields     []doc.FieldSpec // those of Type
	Candidates []Candidate     // all, top to bottom
	Site       *site.Site      // that the document came to; nil: nothing is known of it
	Matches    []LabelMatch    // of the captions of all fields, top to bottom

	Wide          bool           // candidates also where the rules see none, for a scorer that learned
	Largest       int64          // amount, in hundredths
	Repeats       map[string]int // how often a value stands there, by type and value
	Tender        map[int64]int  // see tendered
	TenderRounded map[int64]int  // the same, with a sum rounded for cash
	RoundedBy     []int64        // what the page says a sum was rounded by, in hundredths
	ByRow         [][]Candidate

	rowLabels [][]LabelMatch
	labels    *LabelIndex
	rounded   map[int64]bool        // amounts that another amount and a printed rounding make
	first     map[doc.FieldType]int // row of the first and last candidate of a type
	last      map[doc.FieldType]int
	account   account
	lands     lands
	patterns  map[string]*regexp.Regexp     // see patternsOf
	strength  map[string]map[string]float64 // of captions by field and form, as corrections say; nil: by their order
	pageRows  [][2]int                      // first and last row of each page
}

// New finds the typed candidates and the labels of a reading.
func New(reading doc.Reading, t doc.Type, strength map[string]map[string]float64, wide bool) *Page {
	if hasBoxes(t) {
		reading = ticks.Among(reading)
	}
	l := layout.Of(joinCents(reading))
	x := lands{}
	return written(l, x, hintsOf(l, x), t, strength, wide)
}

// Written is the page as somebody writes dates and amounts who is known.
func (r *Page) Written(h value.Hints) *Page {
	w := written(r.Layout, r.lands, h, r.Type, r.strength, r.Wide)
	w.Site = r.Site
	return w
}

// At is the page as a document that came to a site.
func (r *Page) At(s *site.Site) *Page {
	at := *r
	at.Site = s
	return &at
}

func written(l *layout.Text, x lands, h value.Hints, t doc.Type, strength map[string]map[string]float64, wide bool) *Page {
	r := &Page{
		strength: strength, lands: x, Wide: wide, Layout: l, Hints: h, Fields: t.Fields, Type: t, patterns: patternsOf(t), pageRows: rowsOfPages(l),
		Repeats: map[string]int{}, first: map[doc.FieldType]int{}, last: map[doc.FieldType]int{},
	}
	r.Candidates = withoutSuggested(withoutConverted(l, candidatesOf(l, r.Hints), r.Hints.Currency))
	if slices.ContainsFunc(t.Fields, func(f doc.FieldSpec) bool { return f.Type == doc.Duration }) { // they are not looked for in vain
		for _, rw := range l.Rows {
			r.Candidates = append(r.Candidates, durationsOn(rw)...)
		}
	}
	r.ByRow = make([][]Candidate, len(l.Rows))
	for _, c := range r.Candidates {
		r.ByRow[c.Row] = append(r.ByRow[c.Row], c)
		r.Repeats[string(c.Type)+c.Value]++
		if _, ok := r.first[c.Type]; !ok {
			r.first[c.Type] = c.Row
		}
		r.last[c.Type] = c.Row
		if n, ok := c.withCents(); ok {
			r.Largest = max(r.Largest, value.Abs(n)) // of a credit note all may be negative
		}
	}
	r.rounded, r.Tender = r.roundings(), r.tendered(0)
	if r.TenderRounded = r.Tender; r.TenderRounded == nil {
		r.TenderRounded = r.tendered(MaxTwin)
	}
	r.account = r.findAccount()
	r.labels = IndexLabels(LabelsOf(t.Fields))
	found := r.labels.Matches(l.Rows)
	r.Matches = slices.DeleteFunc(slices.Clone(found), func(m LabelMatch) bool {
		return bareMark.MatchString(m.Form) && !ownNumber(m) || otherNumber(m) || qualifies(m, found) || hasBoxes(t) && r.isOption(m)
	})
	r.rowLabels = make([][]LabelMatch, len(l.Rows))
	for _, m := range r.Matches {
		r.rowLabels[m.Row.Index] = append(r.rowLabels[m.Row.Index], m)
	}
	return r
}

// hasBoxes says whether a document of type t may have boxes to tick that its fields ask for.
func hasBoxes(t doc.Type) bool {
	return t.OpenKeys || slices.ContainsFunc(t.Fields, func(f doc.FieldSpec) bool {
		return f.Type == doc.Choice || f.Type == doc.YesNo || f.Type == doc.Text && f.Hint == "" || f.Type == doc.Table && f.Hint == ""
	})
}

// isOption says whether a caption is what may be ticked, and heads nothing: "☐ E-Mail ☐ Telefon".
func (r *Page) isOption(m LabelMatch) bool {
	if m.At.From == 0 || r.Fields[m.Field].Type == doc.YesNo {
		return false
	}
	_, box := ticks.Is(m.Row.Tokens[m.At.From-1].Text)
	return box
}

// patternsOf gives the forms that the fields of a type demand, by how they are written there.
func patternsOf(t doc.Type) map[string]*regexp.Regexp {
	out := map[string]*regexp.Regexp{}
	for _, f := range t.Fields {
		if f.Pattern != "" && out[f.Pattern] == nil {
			out[f.Pattern], _ = regexp.Compile(f.Pattern) // a valid type's patterns compile
		}
	}
	return out
}

// rowsOfPages gives the first and the last row of each page; -1 where it has none.
func rowsOfPages(l *layout.Text) [][2]int {
	out := make([][2]int, len(l.Pages))
	for i := range out {
		out[i] = [2]int{-1, -1}
	}
	for i, rw := range l.Rows {
		if out[rw.Page][0] < 0 {
			out[rw.Page][0] = i
		}
		out[rw.Page][1] = i
	}
	return out
}

// Widened is r with candidates also where the rules see none.
func (r *Page) Widened() *Page {
	w := *r
	w.Wide = true
	return &w
}

// RowsOfPage gives the first and the last row of a page; -1 where it has none.
func (r *Page) RowsOfPage(page int) (first, last int) {
	return r.pageRows[page][0], r.pageRows[page][1]
}

// PageNumber gives the number of page i of the reading, 1 for the first.
func (r *Page) PageNumber(i int) int {
	if n := r.Layout.Pages[i].Number; n > 0 {
		return n
	}
	return i + 1
}

// Extent is the page's size, or that of its words when the page has none.
func (r *Page) Extent(p doc.Page) (w, h int) {
	if p.Width > 0 && p.Height > 0 {
		return p.Width, p.Height
	}
	var b doc.Box
	for _, x := range p.Words {
		b = b.Union(x.Box)
	}
	return b[2], b[3]
}

// OnRow gives the candidates of a type on a row, left to right.
func (r *Page) OnRow(row int, ft doc.FieldType) []Candidate {
	var out []Candidate
	for _, c := range r.ByRow[row] {
		if c.Type == ft {
			out = append(out, c)
		}
	}
	return out
}

// FieldHinted gives the field with a hint; -1 when there is none.
func (r *Page) FieldHinted(hint string) int {
	return slices.IndexFunc(r.Fields, func(f doc.FieldSpec) bool { return f.Hint == hint })
}

// NewCell makes a table's cell of a candidate.
func (r *Page) NewCell(spec doc.FieldSpec, c Candidate, confidence float64, method string) doc.Field {
	box := c.Box
	f := doc.Field{Name: spec.Name, Value: c.Value, Raw: c.Raw, Type: spec.Type, Confidence: confidence, Page: r.PageNumber(c.Page),
		Box: &box, Source: layout.SourceOf(r.Layout.Pages[c.Page]), Method: method}
	if spec.Type == doc.Money {
		f.Currency = r.Hints.Currency
	}
	return f
}
