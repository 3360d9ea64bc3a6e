// Package forms reads what a form has beside or under its captions: texts of several lines,
// numbers with their unit, boxes to tick, and tables with columns of a type's own.
//
// It knows a document type by names and captions alone. Fields whose values have a place or a
// form by which they are told without a caption, such as totals and addresses, are read elsewhere.
package forms

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/ticks"
	"github.com/recto-edge/recto/node/extract/value"
)

// Reader reads the values of forms off one page.
type Reader struct{ Page *page.Page }

// Reads says whether values of a field are read here.
func Reads(spec doc.FieldSpec) bool {
	return Ticked(spec) || (spec.Type == doc.Text || spec.Type == doc.Number) && spec.Hint == ""
}

// Ticked says whether a field is answered by boxes.
func Ticked(spec doc.FieldSpec) bool { return spec.Type == doc.Choice || spec.Type == doc.YesNo }

// line is a part of a row that belongs to a caption.
type line struct {
	row *layout.Row
	at  layout.Span
}

func (l line) text() string { return l.row.TextOf(l.at) }
func (l line) box() doc.Box { return l.row.BoxOf(l.at) }

// lineOf gives the words of a row from one to another.
func lineOf(row *layout.Row, from, to int) line { return line{row, layout.Span{From: from, To: to}} }

// joined makes a candidate, still without a value, of the lines of one text.
func joined(t doc.FieldType, lines ...line) page.Candidate {
	c := page.Candidate{Type: t, Page: lines[0].row.Page, Row: lines[0].row.Index, At: lines[0].at, Conf: 1}
	var raw []string
	for _, l := range lines {
		raw, c.Box, c.Conf = append(raw, l.text()), c.Box.Union(l.box()), min(c.Conf, l.row.ConfOf(l.at))
	}
	c.Raw = strings.Join(raw, " ")
	return c
}

// near says whether a row stands on the page of another, and within so many word heights under a box of that.
func (r Reader) near(above *layout.Row, box doc.Box, row *layout.Row, heights float64) bool {
	return row.Page == above.Page && float64(row.Box[1]-box[3]) <= heights*float64(r.Page.Layout.Heights[row.Page])
}

// found is a value, where it stands to its caption, and how much speaks against it.
type found struct {
	page.Candidate
	relation page.Relation
	doubt    float64
}

// Find gives the candidates of field i, best first.
func (r Reader) Find(i int, spec doc.FieldSpec) []page.Scored {
	var out []page.Scored
	for _, m := range r.Page.Matches {
		if m.Field != i || m.At.From > m.Row.CellOf(m.At.From).From && !m.Edge && !ticked(m) && !columnar(m) {
			continue // a word of running text
		}
		for _, f := range r.valuesAt(m, spec) {
			s := r.Page.Score(spec, f.Candidate, r.Page.Labelled(m, f.Candidate, f.relation, 0))
			s.Score = page.Clamp(s.Score - f.doubt)
			out = append(out, s)
		}
	}
	return r.Page.BestOfEach(out)
}

// columnar says whether a caption follows the value of another one on its line: "Date: 3 May  Weight 12 kg".
func columnar(m page.LabelMatch) bool {
	return value.HasDigit(m.Row.Tokens[m.At.From-1].Text)
}

func (r Reader) valuesAt(m page.LabelMatch, spec doc.FieldSpec) []found {
	switch spec.Type {
	case doc.Choice:
		return r.choices(m, spec)
	case doc.YesNo:
		return r.yesNo(m, spec)
	case doc.Number:
		return r.numbers(m, spec)
	}
	return r.texts(m, spec)
}

// texts gives the text of a caption, with all its lines.
func (r Reader) texts(m page.LabelMatch, spec doc.FieldSpec) []found {
	if on := r.choices(m, spec); on != nil {
		return on
	}
	first, relation, ok := r.first(m)
	if !ok || isNumbering(first.text()) {
		return nil
	}
	out := r.textOf(spec, r.share(m, r.goingOn(m, first)), relation)
	if first.at.From > 0 && sameCell(m, first) && !strings.HasSuffix(m.Row.Tokens[first.at.From-1].Text, ":") && !value.HasDigit(first.text()) {
		for i := range out {
			out[i].doubt = longerCaption
		}
	}
	return out
}

