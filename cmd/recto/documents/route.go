package documents

import (
	"cmp"
	"fmt"
	"io"
	"strings"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/review"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// maxPrintedDifferences limits the differences between models that are printed as text.
const maxPrintedDifferences = 20

var outcomePhrases = map[doc.StepOutcome]string{
	doc.StepUsed:         "its answer is used",
	doc.StepAgreed:       "it agrees with an earlier model",
	doc.StepInconclusive: "it repeats an earlier answer, but that is no independent evidence",
	doc.StepNotUsed:      "its answer is not used",
	doc.StepFailed:       "there is no answer from it",
	doc.StepWaiting:      "its answer is still to come",
}

// printRoute prints which models were asked for r and why, and where the unused answers differ from r.
func printRoute(w io.Writer, r doc.Result) {
	for _, step := range r.Steps {
		outcome := cmp.Or(outcomePhrases[step.Outcome], string(step.Outcome))
		verb := "was asked"
		if step.Outcome == doc.StepFailed || step.Outcome == doc.StepWaiting { // it may have received no request
			verb = "was chosen"
		}
		if step.Cause != "" {
			outcome += " (" + string(step.Cause) + ")"
		}
		terminal.Fprintf(w, "  step %d: %s (%s) %s because %s; %s\n", step.Number, step.Provider, step.Model, verb, step.Why(), outcome)
	}
	differences := review.Differences(r)
	for i, d := range differences {
		if i == maxPrintedDifferences {
			terminal.Fprintf(w, "  differs: %d more; --json lists all\n", len(differences)-i)
			break
		}
		terminal.Fprintf(w, "  differs: %s\n", describeDifference(d))
	}
}

// describeDifference returns the place of d, and what the other model has read there.
func describeDifference(d review.Difference) string {
	place, reading := d.Field, "no value"
	if d.Row >= 0 {
		place = strings.TrimSuffix(fmt.Sprintf("%s[%d].%s", d.Field, d.Row, d.Column), ".")
	}
	switch {
	case d.Kind == review.SurplusRow:
		reading = "no such row"
	case d.Kind == review.MissingRow:
		var cells []string
		for _, cell := range d.Other {
			cells = append(cells, cell.Name+"="+cli.Clip(cell.Value, 44))
		}
		reading = "a further row: " + strings.Join(cells, "  ")
	case d.Other[0].Value != "":
		reading = fmt.Sprintf("%q", cli.Clip(d.Other[0].Value, 44))
	}
	return fmt.Sprintf("%s: %s read %s", place, d.Model, reading)
}
