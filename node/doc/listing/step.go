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

// Effort describes what the extraction of a document needed.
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

// effortOf returns the effort of a result, which may be nil.
func effortOf(r *doc.Result) Effort {
	if r == nil {
		return Effort{}
	}
	u := r.Usage
	if u.Micros == 0 && u.LocalTokens == 0 { // earlier releases did not count local tokens, which are free
		u.LocalTokens = u.TokensIn + u.TokensOut
	}
	e := Effort{LocalTokens: u.LocalTokens, CloudTokens: u.TokensIn + u.TokensOut - u.LocalTokens, Micros: u.Micros, CostCurrency: u.Currency}
	values := map[Step]int{}
	for _, f := range r.Fields {
		values[StepOf(f)]++
	}
	switch {
	case e.CloudTokens > 0:
		e.LastStep = StepCloudModel
	case e.LocalTokens > 0:
		e.LastStep = StepLocalModel
	case values[StepExact] > values[StepTemplate]+values[StepRules]:
		e.LastStep = StepExact
	case values[StepTemplate] > 0:
		e.LastStep = StepTemplate
	}
	return e
}
