package induction

import "slices"

// This file compares what phrases mask: the states of tick boxes, and the numbers within sentences.

// findChangedConstants returns the tick boxes and the numbers in sentences that are no values, that all examples print
// alike, and that differ in the document.
func (c *comparison) findChangedConstants() (changed []*token) {
	texts := tallies[hash, string]{}
	for _, e := range c.examples {
		for name, t := range nameConstants(e.page) {
			if t != nil {
				texts.of(name).add(t.text, 1)
			}
		}
	}
	for name, t := range nameConstants(c.page) {
		if usual, n := texts.of(name).best(); t != nil && int(n) == len(c.examples) && usual != t.text &&
			!c.valueLines[t.line()] && !c.valueTexts[t.text] && (t.isTick() || !t.isIllegible()) {
			changed = append(changed, t)
		}
	}
	slices.SortFunc(changed, func(a, b *token) int { return a.index - b.index })
	return changed
}

// nameConstants returns the tick boxes of p, and its numbers between two lower-case words, by a digest of the adjacent
// words. A digest that several tokens share has nil.
func nameConstants(p *page) map[hash]*token {
	named := map[hash]*token{}
	isPlain := func(t *token) bool { return t.isWording() && t.isLowerCase() }
	for _, t := range p.tokens {
		var name hash
		switch before, after := t.before(), t.rest()[1:]; {
		case t.isTick():
			name = keyOf(captionOf(t)).mix(t.line().head)
		case t.isNumber() && len(before) > 0 && len(after) > 0 && isPlain(last(before)) && isPlain(after[0]):
			name = t.cell.words.mix(last(before).key, after[0].key)
		default:
			continue
		}
		if _, isShared := named[name]; isShared {
			t = nil
		}
		named[name] = t
	}
	return named
}
