package egress

import (
	"context"
	"errors"
	"slices"
	"sync"

	"github.com/recto-edge/recto/node/doc"
)

// ErrPreview is returned by Send during a preview, in which nothing is sent.
var ErrPreview = &doc.Error{Code: doc.Forbidden, Detail: "cloud_preview", Message: "only a preview: nothing left"}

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
	b := doc.PreviewBody{Sent: p.sent, Body: p.body}
	if err != nil {
		b.Refused = err.Error()
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.list = append(s.list, b)
}

// Preview runs ask as a dry run and returns the exact requests that ask tried to send. Nothing is sent, charged or
// logged.
func Preview(ctx context.Context, ask func(context.Context) error) ([]doc.PreviewBody, error) {
	s := &previewRecorder{}
	err := ask(context.WithValue(ctx, previewKey{}, s))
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
		out.Why = "no model is on: see recto cloud"
		return out, nil
	}
	out.Sendings, err = Preview(ctx, func(ctx context.Context) error { return g.cfg.Ask(ctx, id) })
	if len(out.Sendings) == 0 {
		out.Why = "no needed field is open whose answer would change anything and that may be asked for"
	}
	return out, err
}
