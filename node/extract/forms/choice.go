package forms

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/ticks"
	"github.com/recto-edge/recto/node/extract/value"
)

// option is a box to tick, and the words beside it.
type option struct {
	line // of the words
	on   bool
}

const (
	optionGap  = 14   // word heights between the options of one line, at most
	optionRows = 30   // lines of options that a caption has
	optionLine = 1.8  // word heights between two of them
	secondTick = 0.15 // doubt in each further tick where one may be chosen: it is a slip
)

// choices gives what is ticked of the boxes that a caption has. Where it has none, a choice may be
// written down; a text may not have boxes and is read elsewhere then.
func (r Reader) choices(m page.LabelMatch, spec doc.FieldSpec) []found {
	options, relation := r.options(m)
	if len(options) == 0 {
		if spec.Type != doc.Choice {
			return nil
		}
		first, relation, ok := r.first(m)
		if !ok || isTick(first.row, first.at.From) {
			return nil
		}
		return r.textOf(spec, []line{first}, relation)
	}
	out := []found{}
	for _, o := range options {
		if o.on && o.at.From < o.at.To {
			for _, f := range r.textOf(spec, []line{o.line}, relation) {
				if !spec.Repeated {
					f.doubt = secondTick * float64(len(out))
				}
				out = append(out, f)
			}
		}
	}
	return out
}

// yesNo gives what a caption is answered with: the one of two boxes that is ticked, its own box, or a word.
func (r Reader) yesNo(m page.LabelMatch, spec doc.FieldSpec) []found {
	options, relation := r.options(m)
	answer := func(l line, v string, relation page.Relation) []found {
		start := l.row.Starts[l.at.From]
		return []found{{Candidate: page.CandidateAt(l.row, spec.Type, start, start+len(l.text()), v), relation: relation}}
	}
	var said []option
	for _, o := range options {
		if v, ok := value.Canonical(doc.YesNo, o.text(), r.Page.Hints); ok && o.on {
			return answer(o.line, v, relation)
		} else if ok {
			said = append(said, o)
		}
	}
	if len(said) == 1 { // "[ ] yes"
		v, _ := value.Canonical(doc.YesNo, said[0].text(), r.Page.Hints)
		return answer(said[0].line, map[string]string{"yes": "no", "no": "yes"}[v], relation)
	}
	if len(said) > 1 {
		return nil // nobody answered
	}
	own := -1
	if r.ticked(m) {
		own = m.At.From - 1
	} else if next := pastBrackets(m.Row, m.At.To); next < len(m.Row.Tokens) && isTick(m.Row, next) && !(next+1 < len(m.Row.Tokens) && m.Row.Tokens[next+1].Cell == m.Row.Tokens[next].Cell) {
		own = next
	}
	if own >= 0 {
		v := "no"
		if on, _ := ticks.Is(m.Row.Tokens[own].Text); on {
			v = "yes"
		}
		return answer(line{m.Row, layout.Span{From: own, To: own + 1}}, v, page.RightOf)
	}
	first, relation, ok := r.first(m)
	if !ok {
		return nil
	}
	word, _, _ := strings.Cut(first.text(), ",")
	if v, ok := value.Canonical(doc.YesNo, word, r.Page.Hints); ok {
		return answer(first, v, relation)
	}
	return nil
}

