package pattern

import (
	"regexp/syntax"
	"slices"
	"unicode/utf8"
)

// maxVisits bounds the memory and the recursion of findGroups, as the product of instructions and positions.
const maxVisits = 1 << 18

// groupFinder finds the capturing groups within a match by backtracking. Unlike package regexp, it need not search
// for the match, which takes most of the time.
type groupFinder struct {
	prog    *program
	text    string
	groups  []int    // as in regexp.Regexp.FindStringSubmatchIndex
	visited []uint64 // a bit for each position in the match and each instruction
}

// findGroups returns the byte ranges of a match in text and of its groups, as regexp.Regexp.FindStringSubmatchIndex
// does. ok is false if the match is too long. findGroups does not use the cache of s, and so needs no lock.
func (s *lazyDFA) findGroups(text string, match []int) (groups []int, ok bool) {
	if len(s.groups) == 1 {
		return match, true
	}
	visits := len(s.prog.insts) * (match[1] - match[0] + 1)
	if visits > maxVisits {
		return nil, false
	}
	f := groupFinder{s.prog, text, slices.Repeat([]int{-1}, 2*len(s.groups)), make([]uint64, visits/64+1)}
	copy(f.groups, match)
	return f.groups, f.matches(s.prog.start, match[0])
}

// matches reports whether the instruction pc leads from the byte offset at to the end of the match. It tries the
// alternatives by priority, and leaves the groups of the first successful path in f.groups.
func (f *groupFinder) matches(pc uint32, at int) bool {
	for f.visit(pc, at) {
		in := &f.prog.insts[pc]
		switch pc = in.out; in.op {
		case syntax.InstMatch, syntax.InstFail:
			return in.op == syntax.InstMatch
		case syntax.InstNop:
		case syntax.InstAlt, syntax.InstAltMatch:
			if f.matches(pc, at) {
				return true
			}
			pc = in.arg
		case syntax.InstCapture:
			return f.capture(in, at)
		case syntax.InstEmptyWidth:
			if syntax.EmptyOp(in.arg)&^syntax.EmptyOpContext(f.byteAt(at-1), f.byteAt(at)) != 0 {
				return false
			}
		default:
			r, size := utf8.DecodeRuneInString(f.text[at:f.groups[1]])
			if at += size; size == 0 || !f.prog.matchesRune(in, r) {
				return false
			}
		}
	}
	return false
}

// capture is like matches for an instruction that begins or ends a group.
func (f *groupFinder) capture(in *instruction, at int) bool {
	before := f.groups[in.arg]
	if f.groups[in.arg] = at; f.matches(in.out, at) {
		return true
	}
	f.groups[in.arg] = before
	return false
}

// visit reports whether the instruction pc is tried at the byte offset at for the first time.
func (f *groupFinder) visit(pc uint32, at int) bool {
	n := uint((at-f.groups[0])*len(f.prog.insts)) + uint(pc)
	isNew := f.visited[n/64]&(1<<(n%64)) == 0
	f.visited[n/64] |= 1 << (n % 64)
	return isNew
}

// byteAt returns a byte of the text, or -1 outside it. Word and line boundaries depend only on ASCII characters.
func (f *groupFinder) byteAt(offset int) rune {
	if offset < 0 || offset == len(f.text) {
		return -1
	}
	return rune(f.text[offset])
}
