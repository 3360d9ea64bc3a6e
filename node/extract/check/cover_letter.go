package check

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/totals"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/find"
	"github.com/recto-edge/recto/node/extract/learned/template"
	"github.com/recto-edge/recto/node/extract/rules/finding"
	"github.com/recto-edge/recto/node/extract/structure/heading"
	"github.com/recto-edge/recto/node/extract/structure/notice"
)

// holdAfterCoverLetter raises the holds that the heading of the invoice res would raise without the cover letter before it,
// such as that for a copy. approvals may be nil.
func holdAfterCoverLetter(t doc.Type, res *doc.Result, pages []doc.Page, approvals *template.Match) {
	own, headings := skipCoverLetter(t, res.Fields, pages)
	if own == nil {
		return
	}
	var later doc.Result
	later.Fields = slices.DeleteFunc(slices.Clone(res.Fields), func(f doc.Field) bool { return f.Name == kindField(t, res.Fields).Name })
	warnings := bookingWarnings(types.Invoice, t, later.Fields, own)
	if line := findUnclearHeading(headings, res.Facts().Credit); line != nil && len(warnings) == 0 {
		warnings = append(warnings, doc.NewWarning(doc.WarnKindUnclear, line.Text))
	}
	later.AddHolds(find.FlagHolds(finding.Find(own, res.Fields))...)
	if len(later.Holds) > 0 { // such a hold explains the heading
		warnings = slices.DeleteFunc(warnings, func(w doc.Warning) bool { return w.Code == doc.WarnKindUnclear })
	}
	warnings = slices.DeleteFunc(warnings, func(w doc.Warning) bool { return res.HasWarning(w.Code) })
	warnings = dismissWarnings(res, warnings, own, approvals)
	later.AddWarnings(warnings...)
	holdPaymentStop(t, &later, own)
	locateHolds(t, &later, own)

	res.AddWarnings(warnings...)
	for _, hold := range later.Holds {
		if hold.Warning == "" && !res.HasHold(hold.Code) {
			res.AddHolds(hold)
		}
		res.DescribeHolds(func(h *doc.ReviewHold) {
			if h.Warning != "" && h.Warning == hold.Warning {
				h.Page, h.Box, h.Quote = hold.Page, hold.Box, hold.Quote
			}
		})
	}
}

// skipCoverLetter returns the pages of an invoice from its own heading on, and the headings of the first of them. That is
// the last page with a heading up to the first line item or, without items, up to the total. It returns nil if that page
// is the first of pages.
func skipCoverLetter(t doc.Type, fs []doc.Field, pages []doc.Page) ([]doc.Page, *heading.Page) {
	total := lookup.FieldOrZero(fs, totals.FieldGross)
	if t.Name != types.Invoice || total.Source == doc.FromXML {
		return nil, nil
	}
	number := 0
	for _, cell := range slices.Concat(lookup.FieldOrZero(fs, "line_items").Rows...) {
		number = cmp.Or(number, cell.Page)
	}
	hasClosing := func(p doc.Page) bool {
		return p.Number == total.Page && slices.ContainsFunc(layout.Arrange(doc.Reading{Pages: []doc.Page{p}}).Rows, func(row *layout.Row) bool {
			return locale.HasPrefix("closings", row.Text)
		})
	}
	// Items after the total are an appendix, unless the total was read from a letter.
	isInLetter := lookup.FieldOrZero(fs, totals.FieldNet).Page != total.Page && slices.ContainsFunc(pages, hasClosing)
	if number == 0 || total.Page > 0 && total.Page < number && !isInLetter {
		number = total.Page
	}
	for i := slices.IndexFunc(pages, func(p doc.Page) bool { return p.Number == number }); i > 0; i-- {
		headings := heading.Read(layout.Arrange(doc.Reading{Pages: pages[i : i+1]}))
		if _, isNotice := notice.DetectNonInvoice(pages[i:]); isNotice || headings.Title != nil {
			return pages[i:], headings
		}
	}
	return nil, nil
}

// findUnclearHeading returns the heading that names another kind of document than the one that was read, or that has a
// word such as "draft". It returns nil if there is none.
func findUnclearHeading(p *heading.Page, isCredit bool) *heading.Line {
	for _, l := range p.Doubts(heading.Known{HasInvoiceNumber: true}) {
		warns := func(k locale.Kind) bool { return locale.Has(k, l.Text) }
		if l.IsProminent() && (l.Mixed || slices.ContainsFunc([]locale.Kind{"drafts", "refunds", "cancellations", "title warnings"}, warns)) {
			return l
		}
	}
	if t := p.Title; t != nil && t.IsProminent() && doc.IsCreditCode(t.Kind.Code()) != isCredit {
		return t
	}
	return nil
}
