package page

import (
	"cmp"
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
func (m LabelMatch) cell() layout.Span { return cellOf(m.Row, m.At.From) }

// cellOf gives the cell of token i.
func cellOf(rw *layout.Row, i int) layout.Span { return rw.Cells[rw.Tokens[i].Cell] }

// LabelsOf collects the labels of specs. A label that begins with "!" is a
// phrase that contains a label of the field without being one ("total qty").
func LabelsOf(specs []doc.FieldSpec) []Label {
	var out []Label
	for i, f := range specs {
		rank := 0
		for _, s := range f.Labels {
			if IsTerm(s) && f.Hint != "prose" {
				continue // only sentences define it
			}
			if strings.HasPrefix(s, "!") {
				out = append(out, Label{Field: -1, Form: value.Squash(s)})
				continue
			}
			out = append(out, Label{Field: i, Form: value.Squash(s), Rank: rank, Of: len(f.Labels)})
			rank++
		}
	}
	return slices.DeleteFunc(out, func(l Label) bool { return l.Form == "" })
}

// LabelIndex finds labels by their form, exactly or with a few wrong characters.
type LabelIndex struct {
	Exact  map[string][]Label
	length map[int][]Label    // for fuzzy comparison: forms of a length
	faint  map[string][]Label // by what faint print leaves of the form, see fainted
	most   int
}

// IndexLabels makes captions ready to be looked for.
func IndexLabels(ls []Label) *LabelIndex {
	x := &LabelIndex{Exact: map[string][]Label{}, length: map[int][]Label{}, faint: map[string][]Label{}}
	for _, l := range ls {
		x.Exact[l.Form] = append(x.Exact[l.Form], l)
		if len(l.Form) >= leastFuzzy {
			x.length[len(l.Form)] = append(x.length[len(l.Form)], l)
			f := fainted(l.Form)
			x.faint[f] = append(x.faint[f], l)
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
	limit := 1 + len(s)/9
	best := limit + 1
	for n := len(s) - limit; n <= len(s)+limit; n++ {
		for _, l := range x.length[n] {
			if !value.Confusable(l.Form[0], s[0]) && !value.Confusable(l.Form[len(l.Form)-1], s[len(s)-1]) {
				continue
			}
			switch d := value.Distance(s, l.Form, limit); {
			case d > limit:
			case d < best:
				best, found = d, append(found[:0:0], l)
			case d == best:
				found = append(found, l)
			}
		}
	}
	if found == nil {
		return x.faint[fainted(s)], weight.FaintCaption
	}
	return found, 1 - float64(best)/float64(len(s))
}

// leastFuzzy is how many letters a label has at least that may be misread.
const leastFuzzy = 5

// fainted gives what is left of a form where the upper edge of the print is lost: T reads as
// I, O as U, R as K, beside what OCR confuses anyway. "TUIAL" is "TOTAL" then.
func fainted(form string) string {
	left := []byte(form)
	for i := range left {
		switch c := value.Shape(left[i]); c {
		case 't':
			left[i] = value.Shape('i')
		case 'o':
			left[i] = 'u'
		case 'r':
			left[i] = 'k'
		default:
			left[i] = c
		}
	}
	return string(left)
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
		out = append(append(out, over...), slices.DeleteFunc(x.inRow(r), func(m LabelMatch) bool {
			return slices.ContainsFunc(over, func(o LabelMatch) bool { return o.At.From <= m.At.From && m.At.To <= o.At.To })
		})...)
	}
	return out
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
			if a.To-a.From > stackedWords || above[0] >= below[2] || above[2] <= below[0] || below[1]-above[3] > below.H() {
				continue
			}
			head, tail := value.Squash(upper.TextOf(a)), value.Squash(lower.TextOf(b))
			if head == "" || tail == "" || x.Exact[head] != nil && x.Exact[tail] != nil {
				continue
			}
			for _, l := range x.Exact[head+tail] {
				if l.Field >= 0 {
					out = append(out, LabelMatch{Label: l, Row: lower, At: b, Sim: 1, Edge: true})
				}
			}
		}
	}
	return out
}

