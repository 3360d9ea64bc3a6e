package desk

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

// Books knows which invoices came before, and which accounts are right.
type Books interface {
	// Questions gives the documents that may be the same paper as r, as of now.
	Questions(ctx context.Context, r doc.Record) ([]doc.Twin, error)
	// Answer takes what a person says of that.
	Answer(ctx context.Context, id doc.ID, a doc.TwinSaid, by string) (doc.Record, error)
	// Account gives what is known where r asks to pay an account that is not its supplier's; nil where it does not.
	Account(r doc.Record) *doc.AccountQuestion
	// AnswerAccount takes what a person says of that.
	AnswerAccount(ctx context.Context, id doc.ID, a doc.AccountReply, by string) (doc.Record, error)
}

// bookRoutes are the routes by which a person answers what the books ask.
func (w Workplace) bookRoutes() []api.Route {
	if w.Books == nil {
		return nil
	}
	const base = "/api/v1/documents/:id"
	return []api.Route{
		{Method: "POST", Path: base + "/before", Perm: auth.Review, Action: "document.before", Summary: "say whether a document is the same paper as one before it, a correction of it, or another", Body: doc.TwinSaid{}, Answer: doc.Record{}, Handle: w.before},
		{Method: "POST", Path: base + "/account", Perm: auth.Review, Action: "document.account", Summary: "say whether an account that differs from the supplier's is right", Body: doc.AccountReply{}, Answer: doc.Record{}, Handle: w.account},
		{Method: "POST", Path: "/review/:id/before", Perm: auth.Review, Page: true, Action: "document.before", Summary: "say whether a document came before, and go on", Handle: w.beforeForm},
		{Method: "POST", Path: "/review/:id/account", Perm: auth.Review, Page: true, Action: "document.account", Summary: "say whether an account is right, and go on", Handle: w.accountForm},
	}
}

func (w Workplace) before(r *api.Request) error {
	rec, err := w.Books.Answer(r.Context(), r.Document(), *r.Input().(*doc.TwinSaid), r.Who().String())
	if err != nil {
		return err
	}
	return r.JSON(rec)
}

func (w Workplace) account(r *api.Request) error {
	rec, err := w.Books.AnswerAccount(r.Context(), r.Document(), *r.Input().(*doc.AccountReply), r.Who().String())
	if err != nil {
		return err
	}
	return r.JSON(rec)
}

// beforeForm takes an answer from the page. Its button says "same ID": the answer, and the other document.
func (w Workplace) beforeForm(r *api.Request) error {
	v, err := r.Form()
	if err != nil {
		return err
	}
	answer, of, _ := strings.Cut(v.Get("answer"), " ")
	rec, err := w.Books.Answer(r.Context(), r.Document(), doc.TwinSaid{Revision: revisionOf(v), Of: doc.ID(of), Answer: doc.TwinAnswer(answer)}, r.Who().String())
	if err != nil {
		return err
	}
	return w.goOn(r, rec, review.Wish{Type: v.Get("only"), Mine: v.Get("mine") != ""})
}

func (w Workplace) accountForm(r *api.Request) error {
	v, err := r.Form()
	if err != nil {
		return err
	}
	rec, err := w.Books.AnswerAccount(r.Context(), r.Document(), doc.AccountReply{Revision: revisionOf(v), Answer: doc.AccountAnswer(v.Get("answer")), Asked: v.Get("asked")}, r.Who().String())
	if err != nil {
		return err
	}
	return w.goOn(r, rec, review.Wish{Type: v.Get("only"), Mine: v.Get("mine") != ""})
}

// goOn shows the rest of a document that still waits, or the next one.
func (w Workplace) goOn(r *api.Request, rec doc.Record, wish review.Wish) error {
	if rec.State == doc.StateReview {
		return r.Redirect("/review/" + string(rec.ID) + asked(wish, ""))
	}
	w.Desk.Free(r.Context(), rec.ID, who(r))
	return w.next(r, wish)
}

// askBooks puts what the books ask on the page of a document that waits.
func (w Workplace) askBooks(ctx context.Context, v *ui.Review, rec doc.Record) error {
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
			continue // erased since
		}
		if v.Before == nil {
			v.Before = &ui.Before{}
		}
		if err != nil {
			v.Before.Elsewhere = true
			continue
		}
		v.Before.Others = append(v.Before.Others, sideBySide(rec, other))
	}
	if a := w.Books.Account(rec); a != nil {
		v.Account = &ui.OtherAccount{Supplier: a.Supplier, Printed: fours(a.Account), Country: a.Country, Phone: a.Phone, Expired: a.Expired, Others: a.Others}
		for _, k := range a.Known {
			v.Account.Known = append(v.Account.Known, ui.KnownAccount{Groups: fours(k.Account), Trusted: k.Trusted, Expired: k.Expired})
		}
	}
	return nil
}

// sideBySide compares a document with one that came before.
func sideBySide(own, other doc.Record) ui.Other {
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

// fours parts an account into groups that the eye can compare.
func fours(s string) []string {
	if strings.ContainsAny(s, " -/.") {
		return []string{s} // a domestic number has its own groups
	}
	var out []string
	for len(s) > 4 {
		out, s = append(out, s[:4]), s[4:]
	}
	return append(out, s)
}
