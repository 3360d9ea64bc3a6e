package suppliers

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/review/ledger"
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

// awaitSupplier waits until this node has seen every earlier finished invoice from the supplier of r, so that r
// can be compared with them. Call it just before r is stored as done. It returns at once if this node already has
// invoices from that supplier. Errors: Unavailable.
func (b *Service) awaitSupplier(ctx context.Context, r doc.Record) error {
	if r.Result == nil || r.Result.Type != doc.TypeBooked {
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
			if _, err := ledger.WaitForRevision(ctx, b.cfg.Records, last.ID, last.Revision); err != nil {
				return err
			}
		}
		if err := b.cfg.Slots.SetSlot(ctx, slot, next, version); doc.CodeOf(err) != doc.Conflict {
			return err
		}
	}
	return doc.Errorf(doc.Unavailable, "too many invoices are being recorded at the same time: try again")
}
