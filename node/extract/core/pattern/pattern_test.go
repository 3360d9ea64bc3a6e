package pattern

import (
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
)

// alike wants of a pattern the answers of package regexp.
func alike(t *testing.T, p *Pattern, re *regexp.Regexp, s string) {
	t.Helper()
	if p.MatchString(s) != re.MatchString(s) || p.ReplaceAllString(s, "<$0>") != re.ReplaceAllString(s, "<$0>") ||
		!slices.Equal(p.FindStringSubmatchIndex(s), re.FindStringSubmatchIndex(s)) || !slices.Equal(p.Split(s, -1), re.Split(s, -1)) {
		t.Errorf("%q in %q: found %v, and by regexp %v", re, s, p.MatchString(s), re.MatchString(s))
	}
	if got, want := p.FindAllStringIndex(s, -1), re.FindAllStringIndex(s, -1); !slices.EqualFunc(got, want, slices.Equal) ||
		p.ReplaceAllString(s, "") != re.ReplaceAllString(s, "") || p.ReplaceAllString(s, "_") != re.ReplaceAllString(s, "_") || p.FindString(s) != re.FindString(s) {
		t.Errorf("%q in %q: located %v, want %v", re, s, got, want)
	}
	if got, want := p.FindAllStringSubmatchIndex(s, -1), re.FindAllStringSubmatchIndex(s, -1); !slices.EqualFunc(got, want, slices.Equal) ||
		!slices.Equal(p.FindStringSubmatch(s), re.FindStringSubmatch(s)) || !slices.Equal(p.Split(s, 2), re.Split(s, 2)) {
		t.Errorf("%q in %q: groups %v, want %v", re, s, got, want)
	}
}

func TestLocateGivesUpBeforeQuadraticTime(t *testing.T) {
	t.Parallel()
	const expr = `a+b|c`
	p, text := New(expr), strings.Repeat("a", 1000)+"c"
	if _, ok := p.locator().locate(text, -1); ok {
		t.Error("the text was read again from each of its characters")
	}
	alike(t, p, regexp.MustCompile(expr), text)
}

func madeOf(r *rand.Rand, parts []string, most int) string {
	var b strings.Builder
	for range r.IntN(most + 1) {
		b.WriteString(parts[r.IntN(len(parts))])
	}
	return b.String()
}

func TestAnswersAreThoseOfRegexp(t *testing.T) {
	t.Parallel()
	r := testenv.Rand(t, 1, 2)
	parts := strings.Fields(`a k ü ß 1 \d \s \pL \W [^a] . (?s:.) \x{fffd} \x80 \b \B ^ $ (?m:^) (?m:$) (?i) (?i) ( ) ` +
		`(a|ü) (.*?) (\pL+) (k|) ((a)|(k))* (?:k|) | * + ? *? {2} {0,2}`)
	letters := []string{"a", "A", "k", "K", "\u212a", "ü", "Ü", "ß", "1", " ", "\n", "_", "\xff", "\u0080", "\x00"}
	for range 5000 {
		expr := madeOf(r, parts, 6)
		re, err := regexp.Compile(expr)
		if err != nil {
			continue
		}
		p := New(expr)
		for range 30 {
			alike(t, p, re, madeOf(r, letters, 6))
		}
	}
}

// The expression has a state for each of the 65,536 ways in which a text can end.
func TestSieveStaysSmallAndIsShared(t *testing.T) {
	t.Parallel()
	const expr = `a[ab]{16}c`
	p, re := New(expr), regexp.MustCompile(expr)
	var wg sync.WaitGroup
	for n := range uint64(4) {
		wg.Go(func() {
			r := testenv.Rand(t, n, 2)
			for range 100 {
				alike(t, p, re, madeOf(r, []string{"a", "b"}, 500)+"c")
			}
		})
	}
	wg.Wait()
	if n := max(len(p.prefilter().states), len(p.locator().states)); n*stateSize > 2*maxCacheBytes {
		t.Errorf("%d states are kept", n)
	}
}

func FuzzPattern(f *testing.F) {
	f.Add(`(?i)\b(?:mwst|ust)\b.*?(\d+) ?%$`, "inkl. MwSt 19 %")
	f.Fuzz(func(t *testing.T, expr, s string) {
		if re, err := regexp.Compile(expr); err == nil {
			alike(t, New(expr), re, s)
		}
	})
}

func TestRestrictToLatinAgreesOnLatinText(t *testing.T) {
	t.Parallel()
	const class = `(?i:[^\p{Latin}\p{Greek}\p{Lo}\d])`
	p := LazyByScript(func() string { return `(?i)^` + class + `$` }, func() string { return `(?i)^` + RestrictToLatin(class) + `$` })
	re := regexp.MustCompile(`(?i)^` + class + `$`)
	texts := []string{"\x80", "\xc5", "\xe2", "\xe2\x80"}
	for r := range rune(0x10000) {
		texts = append(texts, string(r))
	}
	for _, s := range texts {
		if got, want := p.MatchString(s), re.MatchString(s); got != want {
			t.Errorf("MatchString(%q) = %t, want %t", s, got, want)
		}
	}
}
