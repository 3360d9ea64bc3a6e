package reviewui

import (
	"net/url"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/review"
)

// submitReviewForm handles the review form of a browser without JavaScript. It performs the chosen action,
// approval by default, and redirects to the next document, or back to this one if its review continues.
func (w Handlers) submitReviewForm(r *api.Request) error {
	v, err := r.Form()
	if err != nil {
		return err
	}
	id, by := r.Document(), r.Who().String()
	if !id.Valid() {
		return &doc.Error{Code: doc.NotFound, Message: errNoSuchDocument.Error()}
	}
	m := review.ActionRequest{Revision: formRevision(v), Once: v.Get("once"), By: by}
	switch v.Get("do") {
	case "reopen":
		if _, err := w.Desk.Reopen(r.Context(), id, m); err != nil {
			return err
		}
		return r.Redirect("/review/" + string(id))
	case "reject":
		_, err = w.Desk.Reject(r.Context(), id, m, v.Get("reason"), v.Get("note"))
	case "assign":
		_, err = w.Desk.Assign(r.Context(), id, m, v.Get("to"), v.Get("note"))
	case "type":
		if _, err := w.Desk.Review(r.Context(), id, doc.Correction{Type: v.Get("type"), Seen: []string{}, Revision: m.Revision, Once: m.Once}, by); err != nil {
			return err
		}
		return r.Redirect("/review/" + string(id) + filterQueryString(filterFromForm(v), ""))
	case "tag":
		if _, err := w.Desk.Tag(r.Context(), id, m, strings.Split(v.Get("tag"), ","), nil); err != nil {
			return err
		}
		return r.Redirect("/review/" + string(id) + filterQueryString(filterFromForm(v), ""))
	case "skip":
	default:
		var rec doc.Record
		if rec, err = w.Desk.Records.Get(r.Context(), id); err == nil && rec.Result != nil {
			rec, err = w.Desk.Review(r.Context(), id, correctionFromForm(*rec.Result, v, m), by)
		}
		if err == nil && rec.State == doc.StateReview && len(w.Desk.Decider.OpenFindings(rec)) > 0 {
			return r.Redirect("/review/" + string(id) + filterQueryString(filterFromForm(v), ""))
		}
	}
	if err != nil {
		return err
	}
	w.Desk.Free(r.Context(), id, reviewerOf(r))
	return w.redirectToNext(r, filterFromForm(v, id))
}

// correctionFromForm returns an approval that corrects the fields whose form values differ from the extracted
// result. A field's value is in the form key v.NAME, once per value for a repeated field.
func correctionFromForm(r doc.Result, v url.Values, m review.ActionRequest) doc.Correction {
	c := doc.Correction{Approve: true, Whole: v.Get("whole") != "", Revision: m.Revision, Once: m.Once, Fields: map[string]*string{}, Values: map[string][]string{}}
	c.Acknowledge = []doc.ReasonCode{} // not nil: the approval alone acknowledges nothing
	for _, code := range v["acknowledge"] {
		c.Acknowledge = append(c.Acknowledge, doc.ReasonCode(code))
	}
	for key, typed := range v {
		name, ok := strings.CutPrefix(key, "v.")
		if !ok {
			continue
		}
		repeated := slices.Contains(v["repeated"], name)
		var now []string
		for _, s := range typed {
			if s = strings.TrimSpace(s); s != "" {
				now = append(now, s)
			}
		}
		switch before := r.Values(name); {
		case slices.Equal(now, before), !repeated && len(before) > 1 && len(now) > 0 && now[0] == before[0]:
		case repeated:
			c.Values[name] = now
		case len(now) == 0:
			c.Fields[name] = nil
		default:
			c.Fields[name] = &now[0]
		}
	}
	return c
}
