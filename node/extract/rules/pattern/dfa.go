package pattern

import (
	"encoding/binary"
	"regexp/syntax"
	"slices"
	"sync"
)

// lazyDFA is a lazily built deterministic automaton that decides whether an expression matches a text, or, if it is a
// locating DFA, where a match ends that begins at a given offset. Package regexp recomputes the set of active
// instructions for every character; lazyDFA caches these sets as states.
type lazyDFA struct {
	mu       sync.Mutex
	prog     *syntax.Prog
	anchored bool     // the expression matches only at the start of the text
	locating bool     // states list their instructions by priority, and matching continues after the first match
	groups   []string // the names of the capturing groups, after one element for the whole match
	states   []dfaState
	// the ID of each entry in states
	ids map[dfaState]stateID
	// next holds the transitions by state and column. Characters that the expression treats alike share a column, so that
	// fewer transitions are computed and stored.
	next       [][maxColumns]stateID
	columns    [latinEnd]uint8  // by character; unassigned until the character occurs
	signatures map[string]uint8 // the column of each result of signature
	tests      []*syntax.Inst   // the different instructions that match a character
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
	maxCacheBytes  = 640 << 10 // cache size above which a DFA is reset
	latinEnd       = 0x180     // the first code point after Latin Extended-A
	maxColumns     = 80
	stateSize      = 2*maxColumns + 80
	transitionSize = 24
)

// Special columns of lazyDFA.next. The first two are never filled.
const (
	unassigned = iota
	noColumn   // all columns were taken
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
	s := &lazyDFA{prog: prog, groups: groups, anchored: prog.StartCond()&syntax.EmptyBeginText != 0, seen: make([]bool, len(prog.Inst))}
	s.tests = characterTests(prog)
	s.resetCache()
	return s
}

// newLocator returns a locating DFA for the expression of s.
func (s *lazyDFA) newLocator() *lazyDFA {
	l := &lazyDFA{prog: s.prog, tests: s.tests, anchored: true, locating: true, seen: make([]bool, len(s.prog.Inst))}
	l.resetCache()
	return l
}

// resetCache discards all cached states and transitions and recreates the start states.
func (s *lazyDFA) resetCache() {
	s.states, s.ids, s.others, s.size = make([]dfaState, start), map[dfaState]stateID{}, map[transition]stateID{}, 0
	s.next, s.columns, s.signatures = make([][maxColumns]stateID, start, 2*(start+stateID(len(startContexts)))), [latinEnd]uint8{}, map[string]uint8{}
	open := ""
	if s.locating {
		open = string(binary.LittleEndian.AppendUint32(nil, uint32(s.prog.Start)))
	}
	for _, before := range startContexts {
		s.internState(dfaState{open: open, before: before})
	}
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
		if r < latinEnd && s.next[state][s.columns[r]] >= start { // the usual case, without a call
			state = s.next[state][s.columns[r]]
		} else if state = s.step(state, r); state < start {
			return state == present, state != unknown
		}
	}
	return s.stateAtEnd(state) == present, true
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

// follow is like step, but never resets the cache.
func (s *lazyDFA) follow(from stateID, r rune) (next stateID) {
	if r < 0 {
		return s.stateAtEnd(from)
	}
	if slot := s.slot(from, r); slot != nil {
		next = *slot
	} else {
		next = s.others[transition{int32(from), r}]
	}
	if next != unknown {
		return next
	}
	next = s.nextState(from, r)
	if slot := s.slot(from, r); slot != nil { // nextState may have moved the tables
		*slot = next
	} else {
		s.others[transition{int32(from), r}], s.size = next, s.size+transitionSize
	}
	return next
}

// slot returns where the transition from a state on character r is cached, or nil if it belongs in s.others.
func (s *lazyDFA) slot(from stateID, r rune) *stateID {
	if r >= latinEnd {
		return nil
	}
	if s.columns[r] == unassigned {
		s.columns[r] = s.assignColumn(r)
	}
	if s.columns[r] == noColumn {
		return nil
	}
	return &s.next[from][s.columns[r]]
}

// stateAtEnd returns present if there is a match when the text ends in the given state, and otherwise absent.
func (s *lazyDFA) stateAtEnd(state stateID) stateID {
	if s.next[state][endOfText] == unknown {
		end := s.nextState(state, -1)
		s.next[state][endOfText] = end
	}
	return s.next[state][endOfText]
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
		todo = append(todo, uint32(s.prog.Start))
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
		switch in := &s.prog.Inst[pc]; in.Op {
		case syntax.InstMatch:
			return open, true
		case syntax.InstAlt, syntax.InstAltMatch:
			todo = append(todo, in.Arg, in.Out)
		case syntax.InstCapture, syntax.InstNop:
			todo = append(todo, in.Out)
		case syntax.InstEmptyWidth:
			if syntax.EmptyOp(in.Arg)&^here == 0 {
				todo = append(todo, in.Out)
			}
		case syntax.InstRune, syntax.InstRune1, syntax.InstRuneAny, syntax.InstRuneAnyNotNL:
			if matchesRune(in, r, cases) {
				open = append(open, in.Out)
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
	s.key = s.key[:0]
	for _, pc := range slices.Compact(open) {
		s.key = binary.LittleEndian.AppendUint32(s.key, pc)
	}
	return s.internState(dfaState{string(s.key), contextOf(r), matched})
}

// internState returns the ID of x, adding x to the cache if it is new.
func (s *lazyDFA) internState(x dfaState) stateID {
	n, ok := s.ids[x]
	if !ok {
		n = stateID(len(s.states))
		s.ids[x], s.states, s.next = n, append(s.states, x), append(s.next, [maxColumns]stateID{})
		s.size += stateSize + len(x.open)
	}
	return n
}
