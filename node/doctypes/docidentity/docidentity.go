// Package docidentity lists, for each document type, the values that identify one document of that type. The duplicate
// check and export batches both use it. A type without a rule is checked only if it names identifying fields.
package docidentity

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// The attributes in which two documents can agree, by their names in doc.Duplicate.Signs.
const (
	Number = "number"
	Issuer = "seller"
	Date   = "day"
	Total  = "sum"
	Time   = "time" // the time of day of a purchase
	Rows   = "rows" // the articles and quantities of the line items
)

// Rule states what identifies a document of one type.
type Rule struct {
	// AnyOf lists sets of attributes. Two documents may be the same if they agree in every attribute of one set.
	AnyOf [][]string
	// IssuerField is the field that names who numbered the document, if that is not the vendor in its facts.
	IssuerField string
	// ReferenceField is a field with the number of another document, which several documents may share.
	ReferenceField string
}

// rules has the rule of each type. Only an invoice is recognised under another date: a till starts its numbers again
// each day, and the deliveries and call-offs of one order may all bear its number.
var rules = map[string]Rule{
	doc.TypeBooked:   {AnyOf: [][]string{{Number, Issuer}, {Number, Date, Total}, {Issuer, Date, Total}}},
	"receipt":        {AnyOf: [][]string{{Number, Date, Total}, {Date, Total, Time}, {Issuer, Date, Total}, {Number, Issuer, Date, Time}}},
	"purchase_order": {AnyOf: [][]string{{Number, Issuer, Date}, {Number, Date, Total}}, IssuerField: "buyer_name"},
	"order":          {AnyOf: [][]string{{Number, Date, Total}}},
	"delivery_note":  {AnyOf: [][]string{{Number, Issuer, Date}, {Number, Date, Rows}}, ReferenceField: "order_reference"},
}

// RuleOf returns the rule for the type of r. It reports false if r is nil or its type has no rule.
func RuleOf(r *doc.Result) (Rule, bool) {
	if r == nil {
		return Rule{}, false
	}
	rule, ok := rules[r.Type]
	return rule, ok
}

// IsMetBy reports whether two documents that agree in the given attributes may be the same.
func (rule Rule) IsMetBy(attributes ...string) bool {
	return slices.ContainsFunc(rule.AnyOf, func(set []string) bool {
		return !slices.ContainsFunc(set, func(a string) bool { return !slices.Contains(attributes, a) })
	})
}

// Uses reports whether the rule compares an attribute.
func (rule Rule) Uses(attribute string) bool {
	return slices.ContainsFunc(rule.AnyOf, func(set []string) bool { return slices.Contains(set, attribute) })
}

// Requires reports whether two documents that differ in an attribute are never the same.
func (rule Rule) Requires(attribute string) bool {
	return !slices.ContainsFunc(rule.AnyOf, func(set []string) bool { return !slices.Contains(set, attribute) })
}

// Facts returns the facts of r, with its issuer as the vendor.
func (rule Rule) Facts(r *doc.Result) doc.Facts {
	f := r.Facts()
	if rule.IssuerField != "" {
		f.Vendor, f.TaxID, f.Supplier = valueOf(r, rule.IssuerField), "", ""
	}
	return f
}

const (
	// minUniqueNumberLength is the length below which a number may be that of a till or a table.
	minUniqueNumberLength = 4
	// minUniqueNumberConfidence admits a number that stands beside its label. Nothing on a receipt confirms its number,
	// so that is rarely accepted.
	minUniqueNumberConfidence = 0.8
)

// HasUniqueNumber reports whether the number of r can be trusted to tell r from the issuer's other documents of the
// same day. Equal unique numbers outweigh a different time and different line items.
func (rule Rule) HasUniqueNumber(r *doc.Result) bool {
	f := r.Field(r.FactField("number"))
	if f == nil || !f.Accepted && f.Confidence < minUniqueNumberConfidence {
		return false
	}
	key := doc.NumberKey(f.Value)
	return len(key) >= minUniqueNumberLength && key != doc.NumberKey(valueOf(r, rule.ReferenceField))
}

func valueOf(r *doc.Result, name string) string { return cmp.Or(r.Field(name), &doc.Field{}).Value }
