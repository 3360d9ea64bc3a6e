package templates

import (
	"slices"

	"github.com/recto-edge/recto/internal/extract/core/types"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/export"
)

// amountsWithCurrencies returns the amounts among specs, the fields or columns of typ, that each have their own currency.
// That is so in users' types without a field for the currency.
func amountsWithCurrencies(typ doc.Type, specs []doc.FieldSpec) []doc.FieldSpec {
	if _, hasCurrency := typ.Field("currency"); hasCurrency || !types.IsCustom(typ) {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(specs), func(f doc.FieldSpec) bool { return f.Type != doc.Money })
}

// currencySources returns a source for the currency of each of amountsWithCurrencies.
func currencySources(prefix string, typ doc.Type, specs []doc.FieldSpec) []string {
	return prefixed(prefix, scalarNames(amountsWithCurrencies(typ, specs))...)
}

// addCurrencies is like addUnits for amounts, whose unit is their currency.
func (c *catalogue) addCurrencies(prefix string, typ doc.Type, specs []doc.FieldSpec, fieldsOf func(*rowData) []doc.Field) {
	for _, spec := range amountsWithCurrencies(typ, specs) {
		title := c.title(spec) + " (" + c.translate("template_source", "document_currency") + ")"
		c.add(prefix+spec.Name, title, export.Text, func(r *rowData) (string, string) {
			var currencies []string
			for _, f := range fieldsOf(r) {
				if f.Name == spec.Name {
					currencies = append(currencies, f.Currency)
				}
			}
			return doc.JoinValues(currencies), ""
		})
	}
}
