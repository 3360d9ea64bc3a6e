package sums

import (
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// Payment grades how strongly an invoice's wording, such as a "paid" stamp, shows that it has already been paid.
// It does not take arithmetic into account.
type Payment int

const (
	// Unpaid means that nothing indicates a payment.
	Unpaid Payment = iota
	// Hinted means that something may indicate a payment, so the full total is not confirmed as due.
	Hinted
	// Inferred means that the amount due follows from a sentence or from amounts without known labels, and needs
	// review.
	Inferred
	// Stamped means that the invoice has a notice that it is paid, or a stamp and a second sign of payment, so nothing is due.
	Stamped
)

var (
	// paymentMethod matches a payment method, such as a type of card.
	paymentMethod = locale.NewPattern(`(?i)(?:^|[^\pL])(?:{payment methods})(?:$|[^\pL])`)
	// paidStamp matches the whole text of a stamp or short line such as "PAID" or "Fattura pagata". Its first
	// group captures the preceding words.
	paidStamp = locale.NewPattern(`(?i)^\W*((?:\pL+\W+){0,2}?){paid stamps}\W*$`)
	// paidNotice matches a cell that says only that the invoice is paid and must not be paid again, with an optional date.
	paidNotice = locale.NewPattern(`(?i)^\PL*(?:(?:(?:{before stamps}|{invoices})\PL+){0,2}{paid stamps}\PL+{do not pay}|{do not pay}\PL+(?:(?:{before stamps}|{invoices})\PL+){0,2}{paid stamps})\PL*$`)
	// paidProviso matches a term that depends on a future payment, as in "goods remain ours until paid in full".
	paidProviso = locale.NewPattern(`(?i)(?:{provisos}|{until})\PL+(?:\pL+\PL+){0,2}{settled}`)
	// totalPaid matches the label "Total paid" at the end of a text.
	totalPaid = locale.NewPattern(`(?i)(?:{sums}\PL+{paid stamps}|{paid stamps}\PL+{sums})\PL*$`)
	// paymentMethodOnly matches a cell that holds only a payment method, with an optional label and card number.
	paymentMethodOnly = locale.NewPattern(`(?i)^(?:[^:]*:)?\W*(?:{payment methods})[\W\dx]*$`)
)

// namesDeferredPayment reports whether text mentions a bank transfer or direct debit, which happen after the
// invoice is issued.
func namesDeferredPayment(text string) bool {
	return locale.Has("transfers", text) || locale.Has("accounts debited", text)
}

// derivePaid checks whether an invoice's text shows that it is already paid, as is usual for web shops. It stores
// the finding in r.Payment. For a paid invoice it sets the paid amount to the total and the amount due to zero. It
// does not do so if the invoice prints a separate amount due.
func (r *Reader) derivePaid() {
	if len(r.total.list) == 0 || r.Payment != Unpaid {
		return
	}
	total, issued, payable := r.total.best(), r.fieldWithRole(doc.RoleIssueDate), r.fieldWithRole(doc.RoleDueDate)
	dueLater := issued.hasValue() && payable.hasValue() && payable.best().Value > issued.best().Value
	var evidenceRow *layout.Row
	statements := map[string]bool{} // the texts that indicate a payment
	for _, rw := range r.page.Layout.Rows {
		if r.Account != nil && slices.ContainsFunc(r.Account.balance, func(e entry) bool { return e.Row == rw.Index }) {
			continue // the payment of an earlier invoice
		}
		p := r.paymentEvidence(rw, total.Candidate, dueLater)
		if p > Unpaid {
			statements[value.Squash(rw.Text)] = true
		}
		if p > r.Payment {
			r.Payment, evidenceRow = p, rw
		}
	}
	if !r.total.isConfident() || r.due.hasValue() && !samePosition(r.due.best().Candidate, total.Candidate) || r.paid.hasValue() && r.paid.best().Value != total.Value && r.Payment == Stamped {
		r.Payment = min(r.Payment, Hinted)
	}
	if r.Payment == Stamped && (len(statements) == 1 && isBareStamp(evidenceRow) || r.mentionsFailedPayment()) {
		r.Payment = Inferred
	}
	if r.Payment >= Inferred {
		total.Method = page.Derived
		r.paid.list = []page.Scored{total}
		r.due.pushFront(r.derivedZero(evidenceRow, 0, len(evidenceRow.Text)))
	}
}

// isBareStamp reports whether rw has the word "paid" without an amount or a label. That word suggests a payment, but
// cannot also confirm it: it may be a heading or a blank to fill in.
func isBareStamp(rw *layout.Row) bool {
	hasContext := value.HasDigit(rw.Text) || locale.Has("before stamps", rw.Text)
	return !hasContext && slices.ContainsFunc(rw.Cells, func(c layout.Span) bool {
		words := strings.FieldsFunc(rw.TextOf(c), func(r rune) bool { return unicode.IsSpace(r) || unicode.IsPunct(r) })
		return len(words) == 1 && locale.Is("paid stamps", words[0])
	})
}

// mentionsFailedPayment reports whether the document states that a payment was declined.
func (r *Reader) mentionsFailedPayment() bool {
	return slices.ContainsFunc(r.page.Layout.Rows, func(rw *layout.Row) bool {
		return r.language.MayHave("declined payments", rw.Text)
	})
}

// paymentEvidence rates how strongly the text of row rw shows that the invoice is already paid. total is the
// invoice's total. dueLater is true if the due date is after the invoice date. Paid invoices often keep that date, so it
// only weakens a sign, and cancels none but a word for "paid" or a payment method without context.
func (r *Reader) paymentEvidence(rw *layout.Row, total page.Candidate, dueLater bool) Payment {
	text, repeatsTotal, part := rw.Text, false, false
	for _, c := range r.page.CandidatesOnRow(rw.Index, doc.Money) {
		switch {
		case value.IsZeroAmount(c.Value): // "Paid 0.00"
			return Unpaid
		case value.Abs(c.Minor()) == value.Abs(total.Minor()):
			repeatsTotal = repeatsTotal || rw.Index > total.Row || rw.Index == total.Row && c.At != total.At
		case c.Decimals == 2:
			part = true
		}
	}
	paidWord := r.language.MayHave("paid stamps", text)
	stamp := slices.IndexFunc(rw.Cells, func(c layout.Span) bool { return paidWord && paidStamp.MatchString(rw.TextOf(c)) })
	if stamp >= 0 && len(rw.Cells) == 1 {
		if start := r.sentenceStart(rw, rw.Cells[stamp]); start != "" {
			text, stamp = start+" "+text, -1
		}
	}
	settled := r.language.MayHave("settled", text)
	methods := len(paymentMethod.FindAllStringIndex(text, -1))
	if stamp < 0 && !settled && !paidWord && methods == 0 || r.hasOnlyDeliveryTerms(text) {
		return Unpaid
	}
	conditional := locale.Has("conditions", text)
	if stamp >= 0 && !conditional && r.isPlacedLikeStamp(rw, rw.Cells[stamp]) {
		return r.classifyStamp(rw, rw.Cells[stamp])
	}
	byCard := methods > 0 && !namesDeferredPayment(text)
	settled = settled && (!conditional || methods > 0 || r.language.MayHave("settled", paidProviso.ReplaceAllString(text, "")))
	statesPaid := settled || byCard && (repeatsTotal || paidWord || r.language.MayHave("money taken", text))
	switch {
	case settled && !conditional && !part && r.declaresPaid(rw, total):
		return Stamped
	case statesPaid && !conditional && !part && (!dueLater || repeatsTotal):
		return Inferred
	case statesPaid && (!conditional || repeatsTotal), settled, stamp >= 0:
		return Hinted
	case conditional || rw.Index <= total.Row && r.page.AmountsOn(rw) > 0:
		return Unpaid
	case !paidWord && locale.Has("on delivery", text): // a term of payment
		return Unpaid
	case (paidWord || byCard && methods == 1) && rw.Index > total.Row && !dueLater,
		(paidWord || byCard && methods == 1) && isTransaction(rw, paidWord) && (rw.Index > total.Row || strings.HasSuffix(text, ".")),
		byCard && !dueLater && slices.ContainsFunc(rw.Cells, func(c layout.Span) bool { return paymentMethodOnly.MatchString(rw.TextOf(c)) }):
		return Hinted
	}
	return Unpaid
}

// isTransaction reports whether rw, which has a word for "paid" or else names a payment method, describes a payment of
// this invoice, unlike "Paid-up capital" or a company that is named like a card.
func isTransaction(rw *layout.Row, hasPaidWord bool) bool {
	if slices.ContainsFunc(rw.Dates(value.Hints{}), func(d value.DateSpan) bool { return !d.Loose }) {
		return true
	}
	if !hasPaidWord {
		return locale.Has("payments", rw.Text)
	}
	return paymentMethod.MatchString(rw.Text) || slices.ContainsFunc([]locale.Kind{"invoices", "transfers", "advance terms"},
		func(kind locale.Kind) bool { return locale.Has(kind, rw.Text) })
}

// declaresPaid reports whether the row rw states beyond doubt that the whole invoice is paid: "Paid, do not pay", or
// the total under the label "Total paid". The invoice must not print an amount to pay.
func (r *Reader) declaresPaid(rw *layout.Row, total page.Candidate) bool {
	if !r.language.Has("paid stamps", rw.Text) || MentionsAdvance(rw.Text) || slices.ContainsFunc(r.LabelledDue(), func(c page.Scored) bool {
		return c.Minor() != 0 && (c.Currency == "" || c.Currency == r.page.Hints.Currency)
	}) {
		return false
	}
	return slices.ContainsFunc(rw.Cells, func(c layout.Span) bool { return paidNotice.MatchString(rw.TextOf(c)) }) ||
		slices.ContainsFunc(r.page.CandidatesOnRow(rw.Index, doc.Money), func(c page.Candidate) bool {
			return c.Value == total.Value && totalPaid.MatchString(r.textBefore(c))
		})
}

// IsZeroEntry reports whether text, a row with the amount 0.00, states a rounding or the total of payments, and so
// does not mean that the balance is zero.
func IsZeroEntry(text string) bool {
	label := text[:max(0, strings.IndexByte(text, '0'))]
	return (locale.HasPrefix("rounding", label) || totalPaid.MatchString(label)) && !locale.Has("left to pay", text)
}