// share gives the lines that belong to the field of a caption, which may be that of several: of a "Name and address" the
// first line is the name, and the others are the address. Fields stand in the order of their type.
func (r Reader) share(m page.LabelMatch, lines []line) []line {
	before, behind := 0, 0
	for _, o := range r.Page.OnLabels(m.Row) {
		switch {
		case o.At != m.At || r.Page.Fields[o.Field].Type != doc.Text:
		case o.Field < m.Field:
			before++
		case o.Field > m.Field:
			behind++
		}
	}
	switch {
	case before+behind == 0 && len(lines) > 1 && nameOnly(m.Row.TextOf(m.Row.CellOf(m.At.From)), r.Page.Fields[m.Field].Title):
		return lines[:1]
	case len(lines) <= before+behind:
		return lines
	case behind > 0:
		return lines[before : before+1]
	}
	return lines[before:]
}

// nameOnly says whether a caption is that of a name with its address, and a field only wants the name.
func nameOnly(caption, title string) bool {
	return locale.Has("addresses", caption) && !locale.Has("addresses", title) && locale.Has("names", title)
}

// longerCaption is how much speaks against words that follow a caption without a colon or a gap: they may belong to it,
// as "No." does in "Customer VAT No. 123".
const longerCaption = 0.2

func (r Reader) textOf(spec doc.FieldSpec, lines []line, relation page.Relation) []found {
	c := joined(spec.Type, lines...)
	v, ok := value.Canonical(spec.Type, strings.Trim(c.Raw, ":_ "), r.Page.Hints)
	if c.Value = v; !ok || !value.HasAlnum(v) {
		return nil
	}
	return []found{{Candidate: c, relation: relation}}
}

const (
	mostLines   = 40  // of one text
	lineGap     = 0.9 // word heights between two lines of it, or of one row of a table, at most
	fullLine    = 0.8 // of the widest row reaches a line that was broken at the edge
	flush       = 0.6 // word heights by which its lines may begin apart
	headingSize = 1.6 // of its first line: a line that is larger heads something else

	mostCaption = 5 // words of a caption in a text, with the colon that stands apart
)

// goingOn gives the lines of a text from its first on: those that begin where it does, or, of a text
// in the line of its caption, where the caption does.
func (r Reader) goingOn(m page.LabelMatch, first line) []line {
	out := []line{first}
	last, h := first.box(), float64(max(r.Page.Layout.Heights[first.row.Page], first.box().H()*3/4))
	caption := m.Row.BoxOf(m.At)
	inline := sameCell(m, first)
	for _, row := range r.Page.Layout.Below(first.row, mostLines) {
		left := first.box()[0]
		if inline && r.reachesEdge(last, first.row.Page) {
			left = caption[0]
		}
		i := slices.IndexFunc(row.Cells, func(c layout.Span) bool { return float64(value.Abs(row.BoxOf(c)[0]-left)) < flush*h })
		if float64(row.Box[1]-last[3]) > lineGap*h {
			break
		}
		if i < 0 {
			if row.Box[0] < last[2] && row.Box[2] > left {
				break
			}
			continue // of another column
		}
		next, ok := r.upToCaption(row, row.Cells[i].From)
		own := first.row == m.Row && !inline && slices.ContainsFunc(row.Cells[:i], func(c layout.Span) bool { return row.BoxOf(c)[2] > caption[0] })
		if !ok || own || captioned(next) || isTick(row, next.at.From) || float64(next.box()[1]-last[3]) > lineGap*h || highest(next) > headingSize*highest(first) {
			break
		}
		out, last = append(out, next), next.box()
	}
	return out
}

// captioned says whether a line begins with a caption of its own: "Phone: 1234", "Phone no. : 1234".
func captioned(l line) bool {
	tokens := l.row.Tokens[l.at.From:l.at.To]
	return strings.Contains(tokens[0].Text, ":") ||
		slices.ContainsFunc(tokens[:min(len(tokens), mostCaption)], func(t layout.Token) bool { return t.Text == ":" })
}

