package fill

import (
	"context"
	"log/slog"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/learned/trust"
)

// defaultAudit is the share of the documents that a model completes that is sampled for review.
const defaultAudit = 0.02

// withDefaults returns cfg with defaults for its optional members.
func (cfg Config) withDefaults() Config {
	if cfg.Audit == 0 {
		cfg.Audit = defaultAudit
	}
	if cfg.Answers == nil {
		cfg.Answers = noCache{}
	}
	if cfg.Reviews == nil {
		cfg.Reviews = noReviews{}
	}
	if cfg.Types == nil {
		cfg.Types = func(context.Context) ([]doc.Type, error) { return types.Shipped(), nil }
	}
	if cfg.Logger == nil {
		cfg.Logger = slog.New(slog.DiscardHandler)
	}
	return cfg
}

// noCache is a ResponseCache that stores nothing.
type noCache struct{}

func (noCache) Get(context.Context, string) ([]byte, error) {
	return nil, doc.Errorf(doc.NotFound, "responses are not cached")
}

func (noCache) Put(context.Context, string, []byte) error { return nil }

// noReviews implements Reviews for a Filler without a node.
type noReviews struct{}

func (noReviews) ReviewSamples(string, string) ([]trust.Sample, doc.Targets) {
	return nil, doc.Targets{}
}

func (noReviews) ValidationSamples(string, string) ([]trust.Sample, doc.Targets) {
	return nil, doc.Targets{}
}
func (noReviews) Said(string, string) []doc.FieldFeedback { return nil }
func (noReviews) ReviewedCount(doc.Type, doc.Reading) int { return 0 }
