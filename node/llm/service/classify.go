package service

import (
	"context"
	"fmt"
	"slices"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/fill"
)

// guessedTypeConfidence is the confidence of a document type that only a model has named. It is low enough to
// require review.
const guessedTypeConfidence = 0.8

// classifyAndFill fills the unverified fields of p. If the document type is uncertain, it first asks a model for
// the type, extracts the document again as that type, and routes the document to review.
func (s *Service) classifyAndFill(ctx context.Context, filler *fill.Filler, p fill.Document) doc.Result {
	if !p.Result.TypeInDoubt() || p.Result.Split != nil {
		return filler.Complete(ctx, p)
	}
	if p.Rest != nil {
		p.Rest = sync.OnceFunc(p.Rest)
	}
	types, err := s.cfg.Types.List(ctx)
	if err != nil {
		return filler.Complete(ctx, p)
	}
	classified := filler.Classify(ctx, p, types)
	if classified.Guess == nil || classified.Guess.Type == "" {
		return classified
	}
	p.Type = types[slices.IndexFunc(types, func(t doc.Type) bool { return t.Name == classified.Guess.Type })]
	extracted, err := s.cfg.Reader.AnswerAs(ctx, p.Record, p.Type)
	if err != nil {
		s.cfg.Logger.Warn("cannot extract document as the type suggested by the model", "id", p.Record.ID, "type", classified.Guess.Type, "error", err)
		return classified
	}
	extracted.Usage, extracted.Guess, extracted.TimingsMS = classified.Usage, classified.Guess, classified.TimingsMS
	if p.Result = extracted; extracted.Route == doc.RouteReview {
		extracted = filler.Complete(ctx, p)
	}
	extracted.TypeConfidence, extracted.Route = guessedTypeConfidence, doc.RouteReview
	extracted.Warnings = append(slices.Clone(extracted.Warnings), fmt.Sprintf("the document type is not certain: %s suggests %s", classified.Guess.Model, typeTitle(p.Type)))
	return extracted
}

// typeTitle returns the title of t, or its name if it has no title.
func typeTitle(t doc.Type) string {
	if t.Title != "" {
		return t.Title
	}
	return t.Name
}
