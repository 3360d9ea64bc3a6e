package final

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// collectPartSigns returns a sign if the payment parts of an e-invoice with an amount due leave its settlement in question.
// isSplit reports that no single method can settle that amount.
func (v *invoice) collectPartSigns() (signs []settlementSign, isSplit bool) {
	j, c := payment.Judge(&v.Result), v.calculation
	isSplit = j.IsMixed || j.HasOtherAmount
	if v.Facts().Credit || c.HasTotal && c.Due() <= 0 || !isSplit && !j.HasOtherMeans {
		return nil, false
	}
	suggestsPaid := j.SuggestsPaid || j.HasOtherAmount && !j.HasOtherMeans
	return []settlementSign{{suggestsPaid, doc.Field{Raw: j.Quote}}}, isSplit
}

// findOtherPayee locates a reason to doubt the account of an e-invoice: its payment parts, a notice, or another account in
// its texts.
func (v *invoice) findOtherPayee() (place doc.Field, found bool) {
	if j := payment.Judge(&v.Result); j.HasOtherPayee {
		return doc.Field{Raw: j.Quote}, true
	}
	place = v.paymentText().FindOtherPayee(&v.Result)
	place.Raw = cmp.Or(place.Raw, v.findAccountInTexts())
	return place, place.Raw != ""
}

// findAccountInTexts returns an IBAN that only the free texts of an e-invoice state, or "". Texts that also have the
// payee's account merely list the seller's accounts.
func (v *invoice) findAccountInTexts() (other string) {
	payee := payment.AccountField(&v.Result)
	texts := []string{v.field("notes").Value, v.field("payment_terms").Value, v.field(payment.FieldMeansText).Value}
	for _, found := range value.FindCodes(doc.IBAN, strings.Join(texts, "\t"), value.Hints{}) {
		isStated := slices.ContainsFunc(payee.Alternatives, func(a doc.Alternative) bool { return a.Value == found.Value })
		switch {
		case masterdata.SameAccount(found.Value, payee.Value):
			return ""
		case !isStated && value.IsValidIBAN(found.Value):
			other = cmp.Or(other, found.Value)
		}
	}
	return other
}
