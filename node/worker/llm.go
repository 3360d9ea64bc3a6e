package worker

import (
	"context"
	"maps"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract"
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
	if _, encrypted := w.passwords.Load(rec.ID); encrypted || w.cfg.Asker == nil || extracted.Route != doc.RouteReview {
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
	extract.RecheckAccounts(&out, w.cfg.Books.MasterData())
	if len(out.Flags) > 0 { // an LLM response settles values, not findings
		out.Route = doc.RouteReview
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
