package fields

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/learned/template"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/sums"
	"github.com/recto-edge/recto/node/extract/rules/taxes"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// totalEvidence records the evidence for and against an amount being the document's total. A single cross-check
// can pass by chance, so two are required. The last three fields are evidence against the amount.
type totalEvidence struct {
	labelled    bool // it is printed beside its label
	taxed       bool // net amount and tax add up to it
	added       bool // the amounts above it add up to it
	tendered    bool // it equals the amount tendered less the change
	repeated    bool // it is repeated at a payment method or another total's label
	largest     bool // it is the largest amount except for the amount tendered, and the amounts above could not add up to it
	rival       bool // another amount has an equally strong label
	totalAbove  bool // an invoice total is printed above it: it may include an earlier balance
	largerBelow bool // a larger invoice total is printed below it: it may be a subtotal
}

// count returns the number of cross-checks that support the total.
func (p totalEvidence) count() int {
	return len(slices.DeleteFunc([]bool{p.labelled, p.taxed, p.added, p.tendered, p.repeated, p.largest}, func(passed bool) bool { return !passed }))
}

// minTotalChecks is the number of cross-checks that a total must pass.
const minTotalChecks = 2

// totalConfirmed reports whether the extracted total f passes at least minTotalChecks cross-checks, such as net
// plus tax adding up to it, and nothing on the page contradicts it.
func (r *reader) totalConfirmed(f doc.Field) bool {
	if a := r.sums.Account; a != nil && a.Certain {
		return minorUnits(f) == a.Total() && !r.belongsToOtherInvoice(f)
	}
	if r.isCalculated(f) {
		return !r.belongsToOtherInvoice(f)
	}
	p := r.crossCheckTotal(f)
	return p.count() >= minTotalChecks && r.isTotalUnopposed(f, p)
}

// areAmountsUnopposed reports whether the invoice with the final fields fs has unconfirmed amounts, and nothing suggests
// another total, another tax or a payment. reading is nil if no template was used.
func (r *reader) areAmountsUnopposed(fs []doc.Field, reading *template.Reading) bool {
	if r.page.Type.Name != doc.TypeBooked || r.numbersOnly || r.sums.Payment != sums.Unpaid || r.sums.Account != nil ||
		len(r.changes) > 0 || reading != nil && (reading.UnusualDue != "" || len(reading.Doubts) > 0) {
		return false
	}
	r.found = fs
	_, tax, total := r.netTaxGross()
	if total.Box == nil || !slices.ContainsFunc(fs, func(f doc.Field) bool { return f.Type == doc.Money && !isConfirmed(f) }) {
		return false
	}
	isTaxClear := r.isTaxFree() || r.printsNoTax() || minorUnits(tax) != 0 && r.isTotalTax(tax) && !r.isServiceCharge(tax)
	return isTaxClear && r.isTotalUnopposed(total, r.crossCheckTotal(total)) && !r.hasZeroBalance(total) && !r.hasOtherDue(total)
}

// isTotalUnopposed reports whether nothing on the page contradicts the total f, which has the evidence p.
func (r *reader) isTotalUnopposed(f doc.Field, p totalEvidence) bool {
	cashBack := slices.ContainsFunc(r.amountsAbove(f), func(c page.Candidate) bool { // cash back makes the total exceed the purchase
		return c.Minor() > 0 && locale.Has("cash back", r.text(c))
	})
	if r.checks.Due >= 0 && minorUnits(r.extractedField(r.checks.Paid)) != 0 && r.extractedField(r.checks.Due).Name == "" {
		return false // without review, the prepaid part would be paid again
	}
	source, isPrinted := r.sourceAmount(f)
	if r.isInvoice() && isPrinted && locale.Has("billed to date", r.text(source)) {
		return false
	}
	mayBeReduced := len(r.sums.PossibleReductions(minorUnits(f), minorUnits(r.extractedField(r.checks.Due)))) > 0
	return !mayBeReduced && !p.rival && !cashBack && !r.sums.ContradictsTotal(minorUnits(f)) &&
		!r.belongsToOtherInvoice(f) && (p.taxed || !p.totalAbove && !p.largerBelow && !r.isTaxBase(f))
}

// isCalculated reports whether f is a term or a result of the block of totals, and that block adds up exactly.
func (r *reader) isCalculated(f doc.Field) bool {
	return r.sums.Confirms(r.fieldIndex(f.Name), minorUnits(f))
}

