package templates

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/export"
)

// currencySources returns a source for the currency of each of export.AmountsWithCurrencies.
func currencySources(prefix string, typ doc.Type, specs []doc.FieldSpec) []string {
	return prefixed(prefix, scalarNames(export.AmountsWithCurrencies(typ, specs))...)
}

// addCurrencies is like addUnits for amounts, whose unit is their currency.
func (c *catalogue) addCurrencies(prefix string, typ doc.Type, specs []doc.FieldSpec, fieldsOf func(*rowData) []doc.Field) {
	for _, spec := range export.AmountsWithCurrencies(typ, specs) {
		title := c.title(spec) + " (" + c.translate("template_source", "document_currency") + ")"
		c.add(prefix+spec.Name, title, export.Text, func(r *rowData) (string, string) {
			return export.AmountCurrency(fieldsOf(r), spec.Name), ""
		})
	}
}
