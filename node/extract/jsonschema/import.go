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

// KeepSettings returns the imported type t with everything that a schema cannot state, taken from the type in all that t
// replaces. Keywords, checks, needed fields and the settings of fields belong to a definition, so they are kept only if that
// type was imported too.
func KeepSettings(t doc.Type, all []doc.Type) doc.Type {
	stored, err := types.Find(all, t.Name)
	if err != nil {
		return t
	}
	out := KeepKind(stored, t)
	out.Fields = KeepNames(stored.Fields, t.Fields)
	out.TwoFrom, out.TwoFromByCurrency, out.DueWithin = stored.TwoFrom, stored.TwoFromByCurrency, stored.DueWithin
	out.AlwaysAsk, out.Instructions, out.Places = stored.AlwaysAsk, stored.Instructions, stored.Places
	out.IdentifiedBy = stored.IdentifiedBy
	if t.Rules == nil { // an empty list removes them
		out.Rules = stored.Rules
	}
	if len(stored.Schema) == 0 {
		return out
	}
	before, _ := Convert(stored.Schema, t.Name) // after an error, t counts as changed throughout
	if before.Title == t.Title {
		out.Title = stored.Title
	}
	out.Keywords, out.Checks, out.OpenKeys = stored.Keywords, stored.Checks, stored.OpenKeys
	out.Fields = keepFieldSettings(stored.Fields, before.Fields, out.Fields)
	if stored.Needed != nil {
		out.Needed = slices.DeleteFunc(slices.Clone(stored.Needed), func(name string) bool { return !hasField(out, name) })
		for i, f := range out.Fields {
			if !hasField(stored, f.Name) { // as in a type without the list, an added field is needed
				out.Needed, out.Fields[i].Optional = append(out.Needed, f.Name), !f.Required
			}
		}
		if len(out.Needed) == 0 {
			out.Needed = nil
		}
	}
	return out
}

func hasField(t doc.Type, name string) bool {
	_, ok := t.Field(name)
	return ok
}

// keepFieldSettings applies MergeField to the fields or columns of after that stored has too.
func keepFieldSettings(stored, before, after []doc.FieldSpec) []doc.FieldSpec {
	out := slices.Clone(after)
	for i, now := range after {
		if own, old := indexOf(stored, now.Pointer), indexOf(before, now.Pointer); own >= 0 && old >= 0 {
			out[i] = MergeField(stored[own], before[old], now)
			out[i].Columns = keepFieldSettings(stored[own].Columns, before[old].Columns, now.Columns)
		}
	}
	return out
}

// MergeField returns the stored field f with the changes from before to after, which were derived from two versions of
// a schema. It leaves the name and the columns to the caller.
func MergeField(f, before, after doc.FieldSpec) doc.FieldSpec {
	f.Title = merged(f.Title, before.Title, after.Title)
	f.Type = merged(f.Type, before.Type, after.Type)
	f.Description = merged(f.Description, before.Description, after.Description)
	f.Required = merged(f.Required, before.Required, after.Required)
	f.Pattern = merged(f.Pattern, before.Pattern, after.Pattern)
	if slices.Equal(f.Labels, before.Labels) {
		f.Labels = after.Labels
	}
	f.Pointer, f.Schema, f.Structured, f.Repeated = after.Pointer, after.Schema, after.Structured, after.Repeated
	if f.Optional = f.Optional && !f.Required; f.Structured {
		f.Type = doc.Text
	}
	return f
}

// merged returns after if it differs from before, and otherwise stored.
func merged[T comparable](stored, before, after T) T {
	if before != after {
		return after
	}
	return stored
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
