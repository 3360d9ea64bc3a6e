package choices

import "github.com/recto-edge/recto/node/extract/rules/page"

// Every amount in a document is a candidate for each of its totals. These limits bound their number for a long table.
const (
	// maxAmounts is the number of the best candidates that are all kept.
	maxAmounts = 1000
	// outerPages is the number of pages at each end of a document, where totals stand, whose candidates are all kept.
	outerPages = 3
)

// limitAmounts returns the ranked candidates without the low-ranking ones that have no label and stand on an inner page.
func limitAmounts(ranked []page.Scored) []page.Scored {
	if len(ranked) <= maxAmounts {
		return ranked
	}
	kept := append([]page.Scored(nil), ranked[:maxAmounts]...) // a copy, so that the long list is released
	for i := maxAmounts; i < len(ranked); i++ {
		if c := &ranked[i]; c.Relation != page.NoLabel || c.PageIndex < outerPages || c.PageIndex >= c.Pages-outerPages {
			kept = append(kept, *c)
		}
	}
	return kept
}
