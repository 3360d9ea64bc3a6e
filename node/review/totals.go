package review

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/totals"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// withDueFollowingTotal returns r with its amount due marked as derived, if a reviewer has entered net plus tax in place
// of the one printed amount from which both were read. If the pages print the difference between the two totals, the
// old amount may be what remains after a deduction, and stays.
func withDueFollowingTotal(r *doc.Result, entered map[string]string, finder *fields.Finder) *doc.Result {
	gross, due := r.Field(totals.FieldGross), r.Field(totals.FieldDue)
	_, isDueEntered := entered[totals.FieldDue]
	if r.Type != doc.TypeBooked || gross == nil || due == nil || isDueEntered || !validate.IsSamePrint(*gross, *due) {
		return r
	}
	c := totals.Of(r)
	if c.TotalGap == 0 || entered[totals.FieldGross] != c.Format(c.Gross()-c.TotalGap) || due.Source == doc.FromPerson {
		return r
	}
	if printsAmount(finder, c.Format(value.Abs(c.TotalGap))) {
		return r
	}
	out := *r
	out.Fields = slices.Clone(r.Fields)
	due = out.Field(totals.FieldDue)
	accept.Record(due, accept.Inferred)
	due.Method = accept.Derived
	return &out
}

// printsAmount reports whether the pages have a positive amount, with any sign. A whole number in a row without a
// currency, such as a house number, is no amount.
func printsAmount(finder *fields.Finder, amount string) bool {
	hints := finder.Hints()
	for _, row := range finder.Text().Rows {
		for _, n := range slices.Concat(value.Find(doc.Money, row.Text, hints), value.Find(doc.Number, row.Text, hints)) {
			if magnitude, _ := doc.Thousandths(strings.TrimPrefix(n.Value, "-")); formatAmount(magnitude) != amount {
				continue
			}
			if strings.ContainsAny(row.Text[n.Start:n.End], ".,") || len(value.FindCurrencies(row.Text, hints)) > 0 {
				return true
			}
		}
	}
	return false
}

// conflict is an amount of an invoice that does not follow from the others. amounts tells two conflicts of a field apart.
type conflict struct {
	field   string
	amounts [2]string
}

// conflictsOf returns the conflicts in the calculation of r, which has the type t.
func conflictsOf(t doc.Type, r *doc.Result) (out []conflict) {
	if r == nil || t.Name != doc.TypeBooked {
		return nil
	}
	for _, sum := range Sums(t, *r) {
		if sum.Total.Field.Name == totals.FieldDue && sum.Wrong && !sum.Paid && !totals.IsDerived(*r.Field(totals.FieldDue)) {
			out = append(out, conflict{totals.FieldDue, [2]string{sum.Comes, sum.Total.Value}})
		}
	}
	if method := methodWithoutAmount(r); method != "" {
		out = append(out, conflict{totals.FieldDue, [2]string{method}})
	}
	c := totals.Of(r)
	switch listed, hasTable := totals.ListedTax(r); {
	case c.TotalGap != 0 && c.HasDeduction(): // the total may or may not include the deduction
		out = append(out, conflict{totals.FieldGross, [2]string{c.Format(c.TotalGap)}})
	case c.TotalGap != 0 || !c.HasTotal: // accounting exports refuse the invoice
	case c.ContradictsRates() || hasTable && max(listed-c.Tax, c.Tax-listed) > totals.MaxRounding:
		out = append(out, conflict{totals.FieldTax, [2]string{c.Format(c.Net), c.Format(c.Tax)}})
	case untaxedRest(c, r) != "": // the reviewer may have raised the total, but forgotten the tax
		out = append(out, conflict{totals.FieldTax, [2]string{untaxedRest(c, r)}})
	}
	return out
}

// untaxedRest returns the part of the net total that c books at 0 % only because no stated rate covers it, or "". A
// charge of that amount in r, or a reviewer's tax table, explains the part.
func untaxedRest(c totals.Calculation, r *doc.Result) string {
	i := slices.IndexFunc(c.Taxes, func(t totals.Tax) bool { return t.Rate == totals.ZeroRate })
	table, charge := r.Field(totals.FieldTaxes), r.Field(totals.FieldOf(doc.TotalCharge))
	isStated := slices.Contains(c.Rates, totals.ZeroRate) || table != nil && table.Source == doc.FromPerson
	if net := r.Field(totals.FieldNet); i >= 0 && net != nil && net.Source == doc.FromPerson &&
		(c.Taxes[i].Net < 0) != (c.Net < 0) { // the table may date from before the net total was lowered
		isStated = slices.Contains(c.Rates, totals.ZeroRate)
	}
	if i < 0 || c.Tax == 0 || isStated || charge != nil && charge.Value == c.Format(c.Taxes[i].Net) {
		return ""
	}
	return c.Format(c.Taxes[i].Net)
}

// holdForConflicts withdraws the approval of the reviewed revision r if its amounts have a conflict that is not among
// known, and asks about that amount. The next approval finishes the document, even if the conflict remains.
func holdForConflicts(r *doc.Record, t doc.Type, known []conflict) {
	for _, c := range conflictsOf(t, r.Result) {
		if !slices.Contains(known, c) {
			review := *r.Review
			review.Unapproved, r.Review = true, &review
			r.Result.AddHolds(doc.ReviewHold{Code: doc.HoldTotalsConflict, Field: c.field})
		}
	}
}

// askAboutCorrection holds next if the correction of before has caused a conflict. A reviewer who enters the amount
// due has answered the question about that amount.
func askAboutCorrection(before *doc.Result, next *doc.Record, t doc.Type, entered map[string]string) {
	known := conflictsOf(t, before)
	due := next.Result.Field(totals.FieldDue)
	if entered[totals.FieldDue] != "" && due != nil && due.Source == doc.FromPerson {
		isOther := func(c conflict) bool { return c.field != totals.FieldDue }
		known = append(known, slices.DeleteFunc(conflictsOf(t, next.Result), isOther)...)
	}
	if hasMisreadRate(before, next.Result) {
		c := totals.Of(next.Result)
		known = append(known, conflict{totals.FieldTax, [2]string{c.Format(c.Net), c.Format(c.Tax)}})
	}
	holdForConflicts(next, t, known)
}

// hasMisreadRate reports whether the tax rates of the corrected invoice after are no evidence against its amounts: they
// have no row that the reviewer could correct, and they were read with a net total or a tax that did not add up.
func hasMisreadRate(before, after *doc.Result) bool {
	if _, hasTable := totals.ListedTax(after); hasTable {
		return false
	}
	return slices.ContainsFunc(before.Fields, func(f doc.Field) bool {
		return (f.Name == totals.FieldNet || f.Name == totals.FieldTax) && slices.Contains(f.FailedChecks, accept.Sum)
	})
}

// askAboutReprocessing holds next if the values that it keeps from the review of before conflict with the newly
// extracted result, or if a question about before is still open.
func askAboutReprocessing(before doc.Record, extracted *doc.Result, next *doc.Record, t doc.Type) {
	holdForConflicts(next, t, slices.Concat(conflictsOf(t, before.Result), conflictsOf(t, extracted)))
	isOther := func(h doc.ReviewHold) bool { return h.Code != doc.HoldTotalsConflict }
	next.Result.AddHolds(slices.DeleteFunc(before.OpenHolds(), isOther)...)
}
