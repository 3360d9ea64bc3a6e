package ui

import "time"

// PageCloud is the name of the LLM settings page.
const PageCloud = "cloud"

// Cloud is the data of the LLM settings page: providers, rules, spending limits, evaluations and recent requests.
type Cloud struct {
	Frame
	Stopped   bool
	StoppedBy string
	StoppedAt time.Time
	Warnings  []string
	Error     string
	Trial     *CloudTrial // result of a connection test that was just run
	Plan      *TrialPlan  // estimate for an evaluation that can be started
	Trials    []ModelTrial
	Forecast  *CloudForecast // as requested in the forecast form
	Back      bool           // the last change can be undone

	Unanswered int  // unreviewed documents that got no LLM response
	AskedAgain bool // a retry was just ordered, for about Again documents
	Again      int
	Proofs     []ModelProof
	Share      AskedShare

	Models  []CloudModel
	Presets []Option
	Rules   []CloudRule
	Types   []Option // document types that rules can apply to
	Caps    []CloudCap
	Left    []Departure // the latest outbound requests
}

// CloudModel is a configured LLM provider and model.
type CloudModel struct {
	Name, Model, At string
	On, LAN         bool
	Changed         bool   // a change awaits approval
	In, Out         string // prices per million tokens; empty: unknown

	Trouble bool // enabled but not responding
	Why     string
	Since   time.Time
}

// AskedShare shows, by type and week, what share of the processed documents needed an LLM request.
type AskedShare struct {
	Weeks []string // month and day of each week's Monday
	Types []AskedType
}

// AskedType is the weekly LLM usage for one document type.
type AskedType struct {
	Type, Title string
	Weeks       []AskedWeek
}

// AskedWeek counts one week's processed documents and those that needed an LLM request.
type AskedWeek struct{ Read, Asked int }

// Share returns the fraction of documents that needed an LLM request, from 0 to 1.
func (w AskedWeek) Share() float64 { return float64(w.Asked) / float64(max(1, w.Read)) }

// Level returns Share in quarters, rounded up.
func (w AskedWeek) Level() int { return (4*w.Asked + w.Read - 1) / max(1, w.Read) }

// ModelProof shows how far reviews confirm the accuracy of an LLM's responses for a document type.
type ModelProof struct {
	Model, Type                      string
	Answers, Right, Vendors, Missing int
	Holds                            bool
	Accepted                         int // per 100 responses
}

// TrialPlan is the estimated size and cost of evaluating an LLM on reviewed documents.
type TrialPlan struct {
	Name          string
	Documents, Of int
	Most, Why     string
}

// CloudForecast predicts the LLM requests, time and cost for a number of documents, based on the most recent
// documents.
type CloudForecast struct {
	Type               string // empty: all
	Documents, Seen    int    // Seen is the number of recent documents used
	Questions, Minutes int    // Minutes is 0 if unknown
	Cost               string
	Left               string // remainder of the tightest spending limit; empty: no limit
	Enough             int    // documents after which that limit is reached; 0: not reached
}

// ModelTrial is the result of evaluating an LLM on reviewed documents.
type ModelTrial struct {
	Name, Model      string
	At               time.Time
	Documents, Asked int
	Ended, Approved  bool
	Cost, Error      string
	Fields           []AnsweredField
}

// AnsweredField holds an LLM's evaluation counts for one field.
type AnsweredField struct {
	Type, Field                          string
	Right, Wrong, None, Accepted, Missed int
}

// CloudRule is a rule for what data may be sent to an LLM, and in which form.
type CloudRule struct{ What, Form string }

// CloudCap is a spending limit and an upper bound on how much of it has been spent.
type CloudCap struct{ What, Amount, Spent string }

// Costs summarises the spending on external LLMs, for the overview page.
type Costs struct {
	Today, Month string // with the currency
	Cap          string // the monthly limit, or else the daily one; empty: no overall limit
	PerDay       bool   // Cap is a daily limit
	Reached      bool
	Stopped      bool // all LLM requests are stopped
}

// CloudTrial is the result of an LLM connection test, which sends no real document.
type CloudTrial struct {
	Name, Answer string
	Right        bool
	Took         int    // milliseconds
	Pages        string // result for a multi-page document: right, cut or slow; empty: not tested
}

// Departure is a logged outbound LLM request.
type Departure struct {
	At                           time.Time
	Document, Fields, Model, Why string
	Bytes                        int64
	Cost, Error                  string
	Open                         bool // no outcome is recorded
}
