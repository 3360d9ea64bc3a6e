package value

import (
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
)

// This file compares values, and defines which signs in a text carry meaning.

// Equal reports whether a and b are the same value of type ft.
func Equal(ft doc.FieldType, a, b string) bool {
	return a == b || CompareForm(ft, a) == CompareForm(ft, b)
}

// CompareForm returns a key that is the same for equal values of type ft. Dates, amounts and similar values get their
// canonical form. Text, and any value that cannot be parsed, is converted to upper case without punctuation (see Fold),
// but keeps the signs that carry meaning: "< 0.5" is not "0.5", and "AA-" is not "AA+".
func CompareForm(ft doc.FieldType, s string) string {
	switch ft {
	case doc.Name, doc.Address, doc.Table:
		return Fold(s)
	case doc.IBAN, doc.VATID, doc.Phone:
		return Compact(Plain(s))
	case doc.Identifier:
		return Compact(Plain(s)) + gradeSign(s)
	case doc.Text, doc.Choice:
	case doc.Number:
		if v, ok := Canonical(ft, s, Hints{Decimal: '.'}); ok { // a canonical 7.125 is not 7125
			return v
		}
	default:
		if ft == doc.Money && hasThirdDecimal(s) { // 1.250 is 1.25, and not 1250
			return strings.TrimSuffix(s, "0")
		}
		if v, ok := Canonical(ft, s, Hints{}); ok {
			return v
		}
	}
	if signs := signsOf(s); !DigitsOnly(signs) {
		return Fold(s) + " " + signs
	}
	return Fold(s)
}

// MatchesLabel reports whether an extracted value matches label, the known correct value of a field. spec is the field's
// definition. If the field can have several values, matching one of them is enough.
func MatchesLabel(spec doc.FieldSpec, value, label string) bool {
	return slices.ContainsFunc(spec.Values(label), func(l string) bool { return Equal(spec.Type, value, l) })
}

// IsRespelling reports whether two texts differ only in case, accents, spaces and punctuation that has no meaning.
// Unlike Equal, it tolerates words that OCR split or joined.
func IsRespelling(a, b string) bool { return Squash(a) == Squash(b) && signsOf(a) == signsOf(b) }

// LacksSigns reports whether text has signs that carry meaning, and printed has other signs or none.
func LacksSigns(printed, text string) bool {
	return marksOf(text) != "" && marksOf(text) != marksOf(printed)
}

// comparisonSigns holds the signs that make a number a limit or an estimate.
const comparisonSigns = "<>≤≥≦≧⩽⩾~∼≈±≠"

// plainSigns gives signs with several spellings one of them.
var plainSigns = strings.NewReplacer("<=", "≤", ">=", "≥", "=<", "≤", "+/-", "±", "+/−", "±", "+-", "±", "->", " ", "=>", " ", ">>", " ")

// signsOf returns the digits of text with the signs that carry meaning: comparisons, currency, plus and per cent signs,
// a minus before a number or after a grade, a leading point, and punctuation between digits.
func signsOf(text string) string {
	var signs strings.Builder
	text = strings.TrimSpace(plainSigns.Replace(normalise(text)))
	for i, r := range text {
		if IsDigit(r) {
			signs.WriteRune(r)
		} else if !unicode.IsLetter(r) && r != ' ' {
			signs.WriteString(meaningOf(r, text[:i], strings.TrimPrefix(text[i:], string(r))))
		}
	}
	return signs.String()
}

// meaningOf returns the mark r in its standard form if it carries meaning between the texts before and after, or "".
func meaningOf(r rune, before, after string) string {
	previous, next := lastRune(before), firstRune(after)
	switch {
	case isMinus(r):
		isSign := !unicode.IsLetter(previous) && startsWithNumber(after) || before == "" && startsWithNumber(strings.TrimSpace(after))
		if isSign || (next == 0 || next == ' ') && isGrade(lastWord(before)) {
			return "-"
		}
	case r == '<' && strings.HasSuffix(after, ">") && strings.Contains(after, "@"), r == '>' && strings.Contains(lastWord(before), "@"):
		// The brackets around an e-mail address compare nothing.
	case strings.ContainsRune(comparisonSigns+"+%‰", r), unicode.Is(unicode.Sc, r):
		return string(r)
	case IsDigit(next) && (unicode.IsPunct(r) && IsDigit(previous) || hasLeadingPoint(before+string(r))):
		return string(r)
	case r == '(' && before == "" && strings.HasSuffix(after, ")") && !HasLetters(after, 1):
		return "-"
	}
	return ""
}

