// Package earliertext supplies what earlier documents showed in the place of a change: their text, or their bank accounts.
// Records store only references, so the access scope and the erasure of those documents apply whenever it is displayed.
package earliertext

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/extract/learned/template"
)

// Resolver resolves references under the access scope of a context. Use it only for callers whose role may read
// documents, and never store its results.
type Resolver struct {
	// Memory returns what was learned about a document type, or nil.
	Memory func(typeName string) *lesson.Memory
	// Document returns a document, or an error if it lies outside the access scope of the context.
	Document func(context.Context, doc.ID) (doc.Record, error)
	// Account returns the open question about a document's bank account, or nil.
	Account func(doc.Record) *doc.AccountVerification
	// UpdateWording returns the current wording of a document, or nil if it needs no reader.
	UpdateWording func(context.Context, doc.Record) *doc.Wording
	// QuoteEmail returns the wording of an invoice with the unread lines of its covering email.
	QuoteEmail func(context.Context, doc.Record) *doc.Wording
	// HidesEmail reports whether a covering email of a document lies outside the access scope of the context.
	HidesEmail func(context.Context, doc.Record) bool
}

// ResolveRecord returns r with the former text in its holds and review reasons, with the unread lines of its email, and
// with the question about its account.
func (x Resolver) ResolveRecord(ctx context.Context, r doc.Record) doc.Record {
	if r.Result == nil {
		return r
	}
	result := x.ResolveResult(ctx, *r.Result)
	result.Wording = x.resolveWording(ctx, r)
	r.Result, r.ReviewReasons = &result, slices.Clone(r.ReviewReasons)
	for _, h := range r.OpenHolds() {
		i := slices.Index(r.ReviewReasons, doc.ReviewReason{Code: doc.ReasonLayoutChanged, Field: h.Field})
		if i >= 0 && h.Quote == "" {
			r.ReviewReasons[i].Value = h.Former
		}
	}
	if i := slices.Index(r.ReviewReasons, doc.ReviewReason{Code: doc.ReasonNewAccount}); i >= 0 {
		if q := LimitAccounts(ctx, x.Account(r)); q != nil && q.Missing {
			r.ReviewReasons[i].Value = q.Account
		}
	}
	if r.State == doc.StateReview && slices.ContainsFunc(r.ReviewReasons, isAboutAccount) {
		r.AccountQuestion = LimitAccounts(ctx, x.Account(r))
	}
	return r
}

func isAboutAccount(reason doc.ReviewReason) bool {
	return reason.Code == doc.ReasonFirstAccount || reason.Code.IsFraudRisk() && reason.Code.Hold().IsQuestion()
}

// resolveWording returns the wording of r with the unread lines of its email. Hidden lines count as further lines.
func (x Resolver) resolveWording(ctx context.Context, r doc.Record) *doc.Wording {
	w := r.Result.Wording
	if w == nil && r.State == doc.StateReview { // the wording has not been assessed yet
		w = x.UpdateWording(ctx, r)
	}
	if !w.IsUnread() || w.EmailLines == 0 {
		return r.Result.Wording
	}
	if x.HidesEmail(ctx, r) {
		w = new(*w)
		w.MoreLines += w.EmailLines
		return w
	}
	r.Result = new(*r.Result)
	r.Result.Wording = w
	return x.QuoteEmail(ctx, r)
}

// ResolveResult returns r with the former text in its holds.
func (x Resolver) ResolveResult(ctx context.Context, r doc.Result) doc.Result {
	r.DescribeHolds(func(h *doc.ReviewHold) {
		if h.FormerRef == "" && h.PrivateFormer == "" {
			return
		}
		if text, id := x.findText(r, *h); id != "" && x.isReadable(ctx, id) {
			h.Former = text
		} else {
			h.Former = ""
		}
	})
	return r
}

// findText returns the former text of h, which is a hold of r, and the document that prints that text.
func (x Resolver) findText(r doc.Result, h doc.ReviewHold) (string, doc.ID) {
	memory := x.Memory(cmp.Or(h.FormerType, r.Type))
	if memory == nil {
		return "", ""
	}
	if h.FormerRef != "" {
		return memory.ResolveReference(h.FormerRef)
	}
	for _, model := range r.Models {
		s := memory.Templates.Find(strings.TrimPrefix(model, template.ModelPrefix))
		if s != nil && (s.Supplier == h.PrivateFormer || memory.HasText(doc.ID(s.ID), h.PrivateFormer)) {
			return h.PrivateFormer, doc.ID(s.ID)
		}
	}
	return "", ""
}

// isReadable reports whether a document is in the access scope and not erased. Its sample outlasts it for a moment.
func (x Resolver) isReadable(ctx context.Context, id doc.ID) bool {
	r, err := x.Document(ctx, id)
	return err == nil && r.State != doc.StateErased
}

// LimitAccounts returns q, which may be nil, without the supplier's other accounts, unless the access scope includes
// all invoices. That is also the condition for opening the suppliers.
func LimitAccounts(ctx context.Context, q *doc.AccountVerification) *doc.AccountVerification {
	if q == nil || accessscope.FromContext(ctx).CoversType(doc.TypeBooked) {
		return q
	}
	limited := *q
	if limited.Known = []doc.KnownAccount{}; q.Missing {
		limited.Account = ""
	}
	if q.Resembles != nil {
		limited.Resembles, limited.Phone, limited.Country = &doc.SimilarSupplier{}, "", ""
	}
	return &limited
}
