package identity

import (
	"cmp"
	"iter"
	"slices"
)

// Index finds the invoices that match an identity. The zero value is an empty index. It is not safe for concurrent
// use.
type Index struct {
	entries []indexEntry
	sorted  bool
}

type indexEntry struct {
	hash    Hash
	invoice int
}

// Add enters an identity under the caller's number for the invoice.
func (x *Index) Add(invoice int, id Identity) {
	for _, h := range id {
		x.entries = append(x.entries, indexEntry{h, invoice})
	}
	x.sorted = false
}

// Strong yields the invoices that are the same as the one with the given identity. It may yield an invoice repeatedly.
func (x *Index) Strong(id Identity) iter.Seq[int] { return x.find(id, 0) }

// find yields the invoices that match a hash of id whose weak flag equals strength.
func (x *Index) find(id Identity, strength Hash) iter.Seq[int] {
	if !x.sorted {
		slices.SortFunc(x.entries, func(a, b indexEntry) int {
			if a.hash != b.hash {
				return cmp.Compare(a.hash, b.hash)
			}
			return cmp.Compare(a.invoice, b.invoice)
		})
		x.sorted = true
	}
	return func(yield func(int) bool) {
		for _, h := range id {
			for flags := range partialFlags + 1 {
				if h&weak != strength || h&flags != 0 {
					continue
				}
				wanted := h&^partialFlags | flags
				i, _ := slices.BinarySearchFunc(x.entries, wanted, func(e indexEntry, h Hash) int { return cmp.Compare(e.hash, h) })
				for ; i < len(x.entries) && x.entries[i].hash == wanted; i++ {
					if !yield(x.entries[i].invoice) {
						return
					}
				}
			}
		}
	}
}
