package ledger

import (
	"context"
	"crypto/sha256"
	"encoding/binary"
)

// Slots is a set of small cluster-wide values that are updated by compare-and-swap. The first SlotCount slots hold
// the claims that prevent concurrent duplicates. The next SlotCount slots order the first invoices of new suppliers.
type Slots interface {
	// Slot returns the value of slot n and its version, which is 0 for an empty slot.
	Slot(ctx context.Context, n int) (value []byte, version uint64, err error)
	// SetSlot replaces the value of slot n if it still has the given version, and returns Conflict otherwise.
	SetSlot(ctx context.Context, n int, value []byte, version uint64) error
}

const (
	// SlotCount is the number of slots over which SlotIndex spreads keys. All nodes must use the same number.
	SlotCount = 1024
	// MaxCASAttempts is the number of compare-and-swap attempts under contention.
	MaxCASAttempts = 25
)

// SlotIndex returns the number of the slot for key, which is less than SlotCount.
func SlotIndex(key string) int {
	sum := sha256.Sum256([]byte(key))
	return int(binary.BigEndian.Uint16(sum[:])) % SlotCount
}
