package learn

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

// Only values that somebody looked at teach and prove, and what is taken back is forgotten.
func TestReviews_OnlyWhatWasSeenTeaches(t *testing.T) {
	t.Parallel()
	s := newSite()
	l := s.learner()
	rec, _ := s.document(1, "Papier GmbH", "Tel +49 30 1234567", "Amount 12.50 EUR")
	for i := range rec.Result.Fields {
		rec.Result.Fields[i].Model = "m"
	}
	vendors := func() int {
		if m := l.Knowledge()["slip"].Memory; m != nil {
			return len(m.Vendors)
		}
		return 0
	}
	proved := func() []string {
		l.mu.Lock()
		defer l.mu.Unlock()
		var out []string
		for _, v := range l.stateOf("slip").verdicts[rec.ID] {
			out = append(out, v.sample.Field)
		}
		return out
	}
	next := s.review(t, l, rec, doc.Correction{Approve: true, Seen: []string{}})
	if next.State != doc.StateDone || vendors() != 0 || len(proved()) != 0 {
		t.Errorf("%s: an approval of what nobody saw taught %d vendors and proved %v", next.State, vendors(), proved())
	}
	next = s.review(t, l, next, doc.Correction{Approve: true, Seen: []string{"amount"}})
	if vendors() != 1 || !slices.Equal(proved(), []string{"amount"}) {
		t.Errorf("%d vendors are known, and %v is proved", vendors(), proved())
	}
	back := next
	back.Revision, back.State, back.Review = next.Revision+1, doc.StateReview, nil
	s.put(back)
	l.TakenBack(next)
	if l.catchUp(t.Context()); vendors() != 0 || len(proved()) != 0 {
		t.Errorf("%d vendors are known still, and %v is proved", vendors(), proved())
	}
}

func TestReviews_ConfirmedValuesTeachButDoNotCalibrate(t *testing.T) {
	t.Parallel()
	s := newSite()
	l := s.learner()
	rec, _ := s.document(1, "Papier GmbH", "Tel +49 30 1234567", "Amount 12.50 EUR")
	next := s.review(t, nil, rec, doc.Correction{Approve: true, Seen: []string{}})
	next.Review.Confirmed = []string{"amount"}
	l.Reviewed(t.Context(), rec, next, slipType, s.pages[rec.ID])
	if m := l.Knowledge()["slip"].Memory; m == nil || len(m.Vendors) != 1 {
		t.Errorf("supplier memory is %+v, want one supplier", m)
	}
	if got := l.Said("slip", "amount"); len(got) > 0 {
		t.Errorf("the confirmed value counts as evidence: %v", got)
	}
	if x := lessonOf(next, slipType, s.pages[rec.ID]); x.Labels["amount"] != "12.50" || !slices.Equal(x.Unchecked, []string{"amount"}) {
		t.Errorf("the lesson has the labels %v, of which %v are unchecked", x.Labels, x.Unchecked)
	}
}
