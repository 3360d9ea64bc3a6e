package locate

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// The notations in which a number or a date may be printed.
var (
	numberNotations = []value.Hints{{}, {Decimal: '.'}, {Decimal: ','}}
	dateNotations   = []value.Hints{{}, {Order: value.Confirmed}, {Order: value.Confirmed, MonthFirst: true}}
)

// Readings returns the places, in their order, by each canonical number or date of type t that their text has in any
// notation. Unlike [Index.Values] it ignores the document's own notation, so it suits only confirmed values.
func Readings[T any](t doc.FieldType, places []T, text func(T) string) map[string][]T {
	out, notations := map[string][]T{}, numberNotations
	if t == doc.Date {
		notations = dateNotations
	}
	for _, at := range places {
		var seen []string
		for _, hints := range notations {
			if v, ok := Parse(t, text(at), hints); ok && !slices.Contains(seen, v) {
				out[v], seen = append(out[v], at), append(seen, v)
			}
		}
	}
	return out
}

// Parse returns the canonical value of a printed number or date, in which a soft hyphen counts as a hyphen.
func Parse(t doc.FieldType, text string, hints value.Hints) (string, bool) {
	return value.Canonical(t, strings.ReplaceAll(text, "\u00ad", "-"), hints)
}
