package page

import (
	"cmp"
	"math/bits"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/value"
	"github.com/recto-edge/recto/node/extract/weight"
)

// Label is a label of a field, ready to be compared.
type Label struct {
	Field int // index of the field in the type; -1 for a phrase that is no label
	Form  string
	Rank  int // position among the field's labels: earlier ones are stronger
	Of    int // how many labels the field has
}

// LabelMatch is a place where a label stands.
type LabelMatch struct {
	Label
	Row  *layout.Row
	At   layout.Span
	Sim  float64 // 1 for an exact match
	Edge bool    // nothing but label marks follows in its cell, or a colon does
}

// cell gives the cell in which the label begins.
func (m LabelMatch) cell() layout.Span { return m.Row.CellOf(m.At.From) }

// LabelsOf collects the labels of specs. A label that begins with "!" is a
// phrase that contains a label of the field without being one ("total qty").
func LabelsOf(specs []doc.FieldSpec) []Label {
	var out []Label
	for i, f := range specs {
		rank := 0
		for _, s := range f.Labels {
			if strings.HasPrefix(s, "!") {
				out = append(out, Label{Field: -1, Form: value.Squash(s)})
			} else if !IsTerm(s) || f.Hint == "prose" { // only sentences define a term
				out = append(out, Label{Field: i, Form: value.Squash(s), Rank: rank, Of: len(f.Labels)})
				rank++
			}
		}
	}
	return slices.DeleteFunc(out, func(l Label) bool { return l.Form == "" })
}

// LabelIndex finds labels by their form, exactly or with a few wrong characters.
type LabelIndex struct {
	Exact  map[string][]Label
	length map[int][]fuzzy // the labels that may be misread, by the length of their form
	most   int
}

// fuzzy is a label with its letters.
type fuzzy struct {
	Label
	letters uint64
}

// lettersOf gives a bit for each shape of letters in a form, which tells most forms apart without counting how they differ.
func lettersOf(form string) (set uint64) {
	for i := range len(form) {
		set |= 1 << (value.Shape(rune(form[i])) % 64)
	}
	return set
}

// IndexLabels makes captions ready to be looked for.
func IndexLabels(ls []Label) *LabelIndex {
	x := &LabelIndex{Exact: make(map[string][]Label, len(ls)), length: map[int][]fuzzy{}}
	for _, l := range ls {
		x.Exact[l.Form] = append(x.Exact[l.Form], l)
		if len(l.Form) >= leastFuzzy {
			x.length[len(l.Form)] = append(x.length[len(l.Form)], fuzzy{l, lettersOf(l.Form)})
		}
		x.most = max(x.most, len(l.Form))
	}
	return x
}

// find gives the labels that s is, and how well it fits.
func (x *LabelIndex) find(s string) (found []Label, sim float64) {
	if ls := x.Exact[s]; ls != nil {
		return ls, 1
	}
	if d, _ := value.Counts(s); len(s) < leastFuzzy || d > len(s)/4 { // "vat 19" is no misread "vat id"
		return nil, 0
	}
	limit, letters := 1+len(s)/9, lettersOf(s)
	best := limit + 1
	for n := len(s) - limit; n <= len(s)+limit; n++ {
		for _, l := range x.length[n] {
			if bits.OnesCount64(l.letters^letters) > 2*limit || !alike(l.Form[0], s[0]) && !alike(l.Form[n-1], s[len(s)-1]) {
				continue
			}
			switch d := value.Distance(s, l.Form, limit); {
			case d > limit:
			case d < best:
				best, found = d, []Label{l.Label}
			case d == best:
				found = append(found, l.Label)
			}
		}
	}
	if found != nil {
		return found, 1 - float64(best)/float64(len(s))
	}
	for _, l := range x.length[len(s)] {
		if fainted(l.Form, s) {
			found = append(found, l.Label)
		}
	}
	return found, weight.FaintCaption
}

func alike(a, b byte) bool { return value.Shape(rune(a)) == value.Shape(rune(b)) }

// leastFuzzy is how many letters a label has at least that may be misread.
const leastFuzzy = 5

// fainted says whether two forms of one length are the same where the upper edge of the print is lost: T reads as
// I, O as U, R as K, beside what OCR confuses anyway. "TUIAL" is "TOTAL" then.
func fainted(a, b string) bool {
	left := func(c byte) rune { return value.Swap(value.Shape(rune(c)), "tor", "luk") }
	for i := range len(a) {
		if left(a[i]) != left(b[i]) {
			return false
		}
	}
	return true
}

// Matches finds where labels stand on rows. A label inside a longer one does not
// count: "total" in "sub total" is none.
func (x *LabelIndex) Matches(rows []*layout.Row) []LabelMatch {
	var out []LabelMatch
	for i, r := range rows {
		var over []LabelMatch
		if i > 0 && rows[i-1].Page == r.Page {
			over = x.overLines(rows[i-1], r)
		}
		out = append(append(out, over...), slices.DeleteFunc(x.within(r, layout.Span{To: len(r.Tokens)}), func(m LabelMatch) bool {
			return slices.ContainsFunc(over, func(o LabelMatch) bool { return m.At.Within(o.At) })
		})...)
	}
	return slices.DeleteFunc(out, func(m LabelMatch) bool { return m.Field < 0 }) // "Meter" over "Number"
}

// stackedWords is how many words a cell may have that is half of a label.
const stackedWords = 3

