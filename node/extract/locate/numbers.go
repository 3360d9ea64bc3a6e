package locate

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// numberForms match a number with a decimal point, and with a decimal comma.
var numberForms = [...]*regexp.Regexp{
	regexp.MustCompile(`^([1-9]\d{0,2}(?:,\d\d)*(?:[, '’]\d{3})+|\d*)(?:\.(\d+))?(?:[eE]([-+]\d{1,3}))?$`),
	regexp.MustCompile(`^([1-9]\d{0,2}(?:[. '’]\d{3})+|\d+)(?:,(\d+))?(?:[eE]([-+]\d{1,3}))?$`),
}

// scales are the powers of ten between a printed number and its value: per cent, cents, thousands, lakhs and so on.
var scales = []int{0, -3, -2, 2, 3, 4, 5, 6, 7, 8, 9, 12}

// NumberFormat is a way of printing a number.
type NumberFormat struct {
	HasComma bool // as the decimal separator
	Scale    int  // the value is the printed number × 10^Scale
}

// Figure is an unsigned number as it is printed and, in a spreadsheet, as it is stored.
type Figure struct{ Printed, Stored string }

// parse returns the value of n as digits × 10^exponent. The digits neither begin nor end with a zero.
func (n Figure) parse(hasComma bool) (digits string, exponent int, ok bool) {
	text, form := cmp.Or(n.Stored, n.Printed), numberForms[0]
	if hasComma && n.Stored == "" {
		form = numberForms[1]
	}
	m := form.FindStringSubmatch(text)
	if m == nil || text == "" {
		return "", 0, false
	}
	all := strings.TrimLeft(withoutSeparators(m[1])+m[2], "0")
	if digits = strings.TrimRight(all, "0"); digits == "" {
		return "", 0, true
	}
	exponent, _ = strconv.Atoi(m[3]) // 0 if there is none
	return digits, exponent + len(all) - len(digits) - len(m[2]), true
}

// Value returns the value of n in format f, with at least the given number of decimals.
func (n Figure) Value(f NumberFormat, decimals int) (string, bool) {
	digits, exponent, ok := n.parse(f.HasComma)
	decimals = max(decimals, -exponent-f.Scale)
	text := digits + strings.Repeat("0", exponent+f.Scale+decimals)
	text = strings.Repeat("0", max(0, decimals+1-len(text))) + text
	return strings.TrimSuffix(text[:len(text)-decimals]+"."+text[len(text)-decimals:], "."), ok
}

// NumberMatch is an occurrence of a number, with the formats that read it. Either all formats are scaled, or none.
type NumberMatch[T any] struct {
	At      T
	Formats []NumberFormat
	figure  Figure
}

// Numbers finds numbers of unknown format among tokens of type T. Its keys are significant digits.
type Numbers[T any] map[string][]NumberMatch[T]

// Add records that a token prints n.
func (x Numbers[T]) Add(token T, n Figure) {
	mantissa, _, _ := strings.Cut(strings.ToLower(cmp.Or(n.Stored, n.Printed)), "e")
	digits := strings.Trim(withoutSeparators(mantissa), "0")
	x[digits] = append(x[digits], NumberMatch[T]{At: token, figure: n})
}

// Find returns the occurrences of the canonical number want, with either sign, in the order in which they were added.
func (x Numbers[T]) Find(want string) (out []NumberMatch[T]) {
	digits, exponent, ok := Figure{Printed: strings.TrimPrefix(want, "-")}.parse(false)
	if !ok {
		return nil
	}
	for _, m := range x[digits] {
		isExact := false
		for _, hasComma := range []bool{false, true} {
			if _, printed, ok := m.figure.parse(hasComma); ok && slices.Contains(scales, exponent-printed) {
				m.Formats, isExact = append(m.Formats, NumberFormat{hasComma, exponent - printed}), isExact || printed == exponent
			}
		}
		if m.Formats = slices.DeleteFunc(m.Formats, func(f NumberFormat) bool { return isExact && f.Scale != 0 }); m.Formats != nil {
			out = append(out, m)
		}
	}
	return out
}
