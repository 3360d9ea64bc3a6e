package batches

import (
	"context"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/result/booking"
	"github.com/recto-edge/recto/node/result/identity"
)

// bookings finds the invoices of earlier batches that a document would book again.
type bookings struct {
	*identifier
	stored   map[doc.ID]storedIdentity
	exported map[doc.ID]lastExport
	invoices []bookedInvoice
	index    identity.Index // of invoices
	// successors holds, for each document that an edit of pages has made, the indexes of the invoices that it replaces.
	successors map[doc.ID][]int
}

// bookedInvoice is a document that an earlier batch contains, or in whose place it contains a correction.
type bookedInvoice struct {
	id       doc.ID
	hashes   identity.Identity
	distinct []doc.ID
	// replaced is set if a correction was booked instead.
	replaced bool
	// visible is set if the document is done and has the values that were booked. Duplicate detection has then
	// compared it with every other finished invoice.
	visible bool
}

// add enters the exported document m with its current record r. If m has only an ID, a correction replaced it.
func (b *bookings) add(ctx context.Context, m member, r doc.Record) error {
	current, err := b.update(ctx, m, r, b.stored[m.ID])
	if err != nil {
		return err
	}
	successors, err := b.findSuccessors(ctx, m, r)
	if err != nil {
		return err
	}
	for _, id := range successors {
		b.successors[id] = append(b.successors[id], len(b.invoices))
	}
	b.index.Add(len(b.invoices), current.Hashes)
	b.invoices = append(b.invoices, bookedInvoice{
		id: m.ID, hashes: current.Hashes, distinct: current.Distinct, replaced: m.Fingerprint == "",
		visible: r.State == doc.StateDone && (m.Fingerprint == "" || m.hasValuesOf(r)),
	})
	return nil
}

// candidate is an invoice that may go into a batch.
type candidate struct {
	member
	entry    *booking.Entry
	identity storedIdentity
	// probe finds the invoice under all keys.
	probe identity.Probe
	// shown holds the result of shownCopies.
	shown []candidate
	// original is the booked document that the invoice repeats, if any.
	original doc.ID
}

// newCandidate returns the candidate for r.
func (x *identifier) newCandidate(ctx context.Context, r doc.Record) (candidate, error) {
	c := candidate{member: member{r.ID, r.Revision, fingerprint(r.Result)}}
	c.identity.Distinct = identity.Answered(r, doc.TwinAnother)
	for i, h := range x.hashers {
		hashes, err := x.identify(ctx, h, r)
		if err != nil {
			return c, err
		}
		if i == 0 {
			// A version without the number may reveal an earlier booking, but must not block other invoices later.
			c.identity.Hashes = hashes.WithoutShortened(h.Of(r))
		}
		c.probe = c.probe.Merge(h.Probe(r, hashes, x.s.masterData()))
	}
	return c, nil
}

// findOriginal returns the booked document that c repeats, corrects or replaces, or "" if there is none. A reviewer's
// answer that the two are different invoices overrules a match.
func (b *bookings) findOriginal(c candidate) doc.ID {
	distinct := b.distinctFrom(c)
	repeats := func(other bookedInvoice) bool {
		return other.id != c.ID && !distinct[other.id] && !slices.Contains(other.distinct, c.ID)
	}
	for _, i := range b.successors[c.ID] {
		if repeats(b.invoices[i]) {
			return b.invoices[i].id
		}
	}
	for i := range b.index.Strong(c.probe.Hashes) {
		if repeats(b.invoices[i]) {
			return b.invoices[i].id
		}
	}
	// The number alone matters only if no reviewer could be asked, and if the supplier does not reuse it.
	var booked, original doc.ID
	for i := range b.index.Weak(c.probe) {
		other := b.invoices[i]
		if !other.replaced {
			if booked != "" && booked != other.id {
				return ""
			}
			booked = other.id
		}
		if !other.visible && repeats(other) {
			original = other.id
		}
	}
	return original
}

// shownCopies returns the documents that a reviewer found to differ from c, and that may be a copy or a part of a booked
// invoice. Only the whole number identifies such a copy: without it, the reviewer could not see that c repeats the booked
// number, and the copy may be a third invoice.
func (b *bookings) shownCopies(ctx context.Context, c candidate) (copies []candidate, err error) {
	for _, id := range c.identity.Distinct {
		if _, exported := b.exported[id]; exported {
			continue
		}
		r, err := b.get(ctx, id)
		if err != nil {
			return nil, err
		}
		if r.Result.Facts().Number == "" {
			continue
		}
		shown, err := b.newCandidate(ctx, r)
		if err != nil {
			return nil, err
		}
		if len(shown.identity.Distinct) == 0 { // otherwise it may itself differ from the invoices that it matches
			copies = append(copies, shown)
		}
	}
	return copies, nil
}

// distinctFrom returns the documents that a reviewer found to differ from c. If the reviewer was shown a copy or a
// part of a booked invoice, the answer also applies to that invoice.
func (b *bookings) distinctFrom(c candidate) map[doc.ID]bool {
	distinct := map[doc.ID]bool{}
	for _, id := range c.identity.Distinct {
		distinct[id] = true
	}
	for _, shown := range c.shown {
		for i := range b.index.Strong(shown.probe.Hashes) {
			if other := b.invoices[i]; shown.probe.Hashes.MatchesExactly(other.hashes) && !slices.Contains(other.distinct, shown.ID) {
				distinct[other.id] = true
			}
		}
	}
	return distinct
}
