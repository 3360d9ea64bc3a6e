// Package books owns what a site knows beyond the page at hand: who it is, who its suppliers are, and
// which invoices it has. It guarantees that an invoice is done once, however many files it came in, and
// however many members read them at the same moment; that an account which differs from the supplier's
// is never paid without a person's word; and that what a person answered is kept through reading again,
// undo and erasing. It reads no page: the reader is given what it needs to know.
package books

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/recto-edge/recto/node/background"
	"github.com/recto-edge/recto/node/decision"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/sight"
	"github.com/recto-edge/recto/node/extract/site"
)

// Records is the way to documents' records.
type Records interface {
	// Get gives the newest revision of a document. Errors: NotFound, Unavailable.
	Get(ctx context.Context, id doc.ID) (doc.Record, error)
	// Append makes r the newest revision of its document and gives its place in the log.
	Append(ctx context.Context, r doc.Record) (seq uint64, err error)
	// Wait returns when this member knows the log up to seq.
	Wait(ctx context.Context, seq uint64) error
	// Applied is the place up to which this member knows the log.
	Applied() uint64
	// Alike gives documents with the number, or the day and sum, that f has.
	Alike(f doc.Facts) ([]doc.Summary, error)
}

// Decider decides whether a revision is done or waits for review.
type Decider interface {
	// Decide sets the state and the review reasons of next, the revision that follows prev.
	Decide(ctx context.Context, prev doc.Record, next *doc.Record, req decision.Request) error
}

// List is the index of documents.
type List interface {
	// List gives a page of the documents that match q, newest first.
	List(ctx context.Context, q doc.Query) (doc.List, error)
	// Select gives the next documents behind after that match q, by ID, and how far it looked.
	Select(ctx context.Context, q doc.Query, after doc.ID, limit int) (found []doc.Record, last doc.ID, err error)
}

// Config is what Books works with.
type Config struct {
	Records Records
	List    List
	Slots   Slots
	Decider Decider
	State   State
	Objects Objects
	Ours    []doc.Company // who the site is, until somebody says so in the browser
	Logger  *slog.Logger
	// Latest returns a document's newest revision and its position from the log itself, not from the index.
	Latest func(ctx context.Context, id doc.ID) (doc.Record, uint64, error)
	// OnLoaded, if set, is called once the suppliers and the history of invoices are loaded.
	OnLoaded func()
}

// Books knows what is booked, and from whom. Its methods may be called from any goroutine.
type Books struct {
	cfg     Config
	ours    []site.Company // as configured
	log     *slog.Logger
	known   atomic.Pointer[known]
	loading sync.Mutex  // one builds what is known at a time
	loaded  atomic.Bool // the suppliers are known: without them a changed account would pass
	history *history
	cached  atomic.Pointer[overview]
	taught  chan struct{} // reviews said something new
	came    chan struct{} // an invoice was read, for which a reminder may wait
	work    *background.Group
}

// New makes Books that know no suppliers yet: Start takes them up. Errors: Invalid (a company of the configuration).
func New(cfg Config) (*Books, error) {
	var ours []site.Company
	for _, c := range cfg.Ours {
		clean, err := companyOf(c).Clean()
		if err != nil {
			return nil, fmt.Errorf("configuration, [site]: %w", err)
		}
		ours = append(ours, clean)
	}
	b := &Books{cfg: cfg, ours: ours, log: cfg.Logger, history: newHistory(), taught: make(chan struct{}, 1), came: make(chan struct{}, 1), work: background.New()}
	b.publish(known{companies: ours}, &known{})
	return b, nil
}

// mostAsked is about how many other documents one document asks at a time.
const mostAsked = 3

// Refresh updates the questions on r about duplicates and bank accounts. It returns a rejection if a
// reviewer's earlier answer rules the document out. Errors: Unavailable.
func (b *Books) Refresh(ctx context.Context, r *doc.Record) (rejection *doc.Error, err error) {
	if b.cfg.State != nil && !b.loaded.Load() {
		return nil, doc.Errorf(doc.Unavailable, "the list of suppliers is not loaded yet: try again in a moment")
	}
	r.Twins = answered(r.Twins)
	if why := fraud(*r); why != nil {
		return why, nil
	}
	b.checkAccounts(r)
	if r.Result.Type == doc.TypeNotice {
		return nil, b.file(r)
	}
	if r.Result.Type != doc.TypeBooked {
		return nil, nil
	}
	others, err := b.before(ctx, *r)
	if err != nil {
		return nil, err
	}
	if why := excluded(*r, others); why != nil {
		return why, nil
	}
	r.Twins = append(r.Twins, questions(*r, others)...)
	return nil, nil
}

// Findings returns the reasons for review that the supplier, the bank account and the addressee of r give.
func (b *Books) Findings(r doc.Record) []doc.ReviewReason {
	return slices.Concat(b.SupplierReasons(r), b.AddresseeReasons(r))
}

