package learn

import (
	"context"
	"slices"
	"time"

	"github.com/recto-edge/recto/internal/extract/learned/template"
	"github.com/recto-edge/recto/internal/extract/learned/wording"
	"github.com/recto-edge/recto/node/doc"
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
	return history.Update(r, l.loadCoveringText(ctx, r))
}

// QuoteEmail returns the wording of r, which must have one, with the unread lines of its covering email. The result is
// only for display, and must not be stored.
func (l *Learner) QuoteEmail(ctx context.Context, r doc.Record) *doc.Wording {
	return l.findWording(r).QuoteEmail(r.Result, l.loadCoveringText(ctx, r))
}

// loadCoveringText returns the text of the email that covers r, if r is an invoice.
func (l *Learner) loadCoveringText(ctx context.Context, r doc.Record) string {
	if l.cfg.CoveringText == nil || r.Result == nil || r.Result.Type != doc.TypeBooked {
		return ""
	}
	text, _ := l.cfg.CoveringText(ctx, r)
	return text
}

// findWording returns the other read invoices of the supplier of r. The sample of r itself is still current while its
// approval is being undone.
func (l *Learner) findWording(r doc.Record) wording.History {
	forgotten := l.forgottenReviews()
	return template.FindWording(l.templatesOf(doc.TypeBooked), wording.SupplierOf(r.Result), func(s *template.Sample) bool {
		return doc.ID(s.ID) != r.ID && (l.cfg.Documents == nil || l.isCurrent(s, forgotten))
	})
}
