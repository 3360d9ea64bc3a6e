// Package pattern holds the regular expressions of the reading rules. Each is asked about every line of a page and is in
// few of them, so a sieve answers first, in one step a letter, and package regexp is asked only where there is something
// to find. It guarantees the answers of package regexp, and that a sieve takes a bounded amount of memory.
package pattern

import (
	"regexp"
	"sync"
)

// Pattern is a regular expression.
type Pattern struct {
	regexp func() *regexp.Regexp
	sieve  func() *sieve
}

// Compile is that of package regexp.
func Compile(expr string) (*Pattern, error) {
	re, err := regexp.Compile(expr)
	if err != nil {
		return nil, err
	}
	return &Pattern{func() *regexp.Regexp { return re }, sync.OnceValue(func() *sieve { return newSieve(expr) })}, nil
}

// New compiles an expression, and panics if it is wrong.
func New(expr string) *Pattern {
	p := Lazy(func() string { return expr })
	p.regexp()
	return p
}

// Lazy writes and compiles an expression when it is first used: a start of the program does not pay for long lists of words.
func Lazy(write func() string) *Pattern {
	expr := sync.OnceValue(write)
	return &Pattern{
		regexp: sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(expr()) }),
		sieve:  sync.OnceValue(func() *sieve { return newSieve(expr()) }),
	}
}

// MatchString says whether the expression is found in s.
func (p *Pattern) MatchString(s string) bool {
	if found, sure := p.sieve().finds(s); sure {
		return found
	}
	return p.regexp().MatchString(s)
}

// nothing is found in no text, at once.
var nothing = regexp.MustCompile(`^\b\B`)

// in gives the expression to ask about s.
func (p *Pattern) in(s string) *regexp.Regexp {
	if found, sure := p.sieve().finds(s); sure && !found {
		return nothing
	}
	return p.regexp()
}

// FindString is that of package regexp.
func (p *Pattern) FindString(s string) string { return p.in(s).FindString(s) }

// FindStringIndex is that of package regexp.
func (p *Pattern) FindStringIndex(s string) []int { return p.in(s).FindStringIndex(s) }

// FindStringSubmatch is that of package regexp.
func (p *Pattern) FindStringSubmatch(s string) []string { return p.in(s).FindStringSubmatch(s) }

// FindStringSubmatchIndex is that of package regexp.
func (p *Pattern) FindStringSubmatchIndex(s string) []int { return p.in(s).FindStringSubmatchIndex(s) }

// FindAllString is that of package regexp.
func (p *Pattern) FindAllString(s string, n int) []string { return p.in(s).FindAllString(s, n) }

// ReplaceAllString is that of package regexp.
func (p *Pattern) ReplaceAllString(s, with string) string { return p.in(s).ReplaceAllString(s, with) }

// Split is that of package regexp.
func (p *Pattern) Split(s string, n int) []string { return p.in(s).Split(s, n) }

// SubexpIndex is that of package regexp.
func (p *Pattern) SubexpIndex(name string) int { return p.regexp().SubexpIndex(name) }

// FindAllStringIndex is that of package regexp.
func (p *Pattern) FindAllStringIndex(s string, n int) [][]int {
	return p.in(s).FindAllStringIndex(s, n)
}

// FindAllStringSubmatch is that of package regexp.
func (p *Pattern) FindAllStringSubmatch(s string, n int) [][]string {
	return p.in(s).FindAllStringSubmatch(s, n)
}

// FindAllStringSubmatchIndex is that of package regexp.
func (p *Pattern) FindAllStringSubmatchIndex(s string, n int) [][]int {
	return p.in(s).FindAllStringSubmatchIndex(s, n)
}

// ReplaceAllStringFunc is that of package regexp.
func (p *Pattern) ReplaceAllStringFunc(s string, with func(string) string) string {
	return p.in(s).ReplaceAllStringFunc(s, with)
}
