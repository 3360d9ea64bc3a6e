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
		if first, relation, ok := r.first(m); ok && spec.Type == doc.Choice && !isTick(first.row, first.at.From) {
			return r.textOf(spec, []line{first}, relation)
		}
		return nil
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
	answer := func(l line, yes bool, relation page.Relation) []found {
		c := joined(spec.Type, l)
		c.Value = yesOrNo(yes)
		return []found{{Candidate: c, relation: relation}}
	}
	options, relation := r.options(m)
	var empty []found
	for _, o := range options {
		if v, ok := value.Canonical(doc.YesNo, o.text(), r.Page.Hints); ok && o.on {
			return answer(o.line, v == "yes", relation)
		} else if ok {
			empty = append(empty, answer(o.line, v != "yes", relation)...) // "[ ] yes"
		}
	}
	switch next := pastBrackets(m.Row, m.At.To); {
	case len(empty) > 1:
		return nil // nobody answered
	case len(empty) == 1:
		return empty
	case ticked(m):
		return answer(lineOf(m.Row, m.At.From-1, m.At.From), isOn(m.Row, m.At.From-1), page.RightOf)
	case next < len(m.Row.Tokens) && isTick(m.Row, next) && m.Row.CellOf(next).To == next+1:
		return answer(lineOf(m.Row, next, next+1), isOn(m.Row, next), page.RightOf)
	}
	if first, relation, ok := r.first(m); ok {
		word, _, _ := strings.Cut(first.text(), ",")
		if v, ok := value.Canonical(doc.YesNo, word, r.Page.Hints); ok {
			return answer(first, v == "yes", relation)
		}
	}
	return nil
}

func yesOrNo(yes bool) string {
	if yes {
		return "yes"
	}
	return "no"
}

func isOn(row *layout.Row, i int) bool {
	on, _ := ticks.Is(row.Tokens[i].Text)
	return on
}

// options gives the boxes that a caption has: beside it, and on the lines under these, or else under it.
func (r Reader) options(m page.LabelMatch) ([]option, page.Relation) {
	relation := page.RightOf
	first, ok := r.optionsFrom(m.Row, pastBrackets(m.Row, m.At.To))
	if !ok && !ticked(m) { // else it is an option itself
		if under, isUnder := r.under(m); isUnder {
			relation = page.Below
			first, ok = r.optionsFrom(under.row, under.at.From)
		}
	}
	if !ok {
		return nil, relation
	}
	out, last := optionsOn(first), first
	for _, row := range r.Page.Layout.Below(first.row, optionRows) {
		i := slices.IndexFunc(row.Tokens, func(t layout.Token) bool {
			return value.Abs(t.Box[0]-first.box()[0]) <= r.Page.Layout.Heights[row.Page]
		})
		if !r.near(last.row, last.box(), row, optionLine) || i < 0 || !isTick(row, i) || relation == page.RightOf && i > 0 && row.Tokens[i-1].Box[2] > m.Row.BoxOf(m.At)[0] {
			break
		}
		if last, ok = r.optionsFrom(row, i); !ok {
			break
		}
		out = append(out, optionsOn(last)...)
	}
	return out, relation
}

// optionsFrom gives the part of a row with boxes and their words, from a word on.
func (r Reader) optionsFrom(row *layout.Row, from int) (line, bool) {
	from = pastMarks(row, from)
	h, to, boxes := r.Page.Layout.Heights[row.Page], from, false
	for ; to < len(row.Tokens); to++ {
		if begins := to > from && row.Tokens[to].Cell != row.Tokens[to-1].Cell; begins {
			gap := row.Tokens[to].Box[0] - row.Tokens[to-1].Box[2]
			if gap > optionGap*h || !isTick(row, to) && !isTick(row, to-1) && !(!boxes && to-from < 3) && !tickFollows(row, to) {
				break
			}
		}
		boxes = boxes || isTick(row, to)
	}
	l := lineOf(row, from, r.beforeCaption(row, from, to))
	return l, hasTick(row, l.at)
}

// tickFollows says whether the cell that begins at a word ends with a box, or one stands behind it.
func tickFollows(row *layout.Row, from int) bool {
	to := row.CellOf(from).To
	return isTick(row, to-1) || to < len(row.Tokens) && isTick(row, to)
}

// optionsOn parts a line into its boxes with their words: these follow them, unless the line begins with
// words and ends with a box.
func optionsOn(l line) []option {
	var out []option
	before := !isTick(l.row, l.at.From) && isTick(l.row, l.at.To-1)
	start := l.at.From
	for i := l.at.From; i < l.at.To; i++ {
		if !isTick(l.row, i) {
			continue
		}
		words := layout.Span{From: start, To: i}
		if start = i + 1; !before {
			words = layout.Span{From: i + 1, To: i + 1}
			for words.To < l.at.To && !isTick(l.row, words.To) && (words.To == words.From || l.row.Tokens[words.To].Cell == l.row.Tokens[words.To-1].Cell) {
				words.To++
			}
		}
		out = append(out, option{line{l.row, words}, isOn(l.row, i)})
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
	return chosen(l), l.at, true
}

// chosen gives the words of what is ticked in a text that has boxes.
func chosen(l line) string {
	var words []string
	for _, o := range optionsOn(l) {
		if o.on && o.at.From < o.at.To {
			words = append(words, o.text())
		}
	}
	return strings.Join(words, ", ")
}
