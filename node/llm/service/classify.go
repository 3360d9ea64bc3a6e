package service

import (
	"cmp"
	"context"
	"log/slog"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/structure/notice"
	"github.com/recto-edge/recto/node/llm/fill"
)

// guessedTypeConfidence is the confidence of a document type that only a model has named. It is low enough to
// require review.
const guessedTypeConfidence = 0.8

// Extractor extracts a document again as another type.
type Extractor interface {
	ExtractWithType(ctx context.Context, r doc.Record, t doc.Type) (doc.Result, error)
}

// Classifier completes documents whose type may be uncertain.
type Classifier struct {
	Types     Types
	Extractor Extractor
	Logger    *slog.Logger
}

// classifyAndFill is Classifier.Complete for a stored document.
func (s *Service) classifyAndFill(ctx context.Context, filler *fill.Filler, document fill.Document) doc.Result {
	return Classifier{s.cfg.Types, s.cfg.Reader, s.cfg.Logger}.Complete(ctx, filler, document)
}

// Complete uses LLMs to fill in a document's missing or unverified fields, and returns the new result. A second reader
// names the type in its reading. Any other model is asked for the type first, if the type is uncertain. A document that
// is extracted again as the model's type always goes to review. A type under which more would leave the network is only
// suggested, so that no model can loosen the policy or the route.
func (c Classifier) Complete(ctx context.Context, filler *fill.Filler, document fill.Document) doc.Result {
	hasReader := filler.HasSecondReader(document)
	if !hasReader && !document.Result.IsTypeUncertain() || document.Result.Split != nil {
		return filler.Complete(ctx, document)
	}
	types, err := c.Types.List(ctx)
	if err != nil {
		return filler.Complete(ctx, document)
	}
	var classified doc.Result
	if hasReader {
		classified = filler.Complete(ctx, document)
	} else {
		classified = filler.Classify(ctx, document)
	}
	if classified.Guess == nil || classified.Guess.Type == "" {
		return classified
	}
	i := slices.IndexFunc(types, func(t doc.Type) bool { return t.Name == classified.Guess.Type })
	if i < 0 {
		return classified // the type has been deleted
	}
	suggested := types[i]
	suggestion := doc.NewWarning(doc.WarnTypeSuggested, classified.Guess.Model, cmp.Or(suggested.Title, suggested.Name))
	if !adoptsType(document, suggested, hasReader) || filler.DisclosesMoreAs(document, suggested) {
		classified.RemoveWarnings(doc.WarnTypeSuggested)
		classified.AddWarnings(suggestion)
		return classified
	}
	document.Type, document.IsTypeGuessed = suggested, document.IsTypeUncertain()
	extracted, err := c.Extractor.ExtractWithType(ctx, document.Record, document.Type)
	if err != nil {
		c.Logger.Warn("cannot extract document as the type suggested by the model", "id", document.Record.ID, "type", classified.Guess.Type, "error", err)
		return classified
	}
	extracted.Usage, extracted.Guess, extracted.TimingsMS = classified.Usage, classified.Guess, classified.TimingsMS
	if document.Result = extracted; extracted.Route == doc.RouteReview || filler.HasSecondReader(document) {
		extracted = filler.Complete(ctx, document)
	}
	if extracted.AwaitedProvider() == "" { // the steps of a waiting document are those of its current route
		extracted.Steps = slices.Concat(asUnused(classified.Steps), extracted.Steps)
	}
	extracted.TypeConfidence = guessedTypeConfidence
	extracted.RemoveWarnings(doc.WarnTypeSuggested)
	extracted.AddWarnings(suggestion)
	return extracted
}

// asUnused returns a copy of the steps of a result that has been discarded.
func asUnused(steps []doc.ModelStep) []doc.ModelStep {
	steps = slices.Clone(steps)
	for i, s := range steps {
		if s.Outcome.IsUsed() {
			steps[i].Outcome = doc.StepNotUsed
		}
	}
	return steps
}

// adoptsType reports whether document d is extracted again as the type that a model suggests, which discards the values
// extracted so far. A second reader's type is shown first, like its values, but never in place of a certain invoice or
// notice: one careless approval would leave the invoice unpaid, or post a reminder. Any other model only confirms a type,
// or names one where none fitted.
func adoptsType(d fill.Document, suggested doc.Type, isSecondReader bool) bool {
	if isSecondReader {
		return d.Type.Name != doc.TypeBooked && d.Type.Name != notice.Notice || d.Result.IsTypeUncertain()
	}
	return d.Type.OpenKeys || suggested.Name == d.Type.Name
}
