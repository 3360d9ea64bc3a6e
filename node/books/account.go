package books

import (
	"context"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/site"
)

// warnedAccount begins what reading a document says of such an account.
const warnedAccount = "the account is not one that "

// accountField is the field that says to which account is paid.
const accountField = "iban"

// Account gives what is known where a document asks to pay an account that is not its supplier's; nil where
// it does not, or a person answered.
func (b *Books) Account(r doc.Record) *doc.AccountQuestion {
	if r.Result == nil {
		return nil
	}
	facts := r.Result.Facts()
	f := r.Result.Field(accountField)
	if f == nil || !doc.ValidIBAN(f.Value) || r.Paid != nil && r.Paid.Account == f.Value && r.Paid.Answer != doc.AccountFraud {
		return nil // wrong check digits are misread, not changed
	}
	k := b.known.Load()
	at, ok := k.sender(facts)
	if !ok && slices.Contains(f.FailedChecks, site.AccountChanged) { // the reader knew more of the page than its facts
		return &doc.AccountQuestion{Supplier: facts.Vendor, Account: f.Value, Known: []doc.KnownAccount{}}
	}
	if !ok {
		return nil
	}
	s := k.site.Whole(at)
	if _, changed := s.Pays(f.Value); !changed {
		return nil
	}
	known := []doc.KnownAccount{}
	for _, a := range s.Accounts {
		if a.Number != f.Value {
			known = append(known, doc.KnownAccount{Account: a.Number, Trusted: a.Trusted})
		}
	}
	q := &doc.AccountQuestion{Supplier: s.Name, Account: f.Value, Known: known}
	if !slices.ContainsFunc(known, func(a doc.KnownAccount) bool { return strings.HasPrefix(a.Account, f.Value[:2]) }) {
		q.Country = f.Value[:2]
	}
	if len(s.Phones) > 0 {
		q.Phone = s.Phones[0]
	}
	return q
}

// sender gives the place of the supplier who sent a document: by the number that reading it found, or by its facts.
func (k *known) sender(f doc.Facts) (int, bool) {
	if f.Supplier != "" {
		id := idOf(site.Supplier{Number: f.Supplier})
		if to, ok := k.edits.Same[id]; ok {
			id = to
		}
		if at, ok := k.byID[id]; ok {
			return at, true
		}
	}
	return k.find(identityOf(f))
}

func identityOf(f doc.Facts) site.Identity {
	id := site.Identity{Name: f.Vendor}
	if f.TaxID != "" {
		id.VAT = []string{f.TaxID}
	}
	return id
}

// checkAccounts marks the account of a document that a person must look at, whatever it was read from, and
// takes the mark from one that a person answered for. It says whether the question is open.
func (b *Books) checkAccounts(r *doc.Record) bool {
	open := b.Account(*r) != nil
	result := *r.Result
	result.Fields = slices.Clone(result.Fields)
	f := result.Field(accountField)
	switch {
	case f == nil:
		return false
	case open:
		f.Accepted = false
		if !slices.Contains(f.FailedChecks, site.AccountChanged) {
			f.FailedChecks = append(slices.Clone(f.FailedChecks), site.AccountChanged)
		}
	case slices.Contains(f.FailedChecks, site.AccountChanged):
		f.FailedChecks = slices.DeleteFunc(slices.Clone(f.FailedChecks), func(s string) bool { return s == site.AccountChanged })
		f.Accepted = len(f.FailedChecks) == 0
		result.Warnings = slices.DeleteFunc(slices.Clone(result.Warnings), func(w string) bool { return strings.HasPrefix(w, warnedAccount) })
	}
	r.Result = &result
	return open
}

// AnswerAccount takes what a person says of an account that is not the supplier's. Errors: NotFound,
// Conflict, Invalid, Unavailable.
func (b *Books) AnswerAccount(ctx context.Context, id doc.ID, a doc.AccountReply, by string) (doc.Record, error) {
	r, first, err := b.current(ctx, id, a.Revision, a.Once)
	if err != nil || first {
		return r, err
	}
	q := b.Account(r)
	if q == nil {
		return r, doc.Errorf(doc.Conflict, "the account on document %s is not in question", id)
	}
	if a.Asked = strings.TrimSpace(a.Asked); len(a.Asked) > 200 {
		return r, doc.Errorf(doc.Invalid, "the name of who was asked is longer than 200 bytes")
	}
	next, err := r.Next(doc.StateReview, by, now())
	if err != nil {
		return r, err
	}
	next.Once = a.Once
	next.Paid = &doc.AccountSaid{Account: q.Account, Answer: a.Answer, Asked: a.Asked, By: by, At: now()}
	switch a.Answer {
	case doc.AccountRight:
		if a.Asked == "" {
			return r, doc.Errorf(doc.Invalid, "say who at %s confirmed the account", q.Supplier)
		}
		if err := b.vouch(ctx, r.Result.Facts(), q.Account, true); err != nil {
			return r, err
		}
	case doc.AccountOnce:
	case doc.AccountFraud:
		next.State, next.Assigned = doc.StateFailed, nil
		next.Reason = fraud(next)
	default:
		return r, doc.Errorf(doc.Invalid, "answer %q: use right, once or fraud", a.Answer)
	}
	return b.write(ctx, next)
}

// fraud says why a document is not paid of whose account a person said that it is not the supplier's; nil: nobody
// said so of the account that stands on it.
func fraud(r doc.Record) *doc.Error {
	f := r.Result.Field(accountField)
	if r.Paid == nil || r.Paid.Answer != doc.AccountFraud || f == nil || f.Value != r.Paid.Account {
		return nil
	}
	return rejected("the account %s is not the supplier's: do not pay it", f.Value)
}

// vouch puts an account among those that a person vouches for, or takes it back.
func (b *Books) vouch(ctx context.Context, who doc.Facts, account string, trusted bool) error {
	return b.change(ctx, func(k *known, e *edits) error {
		at, ok := k.sender(who)
		if !ok {
			return doc.Errorf(doc.Conflict, "the supplier %s has since been removed", who.Vendor)
		}
		s := clone(k.suppliers[at].Supplier)
		s.Accounts = slices.DeleteFunc(s.Accounts, func(a site.Account) bool { return a.Number == account })
		if trusted {
			s.Accounts = append(s.Accounts, site.Account{Number: account, From: site.FromPerson, Trusted: true})
		}
		e.Changed[k.suppliers[at].id] = s
		return nil
	})
}

// SupplierReasons returns the reasons for review that follow from what is known about a document's supplier.
// It changes nothing. An account reason is returned exactly when Account returns an open question.
func (b *Books) SupplierReasons(r doc.Record) []doc.ReviewReason {
	if q := b.Account(r); q != nil {
		return []doc.ReviewReason{{Code: doc.ReasonNewAccount, Field: accountField, Value: q.Account}}
	}
	return nil
}
