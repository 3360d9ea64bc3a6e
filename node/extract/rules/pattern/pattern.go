// Package pattern wraps the regular expressions of the extraction rules. Each expression is run on every line of a
// page and matches few lines, so a lazily built DFA checks a line first, in one step per character. A second DFA
// locates the matches, and package regexp runs mainly to locate groups. Results are identical to those of package
// regexp, and each DFA uses a bounded amount of memory.
package pattern

import (
	"regexp"
	"strings"
	"sync"
)

// Pattern is a regular expression with a DFA prefilter.
type Pattern struct {
	regexp    func() *regexp.Regexp
	prefilter func() *lazyDFA
	locator   func() *lazyDFA
	latin     *Pattern // see LazyByScript; may be nil
}

func newPattern(expr func() string, re func() *regexp.Regexp) *Pattern {
	prefilter := sync.OnceValue(func() *lazyDFA { return newLazyDFA(expr()) })
	return &Pattern{re, prefilter, sync.OnceValue(func() *lazyDFA { return prefilter().newLocator() }), nil}
}

// Compile parses a regular expression, like regexp.Compile.
func Compile(expr string) (*Pattern, error) {
	re, err := regexp.Compile(expr)
	if err != nil {
		return nil, err
	}
	return newPattern(func() string { return expr }, func() *regexp.Regexp { return re }), nil
}

// New compiles expr and panics if it is invalid.
func New(expr string) *Pattern {
	p := Lazy(func() string { return expr })
	p.regexp()
	return p
}

// Lazy returns a Pattern whose expression is returned by build and compiled on first use, so that long word lists
// do not slow down start-up.
func Lazy(build func() string) *Pattern {
	expr := sync.OnceValue(build)
	return newPattern(expr, sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(expr()) }))
}

// LazyByScript is like Lazy, with a second expression for text that has no other letters than common Latin ones. The
// expressions must agree on such text. Words of other scripts then cost nothing on most documents.
func LazyByScript(build, buildLatin func() string) *Pattern {
	p := Lazy(build)
	p.latin = Lazy(buildLatin)
	return p
}

// variantFor returns the pattern to run on s.
func (p *Pattern) variantFor(s string) *Pattern {
	const firstLead, symbolLead = 0xc6, 0xe2 // the first bytes of U+0180, and of punctuation and symbols
	if p.latin == nil {
		return p
	}
	for i := range len(s) {
		if s[i] >= firstLead && s[i] != symbolLead {
			return p
		}
	}
	return p.latin
}

// MatchString reports whether s contains a match of p.
func (p *Pattern) MatchString(s string) bool {
	p = p.variantFor(s)
	if found, ok := p.prefilter().tryMatch(s); ok {
		return found
	}
	return p.regexp().MatchString(s)
}

// neverMatches is an expression that fails immediately on any input.
var neverMatches = regexp.MustCompile(`^\b\B`)

// regexpFor returns the regular expression to run on s: one that fails at once if the DFA rules out a match, and
// otherwise the expression of p.
func (p *Pattern) regexpFor(s string) *regexp.Regexp {
	p = p.variantFor(s)
	if found, ok := p.prefilter().tryMatch(s); ok && !found {
		return neverMatches
	}
	return p.regexp()
}

// FindString is like regexp.Regexp.FindString.
func (p *Pattern) FindString(s string) string {
	if at := p.FindStringIndex(s); at != nil {
		return s[at[0]:at[1]]
	}
	return ""
}

// FindStringIndex is like regexp.Regexp.FindStringIndex.
func (p *Pattern) FindStringIndex(s string) []int {
	if all := p.FindAllStringIndex(s, 1); all != nil {
		return all[0]
	}
	return nil
}

// FindStringSubmatch is like regexp.Regexp.FindStringSubmatch.
func (p *Pattern) FindStringSubmatch(s string) []string { return p.regexpFor(s).FindStringSubmatch(s) }

// FindStringSubmatchIndex is like regexp.Regexp.FindStringSubmatchIndex.
func (p *Pattern) FindStringSubmatchIndex(s string) []int {
	if p = p.variantFor(s); p.prefilter().groups == 0 {
		return p.FindStringIndex(s)
	}
	return p.regexpFor(s).FindStringSubmatchIndex(s)
}

// FindAllString is like regexp.Regexp.FindAllString.
func (p *Pattern) FindAllString(s string, n int) []string { return p.regexpFor(s).FindAllString(s, n) }

// ReplaceAllString is like regexp.Regexp.ReplaceAllString.
func (p *Pattern) ReplaceAllString(s, repl string) string {
	if strings.Contains(repl, "$") {
		return p.regexpFor(s).ReplaceAllString(s, repl)
	}
	var b strings.Builder
	done := 0
	for _, at := range p.FindAllStringIndex(s, -1) {
		b.WriteString(s[done:at[0]])
		b.WriteString(repl)
		done = at[1]
	}
	if b.Len() == 0 {
		return s[done:]
	}
	b.WriteString(s[done:])
	return b.String()
}

// Split is like regexp.Regexp.Split.
func (p *Pattern) Split(s string, n int) []string { return p.regexpFor(s).Split(s, n) }

// SubexpIndex is like regexp.Regexp.SubexpIndex.
func (p *Pattern) SubexpIndex(name string) int { return p.regexp().SubexpIndex(name) }

// FindAllStringIndex is like regexp.Regexp.FindAllStringIndex.
func (p *Pattern) FindAllStringIndex(s string, n int) [][]int {
	p = p.variantFor(s)
	if found, ok := p.prefilter().tryMatch(s); ok && !found {
		return nil
	}
	if matches, ok := p.locator().locate(s, n); ok {
		return matches
	}
	return p.regexp().FindAllStringIndex(s, n)
}

// FindAllStringSubmatch is like regexp.Regexp.FindAllStringSubmatch.
func (p *Pattern) FindAllStringSubmatch(s string, n int) [][]string {
	return p.regexpFor(s).FindAllStringSubmatch(s, n)
}

// FindAllStringSubmatchIndex is like regexp.Regexp.FindAllStringSubmatchIndex.
func (p *Pattern) FindAllStringSubmatchIndex(s string, n int) [][]int {
	return p.regexpFor(s).FindAllStringSubmatchIndex(s, n)
}

// ReplaceAllStringFunc is like regexp.Regexp.ReplaceAllStringFunc.
func (p *Pattern) ReplaceAllStringFunc(s string, repl func(string) string) string {
	return p.regexpFor(s).ReplaceAllStringFunc(s, repl)
}
