package export

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
)

// CurrencyOf returns the currency of the totals of r, or else the only currency of its amounts outside tables. r may be nil.
func CurrencyOf(r *doc.Result) string {
	currency := r.Facts().Currency
	if currency != "" || r == nil {
		return currency
	}
	for _, f := range r.Fields {
		if currency == "" {
			currency = f.Currency
		} else if f.Currency != "" && f.Currency != currency {
			return ""
		}
	}
	return currency
}

// AmountsWithCurrencies returns the amounts among specs, the fields or columns of typ, that each have their own currency.
// That is so in users' types without a field for the currency.
func AmountsWithCurrencies(typ doc.Type, specs []doc.FieldSpec) []doc.FieldSpec {
	if _, hasCurrency := typ.Field("currency"); hasCurrency || !types.IsCustom(typ) {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(specs), func(f doc.FieldSpec) bool { return f.Type != doc.Money })
}

// AmountCurrency returns the currency of the named field or cell among fs. Those of a repeated field are on separate lines.
func AmountCurrency(fs []doc.Field, name string) string {
	var currencies []string
	for _, f := range fs {
		if f.Name == name {
			currencies = append(currencies, f.Currency)
		}
	}
	return doc.JoinValues(currencies)
}

// addCurrencyColumns appends a column for the currency of each amount to t, a table of typ. The only amount of a document
// needs none, because the column "currency" has its currency.
func (t *table) addCurrencyColumns(typ doc.Type) {
	if spec, _ := typ.Field(t.name); t.nested {
		t.amounts = AmountsWithCurrencies(typ, spec.Columns)
	} else if amounts := AmountsWithCurrencies(typ, typ.Fields); len(amounts) > 1 || len(amounts) == 1 && amounts[0].Repeated {
		t.amounts = amounts
	}
	t.columns = appendSuffixColumns(t.columns, "_currency", t.amounts, typ.Fields)
}