// options gives the boxes that a caption has: beside it, and on the lines under these, or else under it.
func (r Reader) options(m page.LabelMatch) ([]option, page.Relation) {
	relation := page.RightOf
	first, ok := r.optionsFrom(m.Row, pastBrackets(m.Row, m.At.To))
	if !ok {
		if r.ticked(m) {
			return nil, relation // it is an option itself
		}
		under, isUnder := r.under(m)
		if !isUnder {
			return nil, relation
		}
		relation = page.Below
		if first, ok = r.optionsFrom(under.row, under.at.From); !ok {
			return nil, relation
		}
	}
	lines := []line{first}
	caption := m.Row.BoxOf(m.At)
	for _, row := range r.Page.Layout.Below(first.row, optionRows) {
		last := lines[len(lines)-1].box()
		h := r.Page.Layout.Heights[row.Page]
		i := slices.IndexFunc(row.Tokens, func(t layout.Token) bool { return t.Box[0] >= first.box()[0]-h && t.Box[0] <= first.box()[0]+h })
		if float64(row.Box[1]-last[3]) > optionLine*float64(h) {
			break
		}
		if i < 0 || !isTick(row, i) || relation == page.RightOf && i > 0 && row.Tokens[i-1].Box[2] > caption[0] {
			break
		}
		next, ok := r.optionsFrom(row, i)
		if !ok || next.at.From != i {
			break
		}
		lines = append(lines, next)
	}
	var out []option
	for _, l := range lines {
		out = append(out, optionsOn(l)...)
	}
	return out, relation
}

// optionsFrom gives the part of a row with boxes and their words, from a word on.
func (r Reader) optionsFrom(row *layout.Row, from int) (line, bool) {
	from = pastMarks(row, from)
	h, to, boxes := r.Page.Layout.Heights[row.Page], from, 0
	for to < len(row.Tokens) {
		if begins := to > from && row.Tokens[to].Cell != row.Tokens[to-1].Cell; begins {
			gap := row.Tokens[to].Box[0] - row.Tokens[to-1].Box[2]
			if gap > optionGap*h || !isTick(row, to) && !isTick(row, to-1) && !(boxes == 0 && to-from < 3) && !tickFollows(row, to) {
				break
			}
		}
		if isTick(row, to) {
			boxes++
		}
		to++
	}
	if boxes == 0 {
		return line{}, false
	}
	to = r.beforeCaption(row, from, to)
	l := line{row, layout.Span{From: from, To: to}}
	return l, hasTick(row, l.at)
}

// tickFollows says whether the cell that begins at a word ends with a box, or one stands behind it.
func tickFollows(row *layout.Row, from int) bool {
	to := row.Cells[row.Tokens[from].Cell].To
	return isTick(row, to-1) || to < len(row.Tokens) && isTick(row, to)
}

// optionsOn parts a line into its boxes with their words: these follow them, unless the line begins with
// words and ends with a box.
func optionsOn(l line) []option {
	var out []option
	before := !isTick(l.row, l.at.From) && isTick(l.row, l.at.To-1)
	start := l.at.From
	for i := l.at.From; i < l.at.To; i++ {
		on, ok := ticks.Is(l.row.Tokens[i].Text)
		if !ok {
			continue
		}
		words := layout.Span{From: start, To: i}
		if start = i + 1; !before {
			words = layout.Span{From: i + 1, To: i + 1}
			for words.To < l.at.To && !isTick(l.row, words.To) && (words.To == words.From || l.row.Tokens[words.To].Cell == l.row.Tokens[words.To-1].Cell) {
				words.To++
			}
		}
		out = append(out, option{line{l.row, words}, on})
	}
	return out
}

// Answer gives the words of what is ticked of the boxes that a value has, and how far these go, whatever
// room is between them; false when it has none.
func (r Reader) Answer(row *layout.Row, v layout.Span) (ticked string, at layout.Span, ok bool) {
	l, ok := r.optionsFrom(row, v.From)
	if !ok || !hasTick(row, v) {
		return "", v, false
	}
	chosen, _ := Chosen(row, l.at)
	return strings.Join(chosen, ", "), l.at, true
}

// Chosen gives the words of what is ticked in a text that has boxes; false when it has none.
func Chosen(row *layout.Row, at layout.Span) (chosen []string, ok bool) {
	if !hasTick(row, at) {
		return nil, false
	}
	for _, o := range optionsOn(line{row, at}) {
		if o.on && o.at.From < o.at.To {
			chosen = append(chosen, o.text())
		}
	}
	return chosen, true
}
