package pattern

import (
	"encoding/binary"
	"regexp/syntax"
	"slices"
	"sync"
	"unicode/utf8"
)

// lazyDFA is a lazily built deterministic automaton that decides whether an expression matches a text, but not
// where. Package regexp recomputes the set of active instructions for every character; lazyDFA caches these sets
// as states.
type lazyDFA struct {
	mu       sync.Mutex
	prog     *syntax.Prog
	anchored bool // the expression matches only at the start of the text
	states   []dfaState
	// the ID of each entry in states
	ids   map[dfaState]stateID
	ascii [][endOfText + 1]stateID // transitions on ASCII characters, by state
	// transitions on non-ASCII characters
	others map[transition]stateID
	size   int // bytes used by the cache

	// scratch space of nextState
	todo []uint32
	seen []bool
}

// dfaState is one state of the automaton (lazyDFA) that tests a text against a regular expression. It records how
// far matching has got after some characters.
type dfaState struct {
	open   string // indexes of the regexp instructions waiting for the next character, four bytes each
	before rune   // stands for the previous character's class, for word and line boundaries
}

// transition is the cache key of a transition on a non-ASCII character.
type transition struct {
	from stateID
	by   rune
}

// stateID identifies a DFA state.
type stateID uint16

const (
	unknown stateID = iota
	present
	absent
	start
)

const (
	endOfText      = utf8.RuneSelf // pseudo-character for the end of the text
	maxCacheBytes  = 512 << 10     // cache size above which a DFA is reset
	stateSize      = 2*(endOfText+1) + 80
	transitionSize = 24
)

// newLazyDFA returns a DFA for expr with an empty cache. It panics if expr is invalid.
func newLazyDFA(expr string) *lazyDFA {
	re, err := syntax.Parse(expr, syntax.Perl)
	if err != nil {
		panic("pattern: " + err.Error())
	}
	prog, err := syntax.Compile(re.Simplify())
	if err != nil {
		panic("pattern: " + err.Error())
	}
	s := &lazyDFA{prog: prog, anchored: prog.StartCond()&syntax.EmptyBeginText != 0, seen: make([]bool, len(prog.Inst))}
	s.resetCache()
	return s
}

// resetCache discards all cached states and transitions and recreates the start state.
func (s *lazyDFA) resetCache() {
	s.states, s.ascii, s.ids, s.others, s.size = make([]dfaState, start), make([][endOfText + 1]stateID, start), map[dfaState]stateID{}, map[transition]stateID{}, 0
	s.internState(dfaState{before: -1})
}

// tryMatch reports whether the expression matches text. It never blocks: ok is false, and found is meaningless, if
// another goroutine is using the DFA or if the text overflowed the cache.
func (s *lazyDFA) tryMatch(text string) (found, ok bool) {
	if !s.mu.TryLock() {
		return false, false
	}
	defer s.mu.Unlock()
	state := start
	for _, r := range text {
		var next stateID
		if r < endOfText {
			next = s.ascii[state][r]
		} else {
			next = s.others[transition{state, r}]
		}
		if next == unknown {
			if s.size > maxCacheBytes {
				s.resetCache()
				return false, false
			}
			if next = s.nextState(state, r); r < endOfText {
				s.ascii[state][r] = next
			} else {
				s.others[transition{state, r}], s.size = next, s.size+transitionSize
			}
		}
		if state = next; state < start {
			return state == present, true
		}
	}
	if s.ascii[state][endOfText] == unknown {
		s.ascii[state][endOfText] = s.nextState(state, -1)
	}
	return s.ascii[state][endOfText] == present, true
}

// nextState computes the state reached from state from on character r. An r of -1 means the end of the text.
func (s *lazyDFA) nextState(from stateID, r rune) stateID {
	was := s.states[from]
	here := syntax.EmptyOpContext(was.before, r)
	todo, seen := append(s.todo[:0], uint32(s.prog.Start)), s.seen
	defer func() { s.todo = todo }()
	clear(seen)
	for b := range slices.Chunk([]byte(was.open), 4) {
		todo = append(todo, binary.LittleEndian.Uint32(b))
	}
	var open []uint32
	for len(todo) > 0 {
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
	if r < 0 || s.anchored && len(open) == 0 {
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
	return s.internState(dfaState{string(key), r})
}

// internState returns the ID of x, adding x to the cache if it is new.
func (s *lazyDFA) internState(x dfaState) stateID {
	n, ok := s.ids[x]
	if !ok {
		n = stateID(len(s.states))
		s.ids[x], s.states, s.ascii = n, append(s.states, x), append(s.ascii, [endOfText + 1]stateID{})
		s.size += stateSize + len(x.open)
	}
	return n
}
