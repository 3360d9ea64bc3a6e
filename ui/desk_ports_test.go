package ui_test

import (
	"context"
	"iter"
	"net/http"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/review"
	"github.com/recto-edge/recto/node/review/decision"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
)

// desk is the real review of documents over the site's own.
func (s *site) desk() *review.Dispatcher {
	if s.reviews == nil {
		s.reviews = &review.Dispatcher{Service: &review.Service{Records: records{documents{s}}, Reader: reader{s}, Types: s.types, Learner: learner{s}, Decider: &decision.Decider{Types: s.types, Records: records{documents{s}}}}, State: settingtest.New()}
	}
	return s.reviews
}

// records is the log of the site.
type records struct{ documents }

func (s records) Append(_ context.Context, r doc.Record) (uint64, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if last := s.last(r.ID); r.Revision != last.Revision+1 {
		return 0, doc.Errorf(doc.Conflict, "document %s was changed meanwhile", r.ID)
	}
	s.records[r.ID] = append(s.records[r.ID], r)
	s.send(doc.Event{ID: r.ID, Revision: r.Revision, State: r.State, Name: r.Name})
	return r.Revision, nil
}

func (s records) Latest(ctx context.Context, id doc.ID) (doc.Record, uint64, error) {
	r, err := s.Get(ctx, id)
	return r, s.Applied(), err
}

func (s records) Wait(context.Context, uint64) error { return nil }

func (s records) Applied() (n uint64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, revisions := range s.records {
		n += uint64(len(revisions))
	}
	return n
}

// reader gives the words of the site's pages.
type reader struct{ *site }

func (s reader) PageText(_ context.Context, r doc.Record) (doc.Reading, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return doc.Reading{Pages: s.pages[r.ID]}, nil
}

func (s reader) Answer(_ context.Context, r doc.Record) (doc.Result, error) {
	out := *r.Result
	out.Type, out.Warnings, out.WarningDetails = r.Type, nil, nil
	return out, nil
}
func (s reader) Answers(context.Context, doc.Record, doc.Reading, []lesson.Knowledge) ([]doc.Result, error) {
	return nil, doc.Errorf(doc.Unavailable, "no models here")
}

// learner hears what was said, and learns nothing.
type learner struct{ *site }

func (s learner) Reviewing(doc.ID) func() { return func() {} }
func (s learner) Reviewed(_ context.Context, _, now doc.Record, _ doc.Type, _ doc.Reading) lesson.Learned {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.taught = append(s.taught, now)
	dayFirst := true
	return lesson.Learned{Vendor: "Tarnwick Supplies", New: true, DayFirst: &dayFirst}
}
func (s learner) TakenBack(before doc.Record) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.forgot = append(s.forgot, before.ID)
}
func (s learner) With(context.Context, string, string, bool) (lesson.Knowledge, error) {
	return lesson.Knowledge{}, nil
}

// journal is who did what on the site.
type journal struct{ *site }

func (s journal) Write(_ context.Context, d doc.AuditEvent) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if d.Status != http.StatusProcessing { // the real log shows an intent only if no outcome follows
		s.deeds = append(s.deeds, d)
	}
	return nil
}

func (s journal) Read(_ context.Context, q doc.AuditQuery) (deeds []doc.AuditEvent, more bool, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, d := range slices.Backward(s.deeds) {
		if q.Matches(d) {
			deeds = append(deeds, d)
		}
	}
	return deeds, false, nil
}

func (s journal) All(ctx context.Context, q doc.AuditQuery) iter.Seq2[doc.AuditEvent, error] {
	return func(yield func(doc.AuditEvent, error) bool) {
		deeds, _, err := s.Read(ctx, q)
		for _, d := range deeds {
			if !yield(d, err) {
				return
			}
		}
	}
}

func (s journal) Check(context.Context) (doc.AuditLogCheck, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return doc.AuditLogCheck{Members: 1, Entries: len(s.deeds), Deeds: len(s.deeds)}, nil
}

// reviews is the way of the API to reviews.
type reviews struct{ *review.Service }

func (reviews) Erase(context.Context, doc.ID, string) (doc.Record, error) {
	return doc.Record{}, doc.Errorf(doc.Unavailable, "nothing is erased here")
}