// overLines finds labels set in two lines, such as "Purchase" over "Order No":
// the cells stand close, one under the other, and only together are a label. They
// count as standing where the lower one does.
func (x *LabelIndex) overLines(upper, lower *layout.Row) []LabelMatch {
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

// within finds the labels among some tokens of a row.
func (x *LabelIndex) within(r *layout.Row, at layout.Span) []LabelMatch {
	var all []LabelMatch
	for i := at.From; i < at.To; i++ {
		if r.Tokens[i].Squash == "" {
			continue
		}
		s, stroke, ended := "", false, false // a sentence did
		for j := i; j < min(at.To, i+7); j++ {
			ended = ended || j > i && len(r.Tokens[j-1].Squash) > mostShort && strings.HasSuffix(r.Tokens[j-1].Text, ".")
			t := r.Tokens[j]
			apart := t.Cell != r.Tokens[i].Cell
			if s += t.Squash; len(s) > x.most+2 || apart && t.Box[0]-r.Tokens[j-1].Box[2] >= 2*t.Box.H() {
				break
			}
			if t.Squash == "" {
				continue
			}
			ls, sim := x.find(s)
			if stroke = stroke || strings.Contains(t.Text, "/"); stroke && sim < 1 && !apart {
				if both := x.bothHalves(r.TextOf(layout.Span{From: i, To: j + 1})); both != nil {
					ls, sim = both, 1
				}
			}
			for _, l := range ls {
				if sim == 1 || !ended && !apart && !endsOtherwise(l.Form, s, t.Squash) { // two labels side by side only come near a third
					all = append(all, LabelMatch{Label: l, Row: r, At: layout.Span{From: i, To: j + 1}, Sim: sim, Edge: endsLabel(r, j)})
				}
			}
		}
	}
	slices.SortStableFunc(all, func(a, b LabelMatch) int {
		return cmp.Or(cmp.Compare(len(b.Form), len(a.Form)), cmp.Compare(b.Sim, a.Sim))
	})
	var out []LabelMatch
	for _, m := range all {
		if from := firstHalf(r, m.At.From); !slices.ContainsFunc(all, func(o LabelMatch) bool { // "Invoice no. / date" are two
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
		return m.Field < 0 || slices.ContainsFunc(all, func(o LabelMatch) bool { // a phrase counts though a longer label takes its first word
			return o.Field < 0 && o.Sim == 1 && o.At != m.At && m.At.Within(o.At)
		})
	})
}

// bothHalves gives the labels that a text is in two languages, with no blank at its stroke: "Sorszám/Invoice No.".
func (x *LabelIndex) bothHalves(text string) (out []Label) {
	first, second, _ := strings.Cut(text, "/")
	if strings.HasSuffix(first, " ") {
		return nil // see firstHalf
	}
	for _, l := range x.Exact[value.Squash(first)] {
		if slices.ContainsFunc(x.Exact[value.Squash(second)], func(o Label) bool { return o.Field == l.Field }) {
			l.Form = value.Squash(text)
			out = append(out, l)
		}
	}
	return out
}

// endsOtherwise says whether what was read only begins like a label: its last word is another one and not
// misread, as in "Advertiser Yes" beside "Advertiser ref", "Umsatzsteuer 19" beside "Umsatzsteuer-ID".
func endsOtherwise(form, read, last string) bool {
	rest, begins := strings.CutPrefix(form, strings.TrimSuffix(read, last))
	return begins && len(last) < len(read) && 2*value.Distance(last, rest, len(last)) > len(last)
}

// mostShort is how many letters a word has at most that is cut short, where a longer one ends a sentence.
const mostShort = 5

// firstHalf gives where a caption in two languages begins of which token i begins the second:
// "Nº de factura / Invoice no".
func firstHalf(r *layout.Row, i int) int {
	from := r.CellOf(i).From
	if i-from < 2 || i-from > mostHalf || r.Tokens[i-1].Text != "/" || value.HasDigit(r.TextOf(layout.Span{From: from, To: i})) {
		return i
	}
	return from
}

// mostHalf is how many words such a half has at most, with the stroke behind it.
const mostHalf = 5

func endsLabel(r *layout.Row, j int) bool {
	t := r.Tokens[j].Text
	rest := layout.Span{From: j + 1, To: r.CellOf(j).To}
	return strings.TrimRight(t, ":：#") != t || rest.From == rest.To ||
		strings.HasPrefix(r.Tokens[j+1].Text, ":") || r.Tokens[j+1].Text == "#" || explains(r.TextOf(rest))
}

// OnLabels gives the labels that stand on a row.
func (r *Page) OnLabels(rw *layout.Row) []LabelMatch { return r.rowLabels[rw.Index] }

// InCells finds labels within the cells of a row: a head's labels do not run over
// the gap to the next column. What is a label letter by letter is not taken for a
// part of one that only comes near.
func (x *LabelIndex) InCells(rw *layout.Row) []LabelMatch {
	var out []LabelMatch
	exactly := &LabelIndex{Exact: x.Exact, most: x.most}
	for _, c := range rw.Cells {
		found := exactly.within(rw, c)
		for _, m := range x.within(rw, c) {
			if m.Sim < 1 && !slices.ContainsFunc(found, func(o LabelMatch) bool { return o.Sim == 1 && m.At.Overlaps(o.At) }) {
				found = append(found, m)
			}
		}
		out = append(out, slices.DeleteFunc(found, LabelMatch.qualifying)...)
	}
	return out
}

// qualifying says whether the label follows a word for with or without in its cell: "price excl. VAT" is a price.
func (m LabelMatch) qualifying() bool {
	return m.At.From > m.cell().From && locale.Is("with or without", m.Row.Tokens[m.At.From-1].Text)
}

// Weight says how well a label names a column: earlier labels are stronger.
func (m LabelMatch) Weight() float64 {
	w := 1 - weight.HeadOrder*float64(m.Rank)/float64(max(m.Of, 1))
	if !m.Edge {
		w -= weight.HeadGoesOn
	}
	return w * m.Sim
}
