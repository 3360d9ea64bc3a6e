package terms

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/extract/core/totals"
)

// Choices returns what the reviewer of the invoice r chose for its account, payment method and tax treatment. It
// returns nil unless r is approved.
func Choices(r doc.Record, pages []doc.Page) (choices []payment.Choice) {
	if !r.IsApproved() || r.Result.Type != doc.TypeBooked || r.Result.SellerName() == "" {
		return nil
	}
	payment.Update(&r)
	res, p, text := r.Result, payment.Of(r.Result), Read(pages)
	isChosen := func(field string, question doc.WarningCode) bool {
		label, isLabelled := r.Review.Labels[field]
		return isLabelled && label == "" || lookup.FieldOrZero(res.Fields, field).Source == doc.FromPerson ||
			slices.ContainsFunc(res.Holds, func(h doc.ReviewHold) bool { return h.Warning == question && !h.IsUnasked() })
	}
	add := func(c payment.Choice) {
		c.Supplier, c.VATID = res.SellerName(), lookup.FieldOrZero(res.Fields, "seller_vat_id").Value
		choices = append(choices, c)
	}
	if r.Review.Labels[payment.FieldMethod] == string(p.Method) { // neither a plain approval nor an amount is an answer
		// "Nothing to pay" is kept even where it answers nothing, because it contradicts other answers to the same question.
		if words := text.Settlement(res); p.Method != doc.PayNothing || words.StatesPaid || hadSettlementQuestion(res) {
			add(words.Choice(p.Method))
		}
	}
	c := totals.Of(res)
	hasCategory := lookup.FieldOrZero(res.Fields, totals.FieldTaxes).Source == doc.FromPerson &&
		slices.ContainsFunc(c.Taxes, func(t totals.Tax) bool { return t.Category != "" })
	if c.Tax == 0 && (hasCategory || isChosen(payment.FieldTaxTreatment, doc.WarnReverseChargeUnconfirmed)) {
		add(payment.Choice{Field: payment.FieldTaxTreatment, Value: string(p.TaxTreatment), Context: text.TaxContext()})
	}
	isException := r.Paid != nil && r.Paid.Answer == doc.AccountOnce
	replaced := replacedIBAN(r)
	isRevised := replaced != "" && payment.IsPayeeRemembered(res)
	if !isException && (isRevised || isChosen(payment.FieldAccount, doc.WarnPayeeUnconfirmed)) {
		accounts := slices.DeleteFunc(append(payment.Accounts(res), replaced), func(a string) bool { return a == "" })
		add(payment.Choice{
			Field: payment.FieldAccount, Value: payment.AccountField(res).Value, Accounts: accounts, Replaced: replaced,
			Context: text.AccountContext(accounts, p.Currency),
		})
	}
	return choices
}

// replacedIBAN returns the extracted IBAN of r if the reviewer has replaced or removed it, or else "".
func replacedIBAN(r doc.Record) string {
	i := slices.IndexFunc(r.Review.Read, func(p doc.Pick) bool { return p.Field == payment.FieldIBAN })
	if i < 0 || masterdata.SameAccount(r.Review.Read[i].Value, lookup.FieldOrZero(r.Result.Fields, payment.FieldIBAN).Value) {
		return ""
	}
	return r.Review.Read[i].Value
}

// hadSettlementQuestion reports whether res raised the question about settlement, or an earlier review answered it.
func hadSettlementQuestion(res *doc.Result) bool {
	return slices.ContainsFunc(res.Holds, payment.IsSettlementQuestion) ||
		slices.ContainsFunc(res.DismissedHolds, func(d doc.DismissedHold) bool { return payment.IsSettlementQuestion(d.Hold) && d.Hold.Quote != "" })
}
