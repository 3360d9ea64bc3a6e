package listing

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// Step is a stage of extraction. A later step runs only for what the earlier ones left open or unconfirmed.
type Step string

// The steps of extraction.
const (
	StepExact      Step = "exact" // an e-invoice, a barcode, a machine-readable zone or a form field
	StepTemplate   Step = "template"
	StepRules      Step = "rules"
	StepLocalModel Step = "local_model"
	StepCloudModel Step = "cloud_model"
)

// Steps lists the steps in the order in which they run.
var Steps = []Step{StepExact, StepTemplate, StepRules, StepLocalModel, StepCloudModel}

// checkTemplate is the check of a value that a supplier's template has read.
const checkTemplate = "template"

// StepOf returns the step that supplied the value of f, or "" if a reviewer did.
func StepOf(f doc.Field) Step {
	switch f.Source {
	case doc.FromPerson:
		return ""
	case doc.FromXML, doc.FromForm, doc.FromBarcode, doc.FromMRZ:
		return StepExact
	case doc.FromLLMLocal:
		return StepLocalModel
	case doc.FromLLMCloud:
		return StepCloudModel
	case doc.FromText, doc.FromOCR:
	}
	if slices.Contains(f.Checks, checkTemplate) {
		return StepTemplate
	}
	return StepRules
}

// Effort describes what the extraction of a document needed. Its tokens and cost come from the request log.
type Effort struct {
	// LastStep is the last model that was asked or, without a model, the step that supplied the values. It is empty
	// for StepRules.
	LastStep    Step  `json:"last_step,omitempty"`
	LocalTokens int   `json:"local_tokens,omitempty"`
	CloudTokens int   `json:"cloud_tokens,omitempty"`
	Micros      int64 `json:"micros,omitempty"` // cost of the cloud tokens, in millionths of CostCurrency
	// CostCurrency is the currency of the model's prices.
	CostCurrency string `json:"cost_currency,omitempty"`
}

// Step returns LastStep, or StepRules if that is empty.
func (e Effort) Step() Step { return cmp.Or(e.LastStep, StepRules) }

// effortOf returns the last step of a result, which may be nil.
func effortOf(r *doc.Result) Effort {
	if r == nil {
		return Effort{}
	}
	var e Effort
	tokens := r.Usage.TokensIn + r.Usage.TokensOut
	isLocal := r.Usage.LocalTokens == tokens || r.Usage.Micros == 0 && r.Usage.LocalTokens == 0 // tokens without a price count as local
	values := map[Step]int{}
	for _, f := range r.Fields {
		values[StepOf(f)]++
	}
	switch {
	case tokens > 0 && !isLocal:
		e.LastStep = StepCloudModel
	case tokens > 0:
		e.LastStep = StepLocalModel
	case values[StepExact] > values[StepTemplate]+values[StepRules]:
		e.LastStep = StepExact
	case values[StepTemplate] > 0:
		e.LastStep = StepTemplate
	}
	return e
}

// ModelUse is the sum of some requests in the request log, such as those of one document or one day.
type ModelUse struct {
	LocalAnswers   int    `json:"local_answers,omitempty"`
	CloudAnswers   int    `json:"cloud_answers,omitempty"`
	LocalTokens    int    `json:"local_tokens,omitempty"`
	CloudTokens    int    `json:"cloud_tokens,omitempty"`
	Micros         int64  `json:"micros,omitempty"`          // in millionths of Currency
	PossibleMicros int64  `json:"possible_micros,omitempty"` // not part of Micros
	Currency       string `json:"currency,omitempty"`
}

// Add adds other to u.
func (u *ModelUse) Add(other ModelUse) {
	u.LocalAnswers += other.LocalAnswers
	u.CloudAnswers += other.CloudAnswers
	u.LocalTokens += other.LocalTokens
	u.CloudTokens += other.CloudTokens
	u.Micros += other.Micros
	u.PossibleMicros += other.PossibleMicros
	u.Currency = cmp.Or(other.Currency, u.Currency)
}

// WithModelUse returns e with the document's requests, which include those for its earlier results.
func (e Effort) WithModelUse(u ModelUse) Effort {
	e.LocalTokens, e.CloudTokens, e.Micros, e.CostCurrency = u.LocalTokens, u.CloudTokens, u.Micros, u.Currency
	switch {
	case u.CloudAnswers > 0:
		e.LastStep = StepCloudModel
	case u.LocalAnswers > 0:
		e.LastStep = StepLocalModel
	}
	return e
}
