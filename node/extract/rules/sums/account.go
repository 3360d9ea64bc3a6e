package sums

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/taxes"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// Utility, telephone and service bills summarise the customer's account: previous balance - payments + new charges =
// amount due. The invoice's total is the new charges. The summary is recognised by its arithmetic: one of the amounts
// that add up to the amount due is already a complete invoice total, and nothing on the page explains the others.

// Account describes an amount to pay that includes more than the charges of the invoice.
type Account struct {
	// Separated means that the charges were told apart from the other amounts, and are the invoice's total.
	Separated bool
	// Certain means that a label names the previous balance, or it is paid in full, and that the page itemises the charges.
	Certain bool
	// First is the first of the amounts that are not charges of the invoice.
	First page.Candidate

	due                    entry
	charges, balance, paid block
	itemised               []block // runs of amounts that add up to the charges
}

// Total returns the new charges in hundredths.
func (a *Account) Total() int64 { return a.due.Minor() - a.balance.sum() - a.paid.sum() }

// Explains reports whether c is a term of the account's summary, or itemises the new charges. a may be nil.
func (a *Account) Explains(c page.Candidate) bool {
	return a != nil && a.Separated && slices.Concat(block{a.due}, a.charges, a.balance, a.paid, slices.Concat(a.itemised...)).contains(c)
}

// PossibleArrears returns the amounts that total, in hundredths, includes and that may be either fees or arrears. A balance
// and its payments count as one amount. a may be nil.
func (a *Account) PossibleArrears(total int64) []page.Candidate {
	if a == nil || a.balance.sum() <= 0 || total != a.Total()+a.balance.sum() && total != a.due.Minor() {
		return nil
	}
	if slices.ContainsFunc(a.balance, func(e entry) bool { return e.Minor() < 0 }) {
		rest := a.First
		rest.Value = value.FromMinor(a.balance.sum())
		return []page.Candidate{rest}
	}
	return a.balance.candidates()
}

// balanceLabel matches the label of a previous balance, which may follow a date and one other word.
var balanceLabel = locale.NewPattern(`(?i)^\PL*(?:\pL+\PL+)?{previous balances}`)

// findAccount returns the summary of the account, or nil if the invoice bills only its own charges.
func (r *Reader) findAccount() (found *Account) {
	if !r.isInvoice() || r.checks.Due < 0 {
		return nil
	}
	dues := r.possibleDues()
	consider := func(a *Account) {
		if a != nil && (found == nil || a.Certain && !found.Certain || a.Separated && !found.Separated) {
			found = a
		}
	}
	for _, b := range r.findBlocks() {
		tried := 0
		for k, e := range b {
			if tried < maxTotalsTried && slices.ContainsFunc(dues, func(d entry) bool { return d.Value == e.Value }) {
				tried++
				consider(r.accountOf(b[:k].addends(e.Minor()), e))
			}
		}
		for _, due := range dues { // many bills print the amount due above the summary
			if len(b) > 1 && len(b) <= maxTerms && !b.contains(due.Candidate) && len(r.findBlocks()) <= maxDetails {
				consider(r.accountOf(b.addends(due.Minor()), due))
			}
		}
	}
	if found == nil {
		return r.findDistantBalance(dues)
	}
	return found
}

// possibleDues returns the amounts that may be taken for the total or the amount due, each value once.
func (r *Reader) possibleDues() (out []entry) {
	likely := slices.DeleteFunc(slices.Concat(r.due.topCandidates(), r.total.topCandidates()), func(c page.Scored) bool {
		return r.isDebtItem(c) || c.Score < page.MinScore && c.Relation == page.NoLabel && c.Value != r.total.best().Value
	})
	for _, c := range slices.Concat(r.LabelledDue(), likely) {
		if len(out) < maxTotalsTried && !slices.ContainsFunc(out, func(e entry) bool { return e.Value == c.Value }) {
			out = append(out, entry{Candidate: c.Candidate})
		}
	}
	return out
}

// accountOf returns the account whose summary consists of terms, which add up to due, or nil if all the terms belong
// to the invoice.
func (r *Reader) accountOf(terms block, due entry) *Account {
	if k := slices.IndexFunc(terms, r.isPreviousBalance); k >= 0 {
		return r.labelledAccount(terms, k, due)
	}
	if len(terms) == 0 || due.Minor() <= 0 {
		return nil
	}
	for k, total := range slices.Backward(terms) {
		if total.Minor() > 0 && !r.isPriced(total) && r.isInvoiceTotal(total, terms) {
			return r.unlabelledAccount(terms, k, due)
		}
	}
	return nil
}

