// Package mapping gives the properties of an imported JSON Schema the values of the built-in readers.
//
// synonyms.json lists the usual names of each built-in field, such as vendor.name for seller_name. Only a property with
// such a name can be accepted. Any other property is compared word by word with the names, titles, aliases and printed
// labels of the built-in fields, using vocabulary.json, and its value is a guess. The value beside a property's exact label
// outranks both.
package mapping

import (
	"encoding/json"
	"path"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
)

// minGuesses is the number of guessed matches from which a schema is worth a reading as a built-in type.
const minGuesses = 2

// Applies reports whether the imported type t has properties that any built-in reader can fill.
func Applies(t doc.Type) bool {
	return IsCommercial(t) || slices.ContainsFunc(loadSynonyms().Types, func(k *kind) bool { return HasListedField(t, k.Name) })
}

// IsCommercial reports whether t has properties of invoices, receipts, orders, delivery notes or bank statements.
func IsCommercial(t doc.Type) bool {
	intended := IntendedType(t)
	return slices.ContainsFunc(loadSynonyms().Types, func(k *kind) bool {
		if k.ListedOnly {
			return false
		}
		matches := k.match(t.Fields)
		isListed := slices.ContainsFunc(matches, func(m match) bool { return !m.options[0].isGuess })
		return isListed || len(matches) >= minGuesses || len(matches) > 0 && k.Name == intended
	})
}

// HasListedField reports whether builtIn is another built-in type than those of IsCommercial, such as a contract, and t
// asks for one of its fields.
func HasListedField(t doc.Type, builtIn string) bool {
	k := kindOf(builtIn)
	return k != nil && k.ListedOnly && len(k.match(t.Fields)) > 0
}

// TitledType returns the built-in type that the title of t names and for which HasListedField is true, or "".
func TitledType(t doc.Type) string {
	for _, k := range loadSynonyms().Types {
		if matchesAny(k.titles, key(t.Title)) && HasListedField(t, k.Name) {
			return k.Name
		}
	}
	return ""
}

// IntendedType returns the name of the commercial built-in type that t is meant for, as its title or a property such as
// invoice_number shows, or "".
func IntendedType(t doc.Type) string {
	kinds := loadSynonyms().Types
	if i := slices.IndexFunc(kinds, func(k *kind) bool { return !k.ListedOnly && k.titles.MatchString(key(t.Title)) }); i >= 0 {
		return kinds[i].Name
	}
	for _, k := range kinds { // other documents quote the numbers of orders and deliveries
		if k.Also != "" && slices.ContainsFunc(t.Fields, func(spec doc.FieldSpec) bool {
			return loadSynonyms().Properties[0].names.MatchString(key(spec.Pointer)) && k.titles.MatchString(key(spec.Pointer))
		}) {
			return k.Name
		}
	}
	return ""
}

// IsForInvoices reports whether t is meant for invoices or receipts.
func IsForInvoices(t doc.Type) bool {
	intended := IntendedType(t)
	return intended == types.Invoice || intended == types.Receipt
}

// IsForPayment reports whether the title or description of the schema of t states that its documents are to be paid.
func IsForPayment(t doc.Type) bool {
	var schema struct{ Description string }
	_ = json.Unmarshal(t.Schema, &schema) // the import has validated the schema
	return loadSynonyms().Payable.MatchString(strings.Join(splitName(t.Title+" "+schema.Description), " "))
}

// Serves reports whether detected is a commercial built-in type that can fill a schema for the type intended, which may be "".
func Serves(detected, intended string) bool {
	k := kindOf(detected)
	return k != nil && !k.ListedOnly && (intended == "" || intended == k.Name || intended == k.Also)
}

// WantsLineItems reports whether t has a property for line items.
func WantsLineItems(t doc.Type) bool {
	return slices.ContainsFunc(kindOf(types.Invoice).match(t.Fields), func(m match) bool { return m.options[0].Name == lineItems })
}

// Names of built-in fields.
const (
	itemsTotal = "line_total"
	lineItems  = "line_items"
	taxes      = "taxes"
)

// WithoutStructured returns t without its structured fields and columns, which only a language model or a reviewer fills.
func WithoutStructured(t doc.Type) doc.Type {
	t.Fields = withoutStructured(t.Fields)
	return t
}

func withoutStructured(specs []doc.FieldSpec) []doc.FieldSpec {
	hasStructured := func(f doc.FieldSpec) bool {
		return f.Structured || slices.ContainsFunc(f.Columns, func(c doc.FieldSpec) bool { return c.Structured })
	}
	if !slices.ContainsFunc(specs, hasStructured) {
		return specs
	}
	var out []doc.FieldSpec
	for _, f := range specs {
		if f.Columns = withoutStructured(f.Columns); !f.Structured && (f.Type != doc.Table || len(f.Columns) > 0) {
			out = append(out, f)
		}
	}
	return out
}

// Properties returns the names of the fields of t by the names of the fields of a built-in type that they mean. The key
// of a column is "table.column".
func Properties(t doc.Type, builtIn string) map[string]string {
	names := map[string]string{}
	if !Serves(builtIn, IntendedType(t)) {
		return names
	}
	for _, m := range kindOf(builtIn).match(t.Fields) {
		if o := m.options[0]; !o.isGuess || names[o.Name] == "" {
			names[o.Name] = m.spec.Name
			for _, column := range o.columns {
				names[o.Name+"."+column.options[0].Name] = column.spec.Name
			}
		}
	}
	return names
}

// IsTaxRate reports whether the name of spec means a tax rate, which the built-in invoice has only as a column.
func IsTaxRate(spec doc.FieldSpec) bool {
	name := key(path.Base(spec.Pointer))
	return slices.ContainsFunc(kindOf(types.Invoice).targets(), func(table *target) bool {
		return slices.ContainsFunc(table.columns, func(c *target) bool { return c.Name == "tax_rate" && matchesAny(c.synonym.names, name) })
	})
}
