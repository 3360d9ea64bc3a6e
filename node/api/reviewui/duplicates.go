package reviewui

import (
	"context"
	"strings"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/sight"
	"github.com/recto-edge/recto/node/review"
	"github.com/recto-edge/recto/ui"
)

// SupplierChecks reports suspected duplicates and unexpected bank accounts, and records the reviewer's decisions
// on them.
type SupplierChecks interface {
	// Questions returns the documents that r may currently be a duplicate of.
	Questions(ctx context.Context, r doc.Record) ([]doc.Twin, error)
	// Answer records a reviewer's decision on a suspected duplicate.
	Answer(ctx context.Context, id doc.ID, a doc.TwinSaid, by string) (doc.Record, error)
	// Account returns the details if r requests payment to an account that is not its supplier's, and nil
	// otherwise.
	Account(r doc.Record) *doc.AccountQuestion
	// AnswerAccount records a reviewer's decision on such an account.
	AnswerAccount(ctx context.Context, id doc.ID, a doc.AccountReply, by string) (doc.Record, error)
}

// supplierCheckRoutes returns the routes by which a reviewer resolves suspected duplicates and unexpected bank
// accounts.
func (w Handlers) supplierCheckRoutes() []api.Route {
	if w.Books == nil {
		return nil
	}
	const base = "/api/v1/documents/:id"
	return []api.Route{
		{Method: "POST", Path: base + "/before", Perm: auth.Review, Action: "document.before", Summary: "Decide on a suspected duplicate", Body: doc.TwinSaid{}, Answer: doc.Record{}, Handle: w.resolveDuplicate},
		{Method: "POST", Path: base + "/account", Perm: auth.Review, Action: "document.account", Summary: "Decide on a new bank account", Body: doc.AccountReply{}, Answer: doc.Record{}, Handle: w.resolveAccount},
		{Method: "POST", Path: "/review/:id/before", Perm: auth.Review, Page: true, Action: "document.before", Summary: "say whether a document came before, and go on", Handle: w.resolveDuplicateForm},
		{Method: "POST", Path: "/review/:id/account", Perm: auth.Review, Page: true, Action: "document.account", Summary: "say whether an account is right, and go on", Handle: w.resolveAccountForm},
	}
}

// resolveDuplicate records the decision on a suspected duplicate from the JSON body and responds with the updated
// record.
func (w Handlers) resolveDuplicate(r *api.Request) error {
	rec, err := w.Books.Answer(r.Context(), r.Document(), *r.Input().(*doc.TwinSaid), r.Who().String())
	if err != nil {
		return err
	}
	return r.JSON(rec)
}

// resolveAccount records the decision on an unexpected bank account from the JSON body and responds with the
// updated record.
func (w Handlers) resolveAccount(r *api.Request) error {
	rec, err := w.Books.AnswerAccount(r.Context(), r.Document(), *r.Input().(*doc.AccountReply), r.Who().String())
	if err != nil {
		return err
	}
	return r.JSON(rec)
}

// resolveDuplicateForm records the decision on a suspected duplicate from the review screen. The button's value is
// the decision and the other document's ID, as in "same ID".
func (w Handlers) resolveDuplicateForm(r *api.Request) error {
	v, err := r.Form()
	if err != nil {
		return err
	}
	answer, of, _ := strings.Cut(v.Get("answer"), " ")
	rec, err := w.Books.Answer(r.Context(), r.Document(), doc.TwinSaid{Revision: formRevision(v), Of: doc.ID(of), Answer: doc.TwinAnswer(answer)}, r.Who().String())
	if err != nil {
		return err
	}
	return w.continueReview(r, rec, review.QueueFilter{Type: v.Get("only"), Mine: v.Get("mine") != ""})
}

// resolveAccountForm records the decision on an unexpected bank account from the review screen and continues the
// review.
func (w Handlers) resolveAccountForm(r *api.Request) error {
	v, err := r.Form()
	if err != nil {
		return err
	}
	rec, err := w.Books.AnswerAccount(r.Context(), r.Document(), doc.AccountReply{Revision: formRevision(v), Answer: doc.AccountAnswer(v.Get("answer")), Asked: v.Get("asked")}, r.Who().String())
	if err != nil {
		return err
	}
	return w.continueReview(r, rec, review.QueueFilter{Type: v.Get("only"), Mine: v.Get("mine") != ""})
}

// continueReview redirects back to rec if it still needs review. Otherwise it releases the claim and moves to the
// next document.
func (w Handlers) continueReview(r *api.Request, rec doc.Record, wish review.QueueFilter) error {
	if rec.State == doc.StateReview {
		return r.Redirect("/review/" + string(rec.ID) + filterQueryString(wish, ""))
	}
	w.Desk.Free(r.Context(), rec.ID, reviewerOf(r))
	return w.redirectToNext(r, wish)
}

// addSupplierChecks adds suspected duplicates and an unexpected bank account to the view of a document that awaits
// review.
func (w Handlers) addSupplierChecks(ctx context.Context, v *ui.Review, rec doc.Record) error {
	if w.Books == nil || rec.State != doc.StateReview {
		return nil
	}
	twins, err := w.Books.Questions(ctx, rec)
	if err != nil {
		return err
	}
	for _, t := range twins {
		if t.ID == "" {
			paper := rec.Result.Field("paper")
			v.Before = &ui.Before{Missing: true}
			if paper != nil {
				v.Before.Paper = paper.Value
			}
			continue
		}
		other, err := w.Desk.Records.Get(ctx, t.ID)
		if err != nil && !sight.Of(ctx).Limited() {
			continue // erased in the meantime
		}
		if v.Before == nil {
			v.Before = &ui.Before{}
		}
		if err != nil {
			v.Before.Elsewhere = true
			continue
		}
		v.Before.Others = append(v.Before.Others, compareDuplicate(rec, other))
	}
	if a := w.Books.Account(rec); a != nil {
		v.Account = &ui.OtherAccount{Supplier: a.Supplier, Printed: accountGroups(a.Account), Country: a.Country, Phone: a.Phone, Expired: a.Expired, Others: a.Others}
		for _, k := range a.Known {
			v.Account.Known = append(v.Account.Known, ui.KnownAccount{Groups: accountGroups(k.Account), Trusted: k.Trusted, Expired: k.Expired})
		}
	}
	return nil
}

// compareDuplicate returns the view that compares the seller, number, date and total of a document with those of
// an earlier one.
func compareDuplicate(own, other doc.Record) ui.Other {
	a, b := own.Result.Facts(), other.Result.Facts()
	out := ui.Other{ID: string(other.ID), Name: other.Name, ReceivedAt: other.ReceivedAt, Pages: other.Result.Pages, Headline: strings.TrimSpace(b.Vendor + " " + b.Number)}
	for _, f := range []ui.Compared{
		{Title: "seller", Own: a.Vendor, Other: b.Vendor}, {Title: "number", Own: a.Number, Other: b.Number},
		{Title: "day", Own: a.Issued, Other: b.Issued}, {Title: "sum", Own: strings.TrimSpace(a.Gross + " " + a.Currency), Other: strings.TrimSpace(b.Gross + " " + b.Currency)},
	} {
		f.Same = f.Own == f.Other
		out.Facts = append(out.Facts, f)
	}
	return out
}

// accountGroups splits a bank account number into groups of four characters for display. A number that already
// contains separators is not split.
func accountGroups(s string) []string {
	if strings.ContainsAny(s, " -/.") {
		return []string{s} // a domestic number has its own grouping
	}
	var out []string
	for len(s) > 4 {
		out, s = append(out, s[:4]), s[4:]
	}
	return append(out, s)
}
