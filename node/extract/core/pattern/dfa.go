package pattern

import (
	"encoding/binary"
	"regexp/syntax"
	"slices"
	"sync"
	"unicode/utf8"
)

// lazyDFA is a lazily built deterministic automaton that decides whether an expression matches a text, or, if it is a
// locating DFA, where a match ends that begins at a given offset. Package regexp recomputes the set of active
// instructions for every character; lazyDFA caches these sets as states.
type lazyDFA struct {
	mu       sync.Mutex
	prog     *program
	anchored bool     // the expression matches only at the start of the text
	locating bool     // states list their instructions by priority, and matching continues after the first match
	groups   []string // the names of the capturing groups, after one element for the whole match
	states   []dfaState
	// the ID of each entry in states, by its instructions followed by two bytes for its other fields
	ids map[string]stateID
	// next holds the transitions by column and state, so that a step needs a single dependent load. Characters that the
	// expression treats alike share a column. A column ends before the states that have no transition in it yet.
	next    [][]stateID
	columns [latinEnd]uint16 // by character; unassigned until a character of the column occurs
	tests   []charSet        // see characterTests
	// transitions on other characters
	others map[transition]stateID
	size   int // bytes used by the cache

	// scratch space of nextState
	todo, open []uint32
	seen       []bool
	key        []byte
}

// dfaState is one state of the automaton (lazyDFA) that tests a text against a regular expression. It records how
// far matching has got after some characters.
type dfaState struct {
	open    string // indexes of the regexp instructions waiting for the next character, four bytes each
	before  rune   // stands for the previous character's class, for word and line boundaries
	matched bool   // a match ended before the previous character; only in a locating DFA
}

// transition is the cache key of a transition on a character without a column.
type transition struct {
	from, by int32 // without padding, which makes the map faster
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
	maxCacheBytes   = 640 << 10 // cache size above which a DFA is reset
	latinEnd        = 0x180     // the first code point after Latin Extended-A
	stateSize       = 80        // without its instructions and transitions
	transitionSize  = 24
	minColumnGrowth = 16 // states
)

// Special columns of lazyDFA.next. The first is always empty.
const (
	unassigned = iota
	endOfText
	firstColumn
)

// newLazyDFA returns a DFA for expr with an empty cache. It panics if expr is invalid.
func newLazyDFA(expr string) *lazyDFA {
	re, err := syntax.Parse(expr, syntax.Perl)
	if err != nil {
		panic("pattern: " + err.Error())
	}
	groups := re.CapNames()
	prog, err := syntax.Compile(re.Simplify())
	if err != nil {
		panic("pattern: " + err.Error())
	}
	s := &lazyDFA{prog: newProgram(prog), groups: groups, anchored: prog.StartCond()&syntax.EmptyBeginText != 0}
	s.tests, s.seen = characterTests(prog), make([]bool, len(prog.Inst))
	s.resetCache()
	return s
}

// newLocator returns a locating DFA for the expression of s.
func (s *lazyDFA) newLocator() *lazyDFA {
	l := &lazyDFA{prog: s.prog, tests: s.tests, anchored: true, locating: true, seen: make([]bool, len(s.prog.insts))}
	l.resetCache()
	return l
}

// resetCache discards all cached states and transitions and recreates the start states.
func (s *lazyDFA) resetCache() {
	s.states, s.ids, s.others, s.size = make([]dfaState, start), map[string]stateID{}, map[transition]stateID{}, 0
	s.next, s.columns = make([][]stateID, firstColumn), [latinEnd]uint16{}
	var open []uint32
	if s.locating {
		open = append(open, s.prog.start)
	}
	for _, before := range startContexts {
		s.internState(open, before, false)
	}
}

// cached returns the transition from a state on character r if a column has it, and otherwise unknown.
func (s *lazyDFA) cached(from stateID, r rune) stateID {
	if uint32(r) < latinEnd {
		if column := s.next[s.columns[r]]; int(from) < len(column) {
			return column[from]
		}
	}
	return unknown
}

// tryMatch reports whether the expression matches text. It never blocks: ok is false, and found is meaningless, if
// another goroutine is using the DFA or if the text overflowed the cache.
func (s *lazyDFA) tryMatch(text string) (found, ok bool) {
	if !s.mu.TryLock() {
		return false, false
	}
	defer s.mu.Unlock()
	state := start
	for text != "" {
		var read int
		if state, read = s.skipCached(state, text); read == len(text) {
			break
		}
		r, size := utf8.DecodeRuneInString(text[read:])
		if state, text = s.step(state, r), text[read+size:]; state < start {
			return state == present, state != unknown
		}
	}
	return s.follow(state, -1) == present, true
}

// skipCached follows the cached transitions on the ASCII characters at the start of text while they decide nothing. It
// returns the state reached and the number of bytes read. The loop has no calls, so that its variables stay in registers.
//
//go:noinline
func (s *lazyDFA) skipCached(from stateID, text string) (to stateID, read int) {
	next, state := s.next, uint(from)
	for ; read < len(text) && text[read] < utf8.RuneSelf; read++ {
		column := next[s.columns[text[read]]]
		if state >= uint(len(column)) || column[state] < start {
			break
		}
		state = uint(column[state])
	}
	return stateID(state), read
}

