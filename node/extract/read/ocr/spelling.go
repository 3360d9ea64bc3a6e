package ocr

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"
)

// Where print is faint or broken the recogniser takes one letter for another that
// looks like it: SCLANGOR, HARDWAKE. Which letters usually follow which decides then,
// by as much as the page is hard to read: on clear print the net knows better.

// order is of how many letters it is known how often they follow each other.
const order = 5

// gram is letters that follow each other, as folded, the last one at the end.
type gram [order]rune

// then gives g with one more letter and without its first.
func (g gram) then(r rune) gram {
	copy(g[:], g[1:])
	g[order-1] = r
	return g
}

// spelling says how likely a letter follows others: letters counted in a row,
// smoothed after Witten and Bell (1991). It is a tree of contexts, each one letter longer than its parent. A context
// is indexed on first use, because the few words of a logo need only a small part of the tree.
type spelling struct {
	grams []gramCount // the sequences whose last letter follows this context; nil once indexed

	once      sync.Once
	total     float64
	followers map[rune]float64   // how often each letter follows the context
	longer    map[rune]*spelling // by the letter before the context
}

// gramCount is a sequence of letters and the number of its occurrences.
type gramCount struct {
	gram  gram
	count int32
}

// spellingDigest names what was counted: spelling@sha256:<16 hex digits>.
func spellingDigest(counted string) string {
	sum := sha256.Sum256([]byte(counted))
	return "spelling@sha256:" + hex.EncodeToString(sum[:8])
}

// newSpelling reads what lab/models/spelling.py counted: a line has order letters and
// how often they stand in a row.
func newSpelling(counted string) (*spelling, error) {
	lines := strings.Split(strings.TrimSuffix(counted, "\n"), "\n")
	s := &spelling{grams: make([]gramCount, len(lines))}
	for i, line := range lines {
		var g gram
		rest := line
		for range order {
			r, size := utf8.DecodeRuneInString(rest)
			g, rest = g.then(r), rest[size:]
		}
		n, err := strconv.ParseInt(rest, 10, 32)
		if err != nil {
			return nil, fmt.Errorf("line %d of the spelling model: %w", i+1, err)
		}
		s.grams[i] = gramCount{g, int32(n)}
	}
	return s, nil
}

// index counts the letters that follow s, a context of the given length, and passes its sequences to longer contexts.
func (s *spelling) index(length int) {
	s.followers, s.longer = map[rune]float64{}, map[rune]*spelling{}
	for _, g := range s.grams {
		s.followers[g.gram[order-1]] += float64(g.count)
		s.total += float64(g.count)
		if length == order-1 {
			continue
		}
		before := g.gram[order-2-length]
		longer := s.longer[before]
		if longer == nil {
			longer = &spelling{}
			s.longer[before] = longer
		}
		longer.grams = append(longer.grams, g)
	}
	s.grams = nil
}

// follows gives the probability that r stands after the last letters of g.
func (s *spelling) follows(g gram, r rune) (p float64) {
	for length, context := 0, s; context != nil; length++ {
		context.once.Do(func() { context.index(length) })
		kinds := float64(len(context.followers))
		if length == 0 {
			p = 1 / kinds
		}
		p = (context.followers[r] + kinds*p) / (context.total + kinds)
		context = context.longer[g[order-1-length]]
	}
	return p
}

// fold gives one for all digits, small letters for capitals and plain ones for marked
// ones: which digit it is and which mark, spelling does not know.
func fold(r rune) rune {
	if unicode.IsDigit(r) {
		return '0'
	}
	r = unicode.ToLower(r)
	if plain, ok := plains[r]; ok {
		return plain
	}
	return r
}

const (
	hard  = 0.03 // mean doubt about a letter of a page that is as hard to read as any
	voice = 0.5  // what spelling counts there, the net's posteriors counting 1
	paths = 6    // ways to read a line that are followed at the same time
)

// proofread takes letters of which the net was not sure for what spelling speaks for.
func (s *spelling) proofread(lines []line) {
	doubt, n := 0.0, 0.0
	for _, l := range lines {
		for _, w := range l.words {
			for _, c := range w.chars {
				doubt, n = doubt+1-c.p, n+1
			}
		}
	}
	weight := voice * min(1, doubt/max(n, 1)/hard)
	for _, l := range lines {
		s.correct(l.words, weight)
	}
}

// path is one way to read a line so far.
type path struct {
	odds  float64 // logarithm of how likely it is
	last  gram
	taken []letter // of each character that may be another
}

// correct reads the words of a line anew, spelling having some weight.
func (s *spelling) correct(words []word, weight float64) {
	if !slices.ContainsFunc(words, word.unsure) {
		return
	}
	all := []path{{last: gram{' ', ' ', ' ', ' ', ' '}}}
	step := func(p path, r rune, posterior float64) path {
		r = fold(r)
		p.odds += math.Log(posterior) + weight*math.Log(s.follows(p.last, r))
		p.last = p.last.then(r)
		return p
	}
	for _, w := range words {
		for _, c := range w.chars {
			var next []path
			for _, p := range all {
				if len(c.others) == 0 {
					next = append(next, step(p, c.r, 1))
					continue
				}
				for _, l := range append(slices.Clip(c.others), c.letter) {
					q := step(p, l.r, l.p)
					q.taken = append(slices.Clip(p.taken), l)
					next = append(next, q)
				}
			}
			all = best(next)
		}
		for i := range all {
			all[i] = step(all[i], ' ', 1)
		}
	}
	taken := best(all)[0].taken
	for i := range words {
		for k := range words[i].chars {
			if c := &words[i].chars[k]; len(c.others) > 0 {
				c.letter, taken = taken[0], taken[1:]
			}
		}
		words[i].spell()
	}
}

// best gives the likeliest paths, the first one first; of those that end alike, one.
func best(all []path) []path {
	slices.SortStableFunc(all, func(a, b path) int { return cmp.Compare(b.odds, a.odds) })
	var out []path
	for _, p := range all {
		if !slices.ContainsFunc(out, func(q path) bool { return q.last == p.last }) {
			out = append(out, p)
		}
		if len(out) == paths {
			break
		}
	}
	return out
}

// unsure says whether a letter of w may be another.
func (w word) unsure() bool {
	return slices.ContainsFunc(w.chars, func(c char) bool { return len(c.others) > 0 })
}
