package page

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/weight"
)

// Label is a field label, normalised for matching.
type Label struct {
	Field int // index of the field in the document type; -1 for a phrase that must not be taken for a label
	// Form is the label's text without case, spaces or punctuation.
	Form string
	Rank int // position among the field's labels: earlier ones are stronger
	Of   int // number of labels that the field has

	// nonLatinOnly is true for a short label that would be another word on a page in Latin letters: Số is not SO.
	nonLatinOnly bool
}

// LabelMatch is an occurrence of a label on a page.
type LabelMatch struct {
	Label
	Row  *layout.Row
	At   layout.Span
	Sim  float64 // similarity to the printed text; 1 for an exact match
	Edge bool    // the label ends its cell or is followed by a colon
}

// cell returns the cell in which the label begins.
func (m LabelMatch) cell() layout.Span { return m.Row.CellOf(m.At.From) }

// LabelsOf returns the labels of the field definitions in specs, normalised for matching. A label that begins with
// "!" marks a phrase to be ignored. For example, "!total qty" stops the label "total" from matching there.
func LabelsOf(specs []doc.FieldSpec) []Label {
	var out []Label
	for i, f := range specs {
		var rank, total [2]int // by rankGroup
		for _, s := range f.Labels {
			total[rankGroup(s)]++
		}
		for _, s := range f.Labels {
			if strings.HasPrefix(s, "!") {
				out = append(out, Label{Field: -1, Form: value.Squash(s)})
			} else if !IsDefinedTerm(s) || f.Role() == doc.RoleProse { // defined terms occur only in prose
				g, form := rankGroup(s), value.Squash(s)
				out = append(out, Label{Field: i, Form: form, Rank: rank[g], Of: total[g], nonLatinOnly: g == 1 && len(form) < minFuzzyLen})
				rank[g]++
			}
		}
	}
	return slices.DeleteFunc(out, func(l Label) bool { return l.Form == "" })
}

// rankGroup returns 1 for a label in another script than Latin or in Vietnamese, and otherwise 0. Each group is ranked on its
// own, so that adding a script does not change the strength of the labels on which the models were trained.
func rankGroup(label string) int {
	if locale.HasNonLatin(label) {
		return 1
	}
	return 0
}

// LabelIndex finds labels by their normalised form, exactly or with a few wrong characters.
type LabelIndex struct {
	// Exact holds the labels, keyed by their normalised text.
	Exact  map[string][]Label
	length []fuzzyLabels // labels that allow fuzzy matches, by length
	// maxFormLen is the length of the longest normalised label in Latin letters, and maxNonLatinLen that of the others.
	maxFormLen, maxNonLatinLen int
	nonLatin                   []Label // labels in other scripts
}

// IndexLabels returns an index for finding labels on a page, exactly or despite a few OCR errors.
func IndexLabels(labels []Label) *LabelIndex {
	x := &LabelIndex{Exact: make(map[string][]Label, len(labels))}
	for _, l := range labels {
		x.Exact[l.Form] = append(x.Exact[l.Form], l)
		if isNonLatinForm(l.Form) {
			x.nonLatin, x.maxNonLatinLen = append(x.nonLatin, l), max(x.maxNonLatinLen, len(l.Form))
			continue
		}
		if len(l.Form) >= minFuzzyLen {
			x.length = append(x.length, make([]fuzzyLabels, max(0, len(l.Form)+1-len(x.length)))...)
			x.length[len(l.Form)].add(l)
		}
		x.maxFormLen = max(x.maxFormLen, len(l.Form))
	}
	return x
}

