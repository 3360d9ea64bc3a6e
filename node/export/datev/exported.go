package datev

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/export/invoicekind"
)

// otherVersions returns the documents that a reviewer found to be the same invoice as r, or a version of it.
func otherVersions(r doc.Record) []doc.ID {
	var ids []doc.ID
	for _, t := range r.Twins {
		if t.ID != "" && (t.Answer == doc.TwinSame || t.Answer == doc.TwinCorrection) {
			ids = append(ids, t.ID)
		}
	}
	return ids
}

// checkSuperseded leaves out the candidates that take the place of an exported invoice. Rejecting an invoice in
// Recto does not reverse its booking, so the new version would be booked on top of it.
func checkSuperseded(candidates, exported []*entry) {
	links := map[doc.ID][]doc.ID{}
	for _, e := range slices.Concat(candidates, exported) {
		for _, other := range e.versions {
			links[e.id], links[other] = append(links[e.id], other), append(links[other], e.id)
		}
	}
	var todo []doc.ID
	rejected := map[invoiceKey]bool{}
	for _, e := range exported {
		todo = append(todo, e.id)
		if key := e.keyFor(e.facts.Number); e.rejected && key.number != "" {
			rejected[key] = true
		}
	}
	booked := map[doc.ID]bool{}
	for ; len(todo) > 0; todo = todo[1:] {
		if !booked[todo[0]] {
			booked[todo[0]] = true
			todo = append(todo, links[todo[0]]...)
		}
	}
	for _, e := range candidates {
		if booked[e.id] || e.cents >= 0 && rejected[e.keyFor(e.facts.Number)] {
			e.leaveOut(OriginalExported)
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

// checkExportedCorrections leaves out the invoices that an exported correction replaces, and the refunds of those
// invoices, which would reverse a booking that was never made.
func checkExportedCorrections(entries []*entry) {
	replaced := map[invoiceKey]bool{}
	for _, e := range entries {
		if e.exported && e.kind == invoicekind.Correction && e.cents >= 0 {
			replaced[e.keyFor(e.preceding)] = true
		}
		if e.replacedEarlier {
			replaced[e.keyFor(e.facts.Number)] = true
		}
	}
	isReplaced := func(key invoiceKey) bool { return key.number != "" && replaced[key] }
	for _, e := range entries {
		switch {
		case e.cents < 0 && isReplaced(e.keyFor(e.preceding)):
			e.leaveOut(Correction)
		case e.cents >= 0 && e.kind != invoicekind.Correction && isReplaced(e.keyFor(e.facts.Number)):
			e.leaveOut(Replaced)
		}
	}
}
