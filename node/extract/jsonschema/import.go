package jsonschema

import (
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/types"
)

// ProtectOtherTypes returns the imported type t, excluded from detection if it could take the documents of another type
// in all, and the name of that type or "". A type that replaces a built-in type, or one of the same name and title,
// keeps that type's setting.
func ProtectOtherTypes(t doc.Type, all []doc.Type) (protected doc.Type, rival string) {
	for _, other := range all {
		switch {
		case other.Name == t.Name && (other.Title == t.Title || !types.IsCustom(other)):
			t.OnRequest = other.OnRequest
			return t, ""
		case other.Name == t.Name:
		case !other.OnRequest && !other.OpenKeys && (rival == "" || rival == doc.TypeBooked) && resembles(t, other):
			rival = other.Name
		}
	}
	t.OnRequest = rival != ""
	return t, rival
}

// invoiceField matches the names of the fields that only an invoice has.
var invoiceField = regexp.MustCompile(`^invoice_?(number|no|nr|num|id|date)$`)

// resembles reports whether the documents of the type other could be detected as t.
func resembles(t, other doc.Type) bool {
	if other.Name == doc.TypeBooked && slices.ContainsFunc(t.Fields, func(f doc.FieldSpec) bool { return invoiceField.MatchString(f.Name) }) {
		return true
	}
	theirs := spaced(other.Title)
	for _, own := range []string{spaced(t.Title), spaced(t.Name)} {
		isOwn := func(phrase string) bool { return spaced(phrase) == own }
		switch {
		case strings.TrimSpace(own) == "":
		case strings.Contains(own, theirs), strings.Contains(theirs, own), isOwn(other.Name), slices.ContainsFunc(other.Keywords, isOwn):
			return true
		case other.Name == doc.TypeBooked && slices.ContainsFunc(strings.Fields(own), isInvoiceWord):
			return true
		}
	}
	return false
}

func isInvoiceWord(word string) bool {
	return locale.Is("invoices", word) || locale.Is("bill headings", word)
}

// spaced returns the words of a title or name in lower case, each between spaces.
func spaced(phrase string) string {
	return " " + strings.Join(strings.Fields(strings.ToLower(strings.ReplaceAll(phrase, "_", " "))), " ") + " "
}

// KeepSettings returns the imported type t with the field names and the settings AlwaysAsk, Kind, Instructions, Places, Rules
// and DueWithin of the type in all that t replaces. A schema cannot state those settings.
func KeepSettings(t doc.Type, all []doc.Type) doc.Type {
	for _, other := range all {
		if other.Name == t.Name {
			t = KeepKind(other, t)
			t.AlwaysAsk, t.Instructions, t.Fields = other.AlwaysAsk, other.Instructions, KeepNames(other.Fields, t.Fields)
			t.Places, t.DueWithin = other.Places, other.DueWithin
			if t.Rules == nil { // an empty list removes them
				t.Rules = other.Rules
			}
		}
	}
	return t
}

// KeepNames returns the imported fields or columns with the names that the same properties have in stored. Documents
// hold their values under those names, which differ from the derived names once a property has been renamed.
func KeepNames(stored, imported []doc.FieldSpec) []doc.FieldSpec {
	out, taken := slices.Clone(imported), map[string]bool{}
	var added []*doc.FieldSpec
	for i, f := range imported {
		if k := indexOf(stored, f.Pointer); k >= 0 {
			out[i].Name, out[i].Aliases = stored[k].Name, stored[k].Aliases
			out[i].Columns, taken[stored[k].Name] = KeepNames(stored[k].Columns, f.Columns), true
		} else {
			added = append(added, &out[i])
		}
	}
	for _, f := range added {
		f.Name = freeName(f.Name, func(name string) bool { return taken[name] })
		taken[f.Name] = true
	}
	return out
}

// KeepKind returns after with the kind of the user's type before, which it replaces, unless after states its own.
// A client that does not know the member drops it.
func KeepKind(before, after doc.Type) doc.Type {
	if after.Kind == "" && types.IsCustom(before) {
		after.Kind = before.Kind
	}
	return after
}
