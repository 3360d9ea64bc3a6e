package ubl

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// taxGroup holds the taxable amount and the tax, in cents, for one tax category and rate.
type taxGroup struct {
	category   string // UNTDID 5305
	rate       string // percent
	basis, tax int64
}

// exemptionReasons maps a tax category to the reason why no tax is due.
var exemptionReasons = map[string][2]string{ // code, text
	"AE": {"VATEX-EU-AE", "Reverse charge"},
	"K":  {"VATEX-EU-IC", "Intra-community supply"},
	"G":  {"VATEX-EU-G", "Export outside the EU"},
	"O":  {"VATEX-EU-O", "Not subject to VAT"},
	"E":  {"", "No VAT is shown on the invoice"},
}

// groupTaxes computes the invoice's tax breakdown: the taxable amount and the tax for each rate. It tries the
// extracted tax table, then the line items, then a single rate, and uses the first that matches the totals. It
// fails if a VAT number that a tax category requires is missing.
func (b *invoiceBuilder) groupTaxes() error {
	for _, groups := range [][]taxGroup{b.taxGroupsFromTable(), b.taxGroupsFromLines(), b.taxGroupsFromTotals()} {
		var basis, tax int64
		for _, g := range groups {
			basis, tax = basis+g.basis, tax+g.tax
		}
		if len(groups) > 0 && basis == b.sums.net && tax == b.sums.tax {
			b.taxes = groups
			break
		}
	}
	if b.taxes == nil {
		return doc.Errorf(doc.Invalid, "cannot determine which tax rates make up the tax of %s: correct the taxes table", formatCents(b.sums.tax))
	}
	registered := b.fieldValue("seller_vat_id") != "" || b.fieldValue("seller_tax_no") != ""
	for _, g := range b.taxes {
		if !registered && g.category != "O" {
			return missingFieldError("seller_vat_id")
		}
		if (g.category == "AE" || g.category == "K") && b.fieldValue("buyer_vat_id") == "" {
			return missingFieldError("buyer_vat_id")
		}
	}
	return nil
}

// taxGroupsFromTable returns the tax groups from the extracted tax table, or nil if the table is incomplete.
func (b *invoiceBuilder) taxGroupsFromTable() []taxGroup {
	var out []taxGroup
	for _, row := range b.tableRows("taxes") {
		basis, hasBasis := doc.Cents(row["basis"])
		tax, hasTax := doc.Cents(row["amount"])
		rate, ok := normaliseRate(row["rate"])
		if !ok || !hasBasis && !hasTax {
			return nil
		}
		if !hasTax {
			tax = taxAmount(basis, rate)
		}
		if !hasBasis {
			if rate == "0" || len(b.tableRows("taxes")) > 1 {
				return nil
			}
			basis = b.sums.net
		}
		out = mergeTaxGroup(out, taxGroup{b.categoryCode(row["category"], rate), rate, basis, tax})
	}
	return out
}

// taxGroupsFromLines returns the tax groups computed from the line items, or nil if a line lacks a total or a
// rate.
func (b *invoiceBuilder) taxGroupsFromLines() []taxGroup {
	var out []taxGroup
	for _, row := range b.tableRows("line_items") {
		basis, ok := doc.Cents(row["line_total"])
		rate, ok2 := normaliseRate(row["tax_rate"])
		if !ok || !ok2 {
			return nil
		}
		out = mergeTaxGroup(out, taxGroup{b.categoryCode("", rate), rate, basis, 0})
	}
	for i := range out {
		out[i].tax = taxAmount(out[i].basis, out[i].rate)
	}
	return out
}

// taxGroupsFromTotals derives the tax breakdown from the invoice's net and tax totals, assuming a single tax rate.
// The rate is rounded to half a percent. The result has one element, or is nil if that rate does not reproduce the
// tax within two cents.
func (b *invoiceBuilder) taxGroupsFromTotals() []taxGroup {
	if b.sums.net == 0 {
		return nil
	}
	rate, _ := normaliseRate(strconv.FormatFloat(math.Round(float64(b.sums.tax)/float64(b.sums.net)*200)/2, 'f', -1, 64))
	if d := taxAmount(b.sums.net, rate) - b.sums.tax; d < -2 || d > 2 {
		return nil
	}
	return []taxGroup{{b.categoryCode("", rate), rate, b.sums.net, b.sums.tax}}
}

// mergeTaxGroup adds g to the group with the same category and rate, or appends g if there is none.
func mergeTaxGroup(groups []taxGroup, g taxGroup) []taxGroup {
	i := slices.IndexFunc(groups, func(x taxGroup) bool { return x.category == g.category && x.rate == g.rate })
	if i < 0 {
		return append(groups, g)
	}
	groups[i].basis += g.basis
	groups[i].tax += g.tax
	return groups
}

// categoryCode returns the e-invoice tax category code (UNTDID 5305) for a tax rate. Any non-zero rate is
// standard-rated (S). For a zero rate it returns extracted, the code read from the document, if that code is
// valid. Otherwise it returns E (exempt), or O (not subject to VAT) if the seller has no tax number.
func (b *invoiceBuilder) categoryCode(extracted, rate string) string {
	_, known := exemptionReasons[extracted]
	switch {
	case rate != "0":
		return "S"
	case known && extracted != "O", extracted == "Z":
		return extracted
	case b.fieldValue("seller_vat_id") == "" && b.fieldValue("seller_tax_no") == "" && b.sums.tax == 0:
		return "O"
	}
	return "E"
}

// normaliseRate parses a tax rate and returns it in its shortest form, such as 19 or 5.5. It returns false unless
// s is a percentage from 0 to below 100.
func normaliseRate(s string) (string, bool) {
	f, err := strconv.ParseFloat(strings.TrimSuffix(s, "%"), 64)
	if err != nil || f < 0 || f >= 100 {
		return "", false
	}
	return strconv.FormatFloat(f, 'f', -1, 64), true
}

// taxAmount returns the tax on basis at a percentage rate, in cents.
func taxAmount(basis int64, rate string) int64 {
	f, err := strconv.ParseFloat(rate, 64)
	if err != nil {
		return 0
	}
	return int64(math.Round(float64(basis) * f / 100))
}
