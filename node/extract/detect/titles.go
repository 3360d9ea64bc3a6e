package detect

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/detect/linear"
	"github.com/recto-edge/recto/node/extract/structure/heading"
	"github.com/recto-edge/recto/node/extract/structure/notice"
)

// typeHeading is a heading that names a document type.
type typeHeading struct {
	heading.Named
	typeName string
	isCustom bool
	isTitle  bool // the phrase is the type's title or name, and not a keyword
}

// isPartial reports whether h names a built-in type among other words, which may make it another document.
func (h typeHeading) isPartial() bool { return !h.isCustom && !h.Exact }

// wholeText returns the text of h with its second line, if there is one among lines.
func (h typeHeading) wholeText(lines []*heading.Line) string {
	for _, l := range lines {
		if l.IsLarge() && l.Box[1] > h.Box[1] && l.Box[1]-h.Box[3] < l.Box.H() && layout.InColumn(l.Box, h.Box) {
			return h.Text + " " + l.Text
		}
	}
	return h.Text
}

// addTitles records the titles of the first page that name a type.
func (g *gatherer) addTitles() {
	lines := g.first.Headings.Candidates()
	found := findTypeHeadings(g.types, g.first.Headings, lines)
	isDraft := slices.ContainsFunc(lines, func(l *heading.Line) bool { return l.IsOneOf("drafts") })
	g.addTypeTitle(slices.DeleteFunc(slices.Clone(found), func(h typeHeading) bool { return h.isPartial() || isDraft && !h.isCustom }))
	if len(found) > 0 && !g.has(Title, OwnTitle) {
		g.add(PartialTitle, found[0].typeName, found[0].Text, likelyConfidence)
	}
	switch title := cmp.Or(g.first.Title, g.first.Headings.DisplacedTitle()); {
	case title == nil || title.Kind == heading.Proforma:
	case title.Kind > heading.Bill:
		g.add(InvoiceTitle, invoice, title.Text, 0)
	case title.IsLarge() && !locale.Has("receipt headings", title.Text):
		g.add(BillTitle, invoice, title.Text, 0)
	}
	for _, l := range lines {
		switch {
		case !g.has(ReceiptTitle) && l.IsOneOf("receipt headings"):
			g.add(ReceiptTitle, receipt, l.Text, 0)
		case g.first.Title == nil && !g.has(Title, OwnTitle) && l.IsLarge() && locale.Is("dispatch numbers", l.Text):
			g.add(Title, types.DeliveryNote, l.Text, titleConfidence)
		case !g.has(OrderTitle, Title) && l.IsOneOf("order headings") && hasLabel(g.first.Text.Rows, isSupplierLabel):
			g.add(OrderTitle, types.PurchaseOrder, l.Text, titleConfidence)
		}
	}
}

// addTypeTitle records the best of the headings found. If it fits several types equally well, each has too little
// confidence for automatic approval.
func (g *gatherer) addTypeTitle(found []typeHeading) {
	if len(found) == 0 {
		return
	}
	best := slices.MaxFunc(found, compareHeadings)
	tied := []typeHeading{best}
	for _, h := range found {
		if compareHeadings(h, best) == 0 && !slices.ContainsFunc(tied, func(o typeHeading) bool { return o.typeName == h.typeName }) {
			tied = append(tied, h)
		}
	}
	for _, h := range tied {
		reason := Title
		if h.isCustom {
			reason = OwnTitle
		}
		g.add(reason, h.typeName, h.Text, value.RoundConfidence(titleConfidence/float64(len(tied))))
	}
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
func IsHeadedAs(t doc.Type, pages []doc.Page) bool {
	return ReadPage(firstWithWords(pages)).IsHeadedAsAny([]doc.Type{t})
}

// findTypeHeadings returns the lines that name one of the types without a model. lines are all possible headings of
// the page.
func findTypeHeadings(all []doc.Type, page *heading.Page, lines []*heading.Line) (found []typeHeading) {
	for _, t := range all {
		if !types.ReliesOnLayouts(t.Name) {
			continue
		}
		titles, isCustom := []string{t.Title, strings.ReplaceAll(t.Name, "_", " ")}, types.IsCustom(t)
		local, companions := types.Titles(t)
		for _, phrase := range slices.Concat(titles, distinctiveKeywords(t), local) {
			for _, named := range heading.FindAll(lines, phrase, companions) {
				if h := (typeHeading{named, t.Name, isCustom, slices.Contains(titles, phrase)}); h.identifies(page, lines) {
					found = append(found, h)
				}
			}
		}
	}
	return found
}

// addTitleLabel records a title that is printed like a label or a value, on a page that has no other title: "Delivery
// note no: 4711". Bills cite orders and deliveries in the same way, so the page must have no due date or amount due.
func (g *gatherer) addTitleLabel() {
	rows := g.first.Text.Rows
	if g.first.Headings.Title != nil || g.has(Title, OwnTitle, PartialTitle, OrderTitle, NumberLabel, DateLabel, Till) {
		return
	}
	for _, l := range g.first.Headings.Cells() {
		for _, c := range []struct {
			typeName string
			label    func(string) bool
		}{{types.PurchaseOrder, isSupplierLabel}, {types.DeliveryNote, isItemLabel}} {
			t, _ := lookup.Type(g.types, c.typeName)
			if l.FindExact(types.Titles(t)) && hasLabel(rows, c.label) && !hasLabel(rows, isDueLabel) {
				g.add(PartialTitle, t.Name, l.Text, likelyConfidence)
				return
			}
		}
	}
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
	isKnownKind := !h.isCustom || notice.HasNonInvoiceHeading(h.Phrase)
	switch {
	case h.NamesInvoice && (isKnownKind || !h.isTitle), !h.isCustom && page.Cites(h.Row, h.At):
		return false
	case !h.isCustom && locale.Has("order confirmations", h.wholeText(lines)):
		return false
	case notice.HasNonInvoiceHeading(h.Text) && !notice.HasNonInvoiceHeading(h.Phrase) && !h.Exact: // such as "Order confirmation"
		return false
	}
	rivals := slices.DeleteFunc(slices.Clone(lines), func(l *heading.Line) bool { return !notice.IsNonInvoiceTitle(l.Text) })
	inCapitals := h.Exact && isKnownKind && value.AllUpper(h.Text) && !value.HasDigit(h.Text) // outweighs the label "Invoice No."
	if page.Title != nil && page.Title.Kind > heading.Bill && (page.Title.IsProminent() || !inCapitals) {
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