// crossCheckTotal collects the evidence on the page for and against f being the document's total: its label, sums
// that add up to it, repetitions and competing amounts.
func (r *reader) crossCheckTotal(f doc.Field) (evidence totalEvidence) {
	i := r.fieldIndex(f.Name)
	n, ok := value.Minor(f.Value)
	if i < 0 || !ok || f.Box == nil {
		return evidence
	}
	own, _ := r.labelledAmount(i, f)
	if evidence.labelled = own.Value != "" && own.Between == 0; !evidence.labelled {
		own = page.Scored{}
	}
	decimals, invoice, totals := r.amountDecimals(f), r.isInvoice(), r.page.Totals()
	source, _ := r.sourceAmount(f)
	amount := func(c page.Candidate) bool { // on an invoice whose total has a currency, other whole numbers are postcodes and references
		return c.Decimals == 2 || invoice && c.Currency != "" && c.Currency == f.Currency || c.Decimals == decimals && (!invoice || source.Currency == "")
	}
	larger := func(c page.Candidate) bool {
		return amount(c) && c.Minor() > n && r.page.Tender[c.Minor()] != -1 && !(invoice && r.page.IsRounding(n, c.Minor()))
	}
	for _, c := range r.choices.Candidates(i) {
		endsColumn := c.Relation == page.RightOf && c.Label >= exactLabelMatch && c.Between == 0 && c.Strength >= own.Strength && r.isBelow(c.Candidate, f)
		evidence.rival = evidence.rival || own.Relation == page.Below && endsColumn && c.Minor() > n+page.MaxTwin // f is a line item
		if value.Abs(c.Minor()-n) > page.MaxTwin && c.Relation != page.NoLabel && c.Label >= exactLabelMatch && c.Between == 0 && amount(c.Candidate) {
			evidence.totalAbove = evidence.totalAbove || invoice && c.Minor() < n && c.Relation == page.RightOf && c.Page == r.pageIndex(f.Page) && c.Box[3] <= f.Box[1]
			evidence.rival = evidence.rival || evidence.labelled && r.isSecondReceiptTotal(own, c) || c.Strength >= own.Strength && larger(c.Candidate)
		}
	}
	evidence.largerBelow = invoice && slices.ContainsFunc(totals, func(c page.Candidate) bool { return larger(c) && c.Minor() > n+page.MaxTwin && r.isBelow(c, f) })
	evidence.taxed = r.inValidTaxSum(f.Name)
	due, atDueLabel := r.labelledAmount(r.checks.Due, f)
	atDueLabel = atDueLabel && due.Between == 0 || slices.ContainsFunc(r.sums.LabelledDue(), func(c page.Scored) bool { return c.Box == *f.Box })
	if atDueLabel && (evidence.taxed || r.isTaxFree() || r.printsNoTax()) {
		evidence.labelled = true // without a prepayment, many invoices only print "To pay"
	}
	_, samePosition := r.labelledAmount(i, f)
	evidence.added = (evidence.labelled || samePosition) && r.columnAddsUp(f)
	evidence.tendered = r.page.Tender[n] == 1
	unexplained := (r.extractedField(r.checks.Net).Name != "" || r.extractedField(r.checks.Tax).Name != "") && !r.isTaxFree() // net or tax must account for the total
	above := r.amountsAbove(f)
	singleItem := len(above) < 2 || invoice && above[0].Value == f.Value
	evidence.largest = (evidence.taxed || !unexplained && (evidence.tendered || singleItem)) && !r.anyAmount(larger)
	evidence.repeated = r.anyAmount(func(c page.Candidate) bool {
		return c.Value == f.Value && (c.Page > r.pageIndex(f.Page) || c.Box[1] > f.Box[3]) && locale.HasPrefix("payment methods", r.text(c))
	}) || slices.ContainsFunc(totals, func(c page.Candidate) bool {
		return c.Value == f.Value && (c.Page != r.pageIndex(f.Page) || c.Box[1] > f.Box[3] || c.Box[3] < f.Box[1])
	})
	return evidence
}

// labelledAmount looks for the amount of f printed next to a label of a given field, such as "Total: 12.50". field
// is an index into the document type's fields. match is the occurrence found, or the zero value. samePosition
// reports whether f was extracted from that very occurrence.
func (r *reader) labelledAmount(field int, f doc.Field) (match page.Scored, samePosition bool) {
	if field < 0 || f.Box == nil {
		return match, false
	}
	for _, c := range r.choices.Candidates(field) {
		if c.Value == f.Value && c.Relation != page.NoLabel && c.Label >= nearLabelMatch {
			return c, c.Box == *f.Box
		}
	}
	return match, false
}