// labelledAccount returns the account whose summary consists of terms, of which terms[first] is labelled as a
// previous balance. The deductions that follow are payments for the earlier invoices.
func (r *Reader) labelledAccount(terms block, first int, due entry) *Account {
	a := &Account{Separated: true, First: terms[first].Candidate, due: due}
	for k, e := range terms {
		payment := e.Minor() < 0 && !taxes.IsAdjustment(e.label) && !r.isPriced(e) && !MentionsAdvance(e.label)
		switch {
		case r.isPreviousBalance(e), payment && k > first:
			a.balance = append(a.balance, e)
		case e.Minor() < 0 && len(a.charges) > 0 && isPayment(e.label):
			a.paid = append(a.paid, e)
		default:
			a.charges = append(a.charges, e)
		}
	}
	if len(a.charges) == 0 {
		return nil
	}
	a.itemised = r.findItemisations(a.Total(), terms)
	a.Certain = len(a.charges) == 1 && r.isInvoiceTotal(a.charges[0], terms) && (a.balance.sum() == 0 || !r.isTaxed(due.Minor()))
	return a
}

// unlabelledAccount returns the account whose summary consists of terms, of which terms[total] is a complete invoice
// total, or nil if the page explains the other terms. An unexplained amount above the total is a previous balance.
// Below the total it may also be a fee, unless the total includes the tax or is labelled as the invoice's total.
func (r *Reader) unlabelledAccount(terms block, total int, due entry) *Account {
	a, n := &Account{Separated: true, due: due}, terms[total]
	for k, e := range terms {
		switch {
		case e.unsigned && k > total && !locale.Has("payments", e.label) && !taxes.IsAdjustment(e.label):
			return nil // a total that is printed several times cancels itself out
		case k == total || r.isCharge(e, k > total) || e.label == n.label || e.Value != n.Value && e.Minor() > 0 && r.isInvoiceTotal(e, terms):
			a.charges = append(a.charges, e)
		case e.Minor() < 0 && k > total && len(a.balance) == 0:
			a.paid = append(a.paid, e)
		default:
			a.balance = append(a.balance, e)
		}
	}
	if len(a.balance) == 0 || slices.ContainsFunc(a.balance, r.isInTable) ||
		a.balance.sum() != 0 && (r.isTaxed(due.Minor()) || r.isSumOfLineItems(due.Minor())) {
		return nil
	}
	a.First, a.itemised = a.balance[0].Candidate, r.findItemisations(a.Total(), terms)
	above := terms[:total].contains(a.First)
	a.Separated = len(a.charges) == 1 && (above || r.isTaxed(n.Minor()) || r.hasTotalLabel(n))
	a.Certain = a.Separated && a.balance.sum() == 0
	if a.balance.sum() == 0 && (!a.Separated || !terms[:total].contains(a.balance[len(a.balance)-1].Candidate)) {
		return nil
	}
	return a
}

// findDistantBalance returns the account of an invoice that prints a labelled previous balance apart from its
// totals, if that balance and a complete invoice total add up to one of dues.
func (r *Reader) findDistantBalance(dues []entry) *Account {
	for _, b := range r.findBlocks() {
		first := slices.IndexFunc(b, r.isPreviousBalance)
		if first < 0 {
			continue
		}
		balance := block{b[first]}
		for _, e := range b[first+1 : min(len(b), first+maxTerms)] {
			if e.Minor() > 0 && !locale.Has("payments", e.label) {
				break
			} else if e.Minor() > 0 {
				e = e.negated()
			}
			balance = append(balance, e)
		}
		for _, due := range dues {
			a := &Account{Separated: true, First: b[first].Candidate, due: due, balance: balance}
			a.itemised = r.findItemisations(a.Total(), balance)
			if a.Total() > 0 && a.First.Minor() != 0 && !balance.contains(due.Candidate) && due.Value != a.First.Value &&
				(len(a.itemised) > 0 || r.isTaxed(a.Total())) && (balance.sum() == 0 || !r.isTaxed(due.Minor())) {
				a.Certain = balance.sum() == 0
				return a
			}
		}
	}
	return nil
}

// isPreviousBalance reports whether e is labelled as a previous balance, and is not carried over from another page.
func (r *Reader) isPreviousBalance(e entry) bool {
	if e.unsigned || !balanceLabel.MatchString(e.label) {
		return false
	}
	if !locale.Has("carried over", e.label) {
		return true
	}
	earlier := slices.DeleteFunc(r.itemAmounts(), func(c page.Candidate) bool { return c.Row >= e.Row })
	return (len(r.page.Layout.Pages) == 1 || taxes.Sum(earlier) != e.Minor()) &&
		!slices.ContainsFunc(r.page.Places(doc.Money, e.Value), func(c page.Candidate) bool {
			return c.Page != e.Page && locale.Has("carried over", r.rowText(c))
		})
}

