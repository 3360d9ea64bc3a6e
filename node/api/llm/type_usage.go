package llm

import (
	"context"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/service"
	"github.com/recto-edge/recto/ui"
)

// microsPerCent is the unit to which an estimate of at least one cent is rounded.
const microsPerCent = 10_000

// TypeUsage returns a function that supplies the use of language models for the page of a type. The function returns nil
// if no model has read a recent document of the type.
func TypeUsage(share func(ctx context.Context, typeName string) (service.TypeShare, error)) func(context.Context, doc.Type) (*ui.ModelUsage, error) {
	return func(ctx context.Context, t doc.Type) (*ui.ModelUsage, error) {
		s, err := share(ctx, t.Name)
		if err != nil || s.Asked == 0 {
			return nil, err
		}
		out := &ui.ModelUsage{Days: s.Days, Documents: s.Read, WithoutModel: s.Read - s.Asked}
		if saved := s.MeanMicros * int64(out.WithoutModel); saved > 0 {
			if saved > microsPerCent {
				saved -= saved % microsPerCent
			}
			out.Saved, out.Price = formatMicros(saved, s.Currency), formatMicros(s.MeanMicros, s.Currency)
		}
		return out, nil
	}
}
