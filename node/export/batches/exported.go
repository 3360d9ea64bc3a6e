package batches

import (
	"cmp"
	"context"
	"encoding/json"
	"hash/maphash"
	"slices"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accounting"
	"github.com/recto-edge/recto/node/doc/lifecycle"
	"github.com/recto-edge/recto/node/result/booking"
	"github.com/recto-edge/recto/node/result/identity"
)

// A plan takes every exported document into account, but nearly all of them are unchanged and unrelated to the new ones.
// A summary in memory shows that without the record. Summaries only choose which records are read; the records decide.

// summary holds what a plan needs to skip an exported document.
type summary struct {
	// member and hasFormat distinguish the summaries of one document, which several batches may contain.
	member    member
	hasFormat bool
	// The summary is valid while stamp, basis and storedHashes are the same.
	stamp, basis uint64
	storedHashes int // grows with supplements

	change  reportedChange
	hashes  identity.Identity
	outline booking.Outline
	parent  doc.ID
	// isDependent is set if the document's effect on a plan also depends on other documents or types.
	isDependent bool
}

// summaryCache holds at most two summaries for each member of a manifest. The zero value is empty.
type summaryCache struct {
	mu         sync.RWMutex
	byDocument map[doc.ID][]*summary
}

func (s *summary) isSameMember(other *summary) bool {
	return s.member == other.member && s.hasFormat == other.hasFormat
}

// get returns the summary that is valid for the member, the stamp and the other conditions in wanted, or nil.
func (c *summaryCache) get(wanted *summary) *summary {
	c.mu.RLock()
	defer c.mu.RUnlock()
	for _, s := range c.byDocument[wanted.member.ID] {
		if s.isSameMember(wanted) && s.stamp == wanted.stamp && s.basis == wanted.basis && s.storedHashes == wanted.storedHashes {
			return s
		}
	}
	return nil
}

// put stores s in place of an outdated summary.
func (c *summaryCache) put(s *summary) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.byDocument == nil {
		c.byDocument = map[doc.ID][]*summary{}
	}
	c.byDocument[s.member.ID] = append(slices.DeleteFunc(c.byDocument[s.member.ID], s.isSameMember), s)
}

// Forget drops what is held in memory about a document that has changed, so that nothing outlives its erasure. Plans do not
// depend on it.
func (s *Service) Forget(id doc.ID) {
	s.summaries.mu.Lock()
	defer s.summaries.mu.Unlock()
	delete(s.summaries.byDocument, id)
}

var basisSeed = maphash.MakeSeed()

// summaryBasis returns a hash of everything that all summaries for p depend on.
func (s *Service) summaryBasis(ctx context.Context, p *plan, keyID string) (uint64, error) {
	t, err := s.cfg.Types.Get(ctx, p.docType())
	if err != nil {
		return 0, err
	}
	var settings *doc.Datev
	if p.datev != nil {
		settings = p.datev.GroupSettings()
	}
	encoded, err := json.Marshal([]any{t, keyID, settings})
	return maphash.Bytes(basisSeed, encoded), err
}

// docType returns the type of the plan's documents.
func (p *plan) docType() string { return cmp.Or(p.Type, doc.TypeBooked) }

// summarise returns the summaries of the exported documents ids. It reads the documents that lack a valid one.
func (s *Service) summarise(ctx context.Context, p *plan, ids []doc.ID, past history, booked *bookings) ([]*summary, error) {
	basis, err := s.summaryBasis(ctx, p, booked.keyID)
	if err != nil {
		return nil, err
	}
	stamps, err := s.cfg.Documents.Stamps(ctx, ids) // before the records, so that a change in between invalidates the summary
	if err != nil {
		return nil, err
	}
	summaries := make([]*summary, len(ids))
	for i, id := range ids {
		wanted := summary{
			member: past.exported[id].member, hasFormat: p.datev != nil, stamp: stamps[i], basis: basis, storedHashes: len(booked.stored[id].Hashes),
		}
		if summaries[i] = s.summaries.get(&wanted); summaries[i] == nil {
			if summaries[i], err = s.newSummary(ctx, p, wanted, booked); err != nil {
				return nil, err
			}
		}
	}
	return summaries, nil
}

