package datev

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/export/invoicekind"
)

// invoiceKey identifies an invoice by its supplier and its normalised number.
type invoiceKey struct{ supplier, number string }

// keyFor returns the key of the invoice with the given number from e's supplier.
func (e *entry) keyFor(number string) invoiceKey {
	return invoiceKey{e.supplier, doc.NumberKey(number)}
}

// checkRelatedInvoices leaves out the invoices that would book an amount a second time: duplicates, final invoices
// after a deposit, and either a correction or the invoice that it replaces. Exported entries must come first.
func checkRelatedInvoices(entries []*entry) {
	entries = slices.DeleteFunc(slices.Clone(entries), func(e *entry) bool {
		return e.isVoid() || e.why == OtherCompany || e.why == SisterCompany
	})
	checkDuplicates(entries)
	checkDeposits(entries)
	checkLateDeposits(entries)
	checkExportedCorrections(entries)
	checkCorrections(slices.DeleteFunc(entries, func(e *entry) bool { return e.why == Duplicate }))
}

// checkDuplicates leaves out each invoice that repeats the supplier, number, date, kind and total of another one,
// unless a reviewer has decided that the two differ.
func checkDuplicates(entries []*entry) {
	type identity struct {
		supplier, number, issued string
		kind                     invoicekind.Kind
		cents                    int64
	}
	first := map[identity]*entry{}
	for _, e := range entries {
		if e.why != "" || e.facts.Number == "" {
			continue
		}
		id := identity{e.supplier, e.facts.Number, e.facts.Issued, e.kind, e.cents}
		if other := first[id]; other == nil {
			first[id] = e
		} else if !e.compared && !other.compared {
			e.leaveOut(Duplicate)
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

// checkCorrections books a correction with a positive total in place of the invoice that it names, if that invoice
// is in the batch and nothing else corrects or refunds it. Any other such correction is left out: it may be a
// refund, or its original may have been booked already. A correction with a negative total is a refund.
func checkCorrections(entries []*entry) {
	type refund struct {
		supplier string
		cents    int64
	}
	originals, references, refunds := map[invoiceKey][]*entry{}, map[invoiceKey]int{}, map[refund]bool{}
	for _, e := range entries {
		if e.kind == invoicekind.Invoice || e.kind == invoicekind.Advance {
			key := e.keyFor(e.facts.Number)
			originals[key] = append(originals[key], e)
		}
		if e.kind == invoicekind.Correction || e.cents < 0 {
			references[e.keyFor(e.preceding)]++
		}
		if e.cents < 0 {
			refunds[refund{e.supplier, -e.cents}] = true
		}
	}
	for _, e := range entries {
		if e.kind != invoicekind.Correction || e.cents < 0 || e.why != "" || e.exported {
			continue
		}
		key := e.keyFor(e.preceding)
		switch found := originals[key]; {
		case key.number != "" && len(found) > 0 && found[0].exported:
			e.why = OriginalExported
		case key.number != "" && len(found) == 1 && references[key] == 1 && !found[0].replacedEarlier && found[0].why != OriginalExported && !refunds[refund{e.supplier, found[0].cents}]:
			found[0].why = Replaced
		default:
			e.why = Correction
		}
	}
}
