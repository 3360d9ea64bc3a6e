package desk

import (
	"cmp"
	"context"
	"net/url"
	"slices"
	"strconv"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/review"
	"github.com/recto-edge/recto/ui"
)

// listed is how many of the waiting documents the queue's page names.
const listed = 12

func wish(r *api.Request) review.Wish {
	return review.Wish{Type: r.Query("type"), Mine: r.Query("mine") != "", Sample: r.Query("sample") != ""}
}

// wishIn is what a form says of the way on which it was sent: what a person goes through, and what they put off.
func wishIn(v url.Values, done ...doc.ID) review.Wish {
	w := review.Wish{Type: v.Get("only"), Mine: v.Get("mine") != "", Sample: v.Get("sample") != "", Skip: done}
	for _, id := range v["skip"] {
		w.Later = append(w.Later, doc.ID(id))
	}
	return w
}

func wayOf(w review.Wish) ui.Way { return ui.Way{Only: w.Type, Mine: w.Mine, Sample: w.Sample} }

func (w Workplace) queuePage(r *api.Request) error {
	q, err := w.Desk.Queue(r.Context(), who(r), wish(r))
	if err != nil {
		return err
	}
	failed, err := w.Desk.Records.List(r.Context(), doc.Query{State: doc.StateFailed, Limit: 1})
	if err != nil {
		return err
	}
	samples, err := w.Desk.Samples(r.Context())
	if err != nil {
		return err
	}
	v := ui.Queue{Samples: len(samples), Frame: r.Frame("review"), Cut: w.visibleID(r, justCut(r)), Waiting: len(q.Waiting), Mine: q.Mine, Others: q.Others, Failed: failed.Matched}
	for i, s := range q.Waiting {
		title := w.title(r.Context(), s.Type)
		k := slices.IndexFunc(v.Kinds, func(k ui.QueueKind) bool { return k.Name == s.Type })
		if k < 0 {
			k, v.Kinds = len(v.Kinds), append(v.Kinds, ui.QueueKind{Name: s.Type, Title: title, Oldest: s.ReceivedAt})
		}
		v.Kinds[k].Count++
		if s.ReceivedAt.Before(v.Kinds[k].Oldest) {
			v.Kinds[k].Oldest = s.ReceivedAt
		}
		if i < listed {
			row := ui.Row{
				ID: string(s.ID), Name: s.Name, State: string(s.State), Type: title, Channel: s.Channel, Headline: s.Headline,
				Pages: s.Pages, ReceivedAt: s.ReceivedAt, Revision: s.Revision, Urgent: s.Priority == doc.High,
			}
			if s.Facts != nil {
				row.Known = api.HeadlineOf(*s.Facts)
			}
			v.Next = append(v.Next, row)
		}
	}
	return r.Render(ui.PageQueue, v)
}

// title is what people call a type.
func (w Workplace) title(ctx context.Context, name string) string {
	if t, err := w.Desk.Types.Get(ctx, name); err == nil && t.Title != "" {
		return t.Title
	}
	return readable(name)
}

// start goes to the next document that waits.
func (w Workplace) start(r *api.Request) error {
	v, err := r.Form()
	if err != nil {
		return err
	}
	wish := wishIn(v)
	wish.Type = v.Get("type")
	return w.next(r, wish)
}

// next sends a person on to the next document, or to the queue when nothing waits.
func (w Workplace) next(r *api.Request, wish review.Wish) error { return w.nextAfterCut(r, wish, "") }

// nextAfterCut is next with a word about the file that was cut, so that it can be taken back.
func (w Workplace) nextAfterCut(r *api.Request, wish review.Wish, cut doc.ID) error {
	claims, err := w.Desk.Next(r.Context(), who(r), wish, 1)
	if err != nil {
		return err
	}
	if len(claims) == 0 {
		return r.Redirect("/review" + asked(review.Wish{}, cut))
	}
	return r.Redirect("/review/" + string(claims[0].ID) + asked(wish, cut))
}

// asked is the part of an address that says what a person goes through, and which file was cut just now.
func asked(w review.Wish, cut doc.ID) string {
	v := url.Values{}
	if cut != "" {
		v.Set("cut", string(cut))
	}
	if w.Type != "" {
		v.Set("type", w.Type)
	}
	if w.Mine {
		v.Set("mine", "true")
	}
	if w.Sample {
		v.Set("sample", "true")
	}
	if len(v) == 0 {
		return ""
	}
	return "?" + v.Encode()
}

