package terms

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/extract/core/totals"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// This file finds the amounts in a note or an email that the invoice does not have. On a page, such an amount is loose.

var (
	dayAndMonth = pattern.New(`^(?:[0-2]?\d|3[01])\.(?:0[1-9]|1[0-2])\.`)
	unitBefore  = pattern.New(`(\pL*\p{Sc}|\pL+\.?)\pZ?-?$`)
	unitAfter   = pattern.New(`^(?:[.,][-–]+)?\pZ?(\p{Sc}|\pL+)`)
)

// invoiceAmounts holds the amounts of an invoice, in hundredths and without their signs.
type invoiceAmounts struct {
	payable int64
	parts   map[int64]bool
	hints   value.Hints
}

// collectAmounts returns the amounts of res that lines may repeat. Unless the lines name the amount to pay, the net amount
// or the price of an item may be a request for a part payment.
func collectAmounts(res *doc.Result, lines []string) invoiceAmounts {
	gross := lookup.FieldOrZero(res.Fields, totals.FieldGross).Value
	a := invoiceAmounts{
		payable: value.Abs(cmp.Or(value.Hundredths(payment.Proposed(res).Amount), value.Hundredths(gross))),
		parts:   map[int64]bool{}, hints: value.Hints{Currency: res.Facts().Currency},
	}
	isPayable := func(amount string) bool { return value.Hundredths(amount) == a.payable }
	if !slices.ContainsFunc(lines, func(line string) bool { return slices.ContainsFunc(a.findStated(line), isPayable) }) {
		return a
	}
	for _, f := range res.Fields {
		for _, cell := range append(slices.Concat(f.Rows...), f) {
			if cell.Type == doc.Money {
				a.parts[value.Abs(value.Hundredths(cell.Value))] = true
			}
		}
	}
	return a
}

// listOthers returns the amounts in line that the invoice does not explain.
func (a invoiceAmounts) listOthers(line string) (others []string) {
	const maxDiscountPercent = 5
	for _, amount := range a.findStated(line) {
		n := value.Hundredths(amount)
		isDiscount := n <= a.payable && 100*min(n, a.payable-n) <= maxDiscountPercent*a.payable && hasAny(line, "cash discounts")
		if n != a.payable && !a.parts[n] && !isDiscount && !slices.Contains(others, amount) {
			others = append(others, amount)
		}
	}
	return others
}

// findStated returns the numbers in line that have cents or stand beside a currency, in canonical form.
func (a invoiceAmounts) findStated(line string) (amounts []string) {
	line = stripAddresses(line)
	from := 0 // a currency belongs to one number
	for _, at := range printedNumber.FindAllStringIndex(line, -1) {
		before, number, after := line[min(from, at[0]):at[0]], line[at[0]:at[1]], line[at[1]:]
		from = at[1]
		hasCurrency := a.isCurrency(unitBefore.FindStringSubmatch(before))
		if unit := unitAfter.FindStringSubmatch(after); !hasCurrency && a.isCurrency(unit) {
			hasCurrency, from = true, from+len(unit[0])
		}
		hasCents := numberWithCents.MatchString(number) && !percentAfter.MatchString(after) && !dayAndMonth.MatchString(line[at[0]:])
		if !hasCurrency && !hasCents {
			continue
		}
		if amount, ok := value.Parse(doc.Money, number, a.hints); ok {
			amounts = append(amounts, amount.Value)
		}
	}
	return amounts
}

// isCurrency reports whether match, a result of unitBefore or unitAfter, is the sign or the code of a currency.
func (a invoiceAmounts) isCurrency(match []string) bool {
	if match == nil {
		return false
	}
	_, currency := value.CutCurrency("1 "+match[1], a.hints)
	return currency != "" || strings.ContainsFunc(match[1], func(r rune) bool { return unicode.Is(unicode.Sc, r) })
}
