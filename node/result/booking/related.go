package booking

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/result/identity"
)

// checkRelatedInvoices leaves out the invoices that would book an amount a second time: duplicates, final invoices
// after a deposit, and either a correction or the invoice that it replaces. A comparison with exported invoices
// needs a Link, or they are not among the entries.
func checkRelatedInvoices(entries []*Entry) {
	entries = slices.DeleteFunc(slices.Clone(entries), func(e *Entry) bool {
		return e.IsVoid() || e.Foreign
	})
	checkDuplicates(entries)
	checkDeposits(entries)
	checkRefundsOfReplaced(entries)
	checkCorrections(slices.DeleteFunc(entries, func(e *Entry) bool { return e.Why == Duplicate }))
}

// checkDuplicates leaves out each invoice that has the kind and the identity of an earlier one in the batch, unless a
// reviewer has decided that the two differ.
func checkDuplicates(entries []*Entry) {
	entries = slices.DeleteFunc(slices.Clone(entries), func(e *Entry) bool { return e.Why != "" || e.exported })
	var index identity.Index
	for i, e := range entries {
		index.Add(i, e.identity)
	}
	for i, e := range entries {
		for j := range index.Strong(e.identity) {
			other := entries[j]
			differs := other.kind != e.kind || slices.Contains(e.distinct, other.ID) || slices.Contains(other.distinct, e.ID)
			if j < i && other.Why == "" && !differs {
				e.Why, e.repeats = Duplicate, other.ID
				break
			}
		}
	}
}

// LeaveOutExported leaves the exported invoices out of the decided entries of a download, and also the corrections and
// copies that would take their place.
func LeaveOutExported(decided []*Entry, exported map[doc.ID]bool) {
	byID := make(map[doc.ID]*Entry, len(decided))
	for _, e := range decided {
		byID[e.ID] = e
	}
	for _, e := range decided {
		if !exported[e.ID] {
			continue
		}
		e.Why = Exported
		for other, steps := e, 0; other != nil && steps < len(decided); steps++ {
			if other = byID[cmp.Or(other.ReplacedBy, other.repeats)]; other != nil {
				other.LeaveOut(OriginalExported)
			}
		}
	}
}
