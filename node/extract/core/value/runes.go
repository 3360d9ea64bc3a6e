package value

import (
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
)

// HasLetters reports whether s has at least n Latin letters, or as much text in another script.
func HasLetters(s string, n int) bool {
	for _, r := range s {
		if n -= letterWeight(r); n <= 0 {
			break
		}
	}
	return n <= 0
}

// HasDigit reports whether s contains an ASCII digit.
func HasDigit(s string) bool {
	for i := range len(s) {
		if IsDigit(rune(s[i])) {
			return true
		}
	}
	return false
}

// IsAlnum reports whether r is a letter or digit of any script.
func IsAlnum(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }

// IsDigit reports whether r is an ASCII digit. Plain converts the digits of other scripts.
func IsDigit(r rune) bool { return r >= '0' && r <= '9' }

// Squash returns only the letters and digits of s, in lower case and without accents. Labels and keywords are
// compared in this form. Digits become ASCII, and vowel and voicing marks stay.
func Squash(s string) string {
	var buffer [64]byte
	out := buffer[:0]
	for _, r := range s {
		switch {
		case r >= 'a' && r <= 'z', r >= '0' && r <= '9':
			out = append(out, byte(r))
		case r >= 'A' && r <= 'Z':
			out = append(out, byte(r)+'a'-'A')
		case r >= '‐' && r <= '‧', r == '€': // dashes, quotation marks and bullets
		case isUnchangedBySquash(r):
			out = utf8.AppendRune(out, r)
		case r >= alphabetsEnd:
			return squashUnicode(s)
		case r >= 0x80:
			out = append(out, squashedAlphabets()[r]...)
		}
	}
	if string(out) == s {
		return s
	}
	return string(out)
}

// isUnchangedBySquash reports whether r is a common Chinese character, a kana or a Hangul syllable.
func isUnchangedBySquash(r rune) bool {
	return r >= 'ぁ' && (r <= 'ゖ' || r >= 'ァ' && r <= 'ヺ' || r == 'ー' || r >= '一' && r <= '龥' || r >= '가' && r <= '힣')
}

// latinEnd is the first code point after Latin Extended-B.
const latinEnd = 0x250

// alphabetsEnd is the first code point after the Latin, Greek, Cyrillic, Hebrew and Arabic letters. Squash drops the marks
// of these scripts, so their characters do not combine.
const alphabetsEnd = 0x700

// squashedAlphabets returns the result of Squash for each character below alphabetsEnd.
var squashedAlphabets = sync.OnceValue(func() *[alphabetsEnd]string {
	var table [alphabetsEnd]string
	for r := range table {
		table[r] = squashUnicode(string(rune(r)))
	}
	return &table
})

// squashUnicode implements Squash for any script, but slowly.
func squashUnicode(s string) string {
	return composeSaraAm(norm.NFC.String(strings.Map(squashRune, norm.NFKD.String(strings.ReplaceAll(strings.ToLower(s), "ß", "ss")))))
}

// alnumOnly is a strings.Map function that drops everything but letters and digits.
func alnumOnly(r rune) rune {
	if IsAlnum(r) {
		return r
	}
	return -1
}

func isNotAlnum(r rune) bool { return !IsAlnum(r) }

// LeadingDigits returns the number of digits at the start of s.
func LeadingDigits(s string) (n int) {
	for n < len(s) && IsDigit(rune(s[n])) {
		n++
	}
	return n
}

// DigitsOnly reports whether s contains nothing but digits.
func DigitsOnly(s string) bool { return LeadingDigits(s) == len(s) }

// AllUpper reports whether s has no lower-case letters.
func AllUpper(s string) bool { return s == strings.ToUpper(s) }

// HasAlnum reports whether s contains a letter or digit.
func HasAlnum(s string) bool { return strings.ContainsFunc(s, IsAlnum) }

// Swap translates a character, like tr(1): if r is the i-th character of from, it returns the i-th character of
// to, and otherwise r. Both strings must be ASCII.
func Swap(r rune, from, to string) rune {
	if i := strings.IndexRune(from, r); i >= 0 {
		return rune(to[i])
	}
	return r
}

// AsDigit maps a letter that OCR confuses with a digit to that digit. It returns other runes unchanged.
func AsDigit(r rune) rune {
	if r >= '0' && r <= '9' {
		return r
	}
	return Swap(r, "OoQDlI|i!SsBZz", "00001111155822")
}

// asCapital maps a digit that OCR confuses with a capital letter to that letter. It returns other runes unchanged.
func asCapital(r rune) rune { return Swap(r, "0158", "OISB") }

// mostlyDigits reports whether s has a digit and at least as many digits as letters.
func mostlyDigits(s string) bool {
	d, l := Counts(s)
	return d > 0 && d >= l
}

// Counts returns the number of digits and the number of letters in s.
func Counts(s string) (digits, letters int) {
	for _, r := range s {
		switch {
		case IsDigit(r):
			digits++
		case r|0x20 >= 'a' && r|0x20 <= 'z', r > unicode.MaxASCII && unicode.IsLetter(r):
			letters++
		}
	}
	return digits, letters
}

// Distance returns the Levenshtein distance between a and b in characters, or limit+1 if it exceeds limit. Characters
// that OCR confuses, such as '0' and 'o', count as equal.
func Distance(a, b string, limit int) int {
	var buf [64]int
	if a == b {
		return 0
	}
	ok := true
	if !isASCII(a) || !isASCII(b) {
		if Abs(utf8.RuneCountInString(a)-utf8.RuneCountInString(b)) > limit {
			return limit + 1
		}
		a, b, ok = narrow(a, b)
	}
	if !ok || Abs(len(a)-len(b)) > limit || len(b) >= len(buf) {
		return limit + 1
	}
	row := buf[:len(b)+1]
	for j := range row {
		row[j] = j
	}
	var folded [len(buf)]byte
	for j := range len(b) {
		folded[j] = byte(FoldLookalike(rune(b[j])))
	}
	for i := range len(a) {
		diagonal, c := row[0], byte(FoldLookalike(rune(a[i])))
		row[0]++
		left, lowest := row[0], row[0]
		for j, above := range row[1:] {
			if folded[j] != c {
				diagonal++
			}
			left = min(above+1, left+1, diagonal)
			diagonal, row[j+1], lowest = above, left, min(lowest, left)
		}
		if lowest > limit {
			return limit + 1
		}
	}
	return row[len(b)]
}

// substitutionCost returns 0 for characters that are equal or that OCR commonly confuses, and otherwise 1.
func substitutionCost(a, b rune) int {
	if FoldLookalike(a) == FoldLookalike(b) {
		return 0
	}
	return 1
}

// foldLookalikes replaces the characters in s that OCR confuses with each other, such as '0' and 'o', with one
// representative letter.
func foldLookalikes(s string) string { return strings.Map(FoldLookalike, s) }

// FoldLookalike maps characters that OCR confuses with each other, such as '0' and 'o', to one representative letter.
func FoldLookalike(c rune) rune {
	switch c {
	case '0':
		return 'o'
	case '1', 'i':
		return 'l'
	case '5':
		return 's'
	case '8':
		return 'b'
	}
	return c
}

// Abs returns the absolute value of n.
func Abs[N int | int64](n N) N { return max(n, -n) }