// Reserve claims the number of an invoice that is about to be done. If another invoice has claimed the
// number in the meantime, Reserve adds a duplicate question to r. An invoice of the same supplier that was
// finished in the meantime may raise the account question. Errors: Unavailable.
func (b *Books) Reserve(ctx context.Context, r *doc.Record) error {
	if r.Result.Type != doc.TypeBooked {
		return nil
	}
	if err := b.awaitSupplier(ctx, *r); err != nil || b.checkAccounts(r) {
		return err
	}
	twins, err := b.claim(ctx, *r)
	r.Twins = append(r.Twins, twins...)
	return err
}

// before gives the documents that are done and seem to be the same paper, the likeliest first.
func (b *Books) before(ctx context.Context, r doc.Record) ([]found, error) {
	facts := r.Result.Facts()
	near, err := b.cfg.Records.Alike(facts)
	if err != nil {
		return nil, fmt.Errorf("look for the same invoice: %w", err)
	}
	own := paperOf(r)
	var out []found
	for _, s := range near {
		if s.ID == r.ID || s.State != doc.StateDone || s.Facts == nil {
			continue
		}
		// The number of what is done is sure. Most others are ruled out by their facts alone.
		if own.alike(paper{Facts: *s.Facts, sure: s.Facts.Number != "", picture: true}) == nil {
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
		p := paperOf(other)
		p.sure = p.Number != ""
		if signs := own.alike(p); signs != nil {
			out = append(out, found{other, signs})
		}
	}
	return repeated(own, out), nil
}

// found is a document that seems to be the same paper.
type found struct {
	doc.Record
	signs []string
}

// repeats is after how many papers of one number that are not the same a supplier's numbers repeat, as
// those of who prints the contract in their place.
const repeats = 2

// repeated leaves out documents of another day where people said often enough that the number alone
// says nothing.
func repeated(own paper, all []found) []found {
	said := 0
	for _, f := range all {
		for _, t := range f.Twins {
			if t.Answer == doc.TwinAnother {
				said++
				break
			}
		}
	}
	if said < repeats {
		return all
	}
	var out []found
	for _, f := range all {
		if f.Result.Facts().Issued == own.Issued {
			out = append(out, f)
		}
	}
	return out
}

// questions gives what a person is to be asked about a document.
func questions(r doc.Record, others []found) []doc.Twin {
	var out []doc.Twin
	for _, o := range others {
		if len(out) < mostAsked && said(r, o.ID) == "" && said(o.Record, r.ID) != doc.TwinAnother {
			out = append(out, doc.Twin{ID: o.ID, Signs: o.signs})
		}
	}
	return out
}

// excluded says why a document is not booked, where a person said so before; nil: nobody did.
func excluded(r doc.Record, others []found) *doc.Error {
	for _, o := range others {
		switch {
		case said(r, o.ID) == doc.TwinSame:
			return sameAs(o.Record)
		case said(o.Record, r.ID) == doc.TwinCorrection:
			return replacedBy(o.ID)
		}
	}
	return nil
}

// said gives what a person said of a document and another one.
func said(r doc.Record, of doc.ID) doc.TwinAnswer {
	for _, t := range r.Twins {
		if t.ID == of {
			return t.Answer
		}
	}
	return ""
}

// answered gives the questions that a person answered: the others are asked anew.
func answered(all []doc.Twin) []doc.Twin {
	var out []doc.Twin
	for _, t := range all {
		if t.Answer != "" {
			out = append(out, t)
		}
	}
	return out
}

func now() time.Time { return time.Now().UTC() }

// Questions gives what a person is to be asked about a document, as of now: whether it came before.
func (b *Books) Questions(ctx context.Context, r doc.Record) ([]doc.Twin, error) {
	ctx = sight.Whole(ctx)
	if r.Result != nil && r.Result.Type == doc.TypeNotice {
		return slices.DeleteFunc(slices.Clone(r.Twins), func(t doc.Twin) bool { return t.Answer != "" }), nil
	}
	if r.Result == nil || r.Result.Type != doc.TypeBooked {
		return nil, nil
	}
	others, err := b.before(ctx, r)
	if err != nil {
		return nil, err
	}
	twins := questions(r, others)
	for _, t := range r.Twins { // one that was claimed by a document that is not done yet
		if t.Answer == "" && !asks(twins, t.ID) {
			if other, err := b.cfg.Records.Get(ctx, t.ID); err == nil && !other.State.Settled() {
				twins = append(twins, t)
			}
		}
	}
	return twins, nil
}

func asks(twins []doc.Twin, of doc.ID) bool {
	return slices.ContainsFunc(twins, func(t doc.Twin) bool { return t.ID == of })
}
