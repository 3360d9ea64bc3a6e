package terms

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// namesPeriod reports whether n identifies the paid invoice by a month or a date, as "Your October invoice has been paid"
// does. Such words may be about an earlier invoice. The date of the payment identifies no invoice.
func (n paidNote) namesPeriod() bool {
	rest := n.text
	for _, date := range slices.Backward(value.FindDates(n.text, value.Hints{})) {
		if datesInvoice(strings.Fields(n.text[:date.Start]), strings.Fields(n.text[date.End:])) {
			return true
		}
		rest = rest[:date.Start] + " " + rest[min(date.End, len(rest)):]
	}
	return slices.ContainsFunc(strings.Fields(rest), func(word string) bool { return value.IsMonth(word) && !locale.Is("paid words", word) })
}

// datesInvoice reports whether a date between the given words belongs to the word for an invoice, and not to the payment.
func datesInvoice(before, after []string) bool {
	lead := strings.Join(before[max(0, len(before)-2):], " ")
	if len(before) > 0 && locale.Is("paid label ends", before[len(before)-1]) || paidPhrase.MatchString(lead) {
		return false
	}
	return locale.Has("invoices", lead) || len(after) > 0 && locale.Is("invoices", after[0])
}