// anyAmount reports whether match returns true for any amount found in the document.
func (r *reader) anyAmount(match func(page.Candidate) bool) bool {
	return slices.ContainsFunc(r.page.Candidates, func(c page.Candidate) bool { return c.Type == doc.Money && match(c) })
}

// isBelow reports whether c is below f on the same page.
func (r *reader) isBelow(c page.Candidate, f doc.Field) bool {
	return f.Box != nil && c.Page == r.pageIndex(f.Page) && c.Box[1] >= f.Box[3]
}

// sourceAmount returns the amount on the page that the extracted field f was read from, or false if there is none
// at its position.
func (r *reader) sourceAmount(f doc.Field) (page.Candidate, bool) {
	for _, c := range r.page.Candidates {
		if f.Box != nil && c.Type == doc.Money && c.Page == r.pageIndex(f.Page) && c.Box == *f.Box {
			return c, true
		}
	}
	return page.Candidate{}, false
}

// amountDecimals returns how many decimal places the document's amounts have, judging by the extracted amount f.
// It returns 0 if f is printed without decimals, as Hungarian forints are, and 2 otherwise.
func (r *reader) amountDecimals(f doc.Field) int {
	if c, ok := r.sourceAmount(f); ok && c.Decimals == 0 {
		return 0
	}
	return 2
}

// minReceiptGap is the minimum horizontal distance, in text heights, between the totals of two receipts side by
// side on one sheet.
const minReceiptGap = 8

// isSecondReceiptTotal detects two receipts scanned on one sheet. total is the first receipt's total. The function
// reports whether the amount other looks like the total of a second receipt. That is the case if it has the same
// label as total or stands in a different column.
func (r *reader) isSecondReceiptTotal(total, other page.Scored) bool {
	rw := r.page.Layout.Rows[other.Row]
	last := other.At.To == len(rw.Tokens) || value.HasLetters(rw.Tokens[other.At.To].Text, 2) // totals per tax rate have more amounts on their row
	if !last || other.Relation != page.RightOf || total.Relation != page.RightOf || other.Minor() <= page.MaxTwin {
		return false
	}
	aside := value.Abs(other.Box[2]-total.Box[2]) > minReceiptGap*r.page.Layout.Heights[other.Page]
	return other.Strength == total.Strength && other.LabelLen == total.LabelLen && r.page.AmountsOn(rw) == 1 || aside && !r.isInvoice() && other.Strength >= specificLabelStrength
}

// maxAddends limits how many amounts above a total are summed, because long columns match by chance.
const maxAddends = 25

// columnAddsUp reports whether the amounts directly above the total f, in its column, add up to f. They may be
// line items, or a net amount with tax, tips and fees.
func (r *reader) columnAddsUp(f doc.Field) bool {
	above, sum := r.amountsAbove(f), int64(0)
	for k, c := range above[:min(len(above), maxAddends)] {
		if sum += c.Minor(); sum == minorUnits(f) {
			return k > 0 && sum > 0
		}
	}
	return false
}

// amountsAbove returns the amounts above f that are right-aligned with f, nearest first.
func (r *reader) amountsAbove(f doc.Field) []page.Candidate {
	pageIndex := r.pageIndex(f.Page)
	if f.Box == nil || pageIndex < 0 || pageIndex >= len(r.page.Layout.Heights) {
		return nil
	}
	slack, decimals, end := r.page.Layout.Heights[pageIndex], r.amountDecimals(f), f.Box[2]
	cell := func(c page.Candidate) int { // right edge including the currency: "12.00 EUR"
		return r.page.Layout.Rows[c.Row].BoxOf(r.cellOf(c))[2]
	}
	if c, ok := r.sourceAmount(f); ok {
		end = cell(c)
	}
	out := slices.DeleteFunc(slices.Clone(r.page.Candidates), func(c page.Candidate) bool {
		return c.Type != doc.Money || c.Decimals != decimals || c.Page != pageIndex || c.Box[3] > f.Box[1]+slack/2 ||
			min(value.Abs(c.Box[2]-f.Box[2]), value.Abs(cell(c)-end)) > slack
	})
	slices.SortFunc(out, func(a, b page.Candidate) int { return cmp.Compare(b.Box[1], a.Box[1]) })
	return out
}

