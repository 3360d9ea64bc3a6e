package service

import (
	"context"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/egress"
	"github.com/recto-edge/recto/node/llm/fill"
)

// CompleteUnstored lets the enabled models read a file that is not stored, and reports whether any is enabled. The
// requests are logged and charged as usual, but neither their bodies nor their responses are retained.
func (s *Service) CompleteUnstored(ctx context.Context, d fill.Document) (result doc.Result, hasModel bool) {
	settings, err := s.Settings().Get()
	hasModel = err != nil || slices.ContainsFunc(settings.Providers, func(p doc.Provider) bool { return p.On })
	d.Fresh = true
	return s.filler.Complete(egress.WithoutBodies(ctx), d), hasModel
}
