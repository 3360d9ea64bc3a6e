package pattern

import "regexp/syntax"

// characterTests returns the instructions of prog that match a character, without most repetitions.
func characterTests(prog *syntax.Prog) (tests []*syntax.Inst) {
	type identity struct {
		class *rune // nil for a single character
		first rune
		size  int
		flags uint32
	}
	seen := map[identity]bool{}
	for i := range prog.Inst {
		in := &prog.Inst[i]
		if len(in.Rune) == 0 {
			continue
		}
		id := identity{first: in.Rune[0], size: len(in.Rune), flags: in.Arg}
		if len(in.Rune) > 1 {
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

// signature returns a text that is equal for two characters only if the expression cannot distinguish them.
func (s *lazyDFA) signature(r rune) string {
	bits := make([]byte, 2+len(s.tests)/8)
	bits[0] = byte(contextOf(r))
	for i, in := range s.tests {
		if in.MatchRune(r) {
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