// sumMismatchExplained reports whether the page explains why an arithmetic check, such as net plus tax equals
// total, failed for f. Valid explanations are a rounding line, tips or fees between the net amount and the total,
// and a withheld amount.
func (r *reader) sumMismatchExplained(f doc.Field) bool {
	net, tax, gross := r.netTaxGross()
	if r.isCalculated(f) || slices.Contains([]string{net.Name, tax.Name, gross.Name}, f.Name) && r.differsByRounding() {
		return true
	}
	if r.dueIsRounded() && slices.Contains([]int{r.checks.Total, r.checks.Paid, r.checks.Due}, r.fieldIndex(f.Name)) &&
		(f.Name != gross.Name || net.Name == "" || tax.Name == "") {
		return true
	}
	if r.specOf(f).Role() != doc.RoleTotal {
		return false
	}
	if r.isInvoice() && f.Value == net.Value && minorUnits(tax) > 0 && !r.isIncludedTax(tax, f) {
		return false // the line items add up to the net total, and the gross total was not read
	}
	_, labelled := r.labelledAmount(r.fieldIndex(f.Name), f) // require a label: amounts also add up by chance
	return f.Confidence >= minAddedTotalConfidence && labelled && r.columnAddsUp(f)
}

// amountConfirmed reports whether arithmetic confirms the extracted amount f, which is not the total. Either f is
// consistent with a confirmed total, or it takes part in another equation of the document type that holds.
func (r *reader) amountConfirmed(f doc.Field) bool {
	net, tax, gross := r.netTaxGross()
	if r.isCalculated(f) && isConfirmed(gross) {
		return true
	}
	if f.Name == net.Name || f.Name == tax.Name {
		isAllZero := minorUnits(gross) == 0 && minorUnits(net) == 0 && minorUnits(tax) == 0
		return isConfirmed(gross) && (r.inValidTaxSum(f.Name) || r.isTaxFree() || isAllZero || f.Name == tax.Name && r.isIncludedTax(tax, gross))
	}
	i := r.fieldIndex(f.Name)
	if i == r.checks.Balance {
		return r.sums.Account != nil && isConfirmed(r.extractedField(r.checks.Total))
	}
	return slices.ContainsFunc(r.checks.All, func(terms []validate.Term) bool {
		if validate.IsTotalPaidDue(terms) && terms[2].Field == i {
			return r.amountDueConfirmed(r.extractedField(terms[0].Field), r.extractedField(terms[1].Field), f)
		}
		return slices.ContainsFunc(terms, func(x validate.Term) bool { return x.Field == i }) && r.sumConfirms(i, terms)
	})
}

// sumConfirms reports whether an equation between amounts, such as net + tax = total, confirms one of its amounts.
// terms describes the equation, and field is the index of the field to confirm.
//
// The equation must hold and involve at least three amounts that are not negligible. It must not be circular,
// unless the calculated amounts, or all the other amounts, are already confirmed. A discount or charge counts only if its
// line is labelled as one, because subtotals add up too.
func (r *reader) sumConfirms(field int, terms []validate.Term) bool {
	sum, amounts, othersConfirmed, parts := int64(0), []doc.Field(nil), true, 0
	for _, x := range terms {
		f := r.extractedField(x.Field)
		if f.Name == "" && x.Optional {
			continue
		}
		n, ok := value.Minor(f.Value)
		c, found := r.sourceAmount(f)
		if !ok || len(f.FailedChecks) > 0 || x.Optional && found && !isAdjustmentRow(r.text(c)) {
			return false
		}
		sum, othersConfirmed = sum+x.Sign*n, othersConfirmed && (x.Field == field || isConfirmed(f))
		if value.Abs(n) > page.MaxTwin {
			parts++
		}
		amounts = append(amounts, f)
	}
	isCircular := slices.ContainsFunc(validate.DependentTerms(amounts...), func(f doc.Field) bool { return !isConfirmed(f) })
	return sum == 0 && parts > 2 && (!isCircular || othersConfirmed)
}

func isAdjustmentRow(text string) bool {
	return taxes.IsAdjustment(text) || taxes.IsFreight(text) || taxes.IsNamedDiscount(text)
}

// isServiceCharge reports whether the extracted amount f is really a service charge. This is the case if it is
// printed beside a word for "service" instead of a label of its own field. A service charge is easily mistaken for
// a tax, because both add to the total.
func (r *reader) isServiceCharge(f doc.Field) bool {
	i := r.fieldIndex(f.Name)
	at, ok := r.sourceAmount(f)
	return i >= 0 && ok && locale.Has("service", r.text(at)) &&
		!slices.ContainsFunc(r.choices.Candidates(i), func(c page.Scored) bool { return c.Value == f.Value && c.Relation != page.NoLabel })
}
