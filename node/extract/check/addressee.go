package check

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// companyOnPage checks whether an invoice is addressed to one of your organisation's companies although a
// different buyer name was extracted. It returns that company's name, or "" if there is none. fs holds the
// extracted fields.
//
// The upper part of the first page must show the company's name and one of its VAT or registration numbers. Either
// is enough if the extracted buyer has no legal form, such as GmbH, and there is no delivery address.
func companyOnPage(masterData *masterdata.MasterData, fs []doc.Field, pages []doc.Page) string {
	buyer := lookup.Field(fs, "buyer_name")
	if buyer == nil || buyer.Source == doc.FromXML || len(pages) == 0 || len(masterData.Companies()) == 0 {
		return ""
	}
	var upper strings.Builder
	var cells []string
	oneIsEnough := !locale.Has("legal forms", buyer.Value)
	for _, r := range layout.Arrange(doc.Reading{Pages: pages[:1]}).Rows {
		if 4*r.Box[1] > 3*pages[0].Height { // the footer has the seller's numbers
			continue
		}
		upper.WriteString(value.Squash(r.Text) + " ")
		oneIsEnough = oneIsEnough && !locale.Has("other addresses", r.Text)
		for _, c := range r.Cells {
			cells = append(cells, r.TextOf(c))
		}
	}
	printed := func(number string) bool {
		digits := strings.TrimFunc(value.Squash(number), func(r rune) bool { return !value.IsDigit(r) })
		return len(digits) >= masterdata.LeastDigits && strings.Contains(upper.String(), digits)
	}
	var byNumber []string
	for _, c := range masterData.Companies() {
		numbered := slices.ContainsFunc(slices.Concat(c.VAT, c.Numbers), printed)
		if (oneIsEnough || numbered) && slices.ContainsFunc(cells, c.MatchesName) {
			return c.Name
		}
		if numbered {
			byNumber = append(byNumber, c.Name)
		}
	}
	if oneIsEnough && len(byNumber) == 1 { // the members of a VAT group share a number
		return byNumber[0]
	}
	return ""
}
