package worker

import (
	"context"
	"maps"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/review/decision"
)

// stageAsking is the progress stage that watchers see during an LLM request.
const stageAsking = "asking"

// maxAwaitingLLM is the maximum number of documents that await an LLM response without holding a slot. Each is
// kept in memory.
const maxAwaitingLLM = 200

// completeWithLLM asks an LLM for the fields that are still unverified in the extraction result, and returns the
// updated result. A non-nil error means that the response is delayed; it states why, and until when the document
// must wait. Password-protected documents are never sent. releaseSlot is called to free the worker for another
// document during the wait.
func (w *Worker) completeWithLLM(ctx context.Context, rec doc.Record, extracted doc.Result, releaseSlot func()) (doc.Result, *doc.Error) {
	if _, encrypted := w.passwords.Load(rec.ID); encrypted || w.cfg.Asker == nil {
		return extracted, nil
	}
	released := false
	beforeWait := func() {
		select {
		case w.awaitingLLM <- struct{}{}:
			released = true
			w.load.add(-1)
			if releaseSlot != nil {
				releaseSlot()
			}
		default: // too many are waiting: keep the slot until the response arrives
		}
	}
	defer func() {
		if released {
			w.load.add(1)
			<-w.awaitingLLM
		}
	}()
	start := time.Now()
	out, wait := w.cfg.Asker.Complete(ctx, rec, extracted, func(ctx context.Context) (doc.Reading, error) {
		w.cfg.Log.PublishProgress(doc.Event{ID: rec.ID, Revision: rec.Revision, State: rec.State, Name: rec.Name, Stage: stageAsking, Page: extracted.Pages, Pages: extracted.Pages, At: time.Now().UTC()})
		return w.PageText(ctx, rec)
	}, beforeWait)
	if extracted.Route == doc.RouteReview || out.Route == doc.RouteReview {
		extract.RecheckAccounts(&out, w.cfg.Books.MasterData())
		out.AddHolds(out.AllHolds()...) // the holds decide the route, whatever the Asker returned
	}
	if out.Usage.Questions > 0 {
		out.TimingsMS = maps.Clone(out.TimingsMS)
		if out.TimingsMS == nil {
			out.TimingsMS = map[string]int{}
		}
		out.TimingsMS[stageAsking] = int(time.Since(start).Milliseconds())
	}
	return out, wait
}

// StoreLLMResult appends the revision of rec that has the result which models completed in the background, and
// decides whether the document is done. Errors: Conflict if rec is outdated, Full, Unavailable.
func (w *Worker) StoreLLMResult(ctx context.Context, rec doc.Record, result doc.Result) error {
	next, err := rec.Next(doc.StateReview, doc.ByModels, time.Now().UTC())
	if err != nil {
		return err
	}
	if result.Fields = slices.Clone(result.Fields); rec.Result.Route == doc.RouteReview || result.Route == doc.RouteReview {
		extract.RecheckAccounts(&result, w.cfg.Books.MasterData())
	}
	next.Result = &result
	if err := w.cfg.Decider.Decide(ctx, rec, &next, decision.Request{}); err != nil {
		return err
	}
	if _, err := w.cfg.Log.Append(ctx, next); err != nil {
		return err
	}
	if rec.State == doc.StateHeld {
		w.cfg.Metrics.CountProcessed(string(next.State), result.Type, 0) // its pages have been counted
	}
	return nil
}
