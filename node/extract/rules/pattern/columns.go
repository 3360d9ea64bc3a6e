package pattern

import (
	"regexp/syntax"
	"slices"
	"unicode"
)

// characterTests returns the instructions of prog that match a character, without most repetitions.
func characterTests(prog *syntax.Prog) (tests []*syntax.Inst) {
	type identity struct {
		class *rune // nil for a small class
		first [8]rune
		size  int
		flags uint32
	}
	seen := map[identity]bool{}
	for i := range prog.Inst {
		in := &prog.Inst[i]
		if len(in.Rune) == 0 {
			continue
		}
		id := identity{size: len(in.Rune), flags: in.Arg}
		if copy(id.first[:], in.Rune) < len(in.Rune) {
			id.class = &in.Rune[0]
		}
		if !seen[id] {
			seen[id], tests = true, append(tests, in)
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

// matchesRune is like in.MatchRune(r), which folds the case anew for each instruction. cases are the other cases of r.
func matchesRune(in *syntax.Inst, r rune, cases []rune) bool {
	if len(in.Rune) != 1 {
		return in.MatchRune(r)
	}
	return in.Rune[0] == r || syntax.Flags(in.Arg)&syntax.FoldCase != 0 && slices.Contains(cases, in.Rune[0])
}

// signature returns a text that is equal for two characters only if the expression cannot distinguish them.
func (s *lazyDFA) signature(r rune) string {
	bits := make([]byte, 2+len(s.tests)/8)
	bits[0] = byte(contextOf(r))
	cases := otherCases(r, make([]rune, 0, 3))
	for i, in := range s.tests {
		if matchesRune(in, r, cases) {
			bits[1+i/8] |= 1 << (i % 8)
		}
	}
	return string(bits)
}

// assignColumn returns the column of s.next for the character r, or noColumn.
func (s *lazyDFA) assignColumn(r rune) uint8 {
	signature := s.signature(r)
	if column, ok := s.signatures[signature]; ok {
		return column
	}
	column := uint8(firstColumn + len(s.signatures))
	if column == maxColumns {
		return noColumn
	}
	s.signatures[signature] = column
	return column
}
