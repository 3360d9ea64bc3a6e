package node

import (
	"context"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/review"
)

// withdrawals implements export.Withdrawals. Every output that a request reads asks it, so that no amount is handed out
// between a fact and the revision that review.PaymentWatcher appends.
type withdrawals struct{ n *Node }

func (w withdrawals) Of(ctx context.Context, r doc.Record) ([]doc.ReviewReason, error) {
	if r.State != doc.StateDone || r.Result == nil || r.Result.Type != doc.TypeBooked || r.PaymentUnchecked {
		return nil, nil
	}
	if concerned, err := w.MayConcern(ctx, r.ID); err != nil || !concerned[0] {
		return nil, err
	}
	return w.n.decider.Withdrawals(r), nil
}

func (w withdrawals) MayConcern(ctx context.Context, ids ...doc.ID) ([]bool, error) {
	return w.n.books.MayBeWithdrawn(ctx, ids...)
}

// withWithdrawals returns r with its Withdrawals. If they are unknown, r is marked as possibly outdated.
func (n *Node) withWithdrawals(ctx context.Context, r doc.Record) doc.Record {
	var err error
	r.Withdrawals, err = withdrawals{n}.Of(ctx, r)
	r.Behind = r.Behind || err != nil
	return r
}

// paymentCatchUpTimeout limits how long a pass of the payment watcher waits for the cluster.
const paymentCatchUpTimeout = 10 * time.Second

// newPaymentWatcher returns the task that keeps the states of invoices in step with withdrawals and confirmed accounts.
func (n *Node) newPaymentWatcher(d *review.Dispatcher) *review.PaymentWatcher {
	return &review.PaymentWatcher{
		Dispatcher: d, Invoices: n.books, IsExported: n.batches.Contains, Leads: n.members.Control().Leads, Logger: n.log.With("component", "books"),
		CatchUp: func(ctx context.Context) error {
			ctx, cancel := context.WithTimeout(ctx, paymentCatchUpTimeout)
			defer cancel()
			return n.catchUpWithSuppliers(ctx)
		},
	}
}

// hashErased returns the hashes for the tombstone that follows r, or nil.
func (n *Node) hashErased(ctx context.Context, r doc.Record) (*doc.ErasedHashes, error) {
	ctx = accessscope.Unrestricted(ctx)
	isExported, err := n.batches.Contains(ctx, r.ID)
	if err != nil {
		return nil, err
	}
	return n.books.HashErased(ctx, r, isExported)
}