// lookup returns the labels that best match the normalised text s, and their similarity, which is 1 for an exact
// match.
func (x *LabelIndex) lookup(s string) (found []Label, sim float64) {
	if ls := x.Exact[s]; ls != nil {
		return ls, 1
	}
	if isNonLatinForm(s) {
		return x.lookupNonLatin(s)
	}
	if len(s) < minFuzzyLen || x.length == nil {
		return nil, 0
	}
	if d, _ := value.Counts(s); d > len(s)/4 { // "vat 19" is not a misread "vat id"
		return nil, 0
	}
	limit, shape := 1+len(s)/9, shapeOf(s)
	best, buffer := limit+1, make([]int32, 0, 16)
	for n := len(s) - limit; n <= len(s)+limit && n < len(x.length); n++ {
		for _, i := range x.length[n].appendSimilar(buffer, shape, n-len(s), limit) {
			l := x.length[n].labels[i]
			switch d := value.Distance(s, l.Form, limit); {
			case d > limit:
			case d < best:
				best, found = d, []Label{l}
			case d == best:
				found = append(found, l)
			}
		}
	}
	if found != nil {
		return found, 1 - float64(best)/float64(len(s))
	}
	if len(s) < len(x.length) {
		found = x.length[len(s)].findFaded(s)
	}
	return found, weight.FaintCaption
}

// Matches returns the occurrences of labels in rows. A label inside a longer one is ignored, such as "total" in
// "sub total".
func (x *LabelIndex) Matches(rows []*layout.Row) []LabelMatch {
	var out []LabelMatch
	for i, r := range rows {
		var over []LabelMatch
		if i > 0 && rows[i-1].Page == r.Page {
			over = x.findTwoLineLabels(rows[i-1], r)
		}
		out = append(append(out, over...), slices.DeleteFunc(x.inRow(r, false), func(m LabelMatch) bool {
			return slices.ContainsFunc(over, func(o LabelMatch) bool { return m.At.Within(o.At) })
		})...)
	}
	return slices.DeleteFunc(out, func(m LabelMatch) bool { return m.Field < 0 }) // "Meter" over "Number"
}

// inRow returns the labels in the row r. If byCell is true, each cell is searched separately; see InCells.
func (x *LabelIndex) inRow(r *layout.Row, byCell bool) []LabelMatch {
	type key struct {
		index  *LabelIndex
		byCell bool
	}
	out := slices.Clone(layout.Cached(r, key{x, byCell}, func() []LabelMatch {
		if byCell {
			return x.findInCells(r)
		}
		return x.findInSpan(r, layout.Span{To: len(r.Tokens)})
	}))
	for i := range out {
		out[i].Row = r
	}
	return out
}

// stackedWords is the maximum number of words in each cell of a two-line label.
const stackedWords = 3

// findTwoLineLabels finds field labels that are split across the rows upper and lower, such as "Purchase" above
// "Order No". The two cells must be close together, and must form a label only when joined. Each match has the
// position of the lower cell.
func (x *LabelIndex) findTwoLineLabels(upper, lower *layout.Row) []LabelMatch {
	var out []LabelMatch
	if lower.Box[1]-upper.Box[3] > lower.Box.H() {
		return nil
	}
	for _, b := range lower.Cells {
		if b.To-b.From > stackedWords {
			continue
		}
		below := lower.BoxOf(b)
		for _, a := range upper.Cells {
			above := upper.BoxOf(a)
			if a.To-a.From > stackedWords || !layout.InColumn(above, below) || below[1]-above[3] > below.H() {
				continue
			}
			head, tail := value.Squash(upper.TextOf(a)), value.Squash(lower.TextOf(b))
			if head == "" || tail == "" || x.Exact[head] != nil && x.Exact[tail] != nil {
				continue
			}
			for _, l := range x.Exact[head+tail] {
				out = append(out, LabelMatch{Label: l, Row: lower, At: b, Sim: 1, Edge: true})
			}
		}
	}
	return out
}

