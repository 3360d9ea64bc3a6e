package locale

import (
	"strings"
	"unicode"
)

// firstNonLatin is the first code point after the Latin letters and their combining accents.
const firstNonLatin = 0x370

// IsNonLatin reports whether r is a letter of another script than Latin, or an accented letter of Vietnamese.
func IsNonLatin(r rune) bool {
	return r >= firstNonLatin && unicode.IsLetter(r) || r == 'ơ' || r == 'ư' || r == 'Ơ' || r == 'Ư'
}

// HasNonLatin reports whether s has a letter for which IsNonLatin is true.
func HasNonLatin(s string) bool {
	for i := range len(s) {
		if s[i] >= "ơ"[0] {
			return strings.ContainsFunc(s[i:], IsNonLatin)
		}
	}
	return false
}

// IsCaseless reports whether r is a letter of a script without capitals, such as Arabic, Thai or Chinese.
func IsCaseless(r rune) bool { return r >= firstNonLatin && unicode.In(r, unicode.Lo, unicode.Lm) }

// IsEastAsian reports whether r is a Chinese, Japanese or Korean letter.
func IsEastAsian(r rune) bool {
	return r >= firstNonLatin && (r == 'ー' || unicode.In(r, unicode.Han, unicode.Hiragana, unicode.Katakana, unicode.Hangul))
}

// IsUnspaced reports whether r is a letter or mark of a script that joins words without spaces. Korean counts, because
// its compounds and particles have none.
func IsUnspaced(r rune) bool {
	return IsEastAsian(r) || r >= firstNonLatin && r != '฿' && !unicode.IsDigit(r) && unicode.In(r, unicode.Thai, unicode.Lao, unicode.Khmer, unicode.Myanmar)
}

// withoutCaseless returns s without the letters of scripts that have no capitals.
func withoutCaseless(s string) string {
	return strings.Map(func(r rune) rune {
		if IsCaseless(r) {
			return -1
		}
		return r
	}, s)
}
