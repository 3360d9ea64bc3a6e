package documents

import (
	"cmp"
	"io"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/terminal"
)

var outcomePhrases = map[doc.StepOutcome]string{
	doc.StepUsed:         "its answer is used",
	doc.StepAgreed:       "it agrees with an earlier model",
	doc.StepInconclusive: "it repeats an earlier answer, but that is no independent evidence",
	doc.StepNotUsed:      "its answer is not used",
	doc.StepFailed:       "it gave no usable answer",
	doc.StepWaiting:      "its answer is still to come",
}

// printRoute prints which models were asked for r and why.
func printRoute(w io.Writer, r doc.Result) {
	for _, step := range r.Steps {
		outcome := cmp.Or(outcomePhrases[step.Outcome], string(step.Outcome))
		terminal.Fprintf(w, "  step %d: %s (%s) was asked because %s; %s\n", step.Number, step.Provider, step.Model, step.Why(), outcome)
	}
}
