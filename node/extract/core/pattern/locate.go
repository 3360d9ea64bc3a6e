package pattern

import (
	"regexp/syntax"
	"unicode/utf8"
)

// maxStepsPerByte bounds the work of locate, which starts again at every character and so could take quadratic time.
const maxStepsPerByte = 16

// startContexts are the classes of the character before a match. A DFA has a start state for each, in this
// order. -1 is the start of the text.
var startContexts = [...]rune{-1, 'a', '\n', ' '}

// startStateAt returns the start state of a locating DFA for a match that begins at the given byte offset of text.
func startStateAt(text string, offset int) stateID {
	switch {
	case offset == 0:
		return start
	case syntax.IsWordChar(rune(text[offset-1])):
		return start + 1
	case text[offset-1] == '\n':
		return start + 2
	}
	return start + 3
}

// locate returns the byte ranges of the first n matches in text, or of all if n is negative, as
// regexp.Regexp.FindAllStringIndex does. s must be a locating DFA. locate never blocks: ok is false if another goroutine
// is using the DFA, or if the text needs too many states or steps.
func (s *lazyDFA) locate(text string, n int) (matches [][]int, ok bool) {
	if !s.mu.TryLock() {
		return nil, false
	}
	defer s.mu.Unlock()
	steps, lastEnd := maxStepsPerByte*(len(text)+1), -1
	for from := 0; from <= len(text) && len(matches) != n; {
		for from < len(text) && text[from] < utf8.RuneSelf && s.cached(startStateAt(text, from), rune(text[from])) == absent {
			from++ // no match begins with this character
		}
		end, stopped, ok := s.matchAt(text, from)
		if steps -= stopped - from; !ok || steps < 0 {
			return nil, false
		}
		if end > lastEnd { // an empty match directly after another match does not count
			matches, lastEnd = append(matches, []int{from, end}), end
		}
		_, size := utf8.DecodeRuneInString(text[from:])
		from = max(end, from+max(size, 1))
	}
	return matches, true
}

// matchAt returns the end of the preferred match that begins at the byte offset from, or -1 if there is none. stopped
// is the offset up to which it read the text. ok is false if the cache overflowed.
func (s *lazyDFA) matchAt(text string, from int) (end, stopped int, ok bool) {
	state, end := startStateAt(text, from), -1
	for i, r := range text[from:] {
		if next := s.cached(state, r); next != unknown { // the usual case, without a call
			state = next
		} else {
			state = s.step(state, r)
		}
		if state == present || s.states[state].matched {
			end = from + i
		}
		if state < start {
			return end, from + i, state != unknown
		}
	}
	if s.follow(state, -1) == present {
		end = len(text)
	}
	return end, len(text), true
}
