package service

import (
	"bytes"
	"context"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/llmtest"
)

// rewordBatches gives the requests of the running batches other cache keys, as another wording of the prompt does.
// Unless keepsLinks is set, the batches then appear to have been submitted without links.
func (s *site) rewordBatches(keepsLinks bool) {
	s.t.Helper()
	for _, e := range s.batches().List("") {
		for i, l := range e.Value.Lines {
			e.Value.Lines[i].Key += ".reworded"
			for key, links := range s.kept {
				s.kept[key] = bytes.ReplaceAll(links, []byte(l.Key), []byte(e.Value.Lines[i].Key))
			}
		}
		if e.Value.IsLinked = keepsLinks; !keepsLinks {
			clear(s.kept)
		}
		if err := s.batches().At(e.Key).Overwrite(s.t.Context(), e.Value); err != nil {
			s.t.Fatal(err)
		}
	}
}

func TestBatchSurvivesARewordedPrompt(t *testing.T) {
	t.Parallel()
	editType := func(s *site, _ doc.ID) {
		s.cfg.TypeHistory = func(context.Context, string) ([]doc.TypeChange, error) {
			return []doc.TypeChange{{Digest: receipt.Revision(), At: time.Now(), Type: receipt}}, nil
		}
	}
	editDocument := func(s *site, id doc.ID) {
		r := s.docs[id]
		r.UpdatedAt = time.Now().Add(time.Second)
		s.docs[id] = r
	}
	for name, c := range map[string]struct {
		keepsLinks bool
		bodyDays   int
		change     func(*site, doc.ID)
		requests   int
	}{
		"linked at submission": {true, 0, nil, 1}, "linked from the egress log": {false, 1, nil, 1}, "no link and no body": {false, 0, nil, 2},
		"edited type": {false, 1, editType, 2}, "edited document": {false, 1, editDocument, 2},
	} {
		s, ids := waitingSite(t, 1, llmtest.Config{}, hours(-time.Hour, 4*time.Hour))
		s.change(func(settings *doc.LLMSettings) { settings.KeepBodiesDays = c.bodyDays })
		s.runRound(ids)
		if s.rewordBatches(c.keepsLinks); c.change != nil {
			c.change(s, ids[0])
		}
		for range 6 {
			s.runRound(ids)
		}
		if r, got := s.document(ids[0]), len(s.standin.Requests()); got != c.requests || r.State == doc.StateHeld || len(r.Result.Asked) == 0 {
			t.Errorf("%s: the document is %s with %d answers after %d requests, want %d", name, r.State, len(r.Result.Asked), got, c.requests)
		}
	}
}