// step returns the state reached from state from on character r, from the cache if possible. If the cache is full, step
// resets it and returns unknown.
func (s *lazyDFA) step(from stateID, r rune) stateID {
	if s.size > maxCacheBytes {
		s.resetCache()
		return unknown
	}
	return s.follow(from, r)
}

// follow is like step, but never resets the cache. An r of -1 means the end of the text, and leads to present or absent.
func (s *lazyDFA) follow(from stateID, r rune) stateID {
	if r >= latinEnd {
		key := transition{int32(from), r}
		next := s.others[key]
		if next == unknown {
			next = s.nextState(from, r)
			s.others[key], s.size = next, s.size+transitionSize
		}
		return next
	}
	column := uint16(endOfText)
	if r >= 0 {
		if s.columns[r] == unassigned {
			s.addColumn(r)
		}
		column = s.columns[r]
	}
	if length := len(s.next[column]); length <= int(from) {
		grown := make([]stateID, len(s.states)+length/2+minColumnGrowth)
		copy(grown, s.next[column])
		s.next[column], s.size = grown, s.size+2*(len(grown)-length)
	}
	if s.next[column][from] == unknown {
		next := s.nextState(from, r) // may move the column
		s.next[column][from] = next
	}
	return s.next[column][from]
}

// advance returns the instructions that wait for the next character after r was read in state was, by priority.
// matched reports whether a match ends before r; instructions with a lower priority than that match are omitted. The result
// is valid until the next call.
func (s *lazyDFA) advance(was dfaState, r rune) (open []uint32, matched bool) {
	here := syntax.EmptyOpContext(was.before, r)
	todo, seen := s.todo[:0], s.seen // a stack
	open, cases := s.open[:0], otherCases(r, make([]rune, 0, 3))
	defer func() { s.todo, s.open = todo, open }()
	clear(seen)
	if was.open == "" { // nextState adds the matches that begin here to all other states
		todo = append(todo, s.prog.start)
	}
	for i := len(was.open) - 4; i >= 0; i -= 4 {
		todo = append(todo, binary.LittleEndian.Uint32([]byte(was.open[i:i+4])))
	}
	for len(todo) > 0 {
		pc := todo[len(todo)-1]
		if todo = todo[:len(todo)-1]; seen[pc] {
			continue
		}
		seen[pc] = true
		switch in := &s.prog.insts[pc]; in.op {
		case syntax.InstMatch:
			return open, true
		case syntax.InstAlt, syntax.InstAltMatch:
			todo = append(todo, in.arg, in.out)
		case syntax.InstCapture, syntax.InstNop:
			todo = append(todo, in.out)
		case syntax.InstEmptyWidth:
			if syntax.EmptyOp(in.arg)&^here == 0 {
				todo = append(todo, in.out)
			}
		case syntax.InstRune, syntax.InstRune1, syntax.InstRuneAny, syntax.InstRuneAnyNotNL:
			if s.prog.matchesAnyCase(in, r, cases) {
				open = append(open, in.out)
			}
		}
	}
	return open, false
}

// nextState computes the state reached from state from on character r. An r of -1 means the end of the text.
func (s *lazyDFA) nextState(from stateID, r rune) stateID {
	// A match can begin at any character. The start of a word list has many instructions, so their result is cached
	// as the transition of the state that has no others.
	was, begun := s.states[from], absent
	if !s.anchored && was.open != "" {
		if begun = s.follow(start+stateID(slices.Index(startContexts[:], was.before)), r); begun == present {
			return present
		}
	}
	open, matched := s.advance(was, r)
	for rest := s.states[begun].open; rest != ""; rest = rest[4:] {
		open = append(open, binary.LittleEndian.Uint32([]byte(rest[:4])))
	}
	switch {
	case matched && (!s.locating || r < 0 || len(open) == 0):
		return present
	case r < 0 || s.anchored && len(open) == 0:
		return absent
	case !s.locating: // priorities do not matter, and there are fewer states without them
		slices.Sort(open)
	}
	return s.internState(slices.Compact(open), contextOf(r), matched)
}

// internState returns the ID of the dfaState with the given fields, adding the state to the cache if it is new.
func (s *lazyDFA) internState(open []uint32, before rune, matched bool) stateID {
	s.key = s.key[:0]
	for _, pc := range open {
		s.key = binary.LittleEndian.AppendUint32(s.key, pc)
	}
	if s.key = append(s.key, byte(before), 0); matched {
		s.key[len(s.key)-1] = 1
	}
	n, ok := s.ids[string(s.key)]
	if !ok {
		key := string(s.key)
		n = stateID(len(s.states))
		s.ids[key], s.states = n, append(s.states, dfaState{key[:4*len(open)], before, matched})
		s.size += stateSize + len(key)
	}
	return n
}
