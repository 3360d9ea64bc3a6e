package ui

import "time"

// PageCloud is the name of the LLM settings page.
const PageCloud = "cloud"

// LLMSettings is the data of the LLM settings page: providers, rules, spending limits, evaluations and recent requests.
type LLMSettings struct {
	Frame
	// a user has stopped all LLM requests
	Stopped   bool
	StoppedBy string
	StoppedAt time.Time
	Warnings  []string
	Error     string
	Trial     *CloudTrial // result of a connection test that was just run
	Plan      *TrialPlan  // estimate for an evaluation that can be started
	// evaluations of LLMs on reviewed documents
	Trials   []ModelTrial
	Forecast *LLMForecast // as requested in the forecast form
	Back     bool         // the last change can be undone

	Unanswered int  // unreviewed documents that got no LLM response
	AskedAgain bool // the user has just ordered a retry of the unanswered documents
	// approximate number of documents in that retry
	Again int
	// accuracy of each LLM, as confirmed by reviews
	Proofs []ModelProof
	// weekly share of documents that needed an LLM request
	Share AskedShare

	Models  []LLMModel
	Presets []Option
	Rules   []EgressRule
	Types   []Option // document types that rules can apply to
	// spending limits
	Caps []SpendingLimit
	Left []Departure // the latest outbound requests
}

// LLMModel is a configured LLM provider and model.
type LLMModel struct {
	// At is the provider's URL.
	Name, Model, At string
	// On is true if the provider is enabled, and LAN if it is on the local network.
	On, LAN bool
	Changed bool   // a change awaits approval
	In, Out string // prices per million tokens; empty: unknown

	Trouble bool // enabled but not responding
	// explanation of the provider's current state
	Why string
	// when that state began
	Since time.Time
}

// AskedShare shows, by type and week, what share of the processed documents needed an LLM request.
type AskedShare struct {
	Weeks []string // month and day of each week's Monday
	Types []LLMTypeUsage
}

// LLMTypeUsage is the weekly LLM usage for one document type.
type LLMTypeUsage struct {
	Type, Title string
	Weeks       []LLMWeekUsage
}

// LLMWeekUsage holds one week's LLM usage. Read is the number of documents processed, and Asked is how many of them
// needed an LLM request.
type LLMWeekUsage struct{ Read, Asked int }

// Share returns the fraction of documents that needed an LLM request, from 0 to 1.
func (w LLMWeekUsage) Share() float64 { return float64(w.Asked) / float64(max(1, w.Read)) }

// Level returns the share of documents that needed an LLM request as a shading level from 0 to 4. Each level is a
// quarter, rounded up.
func (w LLMWeekUsage) Level() int { return (4*w.Asked + w.Read - 1) / max(1, w.Read) }

// ModelProof shows how far reviews confirm the accuracy of an LLM's responses for a document type.
type ModelProof struct {
	Model, Type string
	// Answers is the number of LLM values that were reviewed, and Right is how many of them were correct. Vendors
	// is the number of suppliers that they cover. Missing is the minimum number of further suppliers to review.
	Answers, Right, Vendors, Missing int
	// the LLM's values may be accepted without review
	Holds    bool
	Accepted int // how many of 100 LLM values are accepted without review
}

// TrialPlan is the estimated size and cost of evaluating an LLM on reviewed documents.
type TrialPlan struct {
	// name of the LLM provider
	Name string
	// Documents is the number that would be evaluated, and Of is the number of reviewed documents available.
	Documents, Of int
	// Most is the maximum cost, formatted. Why is set if there is nothing to evaluate, and gives the reason.
	Most, Why string
}

// LLMForecast predicts the LLM requests, time and cost for a number of documents, based on the most recent
// documents.
type LLMForecast struct {
	Type               string // empty: all
	Documents, Seen    int    // Seen is the number of recent documents used
	Questions, Minutes int    // Questions is the number of LLM requests; Minutes is 0 if unknown
	Cost               string
	Left               string // remainder of the tightest spending limit; empty: no limit
	Enough             int    // documents after which that limit is reached; 0: not reached
}

// ModelTrial is the result of evaluating an LLM on reviewed documents.
type ModelTrial struct {
	Name, Model string
	At          time.Time
	// Documents is the number of documents in the evaluation, and Asked is how many were sent so far.
	Documents, Asked int
	// Ended is true if the evaluation has finished, and Approved if the LLM was then approved for use.
	Ended, Approved bool
	Cost, Error     string
	Fields          []EvaluationField
}

// EvaluationField holds an LLM's evaluation counts for one field.
type EvaluationField struct {
	Type, Field string
	// Right, Wrong and None count the correct, incorrect and absent values. Accepted counts the values that would
	// have been accepted without review, and Missed counts the incorrect ones among those.
	Right, Wrong, None, Accepted, Missed int
}

// EgressRule is a rule for what data may be sent to an LLM. What describes the document types, fields or sources
// that the rule covers. Form is how their data may be sent: "text", "masked", "page" or "never".
type EgressRule struct{ What, Form string }

// SpendingLimit is a limit on LLM spending. What describes what the limit applies to, and Amount is the limit. Spent is
// an upper bound on the spending so far.
type SpendingLimit struct{ What, Amount, Spent string }

// Costs summarises the spending on external LLMs, for the overview page.
type Costs struct {
	Today, Month string // with the currency
	Cap          string // the monthly limit, or else the daily one; empty: no overall limit
	PerDay       bool   // Cap is a daily limit
	// a spending limit has been reached
	Reached bool
	Stopped bool // all LLM requests are stopped
}

// CloudTrial is the result of an LLM connection test, which sends no real document.
type CloudTrial struct {
	// Name is the provider's name, and Answer is its response.
	Name, Answer string
	// the response was correct
	Right bool
	Took  int    // milliseconds
	Pages string // result for a multi-page document: right, cut or slow; empty: not tested
}

// Departure is a logged outbound LLM request.
type Departure struct {
	At time.Time
	// Document is the document's ID, and Fields lists the requested fields. Why is the reason for the request.
	Document, Fields, Model, Why string
	Bytes                        int64
	Cost, Error                  string
	Open                         bool // no outcome is recorded
}
