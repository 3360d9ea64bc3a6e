package induction

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// This file locates an option at which a reviewer has pointed. A model quotes a whole passage, which may be printed
// several times. A click has an exact position, but may hit only one word, the label, or an empty box of the group.

// Options reports whether s is a single option or boolean, which is learned from the passage or tick box that stands
// for its value. It also returns the textual options, if s lists them.
func Options(s doc.FieldSpec) (listed []string, ok bool) {
	if !hasOptions(s) || s.Repeated || s.Structured || s.Type == doc.Table {
		return nil, false
	}
	return listedOptions(s), true
}

// locatePointed returns the place of the option of s, given the tokens that a reviewer has selected.
func (s *sample) locatePointed(spec doc.FieldSpec, selected []*token) []*place {
	isTaken := func(t *token) bool { return s.taken[t] }
	box := selectedBox(s.page, selected)
	if box == nil {
		selected = skipLabel(spec, widenToPhrase(selected, isTaken))
		box = selectedBox(s.page, selected)
	}
	if box != nil {
		return []*place{boxPlace(spec, box, s.answer.Value)}
	}
	return filter(s.page.locateOption(spec, s.answer.Value, selected, isTaken), func(p *place) bool {
		return len(selected) == 0 || sharesToken(p.tokens, selected)
	})
}

func sharesToken(a, b []*token) bool {
	return slices.ContainsFunc(a, func(t *token) bool { return slices.Contains(b, t) })
}

// selectedBox returns the first selected box, or else the first box with a selected caption, or nil.
func selectedBox(p *page, selected []*token) *token {
	if i := slices.IndexFunc(selected, (*token).isTick); i >= 0 {
		return selected[i]
	}
	for _, t := range p.tokens {
		if t.isTick() && sharesToken(captionOf(t), selected) {
			return t
		}
	}
	return nil
}

// skipLabel returns the text after phrase in its line if phrase is a label, and otherwise phrase. A label is the same
// for every option, so it must not stand for one.
func skipLabel(spec doc.FieldSpec, phrase []*token) []*token {
	end := last(phrase)
	after := end.line().tokens[end.index-end.line().tokens[0].index+1:]
	isSign := func(t *token) bool { return t.endsLabel() || t.text == "?" }
	isLabel := isSign(end)
	for len(after) > 0 && isSign(after[0]) {
		isLabel, after = true, after[1:]
	}
	if len(after) > 0 && !isLabel {
		name := keysOf(spec.Name)
		isName := !slices.ContainsFunc(phrase, func(t *token) bool { return !slices.Contains(name, t.key) })
		// The name of a boolean may state its value, as "Paid" does.
		isLabel = isName && (spec.Type != doc.YesNo || truthOf(after[0].text) != "") ||
			len(groupOf(after[0], rowOfBoxes)) > 1
	}
	switch {
	case !isLabel:
		return phrase
	case len(after) == 0:
		return nil
	}
	return after[0].rest()
}
