package doctypes

import (
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/internal/extract/core/value"
	"github.com/recto-edge/recto/node/doc"
)

var digitRun = regexp.MustCompile(`\d+`)

// matchesPrinted reports whether an extracted value may be the normalised form of printed. It ignores separators and
// the order of day and month, which depend on the document's locale.
func matchesPrinted(format doc.FieldType, extracted, printed string) bool {
	if extracted == "" {
		return false
	}
	got, want := digitRun.FindAllString(extracted, -1), digitRun.FindAllString(printed, -1)
	switch format {
	case doc.Currency, doc.Country, doc.Duration, doc.Phone: // normalised beyond comparison
		return true
	case doc.Date:
		lastTwo := func(n string) string { return ("0" + n)[len(n)-1:] }
		return !slices.ContainsFunc(want, func(w string) bool {
			return !slices.ContainsFunc(got, func(g string) bool { return lastTwo(g) == lastTwo(w) })
		})
	case doc.Money, doc.Number, doc.Percent:
		return strings.Trim(strings.Join(got, ""), "0") == strings.Trim(strings.Join(want, ""), "0")
	}
	return strings.Contains(value.Squash(extracted), value.Squash(printed))
}
