package doctypes

import (
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

var checkTermPattern = regexp.MustCompile(`^([a-z][a-z0-9_]*)\??$`)

// validateSumChecks returns an error if one of the type's sum checks is malformed or names a field that is not an
// amount.
func validateSumChecks(docType doc.Type) error {
	for _, c := range docType.Checks {
		left, right, ok := strings.Cut(strings.Replace(c, "~=", "=", 1), "=")
		if !ok {
			return doc.Errorf(doc.Invalid, "check %q: write a sum of fields, such as net+tax=total", c)
		}
		for _, name := range append(strings.FieldsFunc(left, func(r rune) bool { return r == '+' || r == '-' }), right) {
			if isMoneyColumn(docType, name) {
				continue
			}
			m := checkTermPattern.FindStringSubmatch(name)
			if m == nil {
				return doc.Errorf(doc.Invalid, "check %q: %q is not a valid field name", c, name)
			}
			if f, ok := docType.Field(m[1]); !ok || f.Type != doc.Money {
				return doc.Errorf(doc.Invalid, "check %q: there is no amount called %q", c, m[1])
			}
		}
	}
	return nil
}

// isMoneyColumn reports whether a term of a check, such as "rows.amount", names a column of amounts in docType.
func isMoneyColumn(docType doc.Type, term string) bool {
	name, column, _ := strings.Cut(term, ".")
	table, _ := docType.Field(name)
	return slices.ContainsFunc(table.Columns, func(c doc.FieldSpec) bool { return c.Name == column && c.Type == doc.Money })
}
