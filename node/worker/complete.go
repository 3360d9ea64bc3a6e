package worker

import (
	"context"
	"maps"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract"
)

// stageAsking is the progress that watchers see while a model is asked.
const stageAsking = "asking"

// mostResting bounds the documents that wait for an answer outside of a slot: each is kept in
// memory.
const mostResting = 200

// complete has others asked for what reading left open, and gives why and until when the document
// waits for that. What needed a password is nobody's business but its owner's. free lets another
// document be read meanwhile.
func (w *Worker) complete(ctx context.Context, rec doc.Record, read doc.Result, free func()) (doc.Result, *doc.Error) {
	if _, encrypted := w.passwords.Load(rec.ID); encrypted || w.cfg.Asker == nil || read.Route != doc.RouteReview {
		return read, nil
	}
	rested := false
	rest := func() {
		select {
		case w.resting <- struct{}{}:
			rested = true
			w.load.add(-1)
			if free != nil {
				free()
			}
		default: // too many wait: no other is read until one has its answer
		}
	}
	defer func() {
		if rested {
			w.load.add(1)
			<-w.resting
		}
	}()
	start := time.Now()
	out, wait := w.cfg.Asker.Complete(ctx, rec, read, func(ctx context.Context) (doc.Reading, error) {
		w.cfg.Log.Progress(doc.Event{ID: rec.ID, Revision: rec.Revision, State: rec.State, Name: rec.Name, Stage: stageAsking, Page: read.Pages, Pages: read.Pages, At: time.Now().UTC()})
		return w.Words(ctx, rec)
	}, rest)
	extract.Completed(&out, w.cfg.Books.Site())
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
