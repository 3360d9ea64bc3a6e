package datev

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// The entries of the settings' tax keys that are not tax rates. The first two are tax categories (UNTDID 5305).
const (
	keyReverseCharge  = "AE"
	keyIntraCommunity = "K"
	keyForeign        = "foreign"
	keyForeignUntaxed = "foreign_untaxed"
)

const (
	homeCountry  = "DE"
	standardRate = "19"
	reducedRate  = "7"
)

// germanRates are the tax rates that automatic accounts apply, including those of the second half of 2020.
var germanRates = []string{standardRate, reducedRate, "16", "5", "0"}

// automaticRates maps the first three digits of the automatic accounts for goods received in SKR 03 and SKR 04 to
// their tax rate.
var automaticRates = map[string]string{"330": reducedRate, "340": standardRate, "530": reducedRate, "540": standardRate}

// taxPart is the share of an invoice that has one tax rate.
type taxPart struct {
	rate     string // such as "19"; empty if unknown
	category string // UNTDID 5305; empty if unknown
	cents    int64  // including tax
	taxed    bool   // the supplier charges tax
}

// taxParts splits an invoice's total gross by tax rate. If the tax table does not add up to gross, it returns a
// single part with the rate that the totals imply.
func taxParts(r *doc.Result, f doc.Facts, gross int64) []taxPart {
	var parts []taxPart
	var total int64
	tax, _ := doc.Cents(f.Tax)
	whole := taxPart{rate: impliedTaxRate(f), cents: gross, taxed: tax != 0}
	for _, row := range fieldOf(r, "taxes").Rows {
		p := parseTaxRow(row)
		if p.cents != 0 {
			parts, total = append(parts, p), total+p.cents
		}
		if whole.taxed = whole.taxed || p.taxed; p.buyerOwesTax() {
			whole.category = p.category
		}
	}
	if total == gross {
		return parts
	}
	return []taxPart{whole}
}

// parseTaxRow converts a row of an invoice's tax table.
func parseTaxRow(row []doc.Field) taxPart {
	var p taxPart
	for _, c := range row {
		n, _ := doc.Cents(c.Value)
		switch c.Name {
		case "rate":
			if p.rate = c.Value; strings.Contains(c.Value, ".") {
				p.rate = strings.TrimSuffix(strings.TrimRight(c.Value, "0"), ".")
			}
		case "category":
			p.category = c.Value
		case "basis":
			p.cents += n
		case "amount":
			p.cents, p.taxed = p.cents+n, n != 0
		}
	}
	return p
}

// buyerOwesTax reports whether the part is a reverse charge or an intra-community purchase.
func (p taxPart) buyerOwesTax() bool {
	return p.category == keyReverseCharge || p.category == keyIntraCommunity
}

// impliedTaxRate derives an invoice's tax rate from its net and tax amounts, as a whole percentage such as "19".
// It returns "" if no whole percentage reproduces the tax within two cents.
func impliedTaxRate(f doc.Facts) string {
	net, ok := doc.Cents(f.Net)
	tax, ok2 := doc.Cents(f.Tax)
	if !ok || !ok2 || net == 0 {
		return ""
	}
	rate := (tax*100 + net/2) / net
	if d := net*rate/100 - tax; d < -2 || d > 2 {
		return ""
	}
	return strconv.FormatInt(rate, 10)
}

// chooseTaxKey returns the DATEV tax key for a part of invoice r, or the reason why the part cannot be booked. If
// the settings leave the tax to the expense account, automaticRate is the rate that the account must apply.
func (b *batch) chooseTaxKey(r *doc.Result, p taxPart) (key, automaticRate string, why Reason) {
	require := func(name string, missing Reason) (string, string, Reason) {
		if configured, ok := b.set.Keys[name]; ok {
			return configured, "", ""
		}
		return "", "", missing
	}
	key, hasKey := b.set.Keys[p.rate]
	seller := countryOf(r, "seller")
	// A client outside Germany has keys for its own country's rates.
	domestic := seller == homeCountry || hasKey && seller == countryOf(r, "buyer") && !slices.Contains(germanRates, p.rate)
	switch {
	case p.buyerOwesTax() && p.taxed: // an incomplete tax table hides which share is taxed
		return "", "", NoTaxKey
	case p.buyerOwesTax():
		return require(p.category, ReverseCharge)
	case !domestic && p.taxed:
		return require(keyForeign, ForeignTax)
	case !domestic && chargesNoTax(r):
		return require(keyForeignUntaxed, ForeignUntaxed)
	case hasKey:
		return key, "", ""
	case b.automatic && slices.Contains(germanRates, p.rate):
		return "", p.rate, ""
	case p.taxed:
		return "", "", NoTaxKey
	}
	return "", "", ""
}

// chargesNoTax reports whether the invoice as a whole states no tax.
func chargesNoTax(r *doc.Result) bool {
	tax, _ := doc.Cents(r.Facts().Tax)
	return tax == 0
}

// countryOf returns the country in which a party ("seller" or "buyer") is taxed: that of its VAT number, or else
// that of its address, or else Germany.
func countryOf(r *doc.Result, party string) string {
	id := strings.ToUpper(fieldOf(r, party+"_vat_id").Value)
	if len(id) > 2 && strings.Trim(id[:2], "ABCDEFGHIJKLMNOPQRSTUVWXYZ") == "" {
		return id[:2]
	}
	return cmp.Or(fieldOf(r, party+"_country").Value, homeCountry)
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
			if rate, err := strconv.Atoi(row.automaticRate); err == nil && e.why == "" {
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
				e.leaveOut(AccountRate)
			}
		}
	}
}
