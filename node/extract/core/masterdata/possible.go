package masterdata

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/pattern"
)

// This file decides whether a number that no notation or label identifies can be a bank account at all.

var (
	// yearAndCount matches a year beside a month or a counter.
	yearAndCount = pattern.New(`^(?:(?:19|20)\d\d[ ./-]+\d\d?|\d\d?[ ./-]+(?:19|20)\d\d)$`)
	// dateAndHour matches a date among groups of digits, with the hour that may follow it.
	dateAndHour = pattern.New(`(?:^|[ /-])(?:[0-3]?\d[./] ?[0-3]?\d[./] ?(?:(?:19|20)\d\d(?: [0-2]?\d)?|\d\d [0-2]?\d)|` +
		`(?:19|20)\d\d-[01]\d-[0-3]\d(?: [0-2]?\d)?)(?:$| )`)
	// withBankCode matches a Czech or Slovak account that is followed by its bank code.
	withBankCode = pattern.New(`\d{5} ?/ ?\d{4}$`)
)

// isCalendarNumber reports whether number is a year with a counter, or a date with nothing else that is as long as an
// account, such as a program's version and the time of printing.
func isCalendarNumber(number string) bool {
	at := dateAndHour.FindStringIndex(number)
	if at == nil {
		return yearAndCount.MatchString(number)
	}
	rest := number[:at[0]] + number[at[1]:]
	return len(Digits(rest)) < leastNearbyDigits || strings.Contains(rest, ".") && len(Digits(rest)) < leastJoinedDigits
}

// MayBeAccount reports whether a payment number can say where to pay a supplier in the given country, which may be "".
// A number that is labelled as an account, a bank code or a post box can, unless it is a date.
func MayBeAccount(n doc.PaymentNumber, country string) bool {
	if isCalendarNumber(n.Number) {
		return false
	}
	all := notations()
	i := slices.IndexFunc(all, func(f notation) bool { return slices.Contains(f.Countries, country) })
	if i < 0 || endsInAccount.MatchString(n.Label) || endsInBankCode.MatchString(n.Label) || endsInPostBox.MatchString(n.Label) {
		return true
	}
	format, digits := all[i], Digits(n.Number)
	isTelephone, fits := format.telephone.MatchString(digits), len(digits) <= format.Digits
	switch {
	case format.Check != "" && (withBankCode.MatchString(n.Number) || hasCheckDigits(n.Number, format.Digits)):
		return true
	case format.Check != "":
		return !fits && !isTelephone // a longer number may be a foreign account
	case isTelephone:
		return mentionsPayment(n.Label) || fits && n.Place == doc.PlacePayment
	}
	return true
}

// hasCheckDigits reports whether number has Czech check digits and at most maxDigits digits, apart from a prefix or a
// bank code at either end.
func hasCheckDigits(number string, maxDigits int) bool {
	const codeDigits = 4
	groups := strings.FieldsFunc(number, func(r rune) bool { return r < '0' || r > '9' })
	readings := [][]string{groups}
	if last := len(groups) - 1; last > 0 {
		if len(groups[0]) == codeDigits || strings.Count(number, "-") == 1 {
			readings = append(readings, groups[1:])
		}
		if len(groups[last]) == codeDigits {
			readings = append(readings, groups[:last])
		}
	}
	return slices.ContainsFunc(readings, func(groups []string) bool {
		digits := strings.Join(groups, "")
		return len(digits) >= leastPaymentDigits && len(digits) <= maxDigits && !failsMod11(digits)
	})
}
