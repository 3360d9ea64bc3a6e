package reviewui

import (
	"context"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/review/earliertext"
	"github.com/recto-edge/recto/ui"
)

// addAccountQuestion adds the question about the bank account of the waiting document rec to view, if there is one. A
// first account becomes part of the question about wording, so that one key confirms both.
func (h Handlers) addAccountQuestion(ctx context.Context, view *ui.Review, rec doc.Record) {
	a := earliertext.LimitAccounts(ctx, h.Books.AccountQuestion(rec))
	if a == nil {
		return
	}
	account := &ui.UnexpectedAccount{
		Supplier: a.Supplier, Printed: accountGroups(a.Account), Country: a.Country, Phone: a.Phone, Expired: a.Expired, Others: a.Others,
		Unexplained: a.Unexplained, Missing: a.Missing, IsRejected: a.RejectedWith != "", IsEntered: isEnteredAccount(*rec.Result, a.Account),
		OutOfScope: !accessscope.FromContext(ctx).CoversType(doc.TypeBooked),
	}
	if a.First {
		if view.Wording == nil {
			view.Wording = &ui.WordingQuestion{Key: wordingKey}
		}
		view.Wording.FirstAccount = account
		return
	}
	if s := a.Resembles; s != nil {
		account.Resembles = &ui.SimilarSupplier{ID: s.ID, Name: s.Name, VATID: s.VATID}
	}
	if account.IsRejected {
		account.IsFraudMark = slices.ContainsFunc(h.Books.FraudMarks(), func(m doc.FraudMark) bool { return m.Document == a.RejectedWith })
		if other, err := h.Desk.Records.Get(ctx, a.RejectedWith); err == nil { // otherwise outside the access scope
			account.RejectedID, account.RejectedName = string(other.ID), other.Name
		}
	}
	for _, k := range a.Known {
		account.Known = append(account.Known, ui.KnownAccount{Groups: accountGroups(k.Account), Trusted: k.Trusted, Expired: k.Expired})
	}
	view.Account = account
}

// addWithdrawals adds to view why the payment of rec is withdrawn, and the documents that must be reviewed first.
func (h Handlers) addWithdrawals(ctx context.Context, view *ui.Review, rec doc.Record) (err error) {
	reasons := rec.ReviewReasons
	if rec.State == doc.StateDone && h.Withdrawals != nil {
		if reasons, err = h.Withdrawals(ctx, rec); doc.CodeOf(err) == doc.Unavailable {
			return nil // the document stays readable while the suppliers are loaded
		}
	}
	for _, reason := range reasons {
		if (rec.State == doc.StateDone || rec.IsWithdrawn()) && reason.Code.WithdrawsPayment() {
			view.Withdrawn = append(view.Withdrawn, string(reason.Code))
		}
		if reason.Code == doc.ReasonWaitingEmail || reason.Code == doc.ReasonWaitingCopy {
			view.Awaited = append(view.Awaited, ui.AwaitedDocument{Code: string(reason.Code), Reference: h.referenceTo(ctx, doc.ID(reason.Value))})
		}
	}
	return err
}
