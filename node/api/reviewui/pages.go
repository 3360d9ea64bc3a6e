package reviewui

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

// queuePageRows is the number of waiting documents listed on the queue page.
const queuePageRows = 12

// filterFromQuery returns the review queue filter in the request's query.
func filterFromQuery(r *api.Request) review.QueueFilter {
	return review.QueueFilter{Type: r.Query("type"), Mine: r.Query("mine") != "", Sample: r.Query("sample") != ""}
}

// filterFromForm returns the review queue filter in a submitted form, including the documents that the reviewer
// postponed. The documents in done are skipped.
func filterFromForm(v url.Values, done ...doc.ID) review.QueueFilter {
	w := review.QueueFilter{Type: v.Get("only"), Mine: v.Get("mine") != "", Sample: v.Get("sample") != "", Skip: done}
	for _, id := range v["skip"] {
		w.Later = append(w.Later, doc.ID(id))
	}
	return w
}

// filterView converts a review queue filter to its view model.
func filterView(w review.QueueFilter) ui.Way {
	return ui.Way{Only: w.Type, Mine: w.Mine, Sample: w.Sample}
}

// queuePage renders the review queue: the number of waiting documents by type, and the first of them.
func (w Handlers) queuePage(r *api.Request) error {
	q, err := w.Desk.Queue(r.Context(), reviewerOf(r), filterFromQuery(r))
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
	v := ui.Queue{Samples: len(samples), Frame: r.Frame("review"), Cut: w.visibleID(r, justSplitID(r)), Waiting: len(q.Waiting), Mine: q.Mine, Others: q.Others, Failed: failed.Matched}
	for i, s := range q.Waiting {
		title := w.typeTitle(r.Context(), s.Type)
		k := slices.IndexFunc(v.Kinds, func(k ui.QueueKind) bool { return k.Name == s.Type })
		if k < 0 {
			k, v.Kinds = len(v.Kinds), append(v.Kinds, ui.QueueKind{Name: s.Type, Title: title, Oldest: s.ReceivedAt})
		}
		v.Kinds[k].Count++
		if s.ReceivedAt.Before(v.Kinds[k].Oldest) {
			v.Kinds[k].Oldest = s.ReceivedAt
		}
		if i < queuePageRows {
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

// typeTitle returns the display title of the named document type.
func (w Handlers) typeTitle(ctx context.Context, name string) string {
	if t, err := w.Desk.Types.Get(ctx, name); err == nil && t.Title != "" {
		return t.Title
	}
	return titleFromName(name)
}

// startReview redirects to the first waiting document that matches the form's filter.
func (w Handlers) startReview(r *api.Request) error {
	v, err := r.Form()
	if err != nil {
		return err
	}
	wish := filterFromForm(v)
	wish.Type = v.Get("type")
	return w.redirectToNext(r, wish)
}

// redirectToNext claims the next document and redirects to it, or to the queue if no document is waiting.
func (w Handlers) redirectToNext(r *api.Request, wish review.QueueFilter) error {
	return w.redirectToNextAfterSplit(r, wish, "")
}

// redirectToNextAfterSplit is like redirectToNext, but passes on the ID of the file that was just split, so that
// the next page can offer to undo the split.
func (w Handlers) redirectToNextAfterSplit(r *api.Request, wish review.QueueFilter, cut doc.ID) error {
	claims, err := w.Desk.Next(r.Context(), reviewerOf(r), wish, 1)
	if err != nil {
		return err
	}
	if len(claims) == 0 {
		return r.Redirect("/review" + filterQueryString(review.QueueFilter{}, cut))
	}
	return r.Redirect("/review/" + string(claims[0].ID) + filterQueryString(wish, cut))
}

// filterQueryString encodes a queue filter and the ID of a file that was just split as a query string with a
// leading "?". It returns "" if both are empty.
func filterQueryString(w review.QueueFilter, cut doc.ID) string {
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

// reviewPage renders the review screen for the document in the path, or redirects to the document's page if it
// cannot be reviewed.
func (w Handlers) reviewPage(r *api.Request) error {
	id := r.Document()
	if !id.Valid() {
		return &doc.Error{Code: doc.NotFound, Message: errNoSuchDocument.Error()}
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
		t = doc.Type{Name: rec.Result.Type, OpenKeys: true} // the type was deleted; still show the extracted values
	}
	left, err := w.Desk.Left(r.Context(), reviewerOf(r), filterFromQuery(r))
	if err != nil {
		return err
	}
	pages := w.loadPages(r.Context(), rec)
	v := reviewView(rec, t, pages)
	v.Frame, v.Left, v.Way, v.Cut, v.Stack = r.Frame("review"), left, filterView(filterFromQuery(r)), w.visibleID(r, justSplitID(r)), w.visibleID(r, splittableFileID(rec))
	if v.Sample = v.Sample && rec.State == doc.StateDone; v.Sample {
		prepareSampleReview(&v, *rec.Result, pages)
	}
	for _, n := range rec.Result.Notices() {
		if n.Question {
			continue // shown as a question instead
		}
		if said := r.Said(n.Text); n.Asks && rec.State == doc.StateReview {
			v.Warnings = append(v.Warnings, said)
		} else {
			v.Notes = append(v.Notes, said)
		}
	}
	if rec.State == doc.StateReview {
		for _, l := range rec.Looks {
			v.Looks, v.LookedAt = append(v.Looks, principalName(l.By)), v.LookedAt || l.By == r.Who().String()
		}
	}
	w.showFindings(&v, rec)
	if held := w.Desk.Holder(id); held.By != "" && held.By != r.Who().String() {
		v.Holder, v.Until = principalName(held.By), held.Until
	}
	if err := w.addTypeAndAssigneeOptions(r, &v); err != nil {
		return err
	}
	if err := w.addSupplierChecks(r.Context(), &v, rec); err != nil {
		return err
	}
	return r.Render(ui.PageReview, v)
}

// addTypeAndAssigneeOptions adds to v the selectable document types and the users to whom the document can be
// assigned.
func (w Handlers) addTypeAndAssigneeOptions(r *api.Request, v *ui.Review) error {
	types, err := w.Desk.Types.List(r.Context())
	if err != nil {
		return err
	}
	known := false
	for _, t := range types {
		known = known || t.Name == v.Type
		v.Types = append(v.Types, ui.Option{Value: t.Name, Text: cmp.Or(t.Title, titleFromName(t.Name)), Selected: t.Name == v.Type})
	}
	if !known { // the type was deleted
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

// justSplitID returns the ID of the file that the reviewer has just split, from the query, or "".
func justSplitID(r *api.Request) string {
	if id := doc.ID(r.Query("cut")); id.Valid() {
		return string(id)
	}
	return ""
}

// maxPages limits the pages whose words are loaded before the review screen is rendered.
const maxPages = 20

// loadPages returns a document's pages. Pages beyond maxPages, and pages that fail to load, have only their
// number.
func (w Handlers) loadPages(ctx context.Context, rec doc.Record) []doc.Page {
	out := make([]doc.Page, rec.Result.Pages)
	for i := range out {
		out[i].Number = i + 1
		if i >= maxPages {
			continue
		}
		if p, err := w.Content.Page(ctx, rec.ID, i+1); err == nil { // otherwise shown without boxes
			out[i] = p
			out[i].Number = i + 1
		}
	}
	return out
}

// formRevision returns the form's revision number, or 0 if it is missing or invalid.
func formRevision(v url.Values) uint64 {
	n, err := strconv.ParseUint(v.Get("revision"), 10, 64)
	if err != nil {
		return 0
	}
	return n
}