func (w Workplace) reviewPage(r *api.Request) error {
	id := r.Document()
	if !id.Valid() {
		return &doc.Error{Code: doc.NotFound, Message: errNowhere.Error()}
	}
	rec, err := w.Desk.Records.Get(r.Context(), id)
	if err != nil {
		return err
	}
	if rec.Result == nil || rec.State != doc.StateReview && rec.State != doc.StateDone && !rec.Reason.Answering() {
		return r.Redirect("/documents/" + string(id))
	}
	t, err := w.Desk.Types.Get(r.Context(), rec.Result.Type)
	if err != nil {
		t = doc.Type{Name: rec.Result.Type, OpenKeys: true} // removed since: what was read is there all the same
	}
	left, err := w.Desk.Left(r.Context(), who(r), wish(r))
	if err != nil {
		return err
	}
	pages := w.pages(r.Context(), rec)
	v := view(rec, t, pages)
	v.Frame, v.Left, v.Way, v.Cut, v.Stack = r.Frame("review"), left, wayOf(wish(r)), w.visibleID(r, justCut(r)), w.visibleID(r, stackOf(rec))
	if v.Sample = v.Sample && rec.State == doc.StateDone; v.Sample {
		sample(&v, *rec.Result, pages)
	}
	for _, n := range rec.Result.Notices() {
		if n.Question {
			continue // the page asks it
		}
		if said := r.Said(n.Text); n.Asks && rec.State == doc.StateReview {
			v.Warnings = append(v.Warnings, said)
		} else {
			v.Notes = append(v.Notes, said)
		}
	}
	if rec.State == doc.StateReview {
		for _, l := range rec.Looks {
			v.Looks, v.LookedAt = append(v.Looks, person(l.By)), v.LookedAt || l.By == r.Who().String()
		}
	}
	w.showFindings(&v, rec)
	if held := w.Desk.Holder(id); held.By != "" && held.By != r.Who().String() {
		v.Holder, v.Until = person(held.By), held.Until
	}
	if err := w.choices(r, &v); err != nil {
		return err
	}
	if err := w.askBooks(r.Context(), &v, rec); err != nil {
		return err
	}
	return r.Render(ui.PageReview, v)
}

// choices adds as what a document can be read, and to whom it can be handed on.
func (w Workplace) choices(r *api.Request, v *ui.Review) error {
	types, err := w.Desk.Types.List(r.Context())
	if err != nil {
		return err
	}
	known := false
	for _, t := range types {
		known = known || t.Name == v.Type
		v.Types = append(v.Types, ui.Option{Value: t.Name, Text: cmp.Or(t.Title, readable(t.Name)), Selected: t.Name == v.Type})
	}
	if !known { // it was removed since
		v.Types = append(v.Types, ui.Option{Value: v.Type, Text: v.TypeTitle, Selected: true})
	}
	if w.People == nil {
		return nil
	}
	people, err := w.People.ListUsers()
	for _, u := range people {
		if u.Name != r.Who().Name {
			v.People = append(v.People, u.Name)
		}
	}
	return err
}

// justCut names the file that this person cut just now.
func justCut(r *api.Request) string {
	if id := doc.ID(r.Query("cut")); id.Valid() {
		return string(id)
	}
	return ""
}

// maxPages bounds the pages whose words are looked at before the page is shown.
const maxPages = 20

// pages gives the pages of a document with their words, as far as they are known.
func (w Workplace) pages(ctx context.Context, rec doc.Record) []doc.Page {
	out := make([]doc.Page, rec.Result.Pages)
	for i := range out {
		out[i].Number = i + 1
		if i >= maxPages {
			continue
		}
		if p, err := w.Content.Page(ctx, rec.ID, i+1); err == nil { // else it is shown without its boxes
			out[i] = p
			out[i].Number = i + 1
		}
	}
	return out
}

func revisionOf(v url.Values) uint64 {
	n, err := strconv.ParseUint(v.Get("revision"), 10, 64)
	if err != nil {
		return 0
	}
	return n
}