// isDebtItem reports whether c is a previous balance that is billed as a line item: its row has no other label, and
// prints it as both the price and the amount. That label resembles the label of the amount due.
func (r *Reader) isDebtItem(c page.Scored) bool {
	const minLabelLetters = 4 // more than a unit or a currency
	isOther := func(o page.Candidate) bool { return o.Value != c.Value }
	amounts := slices.DeleteFunc(slices.Clone(r.page.CandidatesOnRow(c.Row, doc.Money)), isOther)
	if len(amounts) < 2 || !balanceLabel.MatchString(r.rowText(c.Candidate)) {
		return false
	}
	between := strings.TrimPrefix(r.textBefore(amounts[len(amounts)-1]), r.textBefore(amounts[0]))
	return !value.HasLetters(between, minLabelLetters)
}

// isInvoiceTotal reports whether e, one of terms, is complete as the total of an invoice: it is a net amount with its
// tax, other amounts than terms add up to it, or it has the label of a total.
func (r *Reader) isInvoiceTotal(e entry, terms block) bool {
	return r.isTaxed(e.Minor()) || len(r.findItemisations(e.Minor(), terms)) > 0 || r.hasTotalLabel(e)
}

// isTaxed reports whether a printed net amount and its tax add up to amount, in hundredths.
func (r *Reader) isTaxed(amount int64) bool {
	_, ok := r.taxes.BreakDown(amount)
	return ok || r.net.hasValue() && r.tax.hasValue() && r.tax.minor() > 0 && r.net.minor()+r.tax.minor() == amount &&
		r.taxes.HasKeywordFor(r.tax.best().Candidate)
}

// isSumOfLineItems reports whether the regular rows of the line item table add up to amount, in hundredths.
func (r *Reader) isSumOfLineItems(amount int64) bool {
	return taxes.Sum(slices.DeleteFunc(r.itemAmounts(), func(c page.Candidate) bool { return !r.IsLineItem(c) })) == amount
}

// hasTotalLabel reports whether e follows a label of the invoice's total.
func (r *Reader) hasTotalLabel(e entry) bool {
	return slices.ContainsFunc(r.labelled(r.checks.Gross), func(c page.Scored) bool {
		return samePosition(c.Candidate, e.Candidate) && c.Label == 1 && c.Edge && locale.HasPrefix("sums", e.label)
	})
}

// findItemisations returns the line items and the runs of amounts that add up to amount, in hundredths. Amounts on the
// rows of except are left out.
func (r *Reader) findItemisations(amount int64, except block) (out []block) {
	excepted := func(e entry) bool { return slices.ContainsFunc(except, func(o entry) bool { return o.Row == e.Row }) }
	var items block
	for _, c := range r.itemAmounts() {
		items = append(items, entry{Candidate: c})
	}
	if items = slices.DeleteFunc(items, excepted); len(items) > 0 && items.sum() == amount {
		out = append(out, items)
	}
	for _, b := range r.findBlocks() {
		for k := range b {
			run := b[:k+1].tailWithSum(amount)
			if run == nil || len(out) == maxTerms || slices.ContainsFunc(run, func(e entry) bool {
				last, _ := r.lastAmountOnRow(e.Row)
				return excepted(e) || e.Minor() == amount || !samePosition(last, e.Candidate)
			}) {
				continue
			}
			out = append(out, slices.Concat(b[:k+1-len(run)].tailWithSum(run[0].Minor()), run))
		}
	}
	return out
}

// isCharge reports whether the label or the position of e explains it as part of an invoice: a tax, discount,
// surcharge, freight, rounding or line item. belowTotal means that e follows a subtotal.
func (r *Reader) isCharge(e entry, belowTotal bool) bool {
	return value.Abs(e.Minor()) < leastPaid || taxes.HasKeyword(e.label) || taxes.IsAdjustment(e.label) || taxes.IsFreight(e.label) ||
		taxes.IsServiceCharge(e.label) || isNamedFee(e.label) || r.isPriced(e) || len(r.page.CandidatesOnRow(e.Row, doc.Percent)) > 0 ||
		belowTotal && (r.itemAt(e.Candidate) != nil || r.tax.hasValue() && r.tax.best().Relation == page.RightOf && r.tax.best().Value == e.Value)
}

// isInTable reports whether e shares its label with other amounts on its row, as a cell of a tax table does.
func (r *Reader) isInTable(e entry) bool {
	return slices.ContainsFunc(r.entriesOn(r.page.Layout.Rows[e.Row]), func(o entry) bool { return o.At != e.At && o.label == e.label })
}

