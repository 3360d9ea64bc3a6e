package books

import (
	"context"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/value"
)

// The index lags behind the log, and one mail often brings an invoice twice: two members may read both
// copies at the same moment, and neither knows of the other. So a document claims its number, and its day
// and sum, before it is done. Claims stand in slots that all members change one after the other. One goes
// when the index of whoever writes next knows what became of its document, and the slot then says how far
// an index must be to know it too.

// Slots are small values that all members change one after the other.
type Slots interface {
	// Slot gives a value and its version; 0 for one that is empty.
	Slot(ctx context.Context, n int) (value []byte, version uint64, err error)
	// SetSlot changes a value that still has that version, or answers Conflict.
	SetSlot(ctx context.Context, n int, value []byte, version uint64) error
}

const (
	slots    = 1024
	attempts = 25              // at a slot that others change too
	patience = 5 * time.Second // for an index that lags
)

// slot is what a slot holds.
type slot struct {
	Known  uint64  `json:"known,omitempty"` // the place in the log up to which an index must be
	Claims []claim `json:"claims,omitempty"`
}

// claim is a document that is about to be done. What is compared stands in it as hashes alone: claims
// outlive a document that is erased.
type claim struct {
	ID       doc.ID `json:"id"`
	Revision uint64 `json:"rev"` // that it will have then
	Number   string `json:"n,omitempty"`
	Sum      string `json:"s,omitempty"`
	Seller   string `json:"v,omitempty"` // its name
	Tax      string `json:"t,omitempty"` // its tax number
	Credit   bool   `json:"c,omitempty"`
}

func claimOf(r doc.Record) claim {
	f := r.Result.Facts()
	return claim{
		ID: r.ID, Revision: r.Revision, Number: hashed(doc.NumberKey(f.Number)), Sum: hashed(f.SumKey()),
		Seller: hashed(nameKey(f.Vendor)), Tax: hashed(value.Compact(f.TaxID)), Credit: f.Credit,
	}
}

func hashed(s string) string {
	if s == "" {
		return ""
	}
	sum := sha256.Sum256([]byte(s))
	return base64.RawStdEncoding.EncodeToString(sum[:9])
}

// slotOf gives the slot of a hash.
func slotOf(hash string) int {
	sum := sha256.Sum256([]byte(hash))
	return int(binary.BigEndian.Uint16(sum[:])) % slots
}

// alike gives what speaks for two documents being one paper; nil where that is not enough to ask.
func (c claim) alike(o claim) []string {
	number, sum := c.Number != "" && c.Number == o.Number, c.Sum != "" && c.Sum == o.Sum
	seller, others := c.Seller != "" && c.Seller == o.Seller, c.Tax != "" && o.Tax != "" && c.Tax != o.Tax
	var signs []string
	switch {
	case c.Credit != o.Credit || others:
	case number && sum:
		signs = []string{signNumber, signDay, signSum}
	case number && seller:
		signs = []string{signNumber}
	case sum && seller && (c.Number == "" || o.Number == ""):
		signs = []string{signDay, signSum}
	}
	if signs != nil && seller {
		signs = append(signs, signSeller)
	}
	return signs
}

// claim writes that r is about to be done. It gives the documents that claimed the same before.
func (b *Books) claim(ctx context.Context, r doc.Record) ([]doc.Twin, error) {
	own := claimOf(r)
	for _, hash := range []string{own.Number, own.Sum} {
		if hash == "" {
			continue
		}
		twins, err := b.claimAt(ctx, slotOf(hash), own, r)
		if len(twins) > 0 || err != nil {
			return twins, err
		}
	}
	// By now the index knows what became of every claim that is gone or no longer stands.
	others, err := b.before(ctx, r)
	return questions(r, others), err
}

func (b *Books) claimAt(ctx context.Context, n int, own claim, r doc.Record) ([]doc.Twin, error) {
	for range attempts {
		raw, version, err := b.cfg.Slots.Slot(ctx, n)
		if err != nil {
			return nil, fmt.Errorf("claim an invoice: %w", err)
		}
		var s slot
		if version > 0 && json.Unmarshal(raw, &s) != nil {
			s = slot{} // of a later version, or damaged: the index still knows what is done
		}
		var twins []doc.Twin
		for _, c := range s.Claims {
			if c.ID != r.ID && said(r, c.ID) == "" {
				if signs := own.alike(c); signs != nil && b.stands(ctx, c) {
					twins = append(twins, doc.Twin{ID: c.ID, Signs: signs})
				}
			}
		}
		if len(twins) > 0 {
			return twins, nil
		}
		if err := b.catchUp(ctx, s.Known); err != nil {
			return nil, err
		}
		s = b.pruned(ctx, s, r.ID)
		s.Claims = append(s.Claims, own)
		if raw, err = json.Marshal(s); err != nil {
			return nil, fmt.Errorf("claim an invoice: %w", err)
		}
		if err = b.cfg.Slots.SetSlot(ctx, n, raw, version); err == nil {
			return nil, nil
		}
		if doc.CodeOf(err) != doc.Conflict {
			return nil, fmt.Errorf("claim an invoice: %w", err)
		}
	}
	return nil, doc.Errorf(doc.Unavailable, "too many invoices are recorded at this moment: try again")
}

// catchUp waits until this member knows what became of the claims that are gone.
func (b *Books) catchUp(ctx context.Context, known uint64) error {
	if b.cfg.Records.Applied() >= known {
		return nil
	}
	wait, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	if err := b.cfg.Records.Wait(wait, known); err != nil {
		return doc.Errorf(doc.Unavailable, "this member does not know yet which invoices are done: try again")
	}
	return nil
}

// stands says whether a claim is of a document that this member's index does not know as done yet. What the index
// knows is compared there, with all that stands on both.
func (b *Books) stands(ctx context.Context, c claim) bool {
	now, err := b.cfg.Records.Get(ctx, c.ID)
	return err != nil || now.Revision < c.Revision
}

// pruned leaves out claims of documents of which the index knows what became, and those of document id.
func (b *Books) pruned(ctx context.Context, s slot, id doc.ID) slot {
	out := slot{Known: s.Known}
	for _, c := range s.Claims {
		now, err := b.cfg.Records.Get(ctx, c.ID)
		switch {
		case c.ID == id:
		case err == nil && now.Revision >= c.Revision:
			out.Known = max(out.Known, b.cfg.Records.Applied())
		default:
			out.Claims = append(out.Claims, c)
		}
	}
	return out
}
