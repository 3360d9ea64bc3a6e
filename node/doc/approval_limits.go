package doc

import (
	"maps"
	"math/big"
	"regexp"
	"slices"
	"strings"
)

var currencyCode = regexp.MustCompile(`^[A-Z]{3}$`)

// ApprovalLimit returns the amount from which a document of this type in the given currency needs two approvals, or
// "" if the type has no limits. A currency without a limit of its own has the limit TwoFrom, or "0" if TwoFrom is
// empty. An empty currency could be any currency, so it has the lowest limit.
func (t Type) ApprovalLimit(currency string) string {
	if len(t.TwoFromByCurrency) == 0 {
		return t.TwoFrom
	}
	if limit, ok := t.TwoFromByCurrency[strings.ToUpper(currency)]; ok {
		return limit
	}
	if t.TwoFrom == "" {
		return "0"
	}
	lowest := t.TwoFrom
	if currency == "" {
		for _, code := range slices.Sorted(maps.Keys(t.TwoFromByCurrency)) {
			if limit := t.TwoFromByCurrency[code]; isLower(limit, lowest) {
				lowest = limit
			}
		}
	}
	return lowest
}

// ApprovalLimits describes the type's limits for two-person approval, such as "100000 CZK, 5000 EUR, 3000". An amount
// without a currency comes last and applies to all other currencies. The result is empty if the type has no limits.
func (t Type) ApprovalLimits() string {
	var limits []string
	for _, code := range slices.Sorted(maps.Keys(t.TwoFromByCurrency)) {
		limits = append(limits, t.TwoFromByCurrency[code]+" "+code)
	}
	if t.TwoFrom != "" {
		limits = append(limits, t.TwoFrom)
	}
	return strings.Join(limits, ", ")
}

// HasLowerApprovalLimit reports whether t requires two approvals from a lower amount than other in any currency.
func (t Type) HasLowerApprovalLimit(other Type) bool {
	const unlisted = "?" // stands for the currencies that neither type lists
	currencies := slices.AppendSeq(slices.AppendSeq([]string{unlisted}, maps.Keys(t.TwoFromByCurrency)), maps.Keys(other.TwoFromByCurrency))
	return slices.ContainsFunc(currencies, func(c string) bool { return isLower(t.ApprovalLimit(c), other.ApprovalLimit(c)) })
}

// isLower reports whether the limit a is lower than the limit b. An empty limit is higher than any amount.
func isLower(a, b string) bool {
	x, hasA := new(big.Rat).SetString(a)
	y, hasB := new(big.Rat).SetString(b)
	return hasA && (!hasB || x.Cmp(y) < 0)
}

// validateCurrencyLimits checks the currencies and amounts of TwoFromByCurrency.
func (t Type) validateCurrencyLimits() error {
	for _, code := range slices.Sorted(maps.Keys(t.TwoFromByCurrency)) {
		if limit := t.TwoFromByCurrency[code]; !currencyCode.MatchString(code) || !IsDecimal(limit) || limit[0] == '-' {
			return Errorf(Invalid, "type %s: the approval limit %q for %q is invalid; write an amount and a currency code, such as 5000 and EUR",
				t.Name, limit, code)
		}
	}
	return nil
}
