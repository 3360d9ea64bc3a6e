package service

import (
	"context"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/egress"
	"github.com/recto-edge/recto/node/llm/fill"
	"github.com/recto-edge/recto/node/result/preview"
)

// HasModel reports whether a language model is enabled.
func (s *Service) HasModel() bool {
	settings, _ := s.Settings().Get() // the gate reports settings that cannot be read
	return len(enabledModels(settings)) > 0
}

// CompleteUnstored lets the enabled models read a document whose result is not stored. It returns that result and the
// models' part in it. The requests are logged and charged as usual, but neither their bodies nor their responses are retained.
func (s *Service) CompleteUnstored(ctx context.Context, d fill.Document) (out preview.Outcome) {
	d.Fresh = true
	out.Result = s.filler.Complete(egress.WithoutBodies(ctx), d)
	settings, err := s.Settings().Get()
	if err != nil {
		out.Model, out.ModelError = preview.ModelFailed, err.Error()
		return out
	}
	models := modelsFor(settings, d)
	if len(models) == 0 {
		out.Model = preview.ModelNotSetUp
		return out
	}
	out.ModelName, out.ModelError = models[0].Model, failureReason(out.Result)
	for _, w := range out.Result.WarningDetails {
		if w.Code == doc.WarnLLMInjection {
			out.ModelError = w.Text
		}
	}
	reader, wasRead := fill.AnsweredBy(models, out.Result)
	d.Sources = s.sourcesOf(settings, d.Record)
	pages, excerpt := fill.Access(settings, d)
	switch layout := out.Result.Layout; {
	case wasRead:
		out.Model, out.ModelName = preview.ModelRead, reader.Model
	case layout != nil && layout.Outcome == doc.LayoutReadAlone && !d.Type.AlwaysAsk:
		out.Model = preview.ModelLayoutLearned
	case d.WithoutModel:
		out.Model = preview.ModelSkipped
	case !excerpt || !pages && len(d.Type.Schema) > 0:
		out.Model = preview.ModelNotAllowed
	case out.ModelError != "":
		out.Model = preview.ModelFailed
	default:
		out.Model = preview.ModelNotNeeded
	}
	return out
}
