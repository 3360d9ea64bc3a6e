// Package suppliers manages the organisation's own companies, its suppliers and duplicate invoice detection.
//
// It guarantees that an invoice is finished only once, however many files it arrived in and however many nodes
// process them concurrently; that a bank account which differs from the supplier's is never approved without a
// reviewer's confirmation; and that reviewers' answers survive reprocessing, undo and erasure. The package does
// not extract documents: it supplies the data that extraction needs.
package suppliers

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/sample"
	"github.com/recto-edge/recto/node/doc/sight"
	"github.com/recto-edge/recto/node/extract/site"
	"github.com/recto-edge/recto/node/review/decision"
	"github.com/recto-edge/recto/node/store/setting"
	"github.com/recto-edge/recto/node/sys/background"
)

// Records is the store of document records.
type Records interface {
	// Get returns the latest revision of a document. Errors: NotFound, Unavailable.
	Get(ctx context.Context, id doc.ID) (doc.Record, error)
	// Append stores r as the latest revision of its document and returns its log sequence number.
	Append(ctx context.Context, r doc.Record) (seq uint64, err error)
	// Wait blocks until this node has applied the log up to seq.
	Wait(ctx context.Context, seq uint64) error
	// Applied returns the last log sequence number that this node has applied.
	Applied() uint64
	// FindDuplicates returns the documents that have the same invoice number as f, or the same date and total.
	FindDuplicates(f doc.Facts) ([]doc.Summary, error)
}

// Decider decides whether a revision is done or waits for review.
type Decider interface {
	// Decide sets the state and the review reasons of next, the revision that follows prev.
	Decide(ctx context.Context, prev doc.Record, next *doc.Record, req decision.Request) error
}

// List queries the document index.
type List interface {
	// List returns a page of the documents that match q, newest first.
	List(ctx context.Context, q doc.Query) (doc.List, error)
	// Select returns up to limit documents that match q and follow the ID after, in ID order, and the last ID
	// scanned.
	Select(ctx context.Context, q doc.Query, after doc.ID, limit int) (found []doc.Record, last doc.ID, err error)
}

// Config holds the dependencies of a Service.
type Config struct {
	Records Records
	List    List
	Slots   Slots
	Decider Decider
	State   setting.Store
	Objects Objects
	Ours    []doc.Company // the organisation's companies, until they are set in the UI
	Logger  *slog.Logger
	// Latest returns a document's newest revision and its position from the log itself, not from the index.
	Latest func(ctx context.Context, id doc.ID) (doc.Record, uint64, error)
	// OnLoaded, if set, is called once the suppliers and the history of invoices are loaded.
	OnLoaded func()
}

// Service maintains the suppliers and the history of finished invoices, and checks documents for duplicates and
// changed bank accounts. It is safe for concurrent use.
type Service struct {
	cfg            Config
	ours           []site.Company // as configured
	log            *slog.Logger
	known          atomic.Pointer[supplierSnapshot]
	loading        sync.Mutex  // serialises rebuilds of the snapshot
	loaded         atomic.Bool // the suppliers are loaded; until then a changed account would go unnoticed
	history        *history
	cached         atomic.Pointer[overview]
	historyChanged chan struct{} // signals that the invoice history changed
	notices        noticeIndex
	noticesDue     chan struct{} // signals that the links of a notice must be checked
	work           *background.Group
}

// New returns a Service with no suppliers loaded; Start loads them. Errors: Invalid, for a malformed company in
// the configuration.
func New(cfg Config) (*Service, error) {
	var ours []site.Company
	for _, c := range cfg.Ours {
		clean, err := companyFromConfig(c).Clean()
		if err != nil {
			return nil, fmt.Errorf("configuration, [site]: %w", err)
		}
		ours = append(ours, clean)
	}
	b := &Service{cfg: cfg, ours: ours, log: cfg.Logger, history: newHistory(), historyChanged: make(chan struct{}, 1), noticesDue: make(chan struct{}, 1), work: background.New()}
	b.publish(supplierSnapshot{companies: ours}, &supplierSnapshot{})
	return b, nil
}

// maxSuspectedDuplicates is the maximum number of suspected duplicates that are listed for one document at a time.
const maxSuspectedDuplicates = 3

