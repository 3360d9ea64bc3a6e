package listing

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// Sort orders in addition to doc.Orders.
const (
	ByNumber doc.Order = "number" // by invoice number, comparing runs of digits as numbers
	ByDue    doc.Order = "due"    // the earliest due date first
)

// Sort is the order of a list. Documents that lack the value come last in both directions. Unlike in the API,
// doc.ByAmount treats the total of a credit note as negative.
type Sort struct {
	Order    doc.Order
	Reversed bool
}

// ParseSort parses the name of an order, which a leading "-" reverses. An empty name yields the zero Sort. Errors:
// Invalid.
func ParseSort(text string) (Sort, error) {
	name, reversed := strings.CutPrefix(text, "-")
	order := doc.Order(name)
	switch {
	case text == "":
		return Sort{}, nil
	case order == doc.Oldest:
		return Sort{doc.Newest, !reversed}, nil
	case order != ByNumber && order != ByDue && !slices.Contains(doc.Orders, order):
		return Sort{}, doc.Errorf(doc.Invalid, "unknown order %q", text)
	}
	return Sort{order, reversed}, nil
}

// String returns s in the form that ParseSort accepts.
func (s Sort) String() string {
	switch {
	case !s.Reversed:
		return string(s.Order)
	case s.Order == doc.Newest:
		return string(doc.Oldest)
	}
	return "-" + string(s.Order)
}
