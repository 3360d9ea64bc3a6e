package value

import (
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"github.com/recto-edge/recto/node/doc/digits"
	"github.com/recto-edge/recto/node/extract/core/locale"
)

// This file normalises text in other scripts than Latin.

// Plain returns s with ASCII digits, separators and punctuation in place of those of other scripts and widths. Arabic
// presentation forms and half-width kana become ordinary letters, and direction marks are removed. Latin text is unchanged.
func Plain(s string) string {
	if !strings.ContainsFunc(s, hasPlainForm) {
		return s
	}
	var out strings.Builder
	for _, r := range s {
		switch {
		case !hasPlainForm(r):
			out.WriteRune(r)
		case digits.ASCII(r) != r:
			out.WriteRune(digits.ASCII(r))
		case !unicode.Is(unicode.Bidi_Control, r):
			out.WriteString(norm.NFKC.String(string(r)))
		}
	}
	return norm.NFC.String(out.String())
}

// compatibilityForms holds radicals, enclosed letters such as ㈱, presentation forms, and half-width and full-width forms.
var compatibilityForms = &unicode.RangeTable{R16: []unicode.Range16{
	{Lo: 0x2f00, Hi: 0x2fdf, Stride: 1}, {Lo: 0x3200, Hi: 0x3243, Stride: 1}, {Lo: 0x32ff, Hi: 0x32ff, Stride: 1},
	{Lo: 0xfb1d, Hi: 0xfdfb, Stride: 1}, {Lo: 0xfe70, Hi: 0xfefc, Stride: 1}, {Lo: 0xff01, Hi: 0xffe6, Stride: 1},
}}

func hasPlainForm(r rune) bool {
	return r >= '\u0600' && (digits.ASCII(r) != r || unicode.In(r, compatibilityForms, unicode.Bidi_Control))
}

// isSpellingMark reports whether r is a combining mark that distinguishes words: a vowel or tone mark of Thai or of an
// Indic script, or a Japanese voicing mark. Accents and the points of Arabic and Hebrew are optional.
func isSpellingMark(r rune) bool {
	return (r >= '\u0900' && r <= '\u109f' || r >= '\u1780' && r <= '\u17ff' || r == '\u3099' || r == '\u309a') && unicode.IsMark(r)
}

// squashRune is the strings.Map function of Squash for decomposed lower-case text.
func squashRune(r rune) rune {
	switch r {
	case 'ς':
		return 'σ'
	case 'ى', 'ی':
		return 'ي'
	case 'ة':
		return 'ه'
	case 'ک':
		return 'ك'
	case 'ـ': // only stretches a word
		return -1
	case '\u0e48', '\u0e49', '\u0e4a', '\u0e4b': // Thai tone marks, which OCR misses above vowels
		return -1
	}
	if IsAlnum(r) || isSpellingMark(r) {
		return digits.ASCII(r)
	}
	return -1
}

// withoutOptionalMarks returns s without Greek accents, which capitals omit, and without Arabic and Hebrew points.
func withoutOptionalMarks(s string) string {
	if !locale.HasNonLatin(s) {
		return s
	}
	var base rune
	return norm.NFC.String(strings.Map(func(r rune) rune {
		if !unicode.IsMark(r) {
			base = r
		} else if unicode.In(base, unicode.Greek, unicode.Arabic, unicode.Hebrew) {
			return -1
		}
		return r
	}, norm.NFD.String(s)))
}

// composeSaraAm restores the Thai and Lao vowel am, which NFKC splits although nobody types it in two parts.
func composeSaraAm(s string) string {
	return strings.ReplaceAll(strings.ReplaceAll(s, "\u0e4d\u0e32", "\u0e33"), "\u0ecd\u0eb2", "\u0eb3")
}

// joinUnspaced joins words with spaces, but with none beside a script in which spaces are optional.
func joinUnspaced(words []string) string {
	var out strings.Builder
	for i, w := range words {
		if i > 0 && !locale.IsUnspaced(lastRune(words[i-1])) && !locale.IsUnspaced(firstRune(w)) {
			out.WriteByte(' ')
		}
		out.WriteString(w)
	}
	return out.String()
}

// letterWeight returns the number of Latin letters that r is worth in a limit on the length of a word. An East Asian
// character is a syllable, and Arabic and Hebrew omit vowels.
func letterWeight(r rune) int {
	switch {
	case r < latinEnd:
	case unicode.In(r, unicode.Han, unicode.Hangul):
		return 3
	case isSpellingMark(r):
		return 1
	case unicode.IsLetter(r) && unicode.In(r, unicode.Hiragana, unicode.Katakana, unicode.Arabic, unicode.Hebrew):
		return 2
	}
	if unicode.IsLetter(r) {
		return 1
	}
	return 0
}

// CountWords returns the number of words in s. For a script without spaces, it is an estimate from the length.
func CountWords(s string) (n int) {
	const lettersPerWord = 9
	for word := range strings.FieldsSeq(s) {
		letters := 0
		for _, r := range word {
			if locale.IsUnspaced(r) {
				letters += letterWeight(r)
			}
		}
		n += max(1, letters/lettersPerWord)
	}
	return n
}

// MayBeCapital reports whether r can begin a proper noun: it is a capital, or its script has no capitals.
func MayBeCapital(r rune) bool { return unicode.IsUpper(r) || locale.IsCaseless(r) }

// InCapitals is like AllUpper, but false for text in a script without capitals.
func InCapitals(s string) bool { return AllUpper(s) && !strings.ContainsFunc(s, locale.IsCaseless) }

// narrow recodes a and b with one byte per character, for Distance. ok is false if they have too many different characters.
func narrow(a, b string) (x, y string, ok bool) {
	const ascii = unicode.MaxASCII + 1
	var seen []rune
	recode := func(s string) string {
		out := make([]byte, 0, len(s))
		for _, r := range s {
			if r >= ascii {
				if !slices.Contains(seen, r) {
					seen = append(seen, r)
				}
				r = ascii + rune(slices.Index(seen, r))
			}
			out = append(out, byte(r))
		}
		return string(out)
	}
	x, y = recode(a), recode(b)
	return x, y, len(seen) <= ascii
}

func isASCII(s string) bool {
	for i := range len(s) {
		if s[i] > unicode.MaxASCII {
			return false
		}
	}
	return true
}

// isPrintableASCII reports whether s is ASCII text without tabs, line breaks or other characters below the space.
func isPrintableASCII(s string) bool {
	for i := range len(s) {
		if s[i] < ' ' || s[i] > unicode.MaxASCII {
			return false
		}
	}
	return true
}
