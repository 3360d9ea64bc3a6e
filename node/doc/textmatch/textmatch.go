// Package textmatch decides whether two texts are the same. The keys of lists, the comparisons of rules and identifiers
// all use it.
//
// Typography does not count: case, spaces, invisible characters, the forms of dashes and quotation marks, character
// widths, and the script of digits. Accents, punctuation and leading zeros count.
package textmatch

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/cases"
	"golang.org/x/text/unicode/norm"

	"github.com/recto-edge/recto/node/doc/digits"
)

// Equal reports whether a and b are the same text.
func Equal(a, b string) bool { return a == b || Key(a) == Key(b) }

// Key returns a form of s that is identical for texts that are Equal. It is not meant for display, and may change with
// the version of Unicode.
func Key(s string) string {
	if isASCII(s) {
		return strings.ToLower(Plain(s))
	}
	decomposed := norm.NFD.String(cases.Fold().String(norm.NFD.String(Plain(s))))
	var base rune
	return norm.NFC.String(strings.Map(func(r rune) rune {
		switch {
		case r == 'ı': // its capital is I
			r = 'i'
		case r == '\u0307' && base == 'i': // the dot of İ, which is the Turkish capital of i
			return -1
		case unicode.Is(unicode.Mn, r) && unicode.Is(unicode.Greek, base): // Greek capitals omit accents
			return -1
		}
		if !unicode.Is(unicode.Mn, r) {
			base = r
		}
		return r
	}, decomposed))
}

// Plain returns s without the differences of typography, apart from case.
func Plain(s string) string {
	s = strings.Map(simplify, s) // first, because NFKC turns ´ into a space and an accent
	if isASCII(s) {
		return s
	}
	return strings.Map(simplify, norm.NFKC.String(s))
}

// simplify returns the usual form of r, or -1 if r is a space or is invisible.
func simplify(r rune) rune {
	switch {
	case r == '`':
		return '\''
	case r > ' ' && r < unicode.MaxASCII:
		return r
	case unicode.IsSpace(r), unicode.In(r, unicode.Cc, unicode.Cf, unicode.Variation_Selector, unicode.Other_Default_Ignorable_Code_Point):
		return -1
	case unicode.Is(unicode.Dash, r):
		return '-'
	case strings.ContainsRune("‘’‚‛ʻʼʹ′´", r):
		return '\''
	case strings.ContainsRune("“”„‟«»″", r):
		return '"'
	}
	return digits.ASCII(r)
}

func isASCII(s string) bool {
	for i := range len(s) {
		if s[i] >= utf8.RuneSelf {
			return false
		}
	}
	return true
}
