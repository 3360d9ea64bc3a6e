package lesson

import (
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/trees"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/party"
)

// viewColumns names the features that the trained ranker uses for a candidate. A feature is NaN if it does not
// apply. The names allow a model trained on other features to be detected. No feature identifies a vendor: they
// describe how a candidate relates to labels, the page, other candidates and the sums.
var viewColumns = []string{
	"rule", "lead", "rank", "count", "relation", "label", "strength", "label length", "edge", "gap", "between",
	"x", "y", "left", "right", "page", "page from end", "pages", "row from top", "rows to end", "height",
	"largest", "first", "last", "repeats", "conf", "decimals", "clock", "beside id", "rounded", "twin", "sign", "tendered",
	"other label", "size rank", "sum of", "part of", "column sum", "tax role", "check", "other check", "cells", "cell", "words on row",
	"length", "digits", "letters", "upper", "legal", "trade", "street", "year", "date rank", "range",
	"top rule", "negative", "zero",
	"words", "words for", "words against",
}

// wordColumn is the index of the first word feature.
var wordColumn = slices.Index(viewColumns, "words")

// fieldFeatures holds the candidate values of one field, with the input that the trained ranking model needs for
// each.
type fieldFeatures struct {
	// list holds the candidates, ranked by the built-in rules.
	list []page.Scored
	// views[i] is the numeric feature vector of list[i].
	views [][]float32
	// words[i] encodes the words around list[i] on the page.
	words [][]uint32
}

// featuresForField returns the candidate values for the field at the given index, each with its features for the
// trained ranking model. The result is cached.
func (r *Reader) featuresForField(field int) *fieldFeatures {
	if o, ok := r.viewed[field]; ok {
		return o
	}
	o := &fieldFeatures{list: r.Choices.Candidates(field)}
	r.visitFeatures(field, func(_ int, view []float32, words []uint32) {
		o.views, o.words = append(o.views, view), append(o.words, words)
	})
	r.viewed[field] = o
	return o
}

// visitFeatures calls visit with the index, the feature vector and the surrounding words of each candidate of a field. It
// uses the cache of featuresForField, but adds nothing to it: the features of a long table take hundreds of megabytes.
func (r *Reader) visitFeatures(field int, visit func(k int, view []float32, words []uint32)) {
	if o, ok := r.viewed[field]; ok {
		for k, view := range o.views {
			visit(k, view, o.words[k])
		}
		return
	}
	list := r.Choices.Candidates(field)
	var dates []string
	for k := range list {
		if list[k].Type == doc.Date {
			dates = append(dates, list[k].Value)
		}
	}
	slices.Sort(dates)
	dates = slices.Compact(dates)
	noLines := missingFeatures(len(party.SpanColumns))
	for k := range list {
		lines := noLines
		if isLetterheadType(r.Page.Fields[field].Type) {
			lines = r.Choices.Party.SpanFeatures(&list[k])
		}
		visit(k, append(r.candidateFeatures(field, list, k, dates), lines...), r.wordsAround(&list[k]))
	}
}

// isLetterheadType reports whether values of type ft are composed of letterhead lines: names and addresses.
func isLetterheadType(ft doc.FieldType) bool { return ft == doc.Name || ft == doc.Address }

// otherLabel measures how strongly the candidate c seems to belong to a different field than the one at index i.
// It returns the best score that a nearby label of another field gives to c. It returns 0 if there is no such
// label.
func (r *Reader) otherLabel(i int, c page.Candidate) float64 {
	if r.pointed == nil {
		r.pointed = map[candidateKey]map[int]float64{}
		for _, m := range r.Page.Matches {
			for _, s := range r.Page.CandidatesBeside(m, r.Page.Fields[m.Field]) {
				at := candidateKey{s.Row, s.At.From, s.Type}
				if r.pointed[at] == nil {
					r.pointed[at] = map[int]float64{}
				}
				r.pointed[at][m.Field] = max(r.pointed[at][m.Field], page.LabelScore(s.Features))
			}
		}
	}
	var best float64
	for field, s := range r.pointed[candidateKey{c.Row, c.At.From, c.Type}] {
		if field != i {
			best = max(best, s)
		}
	}
	return best
}

// candidateKey identifies a candidate by its row, first token and type.
type candidateKey struct {
	row, from int
	kind      doc.FieldType
}

