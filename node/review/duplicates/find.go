package duplicates

import (
	"context"
	"fmt"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/sample"
)

// maxSuspectedDuplicates is the maximum number of suspected duplicates that are listed for one document at a time.
const maxSuspectedDuplicates = 3

// maxLoadedMatches limits the work for a supplier that prints one number on all its invoices. Beyond that many matches,
// only invoices of the same date are loaded, because dropReusedNumbers may keep only those.
const maxLoadedMatches = 500

// findDuplicates returns the finished documents that appear to be the same invoice as r.
func (b *Service) findDuplicates(ctx context.Context, r doc.Record) ([]duplicateMatch, error) {
	own := b.invoiceFactsOf(r)
	similar, err := b.findSimilar(own)
	if err != nil {
		return nil, fmt.Errorf("look for duplicates: %w", err)
	}
	var out []duplicateMatch
	for _, s := range similar {
		if s.ID == r.ID || s.State != doc.StateDone || s.Facts == nil || s.Channel == sample.Channel {
			continue
		}
		if len(out) >= maxLoadedMatches && s.Facts.Issued != own.Issued {
			continue
		}
		// A finished document's number counts as accepted. The indexed facts rule out most candidates.
		indexed := invoiceFacts{Facts: b.sellerFacts(*s.Facts), numberAccepted: s.Facts.Number != "", numberFromOCR: true}
		if own.duplicateSigns(indexed) == nil && !own.mayMatchWithSeries(indexed) {
			continue
		}
		other, err := b.cfg.Records.Get(ctx, s.ID)
		if doc.CodeOf(err) == doc.NotFound {
			continue
		}
		if err != nil {
			return nil, err
		}
		if other.State != doc.StateDone || isSplitFrom(r, other) || isSplitFrom(other, r) {
			continue
		}
		p := b.invoiceFactsOf(other)
		p.numberAccepted = p.Number != ""
		if signs := own.duplicateSigns(p); signs != nil {
			out = append(out, duplicateMatch{other, signs})
		}
	}
	return dropReusedNumbers(own, out), nil
}

// isSplitFrom reports whether part came from a file that a reviewer has split or joined. The two are never
// duplicates: one takes the place of the other, although the index shows both as done for a moment.
func isSplitFrom(part, file doc.Record) bool { return part.Parent == file.ID && file.Cut != nil }

// findSimilar returns the indexed invoices that share a number, or a date and total, with own. The index has no
// series, so findSimilar looks up the number both with and without its series.
func (b *Service) findSimilar(own invoiceFacts) ([]doc.Summary, error) {
	similar, err := b.cfg.Records.FindDuplicates(own.Facts)
	other := own.number().String()
	if own.series == "" {
		other = own.number().SplitSeries().Text
	}
	if err != nil || other == own.Number {
		return similar, err
	}
	more, err := b.cfg.Records.FindDuplicates(doc.Facts{Number: other})
	found := make(map[doc.ID]bool, len(similar))
	for _, s := range similar {
		found[s.ID] = true
	}
	for _, s := range more {
		if !found[s.ID] {
			similar = append(similar, s)
		}
	}
	return similar, err
}

// duplicateMatch is a suspected duplicate together with the attributes that match.
type duplicateMatch struct {
	doc.Record
	// names of the matching attributes, such as number or total
	signs []string
}

// numberReuseThreshold is how many same-numbered documents must be marked as different invoices before the
// supplier is assumed to reuse numbers, for example by printing a contract number instead.
const numberReuseThreshold = 2

// dropReusedNumbers filters an invoice's suspected duplicates when the supplier appears to reuse invoice numbers.
// That is assumed once reviewers have answered "a different invoice" on numberReuseThreshold of the matches. Only
// the matches with the same issue date as the invoice are then returned. Otherwise all matches are returned.
func dropReusedNumbers(invoice invoiceFacts, matched []duplicateMatch) []duplicateMatch {
	markedDifferent := 0
	for _, f := range matched {
		for _, t := range f.Twins {
			if t.Answer == doc.TwinAnother {
				markedDifferent++
				break
			}
		}
	}
	if markedDifferent < numberReuseThreshold {
		return matched
	}
	var out []duplicateMatch
	for _, f := range matched {
		if f.Result.Facts().Issued == invoice.Issued {
			out = append(out, f)
		}
	}
	return out
}

// openDuplicateQuestions returns the suspected duplicates of the document r that no reviewer has resolved yet, up
// to maxSuspectedDuplicates. suspected lists the documents that look like r.
func openDuplicateQuestions(r doc.Record, suspected []duplicateMatch) []doc.Duplicate {
	var out []doc.Duplicate
	for _, o := range suspected {
		if len(out) < maxSuspectedDuplicates && duplicateAnswer(r, o.ID) == "" && duplicateAnswer(o.Record, r.ID) != doc.TwinAnother {
			out = append(out, doc.Duplicate{ID: o.ID, Signs: o.signs})
		}
	}
	return out
}

// earlierRejection checks whether a reviewer's earlier answer already rules out the document r, and returns the
// rejection reason or nil. suspected lists the documents that look like r. r is ruled out if it was marked as a
// duplicate of such a document, or if such a document was marked as the correction that replaces r.
func earlierRejection(r doc.Record, suspected []duplicateMatch) *doc.Error {
	for _, o := range suspected {
		switch {
		case duplicateAnswer(r, o.ID) == doc.TwinSame:
			return duplicateRejection(o.Record)
		case duplicateAnswer(o.Record, r.ID) == doc.TwinCorrection:
			return replacedRejection(o.ID)
		}
	}
	return nil
}

// dropOutdatedAnswers removes the answer "same" from r where r has since been read as a different invoice, as after
// a join of its pages. Export batches would otherwise book only one of the two invoices.
func (b *Service) dropOutdatedAnswers(ctx context.Context, r *doc.Record) error {
	var kept []doc.Duplicate
	for _, t := range r.Twins {
		// An answer without signs is the reviewer's own finding, which does not depend on the values.
		if t.Answer == doc.TwinSame && len(t.Signs) > 0 {
			other, err := b.cfg.Records.Get(ctx, t.ID)
			if err != nil && doc.CodeOf(err) != doc.NotFound {
				return err
			}
			if err == nil && b.areDifferentInvoices(*r, other) {
				continue
			}
		}
		kept = append(kept, t)
	}
	r.Twins = kept
	return nil
}

// areDifferentInvoices reports whether r and other are invoices with different numbers that do not look like duplicates.
func (b *Service) areDifferentInvoices(r, other doc.Record) bool {
	if other.Result == nil || other.Result.Type != doc.TypeBooked {
		return false
	}
	p, o := b.invoiceFactsOf(r), b.invoiceFactsOf(other)
	o.numberAccepted = true // as in findDuplicates
	return p.Number != "" && o.Number != "" && !p.sameNumber(o) && p.duplicateSigns(o) == nil
}

// duplicateAnswer returns the reviewer's answer on r about the suspected duplicate with the given ID, or "" if
// there is none.
func duplicateAnswer(r doc.Record, otherID doc.ID) doc.DuplicateDecision {
	for _, t := range r.Twins {
		if t.ID == otherID {
			return t.Answer
		}
	}
	return ""
}

// answeredDuplicates returns the suspected duplicates that a reviewer has answered. Callers recompute the
// unanswered ones.
func answeredDuplicates(all []doc.Duplicate) []doc.Duplicate {
	var out []doc.Duplicate
	for _, t := range all {
		if t.Answer != "" {
			out = append(out, t)
		}
	}
	return out
}
