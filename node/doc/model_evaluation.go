package doc

import "time"

// Evaluation is an evaluation of an LLM on reviewed documents.
type Evaluation struct {
	Provider  string            `json:"provider"`
	Model     string            `json:"model"`  // model name and prompt revision, as in Asked.Model
	Tried     string            `json:"tried"`  // digest of the evaluated settings
	Member    string            `json:"member"` // node that runs the evaluation
	By        string            `json:"by"`
	At        time.Time         `json:"at"`        // when the evaluation started
	Seen      time.Time         `json:"seen"`      // time of the last progress
	Ended     bool              `json:"ended"`     // all requests were made, or Error is set
	Documents int               `json:"documents"` // documents to evaluate
	Asked     int               `json:"asked"`     // documents evaluated so far
	Most      int64             `json:"most"`      // maximum cost, in millionths of the currency
	Cost      Cost              `json:"cost"`
	Fields    []EvaluationField `json:"fields,omitempty"`
	Error     string            `json:"error,omitempty"`
	Approved  bool              `json:"approved,omitempty"`

	// Route is set if a route was evaluated. Provider is then its first model, and Steps has the results of each step.
	Route *ModelRoute      `json:"route,omitempty"`
	Steps []StepStatistics `json:"steps,omitempty"`
	// Passed counts the documents that the route would have finished without a doubt, and PassedWrong those of them in
	// which a value differs from the review.
	Passed      int `json:"passed,omitempty"`
	PassedWrong int `json:"passed_wrong,omitempty"`
}

// EvaluationField holds a model's results for one field across all documents of an evaluation.
type EvaluationField struct {
	Type     string `json:"type"`
	Field    string `json:"field"`
	Right    int    `json:"right"`
	Wrong    int    `json:"wrong"`
	None     int    `json:"none"`           // documents for which the model returned no value that appears on the page
	Accepted int    `json:"accepted"`       // would have been accepted without review
	Missed   int    `json:"accepted_wrong"` // how many of the accepted values were wrong
}

// EvaluationPlan is the estimated size and cost of an LLM evaluation.
type EvaluationPlan struct {
	Provider  string `json:"provider"`
	Model     string `json:"model"`
	Documents int    `json:"documents"` // documents that would be evaluated
	Of        int    `json:"of"`        // reviewed documents available
	Most      int64  `json:"most"`      // maximum cost, in millionths of Currency
	Currency  string `json:"currency"`
	Why       string `json:"why,omitempty"` // why there is nothing to evaluate
}

// EvaluationOptions holds the options of an LLM evaluation.
type EvaluationOptions struct {
	Documents int `json:"documents,omitempty"` // maximum; 0 means 50
	// Route, if not nil, is evaluated in place of a single model.
	Route *ModelRoute `json:"route,omitempty"`
}

// ModelForecast estimates the LLM requests, cost and time for a number of documents, based on recent documents.
type ModelForecast struct {
	Type      string  `json:"type,omitempty"` // empty for the recent mix of types
	Documents int     `json:"documents"`
	Seen      int     `json:"seen"`      // recent documents that the estimate is based on
	Questions int     `json:"questions"` // expected number of LLM requests
	Micros    int64   `json:"micros"`    // millionths of Currency, expected
	Currency  string  `json:"currency"`
	Minutes   float64 `json:"minutes"`          // time that the responses take
	Left      *int64  `json:"left,omitempty"`   // remainder of the tightest spending limit; nil if there is none
	Enough    int     `json:"enough,omitempty"` // number of documents after which that limit is reached; 0 if it is not reached
}