// newSummary completes out, which has its member and its conditions, from the document's record, and caches it.
func (s *Service) newSummary(ctx context.Context, p *plan, out summary, booked *bookings) (*summary, error) {
	if ctx.Err() != nil {
		return nil, context.Cause(ctx)
	}
	r, err := booked.get(ctx, out.member.ID)
	if err != nil {
		return nil, err
	}
	// An error must not fail a batch with all documents, which needs no identities. Any other batch meets it again.
	current, err := booked.update(ctx, out.member, r, booked.stored[r.ID])
	out.change, out.hashes, out.outline, out.parent = out.member.changeOf(r), current.Hashes, p.planner.Outline(r), r.Parent
	out.isDependent = err != nil || len(versionsOf(r)) > 0 || !lifecycle.IsErased(r) && (!lifecycle.IsCurrent(r) || r.Kind() != p.docType())
	if err == nil && out.stamp != 0 {
		s.summaries.put(&out)
	}
	return &out, nil
}

// offerExported notes the changes of the exported documents, and passes those that concern a candidate to the planner. Unless
// repeat is set, it also enters them in booked. selected lists the exported documents that match the filters; with repeat,
// they are candidates themselves.
func (s *Service) offerExported(ctx context.Context, p *plan, selected []doc.ID, repeat bool, past history, booked *bookings) error {
	ids := past.without(selected)
	if repeat {
		selected = nil
	}
	ids = slices.Concat(selected, ids)
	needed, err := s.findNeeded(ctx, p, ids, len(selected), past, booked)
	if err != nil {
		return err
	}
	for _, i := range needed {
		last := past.exported[ids[i]]
		r, invoice, err := s.lookUp(ctx, last.ID)
		if err != nil {
			return err
		}
		p.noteChange(past, last.changeOf(r), last.batch, invoice)
		r.ID = last.ID // the record may be missing
		p.planner.AddExported(r, i < len(selected))
		if !repeat {
			if err := booked.add(ctx, last.member, r); err != nil {
				return err
			}
		}
	}
	return nil
}

// without returns the sorted IDs of the exported documents other than selected, which must be sorted and exported.
func (h history) without(selected []doc.ID) (ids []doc.ID) {
	if len(selected) == len(h.exported) {
		return nil
	}
	for id := range h.exported {
		if _, found := slices.BinarySearch(selected, id); !found {
			ids = append(ids, id)
		}
	}
	slices.Sort(ids)
	return ids
}

// findNeeded returns the indexes of those exported documents ids that can affect p. The filters select the first selected ones.
func (s *Service) findNeeded(ctx context.Context, p *plan, ids []doc.ID, selected int, past history, booked *bookings) (needed []int, err error) {
	summaries, err := s.summarise(ctx, p, ids, past, booked)
	if err != nil {
		return nil, err
	}
	var probes identity.Filter
	for _, c := range p.candidates {
		probes.Add(c.probe)
		for _, shown := range c.shown {
			probes.Add(shown.probe)
		}
	}
	outlines := make([]booking.Outline, len(ids))
	for i, sum := range summaries {
		outlines[i] = sum.outline
	}
	for i, isRelevant := range p.planner.Relevant(outlines, selected) {
		sum := summaries[i]
		_, isUnreported := past.unreported(sum.change, past.exported[ids[i]].batch)
		isNeeded := isRelevant || isUnreported || sum.isDependent || probes.MayMatch(sum.hashes)
		if !isNeeded && sum.change.Kind == accounting.Erased {
			if isNeeded, err = s.mayBeEdited(ctx, ids[i], sum.parent); err != nil {
				return nil, err
			}
		}
		if isNeeded {
			needed = append(needed, i)
		}
	}
	return needed, nil
}