// Refresh updates the questions on r about duplicates and bank accounts. It returns a rejection if a
// reviewer's earlier answer rules the document out. Errors: Unavailable.
func (b *Service) Refresh(ctx context.Context, r *doc.Record) (rejection *doc.Error, err error) {
	if b.cfg.State != nil && !b.loaded.Load() {
		return nil, doc.Errorf(doc.Unavailable, "the list of suppliers is not loaded yet: try again in a moment")
	}
	r.Twins = answeredDuplicates(r.Twins)
	if reason := fraudRejection(*r); reason != nil {
		return reason, nil
	}
	b.checkAccounts(r)
	if r.Result.Type == doc.TypeNotice {
		return nil, b.linkNotice(r)
	}
	// A link from the time when the document was a notice is no answer to the duplicate question.
	r.Twins = slices.DeleteFunc(r.Twins, func(t doc.Duplicate) bool { return t.Answer == doc.TwinBeside })
	if r.Result.Type != doc.TypeBooked {
		return nil, nil
	}
	others, err := b.findDuplicates(ctx, *r)
	if err != nil {
		return nil, err
	}
	if reason := earlierRejection(*r, others); reason != nil {
		return reason, nil
	}
	r.Twins = append(r.Twins, openDuplicateQuestions(*r, others)...)
	return nil, nil
}

// Findings returns the reasons to review the document r that concern its supplier, bank account or addressee.
// Examples are a blocked supplier, a new bank account, or an invoice addressed to another company.
func (b *Service) Findings(r doc.Record) []doc.ReviewReason {
	return slices.Concat(b.SupplierReasons(r), b.AddresseeReasons(r))
}

// Reserve is the last check before the invoice r is marked as done. It claims the invoice number across the
// cluster. If another invoice claimed that number first, Reserve adds a suspected duplicate to r for a reviewer to
// resolve. Another invoice from the same supplier, finished in the meantime, may also put the bank account of r in
// question. Errors: Unavailable.
func (b *Service) Reserve(ctx context.Context, r *doc.Record) error {
	if r.Result.Type != doc.TypeBooked {
		return nil
	}
	if err := b.awaitSupplier(ctx, *r); err != nil || b.checkAccounts(r) {
		return err
	}
	duplicates, err := b.claimInvoice(ctx, *r)
	r.Twins = append(r.Twins, duplicates...)
	return err
}

// findDuplicates returns the finished documents that appear to be the same invoice as r.
func (b *Service) findDuplicates(ctx context.Context, r doc.Record) ([]duplicateMatch, error) {
	own := invoiceFactsOf(r)
	similar, err := b.findSimilar(own)
	if err != nil {
		return nil, fmt.Errorf("look for duplicates: %w", err)
	}
	var out []duplicateMatch
	for _, s := range similar {
		if s.ID == r.ID || s.State != doc.StateDone || s.Facts == nil || s.Channel == sample.Channel {
			continue
		}
		// A finished document's number counts as accepted. The indexed facts rule out most candidates.
		indexed := invoiceFacts{Facts: *s.Facts, numberAccepted: s.Facts.Number != "", numberFromOCR: true}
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
		if other.State != doc.StateDone {
			continue
		}
		p := invoiceFactsOf(other)
		p.numberAccepted = p.Number != ""
		if signs := own.duplicateSigns(p); signs != nil {
			out = append(out, duplicateMatch{other, signs})
		}
	}
	return dropReusedNumbers(own, out), nil
}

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
	for _, s := range more {
		if !slices.ContainsFunc(similar, func(found doc.Summary) bool { return found.ID == s.ID }) {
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

// now returns the current time in UTC.
func now() time.Time { return time.Now().UTC() }

// Questions returns the currently open duplicate questions for r: the suspected duplicates that a reviewer must
// still resolve. For a notice, it returns the stored unanswered questions.
func (b *Service) Questions(ctx context.Context, r doc.Record) ([]doc.Duplicate, error) {
	ctx = sight.Unrestricted(ctx)
	if r.Result != nil && r.Result.Type == doc.TypeNotice {
		return slices.DeleteFunc(slices.Clone(r.Twins), func(t doc.Duplicate) bool { return t.Answer != "" }), nil
	}
	if r.Result == nil || r.Result.Type != doc.TypeBooked {
		return nil, nil
	}
	others, err := b.findDuplicates(ctx, r)
	if err != nil {
		return nil, err
	}
	duplicates := openDuplicateQuestions(r, others)
	for _, t := range r.Twins { // keep duplicates found by a claim whose document is not finished yet
		if t.Answer == "" && !containsDuplicate(duplicates, t.ID) {
			if other, err := b.cfg.Records.Get(ctx, t.ID); err == nil && !other.State.Settled() {
				duplicates = append(duplicates, t)
			}
		}
	}
	return duplicates, nil
}

// containsDuplicate reports whether duplicates has an entry for the document with the given ID.
func containsDuplicate(duplicates []doc.Duplicate, id doc.ID) bool {
	return slices.ContainsFunc(duplicates, func(t doc.Duplicate) bool { return t.ID == id })
}
