package egress

import (
	"context"
	"errors"
	"slices"
	"sync"

	"github.com/recto-edge/recto/node/doc"
)

// ErrPreview is returned by Send during a preview, in which nothing is sent.
var ErrPreview = &doc.Error{Code: doc.Forbidden, Detail: "cloud_preview", Message: "preview only: nothing was sent"}

type previewKey struct{}

// previewRecorder collects the requests that would have been sent during a preview.
type previewRecorder struct {
	mu   sync.Mutex
	list []doc.PreviewBody
}

// previewOf returns the context's preview recorder, or nil outside a preview.
func previewOf(ctx context.Context) *previewRecorder {
	s, _ := ctx.Value(previewKey{}).(*previewRecorder)
	return s
}

// add records a request and, if err is not nil, the reason why it would be refused.
func (s *previewRecorder) add(p permit, err error) {
	b := doc.PreviewBody{SentRequest: p.sent, Body: p.body}
	if err != nil {
		b.Refused = err.Error()
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.list = append(s.list, b)
}

// Preview calls send as a dry run and returns the exact LLM requests that it tried to send through a Gate. Nothing
// is sent, charged or logged.
func Preview(ctx context.Context, send func(context.Context) error) ([]doc.PreviewBody, error) {
	s := &previewRecorder{}
	err := send(context.WithValue(ctx, previewKey{}, s))
	if errors.Is(err, ErrPreview) {
		err = nil
	}
	return s.list, err
}

// Preview returns the exact requests that would be sent for a document now.
func (g *Gate) Preview(ctx context.Context, id doc.ID) (doc.Preview, error) {
	out := doc.Preview{Document: id}
	settings, err := g.settings.Get()
	if err != nil {
		return out, err
	}
	if !slices.ContainsFunc(settings.Providers, func(p doc.Provider) bool { return p.On }) {
		out.Why = "no model is enabled: see recto llm"
		return out, nil
	}
	out.Sendings, err = Preview(ctx, func(ctx context.Context) error { return g.cfg.Ask(ctx, id) })
	if len(out.Sendings) == 0 {
		out.Why = "no required field is unverified, allowed by the policy and able to change the result"
	}
	return out, err
}
