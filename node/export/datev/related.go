package datev

import (
	"slices"

	"github.com/recto-edge/recto/node/export/identity"
	"github.com/recto-edge/recto/node/export/invoicekind"
)

// checkRelatedInvoices leaves out the invoices that would book an amount a second time: duplicates, final invoices
// after a deposit, and either a correction or the invoice that it replaces.
func checkRelatedInvoices(entries []*entry) {
	entries = slices.DeleteFunc(slices.Clone(entries), func(e *entry) bool {
		return e.isVoid() || e.why == OtherCompany || e.why == SisterCompany
	})
	checkDuplicates(entries)
	checkDeposits(entries)
	checkLateDeposits(entries)
	checkRefundsOfReplaced(entries)
	checkCorrections(slices.DeleteFunc(entries, func(e *entry) bool { return e.why == Duplicate }))
}

// checkDuplicates leaves out each invoice that has the kind and the identity of an earlier one in the batch, unless a
// reviewer has decided that the two differ.
func checkDuplicates(entries []*entry) {
	entries = slices.DeleteFunc(slices.Clone(entries), func(e *entry) bool { return e.why != "" || e.exported })
	var index identity.Index
	for i, e := range entries {
		index.Add(i, e.identity)
	}
	for i, e := range entries {
		for j := range index.Strong(e.identity) {
			other := entries[j]
			differs := other.kind != e.kind || slices.Contains(e.distinct, other.id) || slices.Contains(other.distinct, e.id)
			if j < i && other.why == "" && !differs {
				e.leaveOut(Duplicate)
				break
			}
		}
	}
}

// checkDeposits leaves out the invoices that are marked as paid in full if their supplier has also invoiced a
// deposit, because the deposit may be that payment.
func checkDeposits(entries []*entry) {
	hasDeposit := map[string]bool{}
	for _, e := range entries {
		if e.kind == invoicekind.Advance {
			hasDeposit[e.supplier] = true
		}
	}
	for _, e := range entries {
		if e.prepaid && e.kind != invoicekind.Advance && hasDeposit[e.supplier] {
			e.leaveOut(DepositDeducted)
		}
	}
}

// checkLateDeposits leaves out the deposits that an exported invoice may already include, because that invoice is
// marked as paid and is not older than the deposit.
func checkLateDeposits(entries []*entry) {
	latestPaid := map[string]string{}
	for _, e := range entries {
		if e.exported && e.prepaid && e.kind != invoicekind.Advance {
			latestPaid[e.supplier] = max(latestPaid[e.supplier], e.facts.Issued)
		}
	}
	for _, e := range entries {
		if paid, ok := latestPaid[e.supplier]; ok && e.kind == invoicekind.Advance && e.facts.Issued <= paid {
			e.leaveOut(FinalExported)
		}
	}
}
