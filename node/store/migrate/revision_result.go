package migrate

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/extract/core/totals"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// Result upgrades r, which was decoded from a revision or from a cache of any release.
func Result(r *doc.Result) {
	r.WarningDetails = pairWarnings(r.Warnings, r.WarningDetails)
	removeCurrencyNote(r)
	if r.Holds == nil && r.Route != "" { // releases up to 0.10.0
		r.Holds, r.Inferred.Holds = inferHolds(r), true
	}
	if r.Field("gross_adjustment") != nil && r.Field("gross_withholding") == nil {
		r.Inferred.GrossWithholding = inferGrossWithholding(r)
	}
	if r.Payment != nil && r.Payment.MethodBasis == "" { // release 0.14.0
		r.Payment.MethodBasis, r.Inferred.MethodBasis = payment.BasisOf(r, r.Payment.Method), true
	}
}

// Reading upgrades the pages of r, which was decoded from the cache of any node or worker, and returns r.
func Reading(r doc.Reading) doc.Reading {
	for i := range r.Pages {
		p := &r.Pages[i]
		p.WarningDetails = pairWarnings(p.Warnings, p.WarningDetails)
	}
	return r
}

// withoutInferred returns r if nothing in it was inferred, and otherwise a copy without those members. An inference that
// was stored would pass for a record of the extraction, on this node and on one of the previous release.
func withoutInferred(r *doc.Result) *doc.Result {
	if r.Inferred == (doc.Inferred{}) {
		return r
	}
	out := *r
	if r.Inferred.Holds {
		out.Holds = nil
	}
	if r.Inferred.MethodBasis && r.Payment != nil {
		out.Payment = new(*r.Payment)
		out.Payment.MethodBasis = ""
	}
	return &out
}

// removeCurrencyNote removes the warning that nothing is learned from an entered currency, which releases up to 0.14.0
// stored although the currency is learned.
func removeCurrencyNote(r *doc.Result) {
	isNote := func(w doc.Warning) bool {
		return w.Code == doc.WarnValueNotFound && lookup.FieldOrZero(r.Fields, w.Params["field"]).Type == doc.Currency
	}
	if slices.ContainsFunc(r.WarningDetails, isNote) {
		r.SetWarnings(slices.DeleteFunc(slices.Clone(r.WarningDetails), isNote))
	}
}

// inferHolds returns the holds that the route, the flags and the warnings of r imply. Warnings count only if r was
// routed to review, so a finished document stays finished.
func inferHolds(r *doc.Result) (holds []doc.ReviewHold) {
	for _, flag := range r.Flags {
		code := doc.HoldCode(flag.Code)
		holds = append(holds, doc.ReviewHold{Code: code, Quote: flag.Value, Text: code.Sentence()})
	}
	if r.Route != doc.RouteReview {
		return holds
	}
	for _, w := range r.WarningDetails {
		if h, ok := w.Hold(); ok {
			holds = append(holds, h)
		}
	}
	if r.Split != nil && len(r.Split.Documents) == 0 && len(r.Split.Proposed) > 0 &&
		!r.HasWarning(doc.WarnPossibleSplit) && !r.HasWarning(doc.WarnLLMSplit) {
		holds = append(holds, doc.ReviewHold{Code: doc.HoldPossibleSplit, Page: r.Split.Proposed[0].Page, Text: doc.HoldPossibleSplit.Sentence()})
	}
	return holds
}

// inferGrossWithholding returns the withheld tax that the total of an e-invoice deducts. Release 0.9.0 stored
// gross_adjustment without its parts, and did not store the split payment VAT.
func inferGrossWithholding(r *doc.Result) string {
	decimals, facts, sign := totals.Decimals(r), r.Facts(), int64(1)
	if strings.HasPrefix(cmp.Or(facts.Gross, facts.Net), "-") {
		sign = -1
	}
	text := func(name string) string { return strings.TrimSpace(lookup.FieldOrZero(r.Fields, name).Value) }
	amount := func(name string) int64 {
		parse := doc.Cents
		if decimals == value.MaxDecimals {
			parse = doc.Thousandths
		}
		n, _ := parse(text(name))
		return sign * n
	}
	format := func(n int64) string { return value.FormatScaled(sign*n, decimals) }

	withholding, deducted, country := amount(totals.FieldWithholding), -amount("gross_adjustment"), text("seller_country")
	switch {
	case text("included_tax_total") != "": // the total of an NF-e never deducts withholding tax
		return format(0)
	case country == "": // the total of a CFDI always does
		return format(withholding)
	}
	candidates := []int64{withholding}
	if country == "IT" {
		candidates = append(candidates, withholding+amount(totals.FieldTax), amount(totals.FieldTax))
	}
	for _, withheld := range candidates {
		if rest := deducted - withheld; value.Abs(rest) <= 1 || value.Abs(rest+amount("stamp_duty")) <= 1 {
			return format(withheld)
		}
	}
	if deducted >= withholding && -amount("due_adjustment") < withholding { // with a discount or a pension contribution
		return format(withholding)
	}
	return format(0)
}

// IsInheritedAnswer reports whether release 0.12.0 stored r, a model's answer. That release stopped asking after two
// answers, so two of these must still read a layout.
func IsInheritedAnswer(r *doc.Result) bool { return r.Layout == nil }
