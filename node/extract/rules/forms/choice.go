package forms

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/read/ocr/ticks"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// option is a checkbox and its text.
type option struct {
	line // the option's text
	on   bool
}

const (
	optionGap        = 14   // maximum word heights between options on a line
	optionRows       = 30   // maximum lines of options per label
	optionLine       = 1.8  // maximum word heights between those lines
	extraTickPenalty = 0.15 // penalty per extra ticked box in a single-choice field
)

// tickedChoices returns the options that are ticked in the checkboxes next to a form label. spec defines the field
// being read. If the label has no checkboxes, a choice field gets the text written there instead. A text field
// then gets nil, because its text is read elsewhere.
func (r Reader) tickedChoices(label page.LabelMatch, spec doc.FieldSpec) []labelledValue {
	options, relation := r.findOptions(label)
	if len(options) == 0 {
		if first, relation, ok := r.firstValueLine(label); ok && spec.Type == doc.Choice && !isCheckbox(first.row, first.at.From) {
			return r.valueFromLines(spec, []line{first}, relation)
		}
		return nil
	}
	out := []labelledValue{}
	for _, o := range options {
		if o.on && o.at.From < o.at.To {
			for _, f := range r.valueFromLines(spec, []line{o.line}, relation) {
				if !spec.Repeated {
					f.penalty = extraTickPenalty * float64(len(out))
				}
				out = append(out, f)
			}
		}
	}
	return out
}

func yesOrNo(yes bool) string {
	if yes {
		return "yes"
	}
	return "no"
}

// isChecked reports whether token i of row is a ticked checkbox.
func isChecked(row *layout.Row, i int) bool {
	on, _ := ticks.ParseBox(row.Tokens[i].Text)
	return on
}

// findOptions returns the checkbox options of the label m and their position relative to it. Options start beside
// the label, or else below it, and may continue on the following lines.
func (r Reader) findOptions(m page.LabelMatch) ([]option, page.Relation) {
	relation := page.RightOf
	first, ok := r.optionSpan(m.Row, skipBrackets(m.Row, m.At.To))
	if !ok && !followsCheckbox(m) { // otherwise the label is itself an option
		if under, isUnder := r.textBelow(m); isUnder {
			relation = page.Below
			first, ok = r.optionSpan(under.row, under.at.From)
		}
	}
	if !ok {
		return nil, relation
	}
	out, last := splitOptions(first), first
	for _, row := range r.Page.Layout.Below(first.row, optionRows) {
		i := slices.IndexFunc(row.Tokens, func(t layout.Token) bool {
			return value.Abs(t.Box[0]-first.box()[0]) <= r.Page.Layout.Heights[row.Page]
		})
		if !r.isCloseBelow(last.row, last.box(), row, optionLine) || i < 0 || !isCheckbox(row, i) || relation == page.RightOf && i > 0 && row.Tokens[i-1].Box[2] > m.Row.BoxOf(m.At)[0] {
			break
		}
		if last, ok = r.optionSpan(row, i); !ok {
			break
		}
		out = append(out, splitOptions(last)...)
	}
	return out, relation
}

// optionSpan returns the stretch of row that holds a group of checkboxes with their captions, such as "☒ Yes ☐
// No". The stretch starts at the token index from. The bool reports whether the stretch contains any checkbox.
func (r Reader) optionSpan(row *layout.Row, from int) (line, bool) {
	from = skipPunctuation(row, from)
	h, to, boxes := r.Page.Layout.Heights[row.Page], from, false
	for ; to < len(row.Tokens); to++ {
		if begins := to > from && row.Tokens[to].Cell != row.Tokens[to-1].Cell; begins {
			gap := row.Tokens[to].Box[0] - row.Tokens[to-1].Box[2]
			if gap > optionGap*h || !isCheckbox(row, to) && !isCheckbox(row, to-1) && !(!boxes && to-from < 3) && !checkboxFollows(row, to) {
				break
			}
		}
		boxes = boxes || isCheckbox(row, to)
	}
	l := lineOf(row, from, r.endBeforeLabel(row, from, to))
	return l, hasCheckbox(row, l.at)
}

// checkboxFollows reports whether a cell of row ends with a checkbox or is followed by one. from is the index of
// the cell's first token.
func checkboxFollows(row *layout.Row, from int) bool {
	to := row.CellOf(from).To
	return isCheckbox(row, to-1) || to < len(row.Tokens) && isCheckbox(row, to)
}

// splitOptions splits l into checkboxes and their text. The text follows each checkbox, unless l starts with text
// and ends with a checkbox.
func splitOptions(l line) []option {
	var out []option
	before := !isCheckbox(l.row, l.at.From) && isCheckbox(l.row, l.at.To-1)
	start := l.at.From
	for i := l.at.From; i < l.at.To; i++ {
		if !isCheckbox(l.row, i) {
			continue
		}
		words := layout.Span{From: start, To: i}
		if start = i + 1; !before {
			words = layout.Span{From: i + 1, To: i + 1}
			for words.To < l.at.To && !isCheckbox(l.row, words.To) && (words.To == words.From || l.row.Tokens[words.To].Cell == l.row.Tokens[words.To-1].Cell) {
				words.To++
			}
		}
		out = append(out, option{line{l.row, words}, isChecked(l.row, i)})
	}
	return out
}

// ReadCheckboxes reads a group of checkboxes within the given span of row. ticked is the text of the ticked options. group
// is the extent of the whole group, which may be longer than span. ok is false if span contains no checkbox.
func (r Reader) ReadCheckboxes(row *layout.Row, span layout.Span) (ticked string, group layout.Span, ok bool) {
	l, ok := r.optionSpan(row, span.From)
	if !ok || !hasCheckbox(row, span) {
		return "", span, false
	}
	return tickedText(l), l.at, true
}

// tickedText returns the text of the ticked options in l, separated by commas.
func tickedText(l line) string {
	var words []string
	for _, o := range splitOptions(l) {
		if o.on && o.at.From < o.at.To {
			words = append(words, o.text())
		}
	}
	return strings.Join(words, ", ")
}
