package value

import (
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// HasLetters says whether s has n letters at least.
func HasLetters(s string, n int) bool { _, l := Counts(s); return l >= n }

// HasDigit says whether a digit is in s.
func HasDigit(s string) bool { return strings.ContainsFunc(s, IsDigit) }

// IsAlnum says whether r is a letter or digit of any script.
func IsAlnum(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }

// IsDigit says whether r is one of 0 to 9.
func IsDigit(r rune) bool { return r >= '0' && r <= '9' }

// Squash gives the letters and digits of s in lower case without accents: the
// form in which label words are compared.
func Squash(s string) string {
	return strings.Map(alnumOnly, norm.NFKD.String(strings.ReplaceAll(strings.ToLower(s), "ß", "ss")))
}

func alnumOnly(r rune) rune {
	if IsAlnum(r) {
		return r
	}
	return -1
}

func isMark(r rune) bool { return !IsAlnum(r) }

// LeadingDigits counts the digits with which s begins.
func LeadingDigits(s string) int { return len(s) - len(strings.TrimLeftFunc(s, IsDigit)) }

// DigitsOnly says whether s has nothing but digits.
func DigitsOnly(s string) bool { return LeadingDigits(s) == len(s) }

// AllUpper says whether s has no small letters.
func AllUpper(s string) bool { return s == strings.ToUpper(s) }

// HasAlnum says whether a letter or digit is in s.
func HasAlnum(s string) bool { return strings.ContainsFunc(s, IsAlnum) }

// Swap gives the character of to that stands where r does in from, and r where from does not have it. Both are ASCII.
func Swap(r rune, from, to string) rune {
	if i := strings.IndexRune(from, r); i >= 0 {
		return rune(to[i])
	}
	return r
}

// AsDigit reads a letter that OCR mistakes for a digit as that digit.
func AsDigit(r rune) rune { return Swap(r, "OoQDlI|i!SsBZz", "00001111155822") }

// asCapital reads a digit that OCR mistakes for a capital as that letter.
func asCapital(r rune) rune { return Swap(r, "0158", "OISB") }

// mostlyDigits says whether s has at least as many digits as letters, and one.
func mostlyDigits(s string) bool {
	d, l := Counts(s)
	return d > 0 && d >= l
}

// Counts gives the number of digits and of letters in s.
func Counts(s string) (digits, letters int) {
	for _, r := range s {
		switch {
		case IsDigit(r):
			digits++
		case unicode.IsLetter(r):
			letters++
		}
	}
	return digits, letters
}

// Distance is the Levenshtein distance of a and b, or limit+1 when it is more
// than limit. Characters of one Shape do not differ.
func Distance(a, b string, limit int) int {
	var buf [64]int
	if a == b {
		return 0
	}
	if Abs(len(a)-len(b)) > limit || len(b) >= len(buf) {
		return limit + 1
	}
	row := buf[:len(b)+1]
	for j := range row {
		row[j] = j
	}
	for i := range len(a) {
		diagonal := row[0]
		row[0]++
		for j := range len(b) {
			diagonal, row[j+1] = row[j+1], min(row[j+1]+1, row[j]+1, diagonal+unlike(rune(a[i]), rune(b[j])))
		}
		if slices.Min(row) > limit {
			return limit + 1
		}
	}
	return row[len(b)]
}

// unlike is 1 for two characters that OCR does not commonly confuse.
func unlike(a, b rune) int {
	if Shape(a) == Shape(b) {
		return 0
	}
	return 1
}

// shapes writes characters that OCR takes for each other as one.
func shapes(s string) string { return strings.Map(Shape, s) }

// Shape gives one letter for all that OCR takes for each other.
func Shape(c rune) rune {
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

// Abs is n without its sign.
func Abs[N int | int64](n N) N { return max(n, -n) }
