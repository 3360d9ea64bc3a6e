package sums

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check"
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
	// paidLater is a way by which money moves after the invoice was written.
	paidLater = locale.NewPattern(`(?i){transfers}|{accounts debited}`)
	// paidStamp is all that a stamp says, or a short line: "PAID", "Fattura pagata".
	paidStamp = locale.NewPattern(`(?i)^\W*(?:\pL+\W+){0,2}{paid stamps}\W*$`)
	paidWord  = locale.NewPattern(`(?i){paid stamps}`)
	collected = locale.NewPattern(`(?i){money taken}`)
	wasPaid   = locale.NewPattern(`(?i){settled}`)
	condition = locale.NewPattern(`(?i){conditions}`)
)

// paidAtOnce gives the line by which all that was to be paid was paid, as hotels print it among what they charge: "Visa XXXX1162  330.20".
func (r *Reader) paidAtOnce(total page.Candidate, sum int64) []page.Candidate {
	for _, c := range r.page.Candidates {
		if c.Type == doc.Money && c.Decimals == 2 && c.Row != total.Row && value.Abs(c.Minor()) == sum && payingWay.MatchString(r.page.Layout.Rows[c.Row].Text) {
			c.Value = strings.TrimPrefix(c.Value, "-")
			return []page.Candidate{c}
		}
	}
	return nil
}

// derivePaid notes what an invoice says of its payment. Where it was paid, as those of web shops are, and no amount but the total
// says how much is due, it answers that nothing is.
func (r *Reader) derivePaid(t doc.Type, ranked [][]page.Scored) {
	gross, paid, due, ok := check.PaidCheck(t)
	if !ok || len(ranked[gross]) == 0 || r.Payment != Unpaid {
		return
	}
	all := ranked[gross][0]
	var says *layout.Row
	asks := r.daysToPay(ranked)
	for _, rw := range r.page.Layout.Rows {
		if p := r.paymentOn(rw, all.Candidate, asks); p > r.Payment {
			r.Payment, says = p, rw
		}
	}
	if all.Score < ProvenScore || isAnswered(ranked[due]) && !standTogether(ranked[due][0], all) || isAnswered(ranked[paid]) && ranked[paid][0].Value != all.Value && r.Payment == Stamped {
		r.Payment = min(r.Payment, Hinted)
	}
	if r.Payment < Inferred {
		return
	}
	nothing := r.page.LineValue(doc.Money, says, layout.Span{To: len(says.Tokens)}, says.Text, ProvenScore)
	all.Method, nothing.Method = page.Derived, page.Derived
	nothing.Value, nothing.Decimals = "0.00", 2
	ranked[paid], ranked[due] = []page.Scored{all}, append([]page.Scored{nothing}, ranked[due]...)
}

func isAnswered(list []page.Scored) bool { return len(list) > 0 && list[0].Score >= page.MinScore }

// daysToPay says whether an invoice is due on a later day than its own.
func (r *Reader) daysToPay(ranked [][]page.Scored) bool {
	first, due := r.page.FieldHinted("first"), r.page.FieldHinted("payable")
	return first >= 0 && due >= 0 && isAnswered(ranked[first]) && isAnswered(ranked[due]) && ranked[due][0].Value > ranked[first][0].Value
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
	iffy := condition.MatchString(text)
	if stamp >= 0 && !iffy && r.standsFree(rw, rw.Cells[stamp]) {
		return Stamped
	}
	ways := len(payingWay.FindAllStringIndex(text, -1))
	byCard := ways > 0 && !paidLater.MatchString(text)
	said := wasPaid.MatchString(text) || byCard && (again || paidWord.MatchString(text) || collected.MatchString(text))
	switch {
	case said && !iffy && !part && (!asks || again):
		return Inferred
	case said && (!iffy || again), wasPaid.MatchString(text), stamp >= 0:
		return Hinted
	case asks || iffy || rw.Index <= total.Row && r.page.AmountsOn(rw) > 0:
		return Unpaid
	case rw.Index > total.Row && (byCard && ways == 1 || paidWord.MatchString(text)), byCard && r.namesWay(rw):
		return Hinted
	}
	return Unpaid
}

// wayAlone is a cell that names a way to pay and nothing else, but for its caption and the number of a card.
var wayAlone = locale.NewPattern(`(?i)^(?:[^:]*:)?\W*(?:{payment methods})[\W\dx]*$`)

func (r *Reader) namesWay(rw *layout.Row) bool {
	return slices.ContainsFunc(rw.Cells, func(c layout.Span) bool { return wayAlone.MatchString(rw.TextOf(c)) })
}

// standsFree says whether a cell stands as a stamp does: on the first page, and beside no number or caption.
func (r *Reader) standsFree(rw *layout.Row, cell layout.Span) bool {
	return rw.Page == 0 && !value.HasDigit(rw.Text) &&
		!slices.ContainsFunc(r.page.OnLabels(rw), func(m page.LabelMatch) bool { return m.At.To <= cell.From || m.At.From >= cell.To })
}
