package final

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// checkInferences requires the currency to have evidence besides the word that suggested it, and no reader to
// contradict it.
func (v *invoice) checkInferences() (failures []Failure) {
	gross, currency := v.field(grossField), v.field(currencyField)
	if currency.Accepted && gross.Name != "" && !v.isCurrencyConfirmed(currency) {
		failures = append(failures, newFailure(currency, doc.WarnCurrencyUnconfirmed, gross.Value, currency.Value))
	}
	return failures
}

// isContradicted reports whether a language model has read another value than that of f.
func isContradicted(f doc.Field) bool { return accept.Has(f, accept.ModelDisputes) }

// isCurrencyConfirmed reports whether the currency f is printed, or has two independent sources.
func (v *invoice) isCurrencyConfirmed(f doc.Field) bool {
	if isExact(f) || f.Passed {
		return true
	}
	atTotal := findCurrencies(v.rowsAt(v.field(grossField)))
	if isContradicted(f) || len(atTotal.named)+len(atTotal.usual) > 0 && !atTotal.allows(f.Value) {
		return false
	}
	if !slices.Contains(atTotal.named, f.Value) && v.namesRivalCurrency(f.Value, atTotal) {
		return hasEvidence(f, accept.TemplateVouches, accept.Dismissed, accept.ReadersAgree, accept.ValidatedModelAgrees)
	}
	isKnown := hasEvidence(f, accept.UsualCurrency, accept.UsualValue, accept.TemplateAgrees, accept.TemplateVouches,
		accept.Dismissed, accept.ReadersAgree, accept.ValidatedModelAgrees)
	if isKnown || slices.Contains(atTotal.named, f.Value) || v.isCurrencyOfParty(f.Value) {
		return true
	}
	// The clue that turns "$" into another currency than its usual one cannot also confirm that currency.
	printed := findCurrencies(v.text.Rows)
	isUsualMeaning := len(printed.usual) == 0 || slices.Contains(printed.usual, f.Value)
	isOnlyCode := len(printed.named) > 0 && !slices.ContainsFunc(printed.named, func(code string) bool { return code != f.Value })
	isUsualMeaning = isUsualMeaning || slices.Contains(printed.named, f.Value)
	return isOnlyCode ||
		slices.Contains(f.Checks, accept.Proven) && (isUsualMeaning || v.countCountryClues(f.Value) > 1)
}

// namesRivalCurrency reports whether the invoice names another currency that the total may be in: one that shares the
// total's sign or, if the total has none, the sign "$" with the given currency.
func (v *invoice) namesRivalCurrency(currency string, atTotal currencies) bool {
	rivals := slices.Concat(atTotal.possible, atTotal.usual)
	dollars := append([]string{"USD"}, value.CurrenciesForSign("$")...)
	if len(rivals) == 0 && slices.Contains(dollars, currency) {
		rivals = dollars
	}
	return len(rivals) > 0 && slices.ContainsFunc(findCurrencies(v.text.Rows).named, func(code string) bool {
		return code != currency && slices.Contains(rivals, code)
	})
}

// countCountryClues returns the number of different clues, such as a tax, a town or a dialling code, to a country
// that uses the currency.
func (v *invoice) countCountryClues(currency string) int {
	clues := map[string]bool{}
	for _, row := range v.text.Rows {
		for _, clue := range locale.CurrencyEvidence(row.Text, currency) {
			clues[clue] = true
		}
		countries := slices.Concat(locale.CountriesFromContacts(row.Text), value.VATCountriesIn(row.Text))
		if shown, suggested := locale.Shown(row.Text); len(shown) == 0 {
			countries = append(countries, suggested...)
		}
		if slices.ContainsFunc(countries, func(c *locale.Entry) bool { return c.Uses(currency) }) {
			clues[row.Text] = true
		}
	}
	return len(clues)
}

// isCurrencyOfParty reports whether a printed address, VAT ID or IBAN belongs to a country that uses the currency.
func (v *invoice) isCurrencyOfParty(currency string) bool {
	return slices.ContainsFunc(v.Fields, func(f doc.Field) bool {
		if f.Type != doc.Country && f.Type != doc.VATID && f.Type != doc.IBAN || f.Box == nil || len(f.Value) < 2 {
			return false
		}
		country := locale.Country(f.Value[:2])
		return country != nil && country.Uses(currency)
	})
}

// currencies lists the codes of the currencies that a text prints.
type currencies struct {
	named    []string // by a code, a name or a sign of their own
	possible []string // by a shared sign, such as "$"
	usual    []string // the usual meaning of each shared sign that has one
}

func findCurrencies(rows []*layout.Row) (c currencies) {
	for _, row := range rows {
		for _, found := range value.FindCurrencies(row.Text, value.Hints{}) {
			shared := value.CurrenciesForSign(row.Text[found.Start:found.End])
			if c.possible = append(c.possible, shared...); len(shared) == 0 {
				c.named = append(c.named, found.Value)
			} else if found.Value != "" {
				c.usual = append(c.usual, found.Value)
			}
		}
	}
	return c
}

// allows reports whether a printed code or sign can mean the currency.
func (c currencies) allows(currency string) bool {
	return slices.Contains(slices.Concat(c.named, c.possible, c.usual), currency)
}
