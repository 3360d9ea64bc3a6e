package batches

import (
	"context"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accounting"
)

// preloadDelay keeps the first preload, which reads all exported documents, apart from the node's start.
const preloadDelay = time.Minute

// Preload builds the summaries of exported documents after the start and after each batch, so that no preview waits for
// them. It returns when ctx is done.
func (s *Service) Preload(ctx context.Context) {
	changed, stop := s.cfg.State.Watch(stateKind)
	defer stop()
	started := time.After(preloadDelay)
	for {
		select {
		case <-ctx.Done():
			return
		case <-started:
		case <-changed:
		}
		_ = s.summariseLatest(ctx) // a preview builds what is missing, and reports the error
	}
}

// summariseLatest builds the summaries for the format or template of the latest batch.
func (s *Service) summariseLatest(ctx context.Context) error {
	headers, err := s.ledger.headers()
	if err != nil || len(headers) == 0 {
		return err
	}
	latest := headers[len(headers)-1].Batch
	q, req := doc.Query{Type: TypeOf(latest)}, accounting.BatchRequest{Format: latest.Format, Template: latest.Template}
	template, err := s.openTemplate(ctx, &q, &req)
	if err != nil {
		return err
	}
	p, past, booked, err := s.beginPlan(ctx, q, req, template, false)
	if err == nil {
		_, err = s.summarise(ctx, p, past.without(nil), past, booked)
	}
	return err
}