// findInSpan returns the field labels found in the given span of the row r. Where two matches overlap, it keeps
// the longer and more exact one.
func (x *LabelIndex) findInSpan(r *layout.Row, span layout.Span) []LabelMatch {
	var all []LabelMatch
	rest := squashSpan(r, span)
	for i := span.From; i < span.To; i++ {
		if r.Tokens[i].Squash == "" {
			continue
		}
		text := rest // from token i on
		rest = rest[len(r.Tokens[i].Squash):]
		s, stroke, ended := "", false, false // ended: a sentence has ended
		longest := x.maxFormLen
		if isNonLatinForm(r.Tokens[i].Squash) {
			longest = x.maxNonLatinLen
		}
		for j := i; j < min(span.To, i+7); j++ {
			ended = ended || j > i && len(r.Tokens[j-1].Squash) > maxAbbreviationLen && strings.HasSuffix(r.Tokens[j-1].Text, ".")
			t := &r.Tokens[j]
			apart := t.Cell != r.Tokens[i].Cell
			if s = text[:len(s)+len(t.Squash)]; len(s) > longest+2 || apart && t.Box[0]-r.Tokens[j-1].Box[2] >= 2*t.Box.H() {
				break
			}
			if t.Squash == "" {
				continue
			}
			ls, sim := x.lookup(s)
			if sim < 1 && value.DigitsOnly(t.Text) && x.Exact[s[:len(s)-len(t.Squash)]] != nil {
				continue // a short value is not the misread end of a longer label: "Facture n° 14"
			}
			if stroke = stroke || strings.Contains(t.Text, "/"); stroke && sim < 1 && !apart {
				if both := x.bilingualLabels(r.TextOf(layout.Span{From: i, To: j + 1})); both != nil {
					ls, sim = both, 1
				}
			}
			if sim < 1 && !apart && (ls != nil || stroke) {
				if number, combined := x.numberLabelsIn(r.TextOf(layout.Span{From: i, To: j + 1}), t.Text); combined {
					ls, sim = number, 1
				}
			}
			for _, l := range ls {
				if sim == 1 || !ended && !apart && !lastWordDiffers(l.Form, s, t.Squash) { // two adjacent labels may resemble a third
					all = append(all, LabelMatch{Label: l, Row: r, At: layout.Span{From: i, To: j + 1}, Sim: sim, Edge: endsLabel(r, j)})
				}
			}
		}
	}
	all = withTranslations(r, all)
	slices.SortStableFunc(all, func(a, b LabelMatch) int {
		return cmp.Or(cmp.Compare(len(b.Form), len(a.Form)), cmp.Compare(b.Sim, a.Sim))
	})
	var out []LabelMatch
	for _, m := range all {
		if from := bilingualLabelStart(r, m.At.From); !slices.ContainsFunc(all, func(o LabelMatch) bool { // "Invoice no. / date" is two labels
			return o.Field >= 0 && o.Field != m.Field && o.Sim == 1 && from <= o.At.From && o.At.To < m.At.From
		}) {
			m.At.From = from
		}
		covered := slices.ContainsFunc(out, func(o LabelMatch) bool {
			return m.At.Overlaps(o.At) && (m.At != o.At || m.Sim < o.Sim)
		})
		if !covered {
			out = append(out, m)
		}
	}
	return slices.DeleteFunc(out, func(m LabelMatch) bool {
		return m.Field < 0 || slices.ContainsFunc(all, func(o LabelMatch) bool { // a negative label applies even if a longer label takes its first word
			return o.Field < 0 && o.Sim == 1 && o.At != m.At && m.At.Within(o.At)
		})
	})
}

// squashSpan returns the normalised tokens of span, joined.
func squashSpan(r *layout.Row, span layout.Span) string {
	text := make([]byte, 0, 256)
	for i := span.From; i < span.To; i++ {
		text = append(text, r.Tokens[i].Squash...)
	}
	return string(text)
}

// bilingualLabels returns the labels that text states in two languages, separated by a slash without spaces:
// "Sorszám/Invoice No.".
func (x *LabelIndex) bilingualLabels(text string) (out []Label) {
	first, second, _ := strings.Cut(text, "/")
	if locale.HasNonLatin(first) && !locale.HasNonLatin(second) && value.HasLetters(second, 2) && !value.HasDigit(second) && strings.HasSuffix(second, ":") {
		return x.Exact[value.Squash(first)] // see withTranslations
	}
	if strings.HasSuffix(first, " ") {
		return nil // see bilingualLabelStart
	}
	for _, l := range x.Exact[value.Squash(first)] {
		if slices.ContainsFunc(x.Exact[value.Squash(second)], func(o Label) bool { return o.Field == l.Field }) {
			l.Form = value.Squash(text)
			out = append(out, l)
		}
	}
	return out
}

