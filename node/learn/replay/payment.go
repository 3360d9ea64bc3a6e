package replay

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/learn/eval"
)

// correctPayment adds a reviewer's answers about the payment of res to the corrected fields. The reviewer chooses the
// method only if it is asked for or wrong, and the account only if it is wrong or missing.
func (l labelled) correctPayment(res *doc.Result, invoice doc.Type, fields map[string]*string) {
	score := l.ScorePayment(res, invoice, false)
	if score == nil {
		if eval.AsksForMethod(res) {
			fields[payment.FieldMethod] = new(string(payment.Proposed(res).Method))
		}
		return
	}
	isWrong := map[string]bool{}
	for _, miss := range score.Misses {
		isWrong[miss.Field] = true
	}
	entersZero := fields[dueField] != nil && eval.Amount(*fields[dueField]).Sign() == 0 // which already means nothing to pay
	if eval.AsksForMethod(res) || isWrong[eval.PaymentMethod] && !entersZero {
		fields[payment.FieldMethod] = new(l.Payment.Methods[0])
	}
	if fields[payment.FieldIBAN] != nil || !isWrong[eval.PaymentAccount] && !score.MissingAccount {
		return
	}
	switch account := l.Payment.ChooseAccount(payment.Accounts(res)); {
	case doc.ValidIBAN(account):
		fields[payment.FieldIBAN] = &account
	case account != "":
		fields[payment.FieldAccount] = &account
	case isWrong[eval.PaymentAccount]:
		fields[payment.FieldAccount] = nil
	}
}
