package suppliers

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/review/ledger"
	"github.com/recto-edge/recto/node/sys/background"
)

// Two invoices of a new supplier may be finished at the same moment, on one node or on two, before either is in the
// history. So a supplier's first invoices take turns: each writes its ID to a slot, after it has waited for the
// invoice that the slot named before. These slots follow those of the duplicate check.

// turn identifies the most recent invoice revision that began finishing for a new supplier. It is stored in a
// cluster-wide compare-and-swap value, called a slot. Nodes use the slot to finish a new supplier's first invoices
// one at a time, so that each is compared with the earlier ones.
type turn struct {
	ID       doc.ID `json:"id"`
	Revision uint64 `json:"rev"`
}

const (
	// turnTimeout is how long an invoice may take from its turn to the log. After that it is assumed to have failed.
	turnTimeout = 3 * time.Second
	turnPoll    = 10 * time.Millisecond
)

// awaitSupplier waits until this node has seen every earlier finished invoice from the supplier of r, so that r
// can be compared with them. Call it just before r is stored as done. It returns at once if this node already has
// invoices from that supplier. Errors: Unavailable.
func (b *Service) awaitSupplier(ctx context.Context, r doc.Record) error {
	if b.cfg.Latest == nil || r.Result == nil || r.Result.Type != doc.TypeBooked {
		return nil
	}
	var needed []int
	b.read(b.known.Load(), func(d *directory) {
		for _, key := range d.profileOf(observe(r)).keys {
			if !strings.HasPrefix(key, accountKey) && len(d.history.byKey[key]) == 0 {
				needed = append(needed, ledger.SlotCount+ledger.SlotIndex(key))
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

// takeTurn makes the nodes finish a new supplier's first invoices one at a time. slot is the number of a
// cluster-wide compare-and-swap value that names the supplier's previous invoice. takeTurn waits until this node
// has indexed that invoice. It then writes the caller's invoice, current, to the slot, retrying on conflicts.
func (b *Service) takeTurn(ctx context.Context, slot int, current turn) error {
	next, err := json.Marshal(current)
	if err != nil {
		return err
	}
	for range ledger.MaxCASAttempts {
		raw, version, err := b.cfg.Slots.Slot(ctx, slot)
		if err != nil {
			return err
		}
		var last turn
		if version > 0 && json.Unmarshal(raw, &last) == nil && last.ID != current.ID {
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
			return ledger.WaitForIndex(ctx, b.cfg.Records, seq)
		case !background.Sleep(ctx, turnPoll):
			return context.Cause(ctx)
		}
	}
	return nil
}
