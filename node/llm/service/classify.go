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
func (s *Service) classifyAndFill(ctx context.Context, a *fill.Filler, p fill.Document) doc.Result {
	if !p.Result.TypeInDoubt() || p.Result.Split != nil {
		return a.Complete(ctx, p)
	}
	if p.Rest != nil {
		p.Rest = sync.OnceFunc(p.Rest)
	}
	types, err := s.cfg.Types.List(ctx)
	if err != nil {
		return a.Complete(ctx, p)
	}
	told := a.Classify(ctx, p, types)
	if told.Guess == nil || told.Guess.Type == "" {
		return told
	}
	p.Type = types[slices.IndexFunc(types, func(t doc.Type) bool { return t.Name == told.Guess.Type })]
	read, err := s.cfg.Reader.AnswerAs(ctx, p.Record, p.Type)
	if err != nil {
		s.cfg.Logger.Warn("cannot read a document as the type that a model named", "id", p.Record.ID, "type", told.Guess.Type, "error", err)
		return told
	}
	read.Usage, read.Guess, read.TimingsMS = told.Usage, told.Guess, told.TimingsMS
	if p.Result = read; read.Route == doc.RouteReview {
		read = a.Complete(ctx, p)
	}
	read.TypeConfidence, read.Route = guessedTypeConfidence, doc.RouteReview
	read.Warnings = append(slices.Clone(read.Warnings), fmt.Sprintf("the document type is not certain: %s takes it for %s", told.Guess.Model, typeTitle(p.Type)))
	return read
}

// typeTitle returns the title of t, or its name if it has no title.
func typeTitle(t doc.Type) string {
	if t.Title != "" {
		return t.Title
	}
	return t.Name
}
