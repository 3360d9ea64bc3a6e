// Package accents removes case and accents from text, so that searches and filters match the same spellings.
package accents

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
)

// transliterations maps letters that have no removable accent to their usual ASCII spelling.
var transliterations = map[rune]string{
	'ß': "ss", 'ø': "o", 'æ': "ae", 'œ': "oe", 'ł': "l", 'đ': "d", 'ð': "d", 'þ': "th", 'ı': "i",
	'ς': "σ", 'ى': "ي", 'ی': "ي", 'ة': "ه", 'ک': "ك", 'ـ': "",
}

// FoldLetter returns the letter r in lower case and without its accent.
func FoldLetter(r rune) string {
	r = unicode.ToLower(r)
	if s, ok := transliterations[r]; ok {
		return s
	}
	if parts := norm.NFD.PropertiesString(string(r)).Decomposition(); parts != nil {
		r, _ = utf8.DecodeRune(parts)
	}
	return string(r)
}

// Fold returns text in lower case and without accents. Digits, spaces and punctuation stay.
func Fold(text string) string {
	if !strings.ContainsFunc(text, func(r rune) bool { return r >= utf8.RuneSelf }) {
		return strings.ToLower(text)
	}
	var out strings.Builder
	for _, r := range text {
		if !unicode.Is(unicode.Mn, r) {
			out.WriteString(FoldLetter(r))
		}
	}
	return out.String()
}
