package suppliers

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/background"
)

// Two invoices of a new supplier may be finished at the same moment, on one node or on two, before either is in the
// history. So a supplier's first invoices take turns: each writes its ID to a slot, after it has waited for the
// invoice that the slot named before. These slots follow those of the duplicate check.

// turn identifies the invoice revision that last took a new supplier's slot. The slot serialises that supplier's
// first invoices across nodes, so that each is compared with the earlier ones.
type turn struct {
	ID       doc.ID `json:"id"`
	Revision uint64 `json:"rev"`
}

const (
	// turnTimeout is how long an invoice may take from its turn to the log. After that it is assumed to have failed.
	turnTimeout = 3 * time.Second
	turnPoll    = 10 * time.Millisecond
)

// awaitSupplier returns when every invoice of the same supplier that was finished before r is in this node's history.
// Call it for a revision that is about to be written as done. It costs nothing for a
// supplier that the history already has. Errors: Unavailable.
func (b *Service) awaitSupplier(ctx context.Context, r doc.Record) error {
	if b.cfg.Latest == nil || r.Result == nil || r.Result.Type != doc.TypeBooked {
		return nil
	}
	var needed []int
	b.read(b.known.Load(), func(d *directory) {
		for _, key := range d.profileOf(observe(r)).keys {
			if !strings.HasPrefix(key, accountKey) && len(d.history.byKey[key]) == 0 {
				needed = append(needed, slotCount+slotIndex(key))
			}
		}
	})
	slices.Sort(needed) // one order for all, so that two invoices do not wait for each other
	for _, n := range slices.Compact(needed) {
		if err := b.takeTurn(ctx, n, turn{r.ID, r.Revision}); err != nil {
			return fmt.Errorf("compare with the supplier's other invoices: %w", err)
		}
	}
	return nil
}

// takeTurn waits until this node has indexed the invoice that the cluster-wide slot names, and then writes own to
// the slot, retrying on conflicts. This serialises the first invoices of a new supplier.
func (b *Service) takeTurn(ctx context.Context, slot int, own turn) error {
	next, err := json.Marshal(own)
	if err != nil {
		return err
	}
	for range maxCASAttempts {
		raw, version, err := b.cfg.Slots.Slot(ctx, slot)
		if err != nil {
			return err
		}
		var last turn
		if version > 0 && json.Unmarshal(raw, &last) == nil && last.ID != own.ID {
			if err := b.awaitTurn(ctx, last); err != nil {
				return err
			}
		}
		if err := b.cfg.Slots.SetSlot(ctx, slot, next, version); doc.CodeOf(err) != doc.Conflict {
			return err
		}
	}
	return doc.Errorf(doc.Unavailable, "too many invoices are being recorded at the same time: try again")
}

// awaitTurn waits until this node has indexed the invoice revision that t names. After turnTimeout it assumes that
// the revision was never written and returns nil.
func (b *Service) awaitTurn(ctx context.Context, t turn) error {
	for deadline := time.Now().Add(turnTimeout); time.Now().Before(deadline); {
		r, seq, err := b.cfg.Latest(ctx, t.ID)
		switch {
		case doc.CodeOf(err) == doc.NotFound:
			return nil // the log was renewed
		case err != nil:
			return err
		case r.Revision >= t.Revision:
			return b.waitForIndex(ctx, seq)
		case !background.Pause(ctx, turnPoll):
			return context.Cause(ctx)
		}
	}
	return nil
}
