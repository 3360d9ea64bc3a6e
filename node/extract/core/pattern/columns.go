package pattern

import (
	"math/bits"
	"regexp/syntax"
	"slices"
	"sync"
	"unicode"
)

// charSet is a set of characters below latinEnd.
type charSet [latinEnd / 64]uint64

// add adds the characters from lo to hi, as far as they are below latinEnd.
func (c *charSet) add(lo, hi rune) {
	for hi = min(hi, latinEnd-1); lo <= hi; lo = (lo | 63) + 1 {
		c[lo/64] |= ^uint64(0) >> (63 - min(hi, lo|63) + lo) << (lo % 64)
	}
}

func (c *charSet) has(r rune) bool { return c[r/64]&(1<<(r%64)) != 0 }

// matchedBy returns the characters that the instruction in matches.
func matchedBy(in *syntax.Inst) (set charSet) {
	if len(in.Rune) != 1 {
		for i := 0; i < len(in.Rune) && in.Rune[i] < latinEnd; i += 2 {
			set.add(in.Rune[i], in.Rune[i+1])
		}
		return set
	}
	set.add(in.Rune[0], in.Rune[0])
	if syntax.Flags(in.Arg)&syntax.FoldCase != 0 {
		for _, r := range otherCases(in.Rune[0], make([]rune, 0, 3)) {
			set.add(r, r)
		}
	}
	return set
}

// contextSets returns the characters that tests for word and line boundaries distinguish.
var contextSets = sync.OnceValue(func() []charSet {
	return []charSet{matchedBy(&syntax.Inst{Rune: []rune("09AZ__az")}), matchedBy(&syntax.Inst{Rune: []rune{'\n'}})}
})

// characterTests returns the different sets of characters for which prog tests.
func characterTests(prog *syntax.Prog) []charSet {
	tests := slices.Clone(contextSets())
	var literals [2]charSet // that were seen, by their FoldCase flag
	for i := range prog.Inst {
		in := &prog.Inst[i]
		if len(in.Rune) == 1 && in.Rune[0] < latinEnd {
			if seen := &literals[in.Arg&uint32(syntax.FoldCase)]; !seen.has(in.Rune[0]) {
				seen.add(in.Rune[0], in.Rune[0])
				tests = append(tests, matchedBy(in))
			}
		} else if len(in.Rune) > 0 {
			if set := matchedBy(in); set != (charSet{}) && !slices.Contains(tests, set) {
				tests = append(tests, set)
			}
		}
	}
	return tests
}

// contextOf returns the character that stands for r in tests for word and line boundaries.
func contextOf(r rune) rune {
	switch {
	case syntax.IsWordChar(r):
		return 'a'
	case r != '\n':
		return ' '
	}
	return r
}

// otherCases appends the characters that equal r apart from their case to out.
func otherCases(r rune, out []rune) []rune {
	for other := unicode.SimpleFold(r); other != r; other = unicode.SimpleFold(other) {
		out = append(out, other)
	}
	return out
}

// addColumn adds a column to s.next for r and for all characters that the expression cannot distinguish from r.
func (s *lazyDFA) addColumn(r rune) {
	var different charSet
	for i := range s.tests {
		test := &s.tests[i]
		invert := -(test[r/64] >> (r % 64) & 1)
		for k := range different {
			different[k] |= test[k] ^ invert
		}
	}
	for k, word := range different {
		for alike := ^word; alike != 0; alike &= alike - 1 {
			s.columns[64*k+bits.TrailingZeros64(alike)] = uint16(len(s.next))
		}
	}
	s.next = append(s.next, nil)
}
