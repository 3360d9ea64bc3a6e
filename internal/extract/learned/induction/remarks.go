package induction

// This file finds free remarks by their label, which may be optional and may move.

// linkLabels sets the label of each phrase that follows another in its line, and of the indented lines into which the
// phrase wraps.
func linkLabels(phrases []*phrase) {
	entries := map[*cell]*phrase{}
	for i, p := range phrases {
		c := p.cell()
		if p.isInRow || p.isFixed {
			continue
		}
		if i > 0 && phrases[i-1].line() == c.line && phrases[i-1].label == 0 {
			if before := phrases[i-1]; before.textAfter()[0] == p.tokens[0] {
				p.label = before.key
			}
		} else if above := entries[c.above]; above != nil && c.continues(c.above) {
			p.label = above.label
		}
		if p.label != 0 && p.tokens[0] == c.first() {
			entries[c] = p
		}
	}
}

// findRemarkLabels returns the labels after which the examples print different running text.
func (c *comparison) findRemarkLabels() map[hash]bool {
	const minWords = 5
	first, labels := map[hash]hash{}, map[hash]bool{}
	for _, e := range c.examples {
		entries := map[hash][]*token{}
		for _, p := range e.phrases {
			if old := entries[p.label]; len(old) == 0 || p.cell().index == 0 && p.cell().above == last(old).cell {
				entries[p.label] = append(old, p.words...) // of a repeated label, only the first entry
			}
		}
		for label, words := range entries {
			if label == 0 || len(words) < minWords || count(words, (*token).isLowerCase) < 2 {
				continue
			}
			if first[label] == 0 {
				first[label] = keyOf(words)
			}
			labels[label] = labels[label] || first[label] != keyOf(words)
		}
	}
	return labels
}
