package celltype

import (
	"cmp"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/extract/core/value"
)

// maxNumberBytes bounds a cell that can be a number.
const maxNumberBytes = 60

// readNumber returns the values of a cell with a decimal point and with a decimal comma. The number may have a sign, a
// currency, a unit or a per cent sign.
func readNumber(cell string) (r readings) {
	if len(cell) > maxNumberBytes {
		return r
	} else if value.DigitsOnly(cell) {
		return readings{cell, cell}
	}
	sign := ""
	if inner, ok := strings.CutPrefix(cell, "("); ok && strings.HasSuffix(inner, ")") {
		sign, cell = "-", strings.TrimSuffix(inner, ")")
	}
	from, to := strings.IndexFunc(cell, value.IsDigit), strings.LastIndexFunc(cell, value.IsDigit)+1
	if from < 0 {
		return r
	} else if mark := strings.TrimLeft(cell[:from], "-+$€£ "); mark == "." || mark == "," { // .85
		from--
	}
	before, digits, after := cell[:from], cell[from:to], cell[to:]
	if strings.HasPrefix(after, ",-") || strings.HasPrefix(after, ".-") { // a dash in place of the cents
		digits, after = digits+after[:1]+"00", strings.TrimLeft(after[1:], "-")
	}
	if minuses := strings.Count(before+after, "-"); minuses+len(sign) > 1 {
		return r
	} else if minuses == 1 {
		sign = "-"
	}
	if !isNeutral(before, false) || !isNeutral(after, true) {
		return r
	}
	for i, marks := range []string{".,", ",."} {
		if number := readDigits(digits, marks[:1], marks[1:]); number != "" {
			r[i] = sign + number
		}
	}
	return r
}

// isNeutral reports whether the text before or after a number leaves its size as it is. A single letter does not, because
// it may be a multiplier or part of a code.
func isNeutral(text string, isAfter bool) bool {
	switch text = strings.Trim(text, " +-"); {
	case text == "" || text == "%" || text == "$":
		return true
	case len(text) == 1:
		return false
	}
	return value.IsCurrency(text) || isAfter && value.IsUnit(text)
}

// readDigits returns digits as a plain decimal, or "" unless they have regular groups and the given decimal separator.
func readDigits(digits, decimal, otherMark string) string {
	whole, fraction, hasFraction := strings.Cut(digits, decimal)
	if !value.DigitsOnly(fraction) {
		return ""
	}
	if !value.DigitsOnly(whole) {
		if whole = ungroup(strings.ReplaceAll(whole, "’", "'"), otherMark); whole == "" {
			return ""
		}
	}
	if !hasFraction {
		return whole
	}
	return withoutNoise(cmp.Or(whole, "0") + "." + fraction)
}

// ungroup removes the separators between thousands, which are mark, an apostrophe or a space. It returns "" unless the
// groups have three digits, or two before the last, as in India.
func ungroup(whole, mark string) string {
	first := value.LeadingDigits(whole)
	separator := whole[first : first+1]
	if first == 0 || first > 3 || whole[0] == '0' || !strings.Contains(mark+"' ", separator) {
		return ""
	}
	groups := strings.Split(whole, separator)
	for i, group := range groups[1:] {
		isIndian := len(group) == 2 && separator == "," && i < len(groups)-2
		if !value.DigitsOnly(group) || len(group) != 3 && !isIndian {
			return ""
		}
	}
	return strings.Join(groups, "")
}

// withoutNoise rounds a decimal that has more digits than a binary number holds, such as 57.699999999999996.
func withoutNoise(number string) string {
	const significant, leastDecimals = 15, 8
	if len(strings.TrimLeft(number, "0.")) <= significant+len(".") || value.DecimalsIn(number) < leastDecimals {
		return number
	}
	x, _ := strconv.ParseFloat(number, 64) // it is a plain decimal
	x, _ = strconv.ParseFloat(strconv.FormatFloat(x, 'e', significant-1, 64), 64)
	return strconv.FormatFloat(x, 'f', -1, 64)
}

func isPercentage(cell string) bool { return strings.Contains(cell, "%") }

// mayBeFraction reports whether a cell of a column of percentages may count in wholes, as 0.25 does for 25 %.
func mayBeFraction(cell string, r readings) bool {
	x, _ := strconv.ParseFloat(strings.TrimPrefix(cmp.Or(r[0], r[1]), "-"), 64) // 0 for an unreadable cell
	return !isPercentage(cell) && x > 0 && x <= 1
}
