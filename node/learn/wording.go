package learn

import (
	"context"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/lifecycle"
	"github.com/recto-edge/recto/node/extract/learned/template"
	"github.com/recto-edge/recto/node/extract/learned/wording"
	"github.com/recto-edge/recto/node/store/wipe"
)

// wordingPatience is how long a decision waits until this node has learned the invoices that another node relied on.
const wordingPatience = 2 * time.Second

// UpdateWording returns the wording of r, which must have a result, as the supplier's read invoices now account for it.
// It returns nil if r needs no reader. An invoice stops counting as soon as this node has indexed its undo, rejection or
// erasure.
func (l *Learner) UpdateWording(ctx context.Context, r doc.Record) *doc.Wording {
	if !wording.NeedsReader(r.Result) {
		return nil
	}
	history := l.findWording(r)
	isMissing := func(name string) bool { return !history.Has(name) }
	if w := r.Result.Wording; w != nil && !r.IsWordingApproved() && slices.ContainsFunc(w.Templates, isMissing) {
		waiting, cancel := context.WithTimeout(ctx, wordingPatience)
		defer cancel()
		if l.WaitCurrent(waiting) == nil { // otherwise the invoice needs a reader of its own
			history = l.findWording(r)
		}
	}
	return history.Update(r, l.loadCoveringEmail(ctx, r).text)
}

// QuoteEmail returns the wording of r, which must have one, with the unread lines of its covering email. The result is
// only for display, and must not be stored.
func (l *Learner) QuoteEmail(ctx context.Context, r doc.Record) *doc.Wording {
	return l.findWording(r).QuoteEmail(r.Result, l.loadCoveringEmail(ctx, r).text)
}

// ListUnreadEmail returns the unread lines of text, a further email with the file of r. If r has no result, it may be an
// invoice of any supplier.
func (l *Learner) ListUnreadEmail(ctx context.Context, r doc.Record, text string) []string {
	if r.Result == nil {
		r.Result = &doc.Result{Type: doc.TypeBooked}
	} else if !wording.NeedsReader(r.Result) {
		return nil
	}
	first := l.loadCoveringEmail(ctx, r).text
	r.ID = "" // what was read on r itself counts too
	return l.findWording(r).ListUnreadEmail(r.Result, first, text)
}

// coveringEmail is the text of the emails that delivered an invoice, with the stored documents that contain them.
type coveringEmail struct {
	text      string
	documents []doc.ID
}

// loadCoveringEmail returns the email that covers r, if r is an invoice.
func (l *Learner) loadCoveringEmail(ctx context.Context, r doc.Record) (email coveringEmail) {
	if l.cfg.CoveringText != nil && r.Result != nil && r.Result.Type == doc.TypeBooked {
		email.text, email.documents = l.cfg.CoveringText(ctx, r)
	}
	return email
}

// forgetEmail has the invoices that an erased document may have covered learned again, without its words. before is
// empty if the index lacked the document.
func (l *Learner) forgetEmail(before, tombstone doc.Record) {
	hasOutlivedInvoices := wipe.IsExpired(tombstone) && lifecycle.IsContainer(before) && before.Cut == nil
	if before.Revision > 0 && lifecycle.IsCurrent(before) && !lifecycle.HasParts(before) || hasOutlivedInvoices {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if s := l.types[doc.TypeBooked]; s != nil {
		s.stale = true
		l.requestCatchUp()
	}
}

// hasErasedEmail reports whether the contribution of x has the words of an email that is erased.
func (l *Learner) hasErasedEmail(x teacher) bool {
	return slices.ContainsFunc(x.Emails, func(id doc.ID) bool {
		r, ok := l.cfg.Documents.Known(id)
		return ok && lifecycle.IsErased(r)
	})
}

// findWording returns the other read invoices of the supplier of r. The sample of r itself is still current while its
// approval is being undone.
func (l *Learner) findWording(r doc.Record) wording.History {
	forgotten := l.forgottenReviews()
	return template.FindWording(l.templatesOf(doc.TypeBooked), wording.SupplierOf(r.Result), func(s *template.Sample) bool {
		return doc.ID(s.ID) != r.ID && (l.cfg.Documents == nil || l.isCurrent(s, forgotten))
	})
}
