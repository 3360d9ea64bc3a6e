package forms

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/pattern"
	"github.com/recto-edge/recto/node/extract/value"
)

// far is how far to the right of its caption a value may begin, in word heights.
const far = 25

// right gives what follows a caption on its row, up to the end of the cell or the next caption.
func (r Reader) right(m page.LabelMatch) (line, bool) {
	row := m.Row
	from := pastMarks(row, pastBrackets(row, m.At.To))
	if from >= len(row.Tokens) {
		return line{}, false
	}
	if row.Tokens[from].Cell != row.Tokens[m.At.To-1].Cell {
		most := far * r.Page.Layout.Heights[row.Page]
		if w, _ := r.Page.Extent(r.Page.Layout.Pages[row.Page]); m.Edge {
			most = max(most, w*9/20)
		}
		if row.Tokens[from].Box[0]-row.Tokens[from-1].Box[2] > most {
			return line{}, false
		}
	}
	l, ok := r.upToCaption(row, from)
	nextBox := boxNumber.MatchString(l.text()) && slices.ContainsFunc(r.Page.OnLabels(row), func(o page.LabelMatch) bool { return o.At.From == l.at.To })
	return l, ok && !nextBox
}

// upToCaption gives the words from one on, to the end of their cell or the next caption; false where they are a caption themselves.
func (r Reader) upToCaption(row *layout.Row, from int) (line, bool) {
	if from >= len(row.Tokens) {
		return line{}, false
	}
	to := r.beforeCaption(row, from, row.CellOf(from).To)
	return lineOf(row, from, to), to > from && !strings.HasSuffix(row.Tokens[to-1].Text, ":")
}

// onlyCaptions says whether a span is captions one after another, as above boxes that stand side by side.
func (r Reader) onlyCaptions(row *layout.Row, from, to int) bool {
	for from < to {
		next := from
		for _, o := range r.Page.OnLabels(row) {
			if o.At.From == from || o.At.From == from+1 && boxNumber.MatchString(row.Tokens[from].Text) {
				next = max(next, o.At.To)
			}
		}
		if next == from {
			return false
		}
		from = next
	}
	return true
}

// boxNumber stands before the captions of numbered boxes: "2 Federal income tax withheld", "b Employer's number".
var boxNumber = pattern.New(`^(?:\d{1,2}[a-z]?|[a-z](?:/[a-z])?)[.)]?$`)

// pastBrackets steps over what explains a caption: "Odometer (miles)".
func pastBrackets(row *layout.Row, from int) int {
	if from >= len(row.Tokens) || !strings.HasPrefix(row.Tokens[from].Text, "(") && !strings.HasPrefix(row.Tokens[from].Text, "[") {
		return from
	}
	for i := from; i < row.CellOf(from).To; i++ {
		if t := strings.TrimSuffix(row.Tokens[i].Text, ":"); strings.HasSuffix(t, ")") || strings.HasSuffix(t, "]") {
			if !value.HasLetters(row.TextOf(layout.Span{From: from, To: i + 1}), 1) {
				return from // the code of a city: "(209) 333-9750"
			}
			return i + 1
		}
	}
	return from
}

// beforeCaption cuts a span where the caption of another field begins.
func (r Reader) beforeCaption(row *layout.Row, from, to int) int {
	if r.onlyCaptions(row, from, to) {
		return from
	}
	for _, o := range r.Page.OnLabels(row) {
		// A text may begin with the word of a caption: "Defendant damaged the rear axle".
		if o.At.From >= from && o.At.From < to && (o.Edge || o.At.From == from && to-o.At.To <= mostBehind) {
			to = o.At.From
		}
	}
	for to > from && isTick(row, to-1) && to < len(row.Tokens) {
		to-- // the box is that of the other field
	}
	return to
}

// mostBehind is how many words a value has at most that follows its caption without a colon or a gap.
const mostBehind = 3

// under gives the first line under a caption, in its column.
func (r Reader) under(m page.LabelMatch) (line, bool) {
	caption, h := m.Row.BoxOf(m.At), r.Page.Layout.Heights[m.Row.Page]
	for _, b := range r.Page.Layout.Below(m.Row, 4) {
		if b.Box[1]-caption[3] > page.Reach*h {
			break
		}
		for _, c := range cellsUnder(b, caption) {
			if box := b.BoxOf(c); box[0] >= caption[0]-4*h && box[1] >= caption[1]+h/2 && !explains(b.TextOf(c)) {
				return r.upToCaption(b, c.From)
			}
		}
	}
	return line{}, false
}

// explains says whether a cell only says more about the caption over it: "(miles)".
func explains(text string) bool { return strings.HasPrefix(text, "(") && strings.HasSuffix(text, ")") }

// unitOf gives the unit that a caption names, on the line under it too.
func (r Reader) unitOf(m page.LabelMatch) string {
	if u := value.UnitSaid(m.Row.TextOf(layout.Span{From: m.At.From, To: max(pastBrackets(m.Row, m.At.To), m.At.To)})); u != "" {
		return u
	}
	for _, b := range r.Page.Layout.Below(m.Row, 1) {
		for _, c := range cellsUnder(b, m.Row.BoxOf(m.At)) {
			if explains(b.TextOf(c)) {
				return value.UnitSaid(b.TextOf(c))
			}
		}
	}
	return ""
}

// larger is how much higher print is that fills in a form whose captions are small.
const larger = 1.2

// over says whether a caption stands over its value: what is beside it is as small as itself, and what
// is under it is larger.
func over(m page.LabelMatch, beside, under line) bool {
	caption := highest(line{m.Row, m.At})
	return highest(beside) < larger*caption && highest(under) >= larger*caption
}

func highest(l line) float64 {
	high := 1
	for _, t := range l.row.Tokens[l.at.From:l.at.To] {
		high = max(high, t.Box.H())
	}
	return float64(high)
}

// first gives where the value of a caption begins.
func (r Reader) first(m page.LabelMatch) (line, page.Relation, bool) {
	beside, isBeside := r.right(m)
	under, isUnder := r.under(m)
	if isBeside && (sameCell(m, beside) && (m.Edge || value.HasDigit(beside.text())) || !(isUnder && (over(m, beside, under) || r.Page.Boxed(m)))) {
		return beside, page.RightOf, true
	}
	return under, page.Below, isUnder
}

// sameCell says whether a value stands in the cell of its caption: "Date: 3 May".
func sameCell(m page.LabelMatch, l line) bool {
	return l.row == m.Row && l.row.Tokens[l.at.From].Cell == m.Row.Tokens[m.At.From].Cell
}