// lastWordDiffers reports whether a text that nearly matches a label ends in a different word, instead of merely
// containing an OCR error. For example, "Advertiser Yes" is not a misreading of the label "Advertiser ref". read
// is the text on the page, and lastWord is its last word. All three arguments must be normalised.
func lastWordDiffers(label, read, lastWord string) bool {
	rest, begins := strings.CutPrefix(label, strings.TrimSuffix(read, lastWord))
	return begins && len(lastWord) < len(read) && 2*value.Distance(lastWord, rest, len(lastWord)) > len(lastWord)
}

// maxAbbreviationLen is the maximum length of an abbreviation. A full stop after a longer word ends a sentence.
const maxAbbreviationLen = 5

// bilingualLabelStart returns the first token of a bilingual label whose second half starts at token i ("Nº de
// factura / Invoice no"), or i if the label is not bilingual.
func bilingualLabelStart(r *layout.Row, i int) int {
	from := r.CellOf(i).From
	if i-from < 2 || i-from > maxFirstHalfWords || r.Tokens[i-1].Text != "/" || value.HasDigit(r.TextOf(layout.Span{From: from, To: i})) {
		return i
	}
	return from
}

// maxFirstHalfWords is the maximum number of tokens in the first half of a bilingual label, including the slash.
const maxFirstHalfWords = 5

// endsLabel reports whether token j clearly ends a label: it ends its cell, or is followed by a colon, a hash or a
// bracketed note.
func endsLabel(r *layout.Row, j int) bool {
	t := r.Tokens[j].Text
	rest := layout.Span{From: j + 1, To: r.CellOf(j).To}
	return strings.TrimRight(t, ":：#") != t || rest.From == rest.To ||
		strings.HasPrefix(r.Tokens[j+1].Text, ":") || r.Tokens[j+1].Text == "#" || isLabelNote(r.TextOf(rest))
}

// LabelsOnRow returns the field labels found in the row rw.
func (r *Page) LabelsOnRow(rw *layout.Row) []LabelMatch { return r.rowLabels[rw.Index] }

// InCells returns the labels found in the row rw, searching each cell separately. It is meant for table headers,
// where a label never spans two columns. Where matches overlap, an exact match wins over an approximate one.
func (x *LabelIndex) InCells(rw *layout.Row) []LabelMatch { return x.inRow(rw, true) }

func (x *LabelIndex) findInCells(rw *layout.Row) []LabelMatch {
	var out []LabelMatch
	exactly := &LabelIndex{Exact: x.Exact, maxFormLen: x.maxFormLen, maxNonLatinLen: x.maxNonLatinLen}
	for _, c := range rw.Cells {
		found := exactly.findInSpan(rw, c)
		for _, m := range x.findInSpan(rw, c) {
			if m.Sim < 1 && !slices.ContainsFunc(found, func(o LabelMatch) bool { return o.Sim == 1 && m.At.Overlaps(o.At) }) {
				found = append(found, m)
			}
		}
		out = append(out, slices.DeleteFunc(found, LabelMatch.followsInclExcl)...)
	}
	return out
}

// followsInclExcl reports whether the label follows a word for "including" or "excluding" in its cell. "price
// excl. VAT" labels a price.
func (m LabelMatch) followsInclExcl() bool {
	return m.At.From > m.cell().From && locale.Is("with or without", m.Row.Tokens[m.At.From-1].Text)
}

// Weight returns a score for how well the label match m identifies a table column. A label scores higher the
// earlier it is listed in the column's definition.
func (m LabelMatch) Weight() float64 {
	w := 1 - weight.HeadOrder*float64(m.Rank)/float64(max(m.Of, 1))
	if !m.Edge {
		w -= weight.HeadGoesOn
	}
	return w * m.Sim
}
