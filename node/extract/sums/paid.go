package sums

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
)

// Payment is how plainly an invoice says that it was paid, where no sum does.
type Payment int

const (
	// Unpaid is an invoice on which nothing speaks of a payment.
	Unpaid Payment = iota
	// Hinted is one on which something may: it is not proven that all of the total is due.
	Hinted
	// Inferred is one whose amount due follows from a sentence, or from amounts without known captions: a person confirms it.
	Inferred
	// Stamped is one that says "paid" and nothing else: nothing is due.
	Stamped
)

var (
	// payingWay is a way to pay, such as a kind of card.
	payingWay = locale.NewPattern(`(?i)(?:^|[^\pL])(?:{payment methods})(?:$|[^\pL])`)
	// paidStamp is all that a stamp says, or a short line: "PAID", "Fattura pagata". Its first group is the words before.
	paidStamp = locale.NewPattern(`(?i)^\W*((?:\pL+\W+){0,2}?){paid stamps}\W*$`)
	// wayAlone is a cell that names a way to pay and nothing else, but for its caption and the number of a card.
	wayAlone = locale.NewPattern(`(?i)^(?:[^:]*:)?\W*(?:{payment methods})[\W\dx]*$`)
)

// paidLater says whether a text names a way by which money moves after the invoice was written.
func paidLater(text string) bool {
	return locale.Has("transfers", text) || locale.Has("accounts debited", text)
}

// derivePaid notes what an invoice says of its payment. Where it was paid, as those of web shops are, and no amount but the total
// says how much is due, it answers that nothing is.
func (r *Reader) derivePaid() {
	if len(r.total.list) == 0 || r.Payment != Unpaid {
		return
	}
	all, issued, payable := r.total.best(), r.hinted("first"), r.hinted("payable")
	asks := issued.answered() && payable.answered() && payable.best().Value > issued.best().Value
	var says *layout.Row
	for _, rw := range r.page.Layout.Rows {
		if p := r.paymentOn(rw, all.Candidate, asks); p > r.Payment {
			r.Payment, says = p, rw
		}
	}
	if !r.total.sure() || r.due.answered() && !together(r.due.best().Candidate, all.Candidate) || r.paid.answered() && r.paid.best().Value != all.Value && r.Payment == Stamped {
		r.Payment = min(r.Payment, Hinted)
	}
	if r.Payment >= Inferred {
		all.Method = page.Derived
		r.paid.list = []page.Scored{all}
		r.due.push(r.nothing(says, 0, len(says.Text)))
	}
}

// paymentOn gives what a row says of the payment of a total. Whatever its words are, a single card or the like that is named under the
// total, or by itself, may have paid it, unless the invoice asks for its money by a later day.
func (r *Reader) paymentOn(rw *layout.Row, total page.Candidate, asks bool) Payment {
	text, again, part := rw.Text, false, false
	for _, c := range r.page.OnRow(rw.Index, doc.Money) {
		switch {
		case c.Value == "0.00": // "Paid 0.00"
			return Unpaid
		case value.Abs(c.Minor()) == value.Abs(total.Minor()):
			again = again || rw.Index > total.Row || rw.Index == total.Row && c.At != total.At
		case c.Decimals == 2:
			part = true
		}
	}
	stamp := slices.IndexFunc(rw.Cells, func(c layout.Span) bool { return paidStamp.MatchString(rw.TextOf(c)) })
	iffy, settled, paidWord := locale.Has("conditions", text), locale.Has("settled", text), locale.Has("paid stamps", text)
	if stamp >= 0 && !iffy && r.standsFree(rw, rw.Cells[stamp]) {
		return stamped(rw.TextOf(rw.Cells[stamp]))
	}
	ways := len(payingWay.FindAllStringIndex(text, -1))
	byCard := ways > 0 && !paidLater(text)
	said := settled || byCard && (again || paidWord || locale.Has("money taken", text))
	switch {
	case said && !iffy && !part && (!asks || again):
		return Inferred
	case said && (!iffy || again), settled, stamp >= 0:
		return Hinted
	case asks || iffy || rw.Index <= total.Row && r.page.AmountsOn(rw) > 0:
		return Unpaid
	case rw.Index > total.Row && (byCard && ways == 1 || paidWord),
		byCard && slices.ContainsFunc(rw.Cells, func(c layout.Span) bool { return wayAlone.MatchString(rw.TextOf(c)) }):
		return Hinted
	}
	return Unpaid
}

// stamped gives what a stamp says by its first words: "Freight paid" is not said of the invoice, and of unknown words a person decides.
func stamped(text string) Payment {
	switch before := paidStamp.FindStringSubmatch(text)[1]; {
	case locale.Has("not all paid", before), locale.Has("carriage", before):
		return Hinted
	case before == "", locale.Has("before stamps", before), locale.Has("invoices", before), payingWay.MatchString(before):
		return Stamped
	}
	return Inferred
}

// standsFree says whether a cell stands as a stamp does: on the first page, and beside no number or caption, nor the sign of an amount
// that is yet to be filled in.
func (r *Reader) standsFree(rw *layout.Row, cell layout.Span) bool {
	return rw.Page == 0 && !value.HasDigit(rw.Text) && len(value.FindCurrencies(rw.Text+" 0", r.page.Hints)) == 0 &&
		!slices.ContainsFunc(r.page.OnLabels(rw), func(m page.LabelMatch) bool { return m.At.To <= cell.From || m.At.From >= cell.To })
}
