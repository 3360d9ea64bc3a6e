package pattern

import (
	"encoding/binary"
	"regexp/syntax"
	"slices"
	"sync"
	"unicode/utf8"
)

// sieve says whether an expression is in a text, but not where. Package regexp follows all ways through the expression
// anew for each letter; the sieve remembers which ways are open after it (a lazily built deterministic automaton).
type sieve struct {
	mu     sync.Mutex
	prog   *syntax.Prog
	begins bool // the expression can only begin where the text does
	states []state
	ids    map[state]id
	ascii  [][edge + 1]id // by state: where each letter leads
	others map[move]id
	size   int // of all that is remembered, in bytes
}

// state is where a text has led.
type state struct {
	open   string // the instructions that wait for the next letter, four bytes each
	before rune   // a letter like the last one, as far as edges of words and lines go
}

type move struct {
	from id
	by   rune
}

// id is the number of a state.
type id uint16

const (
	unknown id = iota
	present
	absent
	start
)

const (
	edge      = utf8.RuneSelf // in place of a letter, at the end of a text
	mostBytes = 512 << 10     // of a sieve; then it forgets all
	stateSize = 2*(edge+1) + 80
	moveSize  = 24
)

func newSieve(expr string) *sieve {
	re, err := syntax.Parse(expr, syntax.Perl)
	if err != nil {
		panic("pattern: " + err.Error())
	}
	prog, err := syntax.Compile(re.Simplify())
	if err != nil {
		panic("pattern: " + err.Error())
	}
	s := &sieve{prog: prog, begins: prog.StartCond()&syntax.EmptyBeginText != 0}
	s.forget()
	return s
}

func (s *sieve) forget() {
	s.states, s.ascii, s.ids, s.others, s.size = make([]state, start), make([][edge + 1]id, start), map[state]id{}, map[move]id{}, 0
	s.number(state{before: -1})
}

// finds is not sure while another goroutine uses the sieve, so that nobody waits, and where a text has made it forget.
func (s *sieve) finds(text string) (found, sure bool) {
	if !s.mu.TryLock() {
		return false, false
	}
	defer s.mu.Unlock()
	at := start
	for _, r := range text {
		var next id
		if r < edge {
			next = s.ascii[at][r]
		} else {
			next = s.others[move{at, r}]
		}
		if next == unknown {
			if s.size > mostBytes {
				s.forget()
				return false, false
			}
			if next = s.step(at, r); r < edge {
				s.ascii[at][r] = next
			} else {
				s.others[move{at, r}], s.size = next, s.size+moveSize
			}
		}
		if at = next; at < start {
			return at == present, true
		}
	}
	if s.ascii[at][edge] == unknown {
		s.ascii[at][edge] = s.step(at, -1)
	}
	return s.ascii[at][edge] == present, true
}

// step works out where a letter leads; -1 is the end of the text.
func (s *sieve) step(from id, r rune) id {
	was := s.states[from]
	here := syntax.EmptyOpContext(was.before, r)
	todo := []uint32{uint32(s.prog.Start)}
	for b := range slices.Chunk([]byte(was.open), 4) {
		todo = append(todo, binary.LittleEndian.Uint32(b))
	}
	var open []uint32
	for seen := make([]bool, len(s.prog.Inst)); len(todo) > 0; {
		pc := todo[len(todo)-1]
		if todo = todo[:len(todo)-1]; seen[pc] {
			continue
		}
		seen[pc] = true
		switch in := &s.prog.Inst[pc]; in.Op {
		case syntax.InstMatch:
			return present
		case syntax.InstAlt, syntax.InstAltMatch:
			todo = append(todo, in.Out, in.Arg)
		case syntax.InstCapture, syntax.InstNop:
			todo = append(todo, in.Out)
		case syntax.InstEmptyWidth:
			if syntax.EmptyOp(in.Arg)&^here == 0 {
				todo = append(todo, in.Out)
			}
		case syntax.InstRune, syntax.InstRune1, syntax.InstRuneAny, syntax.InstRuneAnyNotNL:
			if in.MatchRune(r) {
				open = append(open, in.Out)
			}
		}
	}
	if r < 0 || s.begins && len(open) == 0 {
		return absent
	}
	slices.Sort(open)
	var key []byte
	for _, pc := range slices.Compact(open) {
		key = binary.LittleEndian.AppendUint32(key, pc)
	}
	switch {
	case syntax.IsWordChar(r):
		r = 'a'
	case r != '\n':
		r = ' '
	}
	return s.number(state{string(key), r})
}

func (s *sieve) number(x state) id {
	n, ok := s.ids[x]
	if !ok {
		n = id(len(s.states))
		s.ids[x], s.states, s.ascii = n, append(s.states, x), append(s.ascii, [edge + 1]id{})
		s.size += stateSize + len(x.open)
	}
	return n
}
