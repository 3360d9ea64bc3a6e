//go:build linux

package chaos

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/recto-edge/recto/lab/chaos/paper"
	"github.com/recto-edge/recto/node/doc"
)

const (
	teachingInvoices = 6 // the most invoices of a supplier that the previous release may need
	checkedInvoices  = 3 // of each supplier after the upgrade
)

// withoutModel runs f while no invoice may be sent to the model, whose answer would hide a lost layout.
func (u *upgradeRun) withoutModel(ctx context.Context, f func() error) error {
	m := u.c.Members()[0]
	if _, err := u.command(ctx, m, "", "llm", "policy", "invoice=never"); err != nil {
		return err
	}
	err := f()
	_, resetErr := u.command(ctx, m, "", "llm", "policy", "invoice=")
	return errors.Join(err, resetErr)
}

// teachSuppliers has the previous release learn the lesson of each of paper.Suppliers.
func (u *upgradeRun) teachSuppliers() error {
	return u.step("the suppliers' layouts and answers are learned", func(ctx context.Context) error {
		_, err := u.r.client(u.c.Members()[0]).SetCompanies(ctx, []doc.Company{{Name: paper.Buyer, Country: "DE"}})
		for _, s := range paper.Suppliers() {
			teach := func() error { return u.withoutModel(ctx, func() error { return u.teachByReview(ctx, s) }) }
			if s.IsTaughtByModel {
				teach = func() error { return u.teachByModel(ctx, s) }
			}
			if failure := teach(); failure != nil {
				err = errors.Join(err, fmt.Errorf("%s: %w", s.Lesson, failure))
			}
		}
		return err
	})
}

// teachByReview processes the invoices of s until one has been reviewed and a later one finishes without review.
func (u *upgradeRun) teachByReview(ctx context.Context, s paper.Supplier) error {
	reviews := 0
	for i := range teachingInvoices {
		p := s.MakeInvoice(i)
		r, err := u.process(ctx, p)
		if err != nil {
			return err
		}
		if r.State != doc.StateDone {
			reviews++
			if err := u.answerQuestions(ctx, p, r); err != nil {
				return err
			}
		} else if reviews > 0 {
			return checkStraightThrough(s, r)
		}
	}
	return fmt.Errorf("%d of %d invoices needed a review, so the series tests nothing", reviews, teachingInvoices)
}

// teachByModel has the model confirm one invoice of s. The next invoice must finish without the model.
func (u *upgradeRun) teachByModel(ctx context.Context, s paper.Supplier) error {
	r, err := u.process(ctx, s.MakeInvoice(0))
	if err != nil {
		return err
	}
	if !r.IsAgreed() {
		return fmt.Errorf("the model has not finished %s, which is in the state %s: %v", r.Name, r.State, r.ReviewReasons)
	}
	pause(ctx, settling) // the nodes learn in the background
	return u.withoutModel(ctx, func() error {
		if r, err = u.process(ctx, s.MakeInvoice(1)); err != nil {
			return err
		}
		return checkStraightThrough(s, r)
	})
}

// answerQuestions confirms the account and the buyer of r, corrects the values that differ from p, and approves r.
func (u *upgradeRun) answerQuestions(ctx context.Context, p paper.Prose, r doc.Record) (err error) {
	node := u.r.client(u.c.Members()[0])
	if r.HasReason(doc.ReasonNewAccount) {
		r, err = node.ResolveBankAccount(ctx, r.ID, doc.AccountResolution{Answer: doc.AccountRight, Asked: "Berta Stone"})
		if err != nil || r.State == doc.StateDone {
			return err
		}
	}
	correction := doc.Correction{Approve: true, Fields: map[string]*string{}}
	if r.HasReason(doc.ReasonOtherCompany) {
		correction.Acknowledge = []doc.ReasonCode{doc.ReasonOtherCompany}
	}
	for name, value := range p.Values {
		if !slices.Equal(r.Result.Values(name), []string{value}) {
			correction.Fields[name] = &value
		}
	}
	_, err = node.Review(ctx, r.ID, correction)
	return err
}

// switchPaymentsOn ends the setting that the upgrade has derived from the unread wording which the previous release allowed.
func (u *upgradeRun) switchPaymentsOn() error {
	return u.step("payments are switched on", func(ctx context.Context) error {
		_, err := u.command(ctx, u.c.Members()[0], "", "suppliers", "payments", "on")
		return err
	})
}

// checkSuppliers checks that new invoices of each supplier need neither the model nor a review, and are paid rightly.
// Only the wording and the account of a supplier without an approved invoice may need a person, once.
func (u *upgradeRun) checkSuppliers() error {
	return u.step("the suppliers' layouts and answers still apply", func(ctx context.Context) error {
		return u.withoutModel(ctx, func() (err error) {
			for _, s := range paper.Suppliers() {
				if failure := u.checkSupplier(ctx, s); failure != nil {
					err = errors.Join(err, fmt.Errorf("%s: %w", s.Lesson, failure))
				}
			}
			return err
		})
	})
}

func (u *upgradeRun) checkSupplier(ctx context.Context, s paper.Supplier) error {
	for i := range checkedInvoices {
		p := s.MakeInvoice(teachingInvoices + i)
		r, err := u.process(ctx, p)
		if err == nil && i == 0 && s.IsNeverApproved && len(r.ReviewReasons) > 0 && !slices.ContainsFunc(r.ReviewReasons, needsMoreThanApproval) {
			r, err = u.r.client(u.c.Members()[0]).Review(ctx, r.ID, doc.Correction{Approve: true})
		}
		if err == nil {
			err = checkStraightThrough(s, r)
		}
		if err != nil {
			return err
		}
		if pay := r.Result.Payment; pay == nil || pay.Amount != p.Values["gross_total"] || pay.Account != p.Values["iban"] {
			return fmt.Errorf("%s has the payment instruction %+v", p.Name, pay)
		}
	}
	return nil
}

func needsMoreThanApproval(reason doc.ReviewReason) bool {
	return reason.Code != doc.ReasonUnreadWording && reason.Code != doc.ReasonFirstAccount
}

// checkStraightThrough returns an error unless the invoice r of s has finished with the right values.
func checkStraightThrough(s paper.Supplier, r doc.Record) error {
	if r.State != doc.StateDone {
		return fmt.Errorf("%s waits: %v", r.Name, r.ReviewReasons)
	}
	if lack := lackOf(r); lack != "" {
		return fmt.Errorf("%s %s", r.Name, lack)
	}
	isReadByLayout := slices.ContainsFunc(r.Result.Fields, func(f doc.Field) bool {
		return slices.Contains(f.Checks, "template")
	})
	if s.NeedsLayout && !isReadByLayout {
		return fmt.Errorf("%s was read without its layout", r.Name)
	}
	return nil
}