// reachesEdge says whether a line goes so far to the right that its text was broken there.
func (r Reader) reachesEdge(last doc.Box, pageIndex int) bool {
	first, to := r.Page.RowsOfPage(pageIndex)
	edge := 0
	for _, row := range r.Page.Layout.Rows[first : to+1] {
		edge = max(edge, row.Box[2])
	}
	return float64(last[2]) >= fullLine*float64(edge)
}

// numbers gives the number that begins what belongs to a caption, with its unit. Of a meter the number stands before its reading.
func (r Reader) numbers(m page.LabelMatch, spec doc.FieldSpec) []found {
	for beside, ok := r.right(m); ok; beside, ok = r.upToCaption(beside.row, beside.at.To) {
		if f, ok := r.numberOn(m, spec, beside, page.RightOf); ok {
			return []found{r.behindRate(spec, f, beside)}
		}
	}
	if under, ok := r.under(m); ok {
		if f, ok := r.numberOn(m, spec, under, page.Below); ok {
			return []found{f}
		}
	}
	return nil
}

// wordsBefore is how many words may stand before a number that is a value: "ca. 3 kg".
const wordsBefore = 2

// quantityIn gives the first number of a text, or the amount that it is, where people asked for a number.
func (r Reader) quantityIn(text string) (value.Quantity, bool) {
	if qs := value.FindQuantities(text, r.Page.Hints); len(qs) > 0 {
		return qs[0], true
	}
	a, ok := value.ParseMoney(text, r.Page.Hints)
	return value.Quantity{Found: value.Found{Value: value.TrimZeros(a.Value), End: len(text)}}, ok
}

func (r Reader) numberOn(m page.LabelMatch, spec doc.FieldSpec, l line, relation page.Relation) (found, bool) {
	q, ok := r.quantityIn(l.text())
	if !ok || len(strings.Fields(l.text()[:q.Start])) > wordsBefore {
		return found{}, false
	}
	start := l.row.Starts[l.at.From]
	c := page.CandidateAt(l.row, spec.Type, start+q.Start, start+q.End, q.Value)
	c.Unit = cmp.Or(q.Unit, r.unitOf(m))
	return found{Candidate: c, relation: relation}, true
}

// behindRate gives the last amount behind a percentage where a field wants none: of "VAT 21 % of 66.90   14.05" the tax.
func (r Reader) behindRate(spec doc.FieldSpec, rate found, l line) found {
	said := spec.Title + " " + spec.Description + " " + strings.Join(spec.Labels, " ")
	if !strings.HasSuffix(rate.Raw, "%") || strings.Contains(said, "%") || locale.Has("shares", said) {
		return rate
	}
	for ok := true; ok; l, ok = r.upToCaption(l.row, l.at.To) {
		text, start := l.text(), l.row.Starts[l.at.From]
		for _, a := range value.Find(doc.Money, text, r.Page.Hints) {
			if raw := text[a.Start:a.End]; value.CentsForm.MatchString(raw) || strings.ContainsFunc(raw, isCurrency) {
				rate.Candidate = page.CandidateAt(l.row, spec.Type, start+a.Start, start+a.End, value.TrimZeros(a.Value))
			}
		}
	}
	return rate
}

func isCurrency(r rune) bool { return unicode.Is(unicode.Sc, r) }

func isTick(row *layout.Row, i int) bool {
	_, ok := ticks.Is(row.Tokens[i].Text)
	return ok
}

// hasTick says whether a box stands in a part of a row.
func hasTick(row *layout.Row, at layout.Span) bool {
	return at.From < at.To && slices.ContainsFunc(row.Tokens[at.From:at.To], func(t layout.Token) bool { _, ok := ticks.Is(t.Text); return ok })
}

// pastMarks steps over what is neither a word nor a box.
func pastMarks(row *layout.Row, from int) int {
	for from < len(row.Tokens) && !value.HasAlnum(row.Tokens[from].Text) && !isTick(row, from) {
		from++
	}
	return from
}

// ticked says whether a box stands right before a caption.
func ticked(m page.LabelMatch) bool { return m.At.From > 0 && isTick(m.Row, m.At.From-1) }
