package main

import (
	"context"
	"fmt"

	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
)

// showFirstInvoice approves a supplier's first invoice, and checks that the next one finishes without review.
func (d *demo) showFirstInvoice(ctx context.Context) error {
	c, err := d.newClient(0)
	if err != nil {
		return err
	}
	defer c.Close()
	first, err := d.processInvoice(ctx, c, 0)
	if err != nil {
		return err
	}
	if !first.HasReason(doc.ReasonUnreadWording) {
		return fmt.Errorf("the supplier's first invoice is %s, but should wait for a reader", first.State)
	}
	if _, err := c.Review(ctx, first.ID, doc.Correction{Approve: true}); err != nil {
		return fmt.Errorf("approve %s: %w", first.Name, err)
	}
	d.announce("%s is a supplier's first invoice, so a person must read it. The demo has approved it.", first.Name)
	next, err := d.processInvoice(ctx, c, 1)
	if err != nil {
		return err
	}
	// A node that has not learned of the approval yet lets the invoice wait, until the approval releases it.
	err = d.retry(ctx, next.Name+" to finish", func() error {
		r, err := c.Get(ctx, next.ID)
		if err == nil && r.State != doc.StateDone {
			err = fmt.Errorf("it waits for %v", r.ReviewReasons)
		}
		return err
	})
	if err == nil {
		d.announce("%s, the supplier's next invoice, has finished without review.", next.Name)
	}
	return err
}

// processInvoice uploads generated invoice n, and returns its result.
func (d *demo) processInvoice(ctx context.Context, c *client.Client, n int) (doc.Record, error) {
	uploads, err := d.uploadAll(ctx, generateInvoices(n, 1))
	if err != nil {
		return doc.Record{}, err
	}
	d.earlier = append(d.earlier, uploads...)
	if err := d.awaitResults(ctx, c, uploads); err != nil {
		return doc.Record{}, err
	}
	return c.Get(ctx, uploads[0].id)
}
