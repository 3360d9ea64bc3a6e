package doctypes

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/reflist"
	"github.com/recto-edge/recto/ui"
)

// ruleExamples returns checks that compile for the fields of t. One list at most is used.
func ruleExamples(t doc.Type, lists []reflist.Info) (examples []ui.RuleExample) {
	add := func(meaning, format string, names ...any) {
		check := fmt.Sprintf(format, names...)
		if _, err := compileOne(t, doc.Rule{Check: check, Message: meaning}); err == nil && !slices.Contains(names, "") {
			examples = append(examples, ui.RuleExample{Check: check, Meaning: meaning})
		}
	}
	date, number := nthField(t.Fields, 0, doc.Date), nthField(t.Fields, 0, doc.Number, doc.Money)
	add("order", "%s <= %s", date, nthField(t.Fields, 1, doc.Date))
	add("age", "%s >= received - 28", date)
	add("range", "%[1]s >= 1 and %[1]s <= 12", number)
	add("optional", "not present(%[1]s) or %[1]s > 0", number)
	add("present", "present(%s)", nthField(t.Fields, 0, doc.Identifier, doc.Name, doc.Text))
	if i := slices.IndexFunc(t.Fields, func(f doc.FieldSpec) bool { return nthField(f.Columns, 0, doc.Money) != "" }); i >= 0 {
		add("sum", "sum(%s.%s) <= %s", t.Fields[i].Name, nthField(t.Fields[i].Columns, 0, doc.Money), nthField(t.Fields, 0, doc.Money))
	}
	if len(lists) == 0 {
		return examples
	}
	list, key := lists[0], nthField(t.Fields, 0, doc.Identifier, doc.Text)
	for _, l := range slices.Backward(lists) { // prefer a list that is named after a field
		isKey := func(f doc.FieldSpec) bool {
			return strings.HasPrefix(f.Name, strings.TrimSuffix(l.Name, "s")) && f.Type == doc.Identifier
		}
		if i := slices.IndexFunc(t.Fields, isKey); i >= 0 {
			list, key = l, t.Fields[i].Name
		}
	}
	add("listed", "%s in %s", key, list.Name)
	if columns := slices.DeleteFunc(slices.Clone(list.Columns), func(c string) bool { return c == list.Key }); len(columns) > 0 {
		field := cmp.Or(nthField(t.Fields, 0, doc.Name), nthField(t.Fields, 0, doc.Text))
		add("entry", "%s == %s[%s].%s", field, list.Name, key, columns[max(0, slices.Index(columns, field))])
	}
	return examples
}

// nthField returns the name of the nth single-valued field that has one of the given types, or "". n counts from 0.
func nthField(specs []doc.FieldSpec, n int, types ...doc.FieldType) string {
	specs = slices.DeleteFunc(slices.Clone(specs), func(f doc.FieldSpec) bool { return f.Repeated || !slices.Contains(types, f.Type) })
	if n >= len(specs) {
		return ""
	}
	return specs[n].Name
}
