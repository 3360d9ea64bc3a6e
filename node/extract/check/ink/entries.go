package ink

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// methodEntry is the doc.Field.Method of an unread entry.
const methodEntry = "ink"

// The place of an entry, in heights of its label.
const (
	maxEntryDistance = 25  // from the end of the label to the end of the place
	entryRise        = 0.3 // by which the place is higher than the label
	minEntryWidth    = 0.8 // of all writing in the place
)

// AddUnreadEntries returns fs, the fields of a document of type t, with an unread entry for each field that has no value,
// but writing after one of its labels; see doc.Field.IsUnreadEntry. A value that was only calculated, such as an amount
// due, is kept with the same doubt. labels has the places of the labels, by field name.
func AddUnreadEntries(t doc.Type, fs []doc.Field, pages []doc.Page, labels map[string][]doc.Place) []doc.Field {
	if len(labels) == 0 || !slices.ContainsFunc(pages, hasSignals) {
		return fs
	}
	s := newScan(pages)
	// Fields may share a label, as the amounts of an invoice do. The writing then goes to a field that must have a value.
	isOptional := func(spec doc.FieldSpec) int {
		if t.RequiresPresent(spec) {
			return 0
		}
		return 1
	}
	for _, spec := range slices.SortedStableFunc(slices.Values(t.Fields), func(a, b doc.FieldSpec) int { return isOptional(a) - isOptional(b) }) {
		i := slices.IndexFunc(fs, func(f doc.Field) bool { return f.Name == spec.Name })
		if spec.Type == doc.Table || i >= 0 && fs[i].Method != accept.Derived {
			continue
		}
		at, ok := s.findEntry(labels[spec.Name], fs)
		if !ok {
			continue
		}
		f := doc.Field{Name: spec.Name, Type: spec.Type, Source: doc.FromOCR, Method: methodEntry}
		if i >= 0 {
			f, fs = fs[i], slices.Concat(fs[:i], fs[i+1:])
		}
		if s.setPlace(&f, at); i < 0 && isHandwritten(s.wordsOf(f)) {
			accept.MarkHandwritten(&f)
		}
		accept.Record(&f, accept.EntryUnread)
		fs = insert(t, fs, accept.Decide(t, []doc.Field{f})[0])
	}
	return fs
}

// AddMalformedEntries returns fs with each of entries as an unread entry, unless its field has a value by now.
func AddMalformedEntries(t doc.Type, fs, entries []doc.Field) []doc.Field {
	for _, f := range entries {
		if !slices.ContainsFunc(fs, func(o doc.Field) bool { return o.Name == f.Name }) {
			f.Method = methodEntry
			accept.Record(&f, accept.EntryUnread)
			fs = insert(t, fs, accept.Decide(t, []doc.Field{f})[0])
		}
	}
	return fs
}

// findEntry returns the place of the writing after the first of labels that has any, unless it belongs to a value in fs.
func (s scan) findEntry(labels []doc.Place, fs []doc.Field) (doc.Place, bool) {
	for _, label := range labels {
		label = s.transform.ToStraight(label)
		if writing := s.findWriting(label.Page, s.placeBeside(label), label.Box.H(), fs); !writing.Empty() {
			return doc.Place{Page: label.Page, Box: writing}, true
		}
	}
	return doc.Place{}, false
}

// placeBeside returns the space to the right of label, up to the next printed word on its line. Punctuation, leaders and
// a currency do not end the space.
func (s scan) placeBeside(label doc.Place) doc.Box {
	p, b := s.page(label.Page), label.Box
	place := doc.Box{b[2], b[1] - int(entryRise*float64(b.H())), b[2] + maxEntryDistance*b.H(), b[3]}
	place[2] = min(place[2], cmp.Or(p.Width, place[2]))
	for _, w := range p.Words {
		if !w.Handwritten && (w.Box[0]+w.Box[2])/2 > b[2] && layout.Overlap(w.Box, b) > 0.5 && !isFormText(w.Text) {
			place[2] = min(place[2], w.Box[0])
		}
	}
	return place
}

// isFormText reports whether a blank form may print word between a label and its entry.
func isFormText(word string) bool {
	return !value.HasAlnum(word) || !value.HasDigit(word) && len(value.FindCurrencies(word, value.Hints{})) > 0
}

// findWriting returns the box around the handwritten words and the unread ink that begin in place, or an empty box if they
// are too narrow for an entry. height is that of the label. Writing that belongs to one of the values in fs does not count.
func (s scan) findWriting(page int, place doc.Box, height int, fs []doc.Field) doc.Box {
	p := s.page(page)
	boxes := slices.Clone(p.Ink)
	for _, w := range p.Words {
		if w.Handwritten && value.HasAlnum(w.Text) {
			boxes = append(boxes, w.Box)
		}
	}
	var writing doc.Box
	width := 0
	for _, b := range boxes {
		isInPlace := b[0] < place[2] && (b[0]+b[2])/2 > place[0] && layout.Overlap(b, place) > 0.5
		if isInPlace && !s.isExtracted(page, b, fs) {
			writing, width = writing.Union(b), width+min(b[2], place[2])-max(b[0], place[0])
		}
	}
	if float64(width) < minEntryWidth*float64(height) {
		return doc.Box{}
	}
	return writing
}

// isExtracted reports whether box, on a straightened page, is the place of a value or a cell in fs.
func (s scan) isExtracted(page int, box doc.Box, fs []doc.Field) bool {
	return slices.ContainsFunc(fs, func(f doc.Field) bool {
		if f.Type == doc.Table {
			return s.isExtracted(page, box, slices.Concat(f.Rows...))
		}
		return f.Page == page && f.Method != accept.Derived && coincide(box, s.boxOf(f))
	})
}