// candidateFeatures returns the feature vector with which the trained ranking model scores list[k]. list holds the
// candidate values of a field, ranked by the built-in rules. field is an index into the document type's fields.
// dates holds the distinct dates in list, in order. viewColumns names the vector's elements.
func (r *Reader) candidateFeatures(field int, list []page.Scored, k int, dates []string) []float32 {
	c := &list[k]
	f := &c.Features
	rw := r.Page.Layout.Rows[c.Row]
	x := make([]float32, 0, len(viewColumns)+len(party.SpanColumns))
	put := func(vs ...float32) { x = append(x, vs...) }
	var next float64
	if k > 0 {
		next = list[0].Score
	} else if len(list) > 1 {
		next = list[1].Score
	}
	put(float32(c.Score), float32(c.Score-next), float32(min(k, 20)), float32(min(len(list), 60)))
	if f.Relation == page.NoLabel {
		put(append([]float32{0}, missingFeatures(6)...)...)
	} else {
		put(float32(f.Relation), float32(f.Label), float32(f.Strength), float32(f.LabelLen), trees.Flag(f.Edge), float32(min(f.Gap, 60)), float32(f.Between))
	}
	w, _ := r.Page.PageSize(r.Page.Layout.Pages[c.Page])
	put(float32(f.X), float32(f.Y), float32(c.Box[0])/float32(max(w, 1)), float32(c.Box[2])/float32(max(w, 1)))
	put(float32(min(f.PageIndex, 20)), float32(min(f.Pages-1-f.PageIndex, 20)), float32(min(f.Pages, 20)))
	first, last := r.Page.RowsOfPage(c.Page)
	put(float32(min(c.Row-first, 100)), float32(min(last-c.Row, 100)), float32(f.Height))
	put(trees.Flag(f.Largest), trees.Flag(f.First), trees.Flag(f.Last), float32(min(f.Repeats, 20)), float32(f.WordConf), float32(f.Cents), trees.Flag(f.Clock), trees.Flag(f.BesideID), trees.Flag(f.Rounded))
	put(r.moneyFeatures(c)...)
	put(float32(r.otherLabel(field, c.Candidate)))
	put(r.sumFeatures(field, c)...)
	put(float32(len(rw.Cells)), float32(min(cellIndexOf(rw, c.At), 10)), float32(min(len(rw.Tokens), 40)))
	put(textFeatures(c)...)
	if year := yearOf(c); year >= 0 {
		put(year, float32(slices.Index(dates, c.Value)), float32(c.Range))
	} else {
		put(missingFeatures(3)...)
	}
	put(float32(list[0].Score), trees.Flag(strings.HasPrefix(c.Value, "-")), trees.Flag(value.IsZeroAmount(c.Value)), 0, 0, 0)
	return x
}

// yearOf returns the last two digits of a date candidate's year, or trees.Missing for other candidates.
func yearOf(c *page.Scored) float32 {
	if c.Type != doc.Date || len(c.Value) != len(time.DateOnly) {
		return trees.Missing
	}
	return float32(c.Value[2]-'0')*10 + float32(c.Value[3]-'0')
}

// missingFeatures returns n placeholder values (NaN) for model features that do not apply.
func missingFeatures(n int) []float32 { return slices.Repeat([]float32{trees.Missing}, n) }

// cellIndexOf returns the index of the cell in which s starts, or 0 if s is beyond the row.
func cellIndexOf(rw *layout.Row, s layout.Span) int {
	if s.From < len(rw.Tokens) {
		return rw.Tokens[s.From].Cell
	}
	return 0
}

// moneyFeatures returns the ranking model's features for the candidate amount c. They describe whether c is a
// rounded form of another amount, whether it has a sign, and how it relates to the amount tendered.
func (r *Reader) moneyFeatures(c *page.Scored) []float32 {
	n, ok := value.Minor(c.Value)
	if !ok || c.Type != doc.Money {
		return missingFeatures(3)
	}
	return []float32{float32(r.Choices.Sums.Facts().Twin[n]), trees.Flag(c.HasSign), float32(r.Page.TenderRounded[n])}
}

// sumFeatures returns the ranking model's features that describe how an amount candidate for the field at the
// given index takes part in the document's sums.
func (r *Reader) sumFeatures(field int, c *page.Scored) []float32 {
	n, ok := value.Minor(c.Value)
	if !ok || c.Type != doc.Money {
		return missingFeatures(7)
	}
	f := r.Choices.Sums.Facts()
	size := trees.Missing
	if k, ok := f.Size[n]; ok {
		size = float32(min(k, 30))
	}
	return []float32{size, float32(min(f.Sum[n], 9)), float32(min(f.Part[n], 9)), trees.Flag(f.Column[[2]int{c.Row, c.At.From}]), float32(f.Role[n]), float32(r.Choices.Support(field)[n]), float32(r.Choices.OtherSupport(field, n))}
}

// textFeatures returns the length, character class and company or street word features of a text candidate.
func textFeatures(c *page.Scored) []float32 {
	switch c.Type {
	case doc.Money, doc.Date, doc.Number, doc.Percent:
		return missingFeatures(7)
	}
	d, l := value.Counts(c.Value)
	upper := 0
	for _, r := range c.Value {
		if r >= 'A' && r <= 'Z' {
			upper++
		}
	}
	return []float32{float32(min(len(c.Value), 120)), float32(d), float32(min(l, 120)), float32(upper) / float32(max(l, 1)),
		trees.Flag(value.LegalForm.MatchString(c.Value)), trees.Flag(party.Trade.MatchString(c.Value)), trees.Flag(party.Street.MatchString(c.Value))}
}
