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
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/pattern"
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

	Wide          bool          // candidates also where the rules see none, for a scorer that learned
	Largest       int64         // amount, in hundredths
	Tender        map[int64]int // see tendered
	TenderRounded map[int64]int // the same, with a sum rounded for cash
	RoundedBy     []int64       // what the page says a sum was rounded by, in hundredths, each once
	ByRow         [][]Candidate

	places    map[typed][]Candidate // see Places
	rowLabels [][]LabelMatch
	labels    *LabelIndex
	rounded   map[int64]bool        // amounts that another amount and a printed rounding make
	first     map[doc.FieldType]int // row of the first and last candidate of a type
	last      map[doc.FieldType]int
	account   account
	origin    origin
	patterns  map[string]*pattern.Pattern   // see patternsOf
	strength  map[string]map[string]float64 // of captions by field and form, as corrections say; nil: by their order
}

// New finds the typed candidates and the labels of a reading.
func New(reading doc.Reading, t doc.Type, strength map[string]map[string]float64, wide bool) *Page {
	if hasBoxes(t) {
		reading = ticks.Among(reading)
	}
	l := layout.Of(joinCents(reading))
	r := &Page{Layout: l, Type: t, Fields: t.Fields, Wide: wide, origin: originOf(l), strength: strength, patterns: patternsOf(t), labels: IndexLabels(LabelsOf(t.Fields))}
	r.findLabels()
	return r.Written(r.origin.hints())
}

// At is the page as a document that came to a site.
func (r *Page) At(s *site.Site) *Page {
	at := *r
	at.Site = s
	return &at
}

// Written is the page as somebody writes dates and amounts who is known.
func (r *Page) Written(h value.Hints) *Page {
	w := *r
	w.Hints, w.Largest, w.RoundedBy = h, 0, nil
	w.findCandidates()
	return &w
}

// findCandidates finds the typed candidates, and what they say about each other.
func (r *Page) findCandidates() {
	r.Candidates = withoutSuggested(r.withoutConverted(candidatesOf(r.Layout, r.Hints)))
	if slices.ContainsFunc(r.Fields, func(f doc.FieldSpec) bool { return f.Type == doc.Duration }) { // they are not looked for in vain
		for _, rw := range r.Layout.Rows {
			r.Candidates = append(r.Candidates, foundOn(rw, doc.Duration, value.Find(doc.Duration, strings.ReplaceAll(rw.Text, "\t", " "), r.Hints))...)
		}
	}
	r.ByRow = make([][]Candidate, len(r.Layout.Rows))
	r.places, r.first, r.last = map[typed][]Candidate{}, map[doc.FieldType]int{}, map[doc.FieldType]int{}
	for _, c := range r.Candidates {
		r.ByRow[c.Row] = append(r.ByRow[c.Row], c)
		r.places[typed{c.Type, c.Value}] = append(r.places[typed{c.Type, c.Value}], c)
		if _, ok := r.first[c.Type]; !ok {
			r.first[c.Type] = c.Row
		}
		r.last[c.Type] = c.Row
	}
	amounts := withCents(r.Candidates)
	for _, a := range amounts {
		r.Largest = max(r.Largest, value.Abs(a.n)) // of a credit note all may be negative
	}
	r.rounded, r.Tender, r.account = r.roundings(amounts), r.tendered(amounts, 0), r.findAccount(amounts)
	if r.TenderRounded = r.Tender; r.TenderRounded == nil {
		r.TenderRounded = r.tendered(amounts, MaxTwin)
	}
}

// findLabels finds where the captions of the fields stand.
func (r *Page) findLabels() {
	found, boxes := r.labels.Matches(r.Layout.Rows), hasBoxes(r.Type)
	r.rowLabels = make([][]LabelMatch, len(r.Layout.Rows))
	for _, m := range found {
		if !(locale.Is("bare number marks", m.Form) && !ownNumber(m) || otherNumber(m) || r.ofOtherInvoice(m) || qualifies(m, found) || boxes && r.isOption(m)) {
			r.Matches, r.rowLabels[m.Row.Index] = append(r.Matches, m), append(r.rowLabels[m.Row.Index], m)
		}
	}
}

// hasBoxes says whether a document of type t may have boxes to tick that its fields ask for.
func hasBoxes(t doc.Type) bool {
	return t.OpenKeys || slices.ContainsFunc(t.Fields, func(f doc.FieldSpec) bool {
		return f.Type == doc.Choice || f.Type == doc.YesNo || (f.Type == doc.Text || f.Type == doc.Table) && f.Hint == ""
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
func patternsOf(t doc.Type) map[string]*pattern.Pattern {
	out := map[string]*pattern.Pattern{}
	for _, f := range t.Fields {
		if f.Pattern != "" && out[f.Pattern] == nil {
			out[f.Pattern], _ = pattern.Compile(f.Pattern) // a valid type's patterns compile
		}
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
	onPage := func(rw *layout.Row, page int) int { return rw.Page - page }
	first, some := slices.BinarySearchFunc(r.Layout.Rows, page, onPage)
	if !some {
		return -1, -1
	}
	next, _ := slices.BinarySearchFunc(r.Layout.Rows, page+1, onPage)
	return first, next - 1
}

// PageNumber gives the number of page i of the reading, 1 for the first.
func (r *Page) PageNumber(i int) int { return cmp.Or(r.Layout.Pages[i].Number, i+1) }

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

// typed is a value with its type.
type typed struct {
	ft    doc.FieldType
	value string
}

// Places gives where a value stands, in the order of Candidates. They must not be changed.
func (r *Page) Places(ft doc.FieldType, value string) []Candidate { return r.places[typed{ft, value}] }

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
