package reports

import (
	"cmp"
	"strconv"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/doc/listing"
	"github.com/recto-edge/recto/ui"
)

// StepUsage holds the documents that ended at one step of extraction, and what that step consumed.
type StepUsage struct {
	Step      listing.Step `json:"step"`
	Documents int          `json:"documents"`
	Tokens    int          `json:"tokens"` // also of documents that went on to a later step
	Micros    int64        `json:"micros"` // cost in millionths of Currency
	Currency  string       `json:"currency,omitempty"`
}

// stepTally accumulates the usage of each step. The zero value is ready to use.
type stepTally struct {
	documents map[listing.Step]int
	total     listing.Effort
}

// add counts the extraction of one document.
func (t *stepTally) add(e listing.Effort) {
	if t.documents == nil {
		t.documents = map[listing.Step]int{}
	}
	t.documents[e.Step()]++
	t.total.LocalTokens += e.LocalTokens
	t.total.CloudTokens += e.CloudTokens
	t.total.Micros += e.Micros
	t.total.CostCurrency = cmp.Or(t.total.CostCurrency, e.CostCurrency)
}

// steps returns the usage of all steps, in the order in which they run.
func (t *stepTally) steps() []StepUsage {
	out := make([]StepUsage, len(listing.Steps))
	for i, step := range listing.Steps {
		out[i] = StepUsage{Step: step, Documents: t.documents[step]}
		if step == listing.StepLocalModel {
			out[i].Tokens = t.total.LocalTokens
		}
		if step == listing.StepCloudModel {
			out[i].Tokens, out[i].Micros, out[i].Currency = t.total.CloudTokens, t.total.Micros, t.total.CostCurrency
		}
	}
	return out
}

// formatCost returns millionths of a currency unit as a decimal with the given number of places.
func formatCost(micros int64, places int) string {
	return strconv.FormatFloat(float64(micros)/1e6, 'f', places, 64)
}

// stepViews converts the steps of a report to their view models.
func stepViews(report Report) []ui.ReportStep {
	var out []ui.ReportStep
	for _, s := range report.Steps {
		view := ui.ReportStep{Name: string(s.Step), Documents: s.Documents, Share: float64(s.Documents) / float64(max(1, report.Documents)), Tokens: s.Tokens}
		if s.Micros > 0 {
			view.Cost = ui.Money{Amount: formatCost(s.Micros, 2), Currency: s.Currency}
		}
		out = append(out, view)
	}
	return out
}

// stepsCSV returns the steps of a report as CSV rows with a header.
func stepsCSV(report Report) [][]string {
	rows := [][]string{{"step", "documents", "tokens", "cost", "currency"}}
	for _, s := range report.Steps {
		rows = append(rows, []string{string(s.Step), strconv.Itoa(s.Documents), strconv.Itoa(s.Tokens), formatCost(s.Micros, 6), api.EscapeFormula(s.Currency)})
	}
	return rows
}