// marksOf returns signsOf(text) without the digits and the punctuation of numbers.
func marksOf(text string) string {
	return strings.Map(func(r rune) rune {
		if IsDigit(r) || unicode.IsPunct(r) && !strings.ContainsRune("-%‰", r) {
			return -1
		}
		return r
	}, signsOf(text))
}

func startsWithNumber(text string) bool {
	return IsDigit(firstRune(strings.TrimLeftFunc(text, func(r rune) bool { return r == '.' || r == ',' || unicode.Is(unicode.Sc, r) })))
}

// maxGradeLetters is the length of the longest grade, such as BBB.
const maxGradeLetters = 3

// isGrade reports whether a plus or minus after word is a sign, as in "AA-" and "60-", and not the hyphen of "Berger-".
func isGrade(word string) bool {
	return IsAlnum(lastRune(word)) && !HasLetters(word, maxGradeLetters+1)
}

// gradeSign returns the plus signs or the minus with which a code such as "AA-" ends.
func gradeSign(s string) string {
	s = strings.TrimSpace(s)
	word := strings.TrimRight(s, "+"+minusSigns)
	if word == s || HasDigit(word) && !strings.HasSuffix(s, "+") { // "4711-" is a number that continues on the next line
		return ""
	}
	return marksOf(s)
}

// comparisonAtEnd returns the comparison sign, such as "<=", with which text ends, or "". An arrow is none.
func comparisonAtEnd(text string) string {
	for _, sign := range []string{"+/-", "+/−", "+/–", "+-"} {
		if strings.HasSuffix(text, sign) {
			return sign
		}
	}
	rest := strings.TrimRight(text, comparisonSigns+"=")
	sign := text[len(rest):]
	if isArrow := strings.HasSuffix(sign, ">") && (len(sign) > 1 || isMinus(lastRune(rest))); isArrow || strings.Trim(sign, "=") == "" {
		return ""
	}
	return sign
}

// SignBefore returns the end of before that belongs to the text that follows it, or "". That is a comparison, or a
// sign before a number.
func SignBefore(before, text string) string {
	before = strings.TrimSpace(before)
	if sign := comparisonAtEnd(before); sign != "" && (startsWithNumber(strings.TrimLeft(text, minusSigns)) || sign != ">" && sign != "~") {
		return sign
	}
	if sign := signAtEnd(before); sign != "" && startsWithNumber(text) && endsLabel(strings.TrimSuffix(before, sign)) {
		return sign
	}
	return ""
}

// SignAfter returns the start of after that belongs to the text before it, or "". That is a per cent sign after a
// number, or the plus or minus of a grade.
func SignAfter(text, after string) string {
	word, rest, _ := strings.Cut(strings.TrimSpace(after), " ")
	switch {
	case IsDigit(lastRune(text)) && (word == "%" || word == "‰"):
		return word
	case rest == "" && !HasDigit(text) && isGrade(text) && AllUpper(text) && strings.Trim(word, "+"+minusSigns) == "" && !strings.HasPrefix(word, "--"):
		return word
	}
	return ""
}

// textDoubts returns the doubts about v, the value of a text.
func textDoubts(v string, p Printed) Doubts {
	printed := SignBefore(p.Before, p.Raw) + " " + strings.Trim(p.Raw, ":_ ") + SignAfter(p.Raw, p.After)
	hasLostPoint := hasLeadingPoint(strings.TrimSuffix(p.Before+p.Raw, v)) && IsDigit(firstRune(v))
	switch before := strings.TrimSpace(p.Before); {
	case marksOf(printed) != marksOf(v), hasLostPoint && strings.HasSuffix(p.Raw, v):
		return Qualified
	case isMinus(lastRune(signAtEnd(before))) && IsDigit(firstRune(v)):
		return Unclear
	}
	return 0
}