func (x *LabelIndex) inRow(r *layout.Row) []LabelMatch {
	var all []LabelMatch
	for i := range r.Tokens {
		if r.Tokens[i].Squash == "" {
			continue
		}
		s, ended := "", false // a sentence did
		for j := i; j < len(r.Tokens) && j < i+7; j++ {
			ended = ended || j > i && len(r.Tokens[j-1].Squash) > mostShort && strings.HasSuffix(r.Tokens[j-1].Text, ".")
			if j > i && r.Tokens[j].Cell != r.Tokens[i].Cell && !near(r, j) {
				break
			}
			s += r.Tokens[j].Squash
			if len(s) > x.most+2 {
				break
			}
			if j > i && r.Tokens[j].Squash == "" {
				continue
			}
			ls, sim := x.find(s)
			if sim < 1 && (ended || r.Tokens[j].Cell != r.Tokens[i].Cell) {
				continue // two labels side by side only come near a third
			}
			for _, l := range ls {
				if sim < 1 && endsOtherwise(l.Form, s, r.Tokens[j].Squash) {
					continue
				}
				all = append(all, LabelMatch{Label: l, Row: r, At: layout.Span{From: i, To: j + 1}, Sim: sim, Edge: endsLabel(r, j)})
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
			return m.At.From < o.At.To && o.At.From < m.At.To && (m.At != o.At || m.Sim < o.Sim)
		})
		if !covered {
			out = append(out, m)
		}
	}
	return slices.DeleteFunc(out, func(m LabelMatch) bool {
		return m.Field < 0 || slices.ContainsFunc(all, func(o LabelMatch) bool { // a phrase counts though a longer label takes its first word
			return o.Field < 0 && o.Sim == 1 && o.At != m.At && o.At.From <= m.At.From && m.At.To <= o.At.To
		})
	})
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
	from := cellOf(r, i).From
	if i-from < 2 || i-from > mostHalf || r.Tokens[i-1].Text != "/" || value.HasDigit(r.TextOf(layout.Span{From: from, To: i})) {
		return i
	}
	return from
}

// mostHalf is how many words such a half has at most, with the stroke behind it.
const mostHalf = 5

// near says whether token j, though it begins a cell, stands close to the one before.
func near(r *layout.Row, j int) bool {
	return r.Tokens[j].Box[0]-r.Tokens[j-1].Box[2] < 2*r.Tokens[j].Box.H()
}

func endsLabel(r *layout.Row, j int) bool {
	t := r.Tokens[j].Text
	if strings.HasSuffix(t, ":") || strings.HasSuffix(t, "：") || strings.HasSuffix(t, "#") {
		return true
	}
	if j+1 >= len(r.Tokens) || r.Tokens[j+1].Cell != r.Tokens[j].Cell {
		return true
	}
	return strings.HasPrefix(r.Tokens[j+1].Text, ":") || r.Tokens[j+1].Text == "#" || explains.MatchString(r.TextOf(layout.Span{From: j + 1, To: cellOf(r, j).To}))
}

// OnLabels gives the labels that stand on a row.
func (r *Page) OnLabels(rw *layout.Row) []LabelMatch { return r.rowLabels[rw.Index] }

// Labelled gives the features of c as the value of the label at m.
func (r *Page) Labelled(m LabelMatch, c Candidate, rel Relation, between int) Features {
	f := r.FeaturesOf(c)
	f.Relation, f.Label, f.LabelLen, f.Edge, f.Between = rel, m.Sim, len(m.Form), m.Edge, between
	f.Strength = 1 - float64(m.Rank)/float64(max(m.Of, 1))
	if s, ok := r.strength[r.Fields[m.Field].Name][m.Form]; ok {
		f.Strength = s
	}
	if c.Type != doc.Money && c.Type != doc.Date {
		f.Strength = weight.OrderAside + (1-weight.OrderAside)*f.Strength
	}
	lb := m.Row.BoxOf(m.At)
	h := float64(max(r.Layout.Heights[c.Page], 1))
	if rel == RightOf {
		f.Edge = f.Edge || c.At.From == m.At.To
		f.Gap = float64(max(0, c.Box[0]-lb[2])) / h
	} else {
		f.Gap = float64(max(0, c.Box[1]-lb[3])) / h
	}
	return f
}

// InCells finds labels within the cells of a row: a head's labels do not run over
// the gap to the next column. What is a label letter by letter is not taken for a
// part of one that only comes near.
func (x *LabelIndex) InCells(rw *layout.Row) []LabelMatch {
	var out []LabelMatch
	exactly := &LabelIndex{Exact: x.Exact, most: x.most}
	for _, c := range rw.Cells {
		one := &layout.Row{Tokens: rw.Tokens[c.From:c.To], Cells: []layout.Span{{From: 0, To: c.To - c.From}}}
		one.Tokens = slices.Clone(one.Tokens)
		for i := range one.Tokens {
			one.Tokens[i].Cell = 0
		}
		found := exactly.inRow(one)
		for _, m := range x.inRow(one) {
			if m.Sim < 1 && !slices.ContainsFunc(found, func(o LabelMatch) bool { return o.Sim == 1 && m.At.From < o.At.To && o.At.From < m.At.To }) {
				found = append(found, m)
			}
		}
		for _, m := range found {
			if m.At.From > 0 && WithOrWithout.MatchString(one.Tokens[m.At.From-1].Text) {
				continue // "price excl. VAT" is a price
			}
			m.Row, m.At = rw, layout.Span{From: m.At.From + c.From, To: m.At.To + c.From}
			out = append(out, m)
		}
	}
	return out
}

// WithOrWithout is said of a tax that a price has or has not.
var WithOrWithout = locale.NewPattern(`(?i)^\W?{with or without}\W*$`)

// Weight says how well a label names a column: earlier labels are stronger.
func (m LabelMatch) Weight() float64 {
	w := 1 - weight.HeadOrder*float64(m.Rank)/float64(max(m.Of, 1))
	if !m.Edge {
		w -= weight.HeadGoesOn
	}
	return w * m.Sim
}
