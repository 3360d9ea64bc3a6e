package reviewui

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/listing"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/ui"
)

// groupDetails is the group of the fields that match no rule in fieldGroups.
const groupDetails = "details"

// maxUngroupedFields is the largest number of fields that a built-in type shows in a single group.
const maxUngroupedFields = 12

// fieldGroups lists the groups in display order. A field belongs to the first group that lists its type or a prefix
// of its name.
var fieldGroups = []struct {
	key      string
	types    []doc.FieldType
	prefixes []string
}{
	{key: groupDetails},
	{"amounts", []doc.FieldType{doc.Money, doc.Currency}, nil},
	{"payment", []doc.FieldType{doc.IBAN}, []string{"payment_", "due_", "account_", "bic"}},
	{"supplier", nil, []string{"seller_", "vendor_", "supplier_"}},
	{"buyer", nil, []string{"buyer_", "customer_"}},
}

// groupValues sorts values into their groups, keeping their order. It omits empty groups.
func groupValues(docType doc.Type, values []ui.Value) []ui.FieldGroup {
	groups := make([]ui.FieldGroup, len(fieldGroups))
	for _, value := range values {
		at := 0
		if len(docType.Fields) > maxUngroupedFields && !types.IsCustom(docType) {
			at = groupIndex(value)
		}
		groups[at].Key, groups[at].Values = fieldGroups[at].key, append(groups[at].Values, value)
	}
	return slices.DeleteFunc(groups, func(g ui.FieldGroup) bool { return len(g.Values) == 0 })
}

// inTypeOrder sorts values in the order of the fields of docType. Values of other fields come last.
func inTypeOrder(docType doc.Type, values []ui.Value) []ui.Value {
	rank := map[string]int{}
	for i, spec := range docType.Fields {
		rank[spec.Name] = i - len(docType.Fields)
	}
	slices.SortStableFunc(values, func(a, b ui.Value) int { return cmp.Compare(rank[a.Name], rank[b.Name]) })
	return values
}

// groupIndex returns the index in fieldGroups of a value's group.
func groupIndex(value ui.Value) int {
	hasPrefix := func(prefix string) bool { return strings.HasPrefix(value.Name, prefix) }
	for i, group := range fieldGroups {
		if slices.Contains(group.types, doc.FieldType(value.Kind)) || slices.ContainsFunc(group.prefixes, hasPrefix) {
			return i
		}
	}
	return 0
}

// answeringStep returns the step that produced a field's value, as a key below "step" in the messages.
func answeringStep(field doc.Field) string { return cmp.Or(string(listing.StepOf(field)), "reviewer") }

// fieldSources describes how each field of a result was extracted.
func fieldSources(result doc.Result, docType doc.Type) []ui.Field {
	var out []ui.Field
	for i, f := range result.Fields {
		spec, _ := docType.Field(f.Name)
		spec.Name = f.Name
		source := ui.Field{
			Key: fmt.Sprintf("f%d", i), Name: f.Name, Title: fieldTitle(spec), Kind: string(f.Type), Value: f.Value, Raw: f.Raw,
			Accepted: f.IsVerified(), Step: answeringStep(f), Source: string(f.Source), Method: f.Method, Model: f.Model,
		}
		out = append(out, source)
	}
	return out
}
