package types

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
)

// The built-in types that have rules of their own.
const (
	Invoice       = doc.TypeBooked
	Receipt       = "receipt"
	Identity      = "identity"
	BankStatement = "bank_statement"
)

// The built-in types that are plain data, like a user's type: they have no trained model and no rules of their own.
const (
	PurchaseOrder = "purchase_order"
	DeliveryNote  = "delivery_note"
)

func isPlain(name string) bool { return name == PurchaseOrder || name == DeliveryNote }

func findShipped(name string) *doc.Type {
	all := shipped()
	if i := slices.IndexFunc(all, func(t doc.Type) bool { return t.Name == name }); i >= 0 {
		return &all[i]
	}
	return nil
}

// ReliesOnLayouts reports whether the named type has no model or rules of its own, so that its documents are
// recognised by their heading and accepted by their confirmed layout.
func ReliesOnLayouts(name string) bool { return isPlain(name) || findShipped(name) == nil }

// IsPlainBuiltIn reports whether t is the built-in purchase order or delivery note, edited or not. A type of the
// same name with other keywords is a user's own.
func IsPlainBuiltIn(t doc.Type) bool {
	return isPlain(t.Name) && slices.Equal(t.Keywords, findShipped(t.Name).Keywords)
}

// IsCustom reports whether t was defined by a user, and is not a variant of a built-in type.
func IsCustom(t doc.Type) bool { return ReliesOnLayouts(t.Name) && !IsPlainBuiltIn(t) }

// Titles returns the headings of a built-in order or delivery note in all languages, and the phrases that may accompany
// one of them. It returns nil for other types. Most headings are not among the type's keywords, because these tell an
// edited built-in type from a user's own.
func Titles(t doc.Type) (titles, companions []string) {
	switch {
	case !IsPlainBuiltIn(t):
		return nil, nil
	case t.Name == PurchaseOrder:
		titles = slices.Concat(t.Keywords, locale.Words("order titles"))
	default:
		titles = slices.Concat(t.Keywords, locale.Words("delivery titles"), locale.Words("delivery papers"))
	}
	return titles, slices.Concat(titles, locale.Words("title qualifiers"))
}
