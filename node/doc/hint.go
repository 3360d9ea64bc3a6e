package doc

import (
	"slices"
	"strings"
)

// Hints lists the valid field hints, which indicate where a value is on the page or how to distinguish it from
// similar values. See docs/reference/types.md.
var Hints = []string{
	"top", "first", "largest", "range-start", "range-end", "payable", "payment", "customer",
	"seller name", "seller street", "seller postcode", "seller city", "seller country", "seller vat",
	"buyer name", "buyer street", "buyer postcode", "buyer city", "buyer country", "buyer vat",
	"bank code", "document kind", "code", "prose", "items", "taxes",
}

// formerHints are obsolete hints that have no effect. They are still accepted so that existing types keep working.
var formerHints = []string{"bottom", "first-line", "last", "company"}

// checkHint validates the hint in a field definition. A hint is a keyword, such as "top", that helps to locate the
// value on the page. An empty hint is valid, as is any keyword in Hints or formerHints. Anything else yields an
// Invalid error.
func checkHint(hint string) error {
	if hint == "" || slices.Contains(Hints, hint) || slices.Contains(formerHints, hint) {
		return nil
	}
	return Errorf(Invalid, "unknown hint %q; use one of these, or none: %s", hint, strings.Join(Hints, ", "))
}
