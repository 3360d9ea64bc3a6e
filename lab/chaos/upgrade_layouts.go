//go:build linux

package chaos

import (
	"context"
	"errors"
	"fmt"

	"github.com/recto-edge/recto/lab/chaos/paper"
	"github.com/recto-edge/recto/node/doc"
)

const (
	teachingForms = 12 // the most forms that the previous release may need to learn a layout
	checkedForms  = 6  // of each layout after the upgrade, so that several nodes read some
)

// process uploads p, and returns its record once it waits for neither a worker nor a model.
func (u *upgradeRun) process(ctx context.Context, p paper.Prose) (r doc.Record, err error) {
	if !<-u.load.send(ctx, p.Paper, uint64(u.load.Sent())) {
		return r, fmt.Errorf("no node has accepted %s", p.Name)
	}
	err = retry(ctx, modelPatience, func() error {
		r, err = u.r.client(u.c.Members()[0]).Get(ctx, p.ID)
		if err == nil && (!r.State.Settled() || r.AwaitsModel() || r.Result == nil) {
			return fmt.Errorf("%s stays in the state %s", p.Name, r.State)
		}
		return err
	})
	return r, err
}

// approve corrects the given fields of r and approves it, unless it is done already.
func (u *upgradeRun) approve(ctx context.Context, r doc.Record, fields map[string]*string) error {
	if r.State == doc.StateDone && !r.PaymentUnchecked {
		return nil
	}
	if r.PaymentUnchecked { // the first approval only brings up the payment questions
		if _, err := u.r.client(u.c.Members()[0]).Review(ctx, r.ID, doc.Correction{Approve: true}); err != nil {
			return fmt.Errorf("check the payment of %s: %w", r.Name, err)
		}
	}
	node := u.r.client(u.c.Members()[0])
	approved, err := node.Review(ctx, r.ID, doc.Correction{Approve: true, Fields: fields})
	if err == nil && approved.HasReason(doc.ReasonContradictedEntry) { // the page misprints the total
		approved, err = node.Review(ctx, r.ID, doc.Correction{Approve: true, Acknowledge: []doc.ReasonCode{doc.ReasonContradictedEntry}})
	}
	if err != nil {
		return fmt.Errorf("approve %s: %w", r.Name, err)
	}
	if approved.State != doc.StateDone {
		return fmt.Errorf("%s still waits after its approval: %v", r.Name, approved.ReviewReasons)
	}
	return nil
}

// teachLayouts has the previous release learn the layout of permits from the model, and that of tickets from approvals.
func (u *upgradeRun) teachLayouts() error {
	return u.step("two layouts are learned", func(ctx context.Context) error {
		m := u.c.Members()[0]
		_, permitErr := u.command(ctx, m, paper.PermitSchema, "types", "add", "-", "--name", paper.PermitType)
		_, modeErr := u.r.client(m).SetReviewMode(ctx, paper.PermitType, doc.ReviewNever)
		_, ticketErr := u.command(ctx, m, paper.TicketDefinition, "types", "add", "-")
		_, policyErr := u.command(ctx, m, "", "llm", "policy", paper.TicketType+"=never")
		if err := errors.Join(permitErr, modeErr, ticketErr, policyErr); err != nil {
			return err
		}
		return errors.Join(u.teach(ctx, paper.MakePermit), u.teach(ctx, paper.MakeTicket))
	})
}

// teach processes and approves the forms of a series until one needs neither a request nor a review.
func (u *upgradeRun) teach(ctx context.Context, series func(int) paper.Prose) error {
	for i := range teachingForms {
		r, err := u.process(ctx, series(i))
		if err != nil {
			return err
		}
		if r.State == doc.StateDone && !u.provider.hasAnswered(r.ID) {
			if i == 0 {
				return fmt.Errorf("%s has finished without a layout, so its series tests nothing", r.Name)
			}
			return nil
		}
		if err := u.approve(ctx, r, nil); err != nil {
			return err
		}
	}
	return fmt.Errorf("%d forms of the type %s have not taught their layout", teachingForms, series(0).Type)
}

// checkLayouts checks that new forms of both layouts finish with the right values, and reach the model only as audits.
func (u *upgradeRun) checkLayouts() error {
	return u.step("the layouts read new forms", func(ctx context.Context) error {
		for i := teachingForms; i < teachingForms+checkedForms; i++ {
			for _, p := range []paper.Prose{paper.MakePermit(i), paper.MakeTicket(i)} {
				r, err := u.process(ctx, p)
				if err != nil {
					return err
				}
				layout := r.Result.Layout
				isAudit := layout != nil && layout.Outcome == doc.LayoutAuditAgreed
				switch lack := lackOf(r); {
				case lack != "":
					return fmt.Errorf("%s %s", p.Name, lack)
				case r.State != doc.StateDone:
					return fmt.Errorf("%s waits: %v, layout %+v", p.Name, r.ReviewReasons, layout)
				case u.provider.hasAnswered(p.ID) && !isAudit:
					return fmt.Errorf("%s was sent to the model: layout %+v", p.Name, layout)
				}
			}
		}
		return nil
	})
}