// isPriced reports whether e is the amount of a line item with a quantity or a unit price.
func (r *Reader) isPriced(e entry) bool { return hasPrice(r.itemAt(e.Candidate)) }

func hasPrice(item []doc.Field) bool {
	return validate.HasField(item, "quantity") || validate.HasField(item, "unit_price")
}

// itemAt returns the row of a line item table that has a figure on the text row of c, or nil. It ignores lists that
// were recognised only by their sum, as an account summary would be.
func (r *Reader) itemAt(c page.Candidate) []doc.Field {
	for _, row := range r.itemsOn(r.page.PageNumber(c.Page)) {
		if box := validate.Cell(row, "line_total").Box; box[1] < c.Box[3]-c.Box.H()/2 && box[3] > c.Box[1]+c.Box.H()/2 {
			return row
		}
	}
	return nil
}

// itemsOn returns the rows that itemAt searches on the page with the given number.
func (r *Reader) itemsOn(number int) [][]doc.Field {
	if r.pageItems == nil {
		byPage := map[int][][]doc.Field{}
		for _, row := range r.items.Entries() {
			if cell := validate.Cell(row, "line_total"); cell != nil && cell.Box != nil && cell.Method != "sum" {
				byPage[cell.Page] = append(byPage[cell.Page], row)
			}
		}
		r.pageItems = byPage
	}
	return r.pageItems[number]
}

// IsLineItem reports whether c stands in a row of the line item table that is like the others: it has a quantity or
// a unit price, unless no row has.
func (r *Reader) IsLineItem(c page.Candidate) bool {
	item := r.itemAt(c)
	return hasPrice(item) || item != nil && !slices.ContainsFunc(r.items.Entries(), hasPrice)
}

// IsPricedItem reports whether c stands in a row of the line item table that has a quantity or a unit price.
func (r *Reader) IsPricedItem(c page.Candidate) bool { return hasPrice(r.itemAt(c)) }

// applyNewCharges makes the new charges of the account the invoice's total, and withdraws the other amounts of the
// summary from all fields.
func (r *Reader) applyNewCharges() {
	a := r.Account
	if a == nil || !a.Separated {
		return
	}
	total := a.Total()
	for _, f := range []*amountField{r.net, r.tax, r.gross, r.paid, r.base, r.taken, r.added} {
		previous := f.best().Value
		f.removeCandidates(func(c page.Scored) bool {
			return a.balance.contains(c.Candidate) || c.Value == a.due.Value && c.Minor() != total ||
				(f == r.taken || f == r.added) && (c.Minor() == total || c.Minor() == 0)
		})
		f.proven = f.proven && f.best().Value == previous
	}
	switch c := r.page.LastAmount(total); {
	case len(a.charges) == 1:
		r.setExactly(r.gross, a.charges[0].Candidate)
	case c != nil:
		r.setExactly(r.gross, *c)
	case len(a.charges) > 0:
		r.setExactly(r.gross, a.charges.candidates()...)
	case len(a.itemised) > 0 && a.itemised[0].sum() == total:
		r.setExactly(r.gross, a.itemised[0].candidates()...)
	default:
		r.setExactly(r.gross, slices.Concat(block{a.due}, a.balance.negated()).candidates()...)
	}
}

// applyAccount sets the previous balance, the prepaid amount and the amount due from the account's summary.
func (r *Reader) applyAccount() {
	a := r.Account
	r.applyNewCharges()
	r.setExactly(r.due, a.due.Candidate)
	r.due.proven = r.checks.Balance >= 0 || a.balance.sum() == 0 // without the field, the type's equation does not hold
	r.paid.list, r.balance.list = nil, nil
	if len(a.paid) > 0 {
		r.setExactly(r.paid, a.paid.negated().candidates()...)
	}
	if a.balance.sum() != 0 {
		r.setExactly(r.balance, a.balance.candidates()...)
	}
}

// negated returns a copy of b with the opposite signs.
func (b block) negated() (out block) {
	for _, e := range b {
		out = append(out, e.negated())
	}
	return out
}

// summaryRows adds the rows of the account's summary that are no line items to rows, which may be nil.
func (a *Account) summaryRows(rows map[int]bool) map[int]bool {
	if a == nil || !a.Separated {
		return rows
	}
	if rows == nil {
		rows = map[int]bool{}
	}
	for _, e := range slices.Concat(a.balance, a.paid) {
		rows[e.Row] = true
	}
	if len(a.charges) == 1 && len(a.itemised) > 0 {
		rows[a.charges[0].Row] = true
	}
	return rows
}
