package datev

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/result/booking"
)

// The entries of the settings' tax keys that are neither tax rates nor tax categories.
const (
	keyForeign        = "foreign"
	keyForeignUntaxed = "foreign_untaxed"
)

const (
	homeCountry  = "DE"
	standardRate = "19"
	reducedRate  = "7"
)

// keyNoAutomaticTax is the DATEV key that posts an amount to an automatic account without tax.
const keyNoAutomaticTax = "40"

// germanRates are the tax rates that automatic accounts apply, including those of the second half of 2020.
var germanRates = []string{standardRate, reducedRate, "16", "5", "0"}

// automaticRates maps the first three digits of the automatic accounts for goods received in SKR 03 and SKR 04 to
// their tax rate.
var automaticRates = map[string]string{"330": reducedRate, "340": standardRate, "530": reducedRate, "540": standardRate}

// chooseTaxKey returns the DATEV tax key for a line of the booking of v, or the reason why the line cannot be booked.
// If the settings leave the tax to the expense account, automaticRate is the rate that the account must apply.
func (b *Writer) chooseTaxKey(v booking.Invoice, booked booking.Booking, l booking.Line) (key, automaticRate string, why booking.Reason) {
	require := func(name string, missing booking.Reason) (string, string, booking.Reason) {
		if configured, ok := b.set.Keys[name]; ok {
			return configured, "", ""
		}
		return "", "", missing
	}
	if !booked.StatesTax {
		l.Rate = ""
	}
	_, tax := booked.NetAndTax()
	key, hasKey := b.set.Keys[l.Rate]
	seller := countryOf(v, "seller")
	// A client outside Germany has keys for its own country's rates.
	domestic := seller == homeCountry || hasKey && seller == countryOf(v, "buyer") && !slices.Contains(germanRates, l.Rate)
	switch {
	case l.BuyerOwesTax():
		return require(l.Category, ReverseCharge)
	case !domestic && l.Tax != 0:
		return require(keyForeign, ForeignTax)
	case !domestic && tax == 0:
		return require(keyForeignUntaxed, ForeignUntaxed)
	case hasKey:
		return key, "", ""
	case b.automatic && slices.Contains(germanRates, l.Rate):
		return "", l.Rate, ""
	case l.Tax != 0 && l.Rate == "":
		return "", "", UnknownRate
	case l.Tax != 0:
		return "", "", NoTaxKey
	}
	return "", "", ""
}

// countryOf returns the country in which a party ("seller" or "buyer") is taxed: that of its VAT number, or else
// that of its address, or else Germany.
func countryOf(v booking.Invoice, party string) string {
	id := strings.ToUpper(v.Value(party + "_vat_id"))
	if len(id) > 2 && strings.Trim(id[:2], "ABCDEFGHIJKLMNOPQRSTUVWXYZ") == "" {
		return id[:2]
	}
	return cmp.Or(v.Value(party+"_country"), homeCountry)
}

// hasRateKeys reports whether keys has an entry for any tax rate. If not, the expense accounts are automatic.
func hasRateKeys(keys map[string]string) bool {
	for name := range keys {
		if doc.IsDecimal(name) {
			return true
		}
	}
	return false
}

// checkAutomaticAccounts leaves out the invoices with a tax rate that their automatic account does not apply. Such
// an account applies a single rate. Unless automaticRates lists the account, that is taken to be the highest rate
// that the batch books on it.
func checkAutomaticAccounts(entries []*entry, ledgerDigits int) {
	highest := map[string]int{}
	for _, e := range entries {
		for _, row := range e.rows {
			if rate, err := strconv.Atoi(row.automaticRate); err == nil && e.Why == "" {
				highest[row.expense] = max(highest[row.expense], rate)
			}
		}
	}
	for _, e := range entries {
		for _, row := range e.rows {
			rate := strconv.Itoa(highest[row.expense])
			if len(row.expense) == ledgerDigits && ledgerDigits >= defaultDigits {
				rate = cmp.Or(automaticRates[row.expense[:3]], rate)
			}
			if row.automaticRate != "" && row.automaticRate != rate {
				e.LeaveOut(AccountRate)
			}
		}
	}
}
