package learn

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/review"
)

// The first correction for a vendor may teach no place on the page, as that of a value which
// stands nowhere does. The next one, and the next document, must still teach theirs.
func TestMemory_LearnsPlacesOfAVendorStoredWithoutAny(t *testing.T) {
	t.Parallel()
	s := newSite()
	l := s.learner()
	rec, _ := s.document(1, "Papier GmbH", "Tel +49 30 1234567", "Amount 12.50 EUR")
	next := s.review(t, l, rec, doc.Correction{Fields: map[string]*string{"note": pointer("stands nowhere")}})
	if v := l.Knowledge()["slip"].Memory.Vendors; len(v) != 1 || len(v[0].Habits) != 0 {
		t.Fatalf("the first correction taught places already, so this proves nothing: %+v", v)
	}
	again := s.learner() // from what was stored
	next = s.review(t, l, next, doc.Correction{Approve: true})
	other, _ := s.document(2, "Papier GmbH", "Tel +49 30 1234567", "Amount 13.50 EUR")
	s.review(t, again, other, doc.Correction{Approve: true})
	for name, l := range map[string]*Learner{"in memory": l, "stored": again} {
		if v := l.Knowledge()["slip"].Memory.VendorOf(lesson.New(s.pages[other.ID], slipType)); v == nil || len(v.Habits["amount"]) == 0 {
			t.Errorf("%s: no place of the amount was learned: %+v", name, v)
		}
	}
	if next.State != doc.StateDone {
		t.Errorf("the approved document is %s", next.State)
	}
}

// Memory that was stored with nothing in some of its parts is taken up, used and added to.
func TestMemory_TakesUpWhatWasStoredWithEmptyParts(t *testing.T) {
	t.Parallel()
	for _, stored := range []string{
		`{"format":5,"teachers":null}`,
		`{"format":5,"teachers":[{"id":"a"},{"id":"b","contribution":{}}]}`,
		`{"format":3,"revision":"r","documents":null,"memory":{"vendors":null}}`,
		`{"format":3,"revision":"r","documents":{},"memory":{"vendors":[{"marks":{"name PAPIER GMBH":1},"seen":1}],"wording":{"amount":null}}}`,
		`{"format":3,"revision":"r","documents":{},"memory":{"vendors":[{"marks":{"name PAPIER GMBH":1},"lasts":{"company":null},"lines":{"company":null},"habits":{"amount":null},"notes":{"amount":null},"seen":1}],"wording":null}}`,
	} {
		s := newSite()
		var b bytes.Buffer
		z := gzip.NewWriter(&b)
		if _, err := z.Write([]byte(stored)); err != nil || z.Close() != nil || !json.Valid([]byte(stored)) {
			t.Fatal(err)
		}
		s.objects[memoryPrefix+"slip/1.json.gz"] = b.Bytes()
		l := s.learner()
		rec, _ := s.document(1, "Papier GmbH", "Tel +49 30 1234567", "Amount 12.50 EUR")
		s.review(t, l, rec, doc.Correction{Approve: true})
		if m := l.Knowledge()["slip"].Memory; m == nil || len(m.Vendors) != 1 || len(m.Vendors[0].Habits["amount"]) == 0 {
			t.Errorf("%s: the review taught nothing: %+v", stored, m)
		}
		l.catchUp(t.Context())
	}
}

// What a site stored of models, choices and targets may lack parts too.
func TestLearner_TakesUpStatesWithEmptyParts(t *testing.T) {
	t.Parallel()
	s := newSite()
	for key, v := range map[string]string{
		kindModel + " slip/0123456789abcdef": `{"digest":"fields-slip@sha256:0123456789abcdef"}`,
		kindChoice + " slip":                 `{}`,
		kindTarget + " slip":                 `{"default":{"precision":0.9},"fields":null}`,
	} {
		kind, name, _ := strings.Cut(key, " ")
		s.state.Seed(kind, name, []byte(v))
	}
	l := s.learner()
	rec, _ := s.document(1, "Papier GmbH", "Amount 12.50 EUR")
	done := s.review(t, l, rec, doc.Correction{Approve: true})
	done.Review.Labels = nil // a record that somebody else wrote
	l.Reviewed(t.Context(), rec, done, slipType, s.pages[rec.ID])
	if next, err := review.Correct(done, slipType, s.pages[rec.ID], doc.Correction{Fields: map[string]*string{"amount": pointer("12.50")}}, "anna", time.Now()); err != nil || next.Review.Labels["amount"] != "12.50" {
		t.Errorf("%v: %+v", err, next.Review)
	}
	if m := l.listModels("slip"); len(m.Models) != 2 {
		t.Errorf("%+v", m.Models)
	}
	if r := l.Targets(slipType); len(r.Promises) != 1 {
		t.Errorf("%+v", r.Promises)
	}
}

// Of two equal amounts the one that was clicked teaches where the vendor's amount stands: the next
// document, on which they differ, has the amount from there.
func TestMemory_LearnsThePlaceThatWasShown(t *testing.T) {
	t.Parallel()
	for _, shown := range []int{2, 3} { // lines: Ordered, Delivered
		s := newSite()
		l := s.learner()
		rec, pages := s.document(1, "Papier GmbH", "Tel +49 30 1234567", "Ordered 12.50 EUR", "Delivered 12.50 EUR")
		word := pages.Pages[0].Words[7+3*(shown-2)]
		if word.Text != "12.50" {
			t.Fatalf("the page is another one: %+v", pages.Pages[0].Words)
		}
		place := map[string][]doc.Place{"amount": {{Page: 1, Box: word.Box}}}
		next, err := review.Correct(rec, slipType, pages, doc.Correction{Fields: map[string]*string{"amount": pointer("12.50")}, Seen: []string{"company"}, Places: place, Approve: true}, "anna", time.Now())
		if err != nil {
			t.Fatal(err)
		}
		s.put(next)
		learned := l.Reviewed(t.Context(), rec, next, slipType, pages)
		if label := map[int]string{2: "Ordered", 3: "Delivered"}[shown]; learned.Vendor != "Papier GmbH" || !learned.New || !slices.Contains(learned.Labels, lesson.LearnedLabel{Field: "amount", Label: label}) {
			t.Errorf("learned %+v, want a new vendor and the label %s", learned, label)
		}
		_, other := s.document(2, "Papier GmbH", "Tel +49 30 1234567", "Ordered 20.00 EUR", "Delivered 17.00 EUR")
		want := map[int]string{2: "20.00", 3: "17.00"}[shown]
		got := ""
		for _, f := range fields.PickWith(other, slipType, l.Knowledge()["slip"]) {
			if f.Name == "amount" {
				got = f.Value
			}
		}
		if got != want {
			t.Errorf("line %d was clicked, and the next document's amount is %q, want %q", shown, got, want)
		}
	}
}
