package extract

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/learning/classify"
	"github.com/recto-edge/recto/node/extract/learning/linear"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/rules/heading"
	"github.com/recto-edge/recto/node/extract/types"
	"github.com/recto-edge/recto/node/extract/value"
)

// typeHeading is a heading that names a document type.
type typeHeading struct {
	heading.Named
	typeName string
	isCustom bool
	isTitle  bool // the phrase is the type's title or name, and not a keyword
}

// classifyByHeading returns the type whose title, name or keyword is the heading of the first page, or else verdict.
// Only the types that rely on layouts are recognised in this way. If several types fit equally well, the confidence
// is too low for automatic approval.
func classifyByHeading(verdict classify.Classification, all []doc.Type, pages []doc.Page) classify.Classification {
	found := findTypeHeadings(all, pages)
	if verdict.Type == typeReceipt && verdict.Confidence >= classify.Sure { // tills print "Bestellung 45" in large type
		found = slices.DeleteFunc(found, func(h typeHeading) bool { return !h.isCustom })
	}
	if len(found) == 0 {
		return verdict
	}
	best := slices.MaxFunc(found, compareHeadings)
	var tied []string
	for _, h := range found {
		if compareHeadings(h, best) == 0 && !slices.Contains(tied, h.typeName) {
			tied = append(tied, h.typeName)
		}
	}
	if t, _ := findType(all, verdict.Type); types.IsCustom(t) && verdict.Confidence >= classify.Sure && (!best.isCustom || len(tied) > 1) {
		return verdict // the type's labels settle what the heading leaves open
	}
	return classifiedByRule(best.typeName, value.RoundConfidence(headingConfidence/float64(len(tied))))
}

// compareHeadings orders headings by how well they identify their type, the best last.
func compareHeadings(a, b typeHeading) int {
	order := cmp.Or(compareFlags(a.IsLarge(), b.IsLarge()), compareFlags(a.isCustom, b.isCustom), compareFlags(a.Exact, b.Exact))
	if a.Line != b.Line {
		return cmp.Or(order, compareFlags(a.isTitle, b.isTitle))
	}
	return cmp.Or(order, cmp.Compare(len(value.Squash(a.Phrase)), len(value.Squash(b.Phrase))))
}

// compareFlags orders false before true.
func compareFlags(a, b bool) int { return cmp.Compare(linear.Flag(a), linear.Flag(b)) }

// IsHeadedAs reports whether the heading of a document names the type t.
func IsHeadedAs(t doc.Type, reading doc.Reading) bool {
	return len(findTypeHeadings([]doc.Type{t}, reading.Pages)) > 0
}

// findTypeHeadings returns the headings of the first page that name one of the types.
func findTypeHeadings(all []doc.Type, pages []doc.Page) (found []typeHeading) {
	first, _ := layout.Deskew(doc.Reading{Pages: pages[:min(len(pages), 1)]})
	page := heading.Read(layout.Arrange(first))
	lines := page.Candidates()
	for _, t := range all {
		if !types.ReliesOnLayouts(t.Name) {
			continue
		}
		titles, isCustom := []string{t.Title, strings.ReplaceAll(t.Name, "_", " ")}, types.IsCustom(t)
		for _, phrase := range slices.Concat(titles, distinctiveKeywords(t)) {
			for _, l := range lines {
				named, ok := l.Find(phrase)
				if h := (typeHeading{named, t.Name, isCustom, slices.Contains(titles, phrase)}); ok && h.identifies(page, lines) {
					found = append(found, h)
				}
			}
		}
	}
	return found
}

// distinctiveKeywords returns the keywords of t without the plain words for an invoice or a receipt, unless t has no
// others. A type with the keywords "invoice" and "kWh" is not meant for every invoice.
func distinctiveKeywords(t doc.Type) []string {
	distinctive := slices.DeleteFunc(slices.Clone(t.Keywords), func(k string) bool {
		return locale.Is("invoices", k) || locale.Is("bill headings", k)
	})
	if len(distinctive) == 0 {
		return t.Keywords
	}
	return distinctive
}

// identifies reports whether h is the heading of its document, and not a reference or a letterhead on a document of
// another kind. lines are all possible headings of the page.
func (h typeHeading) identifies(page *heading.Page, lines []*heading.Line) bool {
	isKnownKind := !h.isCustom || classify.HasNonInvoiceHeading(h.Phrase)
	switch {
	case !h.isCustom && !h.Exact, h.NamesInvoice && (isKnownKind || !h.isTitle):
		return false
	case classify.HasNonInvoiceHeading(h.Text) && !classify.HasNonInvoiceHeading(h.Phrase) && !h.Exact: // such as "Order confirmation"
		return false
	}
	rivals := slices.DeleteFunc(slices.Clone(lines), func(l *heading.Line) bool { return !classify.IsNonInvoiceTitle(l.Text) })
	if page.Title != nil && page.Title.Kind > heading.Bill {
		rivals = append(rivals, page.Title)
	}
	return !slices.ContainsFunc(rivals, func(l *heading.Line) bool {
		switch {
		case l.Row == h.Row && l.At == h.At:
			return false
		case l.Kind <= heading.Bill && (h.isTitle || isKnownKind): // of two such headings, the larger or else the upper one counts
			return l.IsLarge() && l.Size > h.Size || !h.IsLarge() && l.Row.Index < h.Row.Index
		}
		// A keyword may be the sender's name, which also heads the sender's invoices.
		return l.IsLarge() || !h.IsLarge() || !h.isTitle && !isKnownKind
	})
}
