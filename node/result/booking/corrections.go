package booking

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/invoicekind"
	"github.com/recto-edge/recto/node/result/identity"
)

// invoiceKey is a name by which a correction can refer to an invoice: a supplier and a normalised number, or a
// fiscal ID without a supplier.
type invoiceKey struct{ supplier, number string }

// precedingKey returns the key of the invoice that e refers to. Its number is empty if e refers to none.
func (e *Entry) precedingKey() invoiceKey {
	if fiscalID := identity.FiscalKey(e.preceding); fiscalID != "" {
		return invoiceKey{number: fiscalID}
	}
	return invoiceKey{e.Supplier, doc.NumberKey(e.preceding)}
}

// keys returns the keys by which another invoice can refer to e. A correction often repeats the number of its
// original, so it has only its fiscal ID.
func (e *Entry) keys() []invoiceKey {
	var keys []invoiceKey
	if e.fiscalID != "" {
		keys = append(keys, invoiceKey{number: e.fiscalID})
	}
	for _, number := range []string{e.number.Text, e.number.String()} {
		key := invoiceKey{e.Supplier, doc.NumberKey(number)}
		if fiscalID := identity.FiscalKey(number); fiscalID != "" {
			key = invoiceKey{number: fiscalID}
		}
		if key.number != "" && e.kind != invoicekind.Correction && !slices.Contains(keys, key) {
			keys = append(keys, key)
		}
	}
	return keys
}

// isReplacement reports whether e is a correction that states a new total. One with a negative total is a refund.
func (e *Entry) isReplacement() bool { return e.kind == invoicekind.Correction && e.cents >= 0 }

// refund is an amount that a supplier has credited.
type refund struct {
	supplier string
	cents    int64
}

// references records how the invoices of a batch refer to each other.
type references struct {
	targets map[invoiceKey][]*Entry
	// referrers counts the corrections and refunds that name each key.
	referrers map[invoiceKey]int
	refunds   map[refund]bool
}

func newReferences(entries []*Entry) references {
	refs := references{map[invoiceKey][]*Entry{}, map[invoiceKey]int{}, map[refund]bool{}}
	for _, e := range entries {
		if e.kind == invoicekind.Invoice || e.kind == invoicekind.Advance || e.isReplacement() {
			for _, key := range e.keys() {
				refs.targets[key] = append(refs.targets[key], e)
			}
		}
		if e.kind == invoicekind.Correction || e.cents < 0 {
			refs.referrers[e.precedingKey()]++
		}
		if e.cents < 0 {
			refs.refunds[refund{e.Supplier, -e.cents}] = true
		}
	}
	return refs
}

// replacedBy returns the invoice that the correction e replaces and the corrections in between, or else the reason
// why e cannot be booked in their place.
func (refs references) replacedBy(e *Entry) (replaced []*Entry, why Reason) {
	for e.isReplacement() {
		key := e.precedingKey()
		found := refs.targets[key]
		switch {
		case slices.ContainsFunc(found, func(o *Entry) bool { return o.exported || o.Why == OriginalExported }):
			return nil, OriginalExported
		case len(found) == 0 && key.number != "" && e.replacedInReview && refs.referrers[key] == 1:
			return replaced, "" // the reviewer's answer has rejected the original
		case len(found) != 1 || refs.referrers[key] != 1 || found[0].replacedEarlier || slices.Contains(replaced, found[0]),
			refs.refunds[refund{found[0].Supplier, found[0].cents}]:
			return nil, Correction
		}
		e = found[0]
		replaced = append(replaced, e)
	}
	return replaced, ""
}

// checkCorrections books a correction with a positive total in place of the invoice that it names, if that invoice
// is in the batch and nothing else corrects or refunds it. Any other such correction is left out: it may be a
// refund, or its original may have been booked already.
func checkCorrections(entries []*Entry) {
	refs := newReferences(entries)
	for _, e := range entries {
		if !e.isReplacement() || e.Why != "" || e.exported {
			continue
		}
		var replaced []*Entry
		replaced, e.Why = refs.replacedBy(e)
		for _, original := range replaced {
			original.Why, original.ReplacedBy = Replaced, e.ID
		}
	}
}

// checkRefundsOfReplaced leaves out the refunds of invoices that an exported correction replaces. They would reverse
// a booking that was never made.
func checkRefundsOfReplaced(entries []*Entry) {
	replaced := map[invoiceKey]bool{}
	for _, e := range entries {
		if e.exported && e.isReplacement() {
			replaced[e.precedingKey()] = true
		}
		if e.replacedEarlier {
			for _, key := range e.keys() {
				replaced[key] = true
			}
		}
	}
	for _, e := range entries {
		if key := e.precedingKey(); e.cents < 0 && key.number != "" && replaced[key] {
			e.LeaveOut(Correction)
		}
	}
}
