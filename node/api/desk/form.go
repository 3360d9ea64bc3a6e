package desk

import (
	"net/url"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/review"
)

// form takes what a browser without scripts sends, and shows the next document.
func (w Workplace) form(r *api.Request) error {
	v, err := r.Form()
	if err != nil {
		return err
	}
	id, by := r.Document(), r.Who().String()
	if !id.Valid() {
		return &doc.Error{Code: doc.NotFound, Message: errNowhere.Error()}
	}
	m := review.Move{Revision: revisionOf(v), Once: v.Get("once"), By: by}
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
		return r.Redirect("/review/" + string(id) + asked(wishIn(v), ""))
	case "tag":
		if _, err := w.Desk.Tag(r.Context(), id, m, strings.Split(v.Get("tag"), ","), nil); err != nil {
			return err
		}
		return r.Redirect("/review/" + string(id) + asked(wishIn(v), ""))
	case "skip":
	default:
		var rec doc.Record
		if rec, err = w.Desk.Records.Get(r.Context(), id); err == nil && rec.Result != nil {
			rec, err = w.Desk.Review(r.Context(), id, correction(*rec.Result, v, m), by)
		}
		if err == nil && rec.State == doc.StateReview && len(w.Desk.Decider.OpenFindings(rec)) > 0 {
			return r.Redirect("/review/" + string(id) + asked(wishIn(v), ""))
		}
	}
	if err != nil {
		return err
	}
	w.Desk.Free(r.Context(), id, who(r))
	return w.next(r, wishIn(v, id))
}

// correction gives what differs in a form from what was read; the rest is approved. Values stand under
// v.NAME, those of a repeated field as many times.
func correction(r doc.Result, v url.Values, m review.Move) doc.Correction {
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
