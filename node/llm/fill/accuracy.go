package fill

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/trust"
)

// AccuracyStatus summarises whether the LLM of provider p is accurate enough on documents of type t. samples holds
// its reviewed responses, and targets the required accuracy. The result shows whether the target is met and, if
// not, how many more reviews are needed.
func AccuracyStatus(p doc.Provider, t doc.Type, samples []trust.Sample, targets doc.Targets) doc.ModelValidation {
	out := doc.ModelValidation{Provider: p.Name, Type: t.Name, Answers: len(samples)}
	vendors := map[string]bool{}
	for _, s := range samples {
		vendors[s.Group] = true
		if s.Right {
			out.Right++
		}
	}
	out.Vendors = len(vendors)
	bound := newCalibrator(samples, targets).threshold("")
	out.Holds, out.Missing, out.Why = bound.Holds, bound.Missing, bound.Why
	if out.Holds {
		out.Accepted = bound.Coverage
	}
	return out
}
