// Package pattern wraps the regular expressions of the extraction rules. Each expression is run on every line of a
// page and matches few lines, so a lazily built DFA checks a line first, in one step per character. A second DFA
// locates the matches, and backtracking finds the groups within each. Package regexp runs only if a DFA is busy or a
// text is too long. Results are identical to those of package regexp, and each DFA uses a bounded amount of memory.
package pattern

import (
	"fmt"
	"regexp"
	"regexp/syntax"
	"slices"
	"strings"
	"sync"
	"testing"
	"unicode/utf8"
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

// maxCompiled is the number of results of Compile that are cached.
const maxCompiled = 64

// compiled caches the results of Compile. The patterns of a document type's fields are needed for every document.
var compiled = struct {
	sync.Mutex
	byExpr map[string]*Pattern
}{byExpr: map[string]*Pattern{}}

// Compile parses a regular expression, like regexp.Compile.
func Compile(expr string) (*Pattern, error) {
	compiled.Lock()
	defer compiled.Unlock()
	if p := compiled.byExpr[expr]; p != nil {
		return p, nil
	}
	re, err := regexp.Compile(expr)
	if err != nil {
		return nil, err
	}
	if len(compiled.byExpr) == maxCompiled {
		clear(compiled.byExpr)
	}
	compiled.byExpr[expr] = newPattern(func() string { return expr }, func() *regexp.Regexp { return re })
	return compiled.byExpr[expr], nil
}

// New returns a Pattern that compiles expr on first use, and then panics if expr is invalid. In a test binary, New
// compiles expr at once, so that any test of a package checks all its patterns.
func New(expr string) *Pattern {
	p := Lazy(func() string { return expr })
	if testing.Testing() {
		p.prefilter()
	}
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

// latinRanges holds the characters of the texts for which variantFor chooses the Latin expression. Invalid bytes count as
// utf8.RuneError.
var latinRanges = [...][2]rune{{0, latinEnd - 1}, {0x2000, 0x2fff}, {utf8.RuneError, utf8.RuneError}}

// RestrictToLatin returns a character class that agrees with class on the texts for which LazyByScript uses its second
// expression, and that compiles faster. It panics if class is not a class of several characters.
func RestrictToLatin(class string) string {
	re, err := syntax.Parse(class, syntax.Perl)
	if err != nil || re.Op != syntax.OpCharClass {
		panic("pattern: not a character class: " + class)
	}
	var ranges []byte
	for r := range slices.Chunk(re.Rune, 2) {
		for _, latin := range latinRanges {
			if lo, hi := max(r[0], latin[0]), min(r[1], latin[1]); lo <= hi {
				ranges = fmt.Appendf(ranges, `\x{%X}-\x{%X}`, lo, hi) // in capitals, because package locale takes {fffd} for a word list
			}
		}
	}
	return `(?-i:[` + string(ranges) + `])`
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
func (p *Pattern) FindStringSubmatch(s string) []string {
	return textsAt(s, p.FindStringSubmatchIndex(s))
}

// textsAt returns the parts of s at the given pairs of offsets, or nil if at is nil.
func textsAt(s string, at []int) (texts []string) {
	texts = slices.Grow(texts, len(at)/2)
	for i := 0; i < len(at); i += 2 {
		texts = append(texts, s[max(at[i], 0):max(at[i+1], 0)])
	}
	return texts
}

// FindStringSubmatchIndex is like regexp.Regexp.FindStringSubmatchIndex.
func (p *Pattern) FindStringSubmatchIndex(s string) []int {
	if all := p.FindAllStringSubmatchIndex(s, 1); all != nil {
		return all[0]
	}
	return nil
}

// FindAllString is like regexp.Regexp.FindAllString.
func (p *Pattern) FindAllString(s string, n int) (texts []string) {
	for _, at := range p.FindAllStringIndex(s, n) {
		texts = append(texts, s[at[0]:at[1]])
	}
	return texts
}

// ReplaceAllString is like regexp.Regexp.ReplaceAllString.
func (p *Pattern) ReplaceAllString(s, repl string) string {
	if strings.Contains(repl, "$") && p.MatchString(s) {
		return p.variantFor(s).regexp().ReplaceAllString(s, repl)
	}
	return p.ReplaceAllStringFunc(s, func(string) string { return repl })
}

// Split is like regexp.Regexp.Split.
func (p *Pattern) Split(s string, n int) (parts []string) {
	if s == "" || n == 0 {
		return p.variantFor(s).regexp().Split(s, n)
	}
	from, to := 0, 0
	for _, at := range p.FindAllStringIndex(s, n) {
		if len(parts) == n-1 {
			break
		}
		if to = at[0]; at[1] != 0 {
			parts = append(parts, s[from:to])
		}
		from = at[1]
	}
	if to != len(s) {
		parts = append(parts, s[from:])
	}
	return parts
}

// SubexpIndex is like regexp.Regexp.SubexpIndex for a name that is not empty.
func (p *Pattern) SubexpIndex(name string) int { return slices.Index(p.prefilter().groups, name) }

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
func (p *Pattern) FindAllStringSubmatch(s string, n int) (texts [][]string) {
	for _, at := range p.FindAllStringSubmatchIndex(s, n) {
		texts = append(texts, textsAt(s, at))
	}
	return texts
}

// FindAllStringSubmatchIndex is like regexp.Regexp.FindAllStringSubmatchIndex.
func (p *Pattern) FindAllStringSubmatchIndex(s string, n int) [][]int {
	matches := p.FindAllStringIndex(s, n)
	for i, at := range matches {
		groups, ok := p.variantFor(s).prefilter().findGroups(s, at)
		if !ok {
			return p.variantFor(s).regexp().FindAllStringSubmatchIndex(s, n)
		}
		matches[i] = groups
	}
	return matches
}

// ReplaceAllStringFunc is like regexp.Regexp.ReplaceAllStringFunc.
func (p *Pattern) ReplaceAllStringFunc(s string, repl func(string) string) string {
	var b strings.Builder
	done := 0
	for _, at := range p.FindAllStringIndex(s, -1) {
		b.WriteString(s[done:at[0]])
		b.WriteString(repl(s[at[0]:at[1]]))
		done = at[1]
	}
	if b.Len() == 0 {
		return s[done:]
	}
	b.WriteString(s[done:])
	return b.String()
}
