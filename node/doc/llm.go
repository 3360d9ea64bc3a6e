package doc

import "time"

// LLMRequest is an LLM request about one document.
type LLMRequest struct {
	// Sending describes the request for the policy check and the log of outbound requests.
	Sending  EgressRequest
	System   string   // system prompt: instructions independent of the document
	User     string   // user prompt: the task and the document's lines
	Schema   []byte   // strict JSON schema of the response
	Pictures [][]byte // JPEG
	Longest  int      // maximum tokens in the response, without reasoning
	// Recoverable means that the caller asks again for less, or with more room, if the response is truncated. The
	// truncation then does not count against the model's health.
	Recoverable bool
}

// LLMResponse is an LLM response and its cost.
type LLMResponse struct {
	Text string `json:"text"`
	Cost Cost   `json:"cost"`
	None string `json:"none,omitempty"` // why there is no text, if a retry would not help
	// Truncated means that the response reached LLMRequest.Longest. A batch response then has None set as well.
	Truncated bool `json:"truncated,omitempty"`
}

// LLMValue is a value that an LLM returned for a field. It is not necessarily the field's current value.
type LLMValue struct {
	Field string  `json:"field"`
	Model string  `json:"model"` // model name and prompt revision: gpt-6-luna/prompt@1
	Value string  `json:"value"`
	Score float64 `json:"score"` // agreement with local extraction, 0..1; not calibrated
	// Read is the locally extracted value, if the LLM's value replaced it.
	Read *Pick `json:"read,omitempty"`
	// Confirmed reports that the model, as an independent second reader, confirmed the locally extracted value.
	Confirmed bool `json:"confirmed,omitempty"`
}

// ConfirmationsSuffix follows the name of a model in Pick.Model if the pick counts towards the model's accuracy: a
// value that the model confirmed, or an amount with which it contradicted Recto.
const ConfirmationsSuffix = "/confirmed"

// Agreement records that local extraction and an independent language model agree on all required values of a
// document. Once the document is done, it teaches its supplier's template as an approval does.
type Agreement struct {
	Model string    `json:"model"` // as in LLMValue
	At    time.Time `json:"at"`
}

// IsAgreed reports whether the document was finished without review, after two readers had agreed on its values.
// That remains true while the document is reprocessed.
func (r Record) IsAgreed() bool {
	finished := r.State == StateDone || r.State == StateQueued || r.State == StateReading
	return finished && r.Review == nil && r.Result != nil && r.Result.Agreement != nil
}

// LLMUsage counts the documents that were sent to an LLM, by document type and week.
type LLMUsage struct {
	Weeks []string       `json:"weeks"`         // the Monday of each week, oldest first
	Types []LLMTypeUsage `json:"types"`         // only types with LLM requests
	Cut   bool           `json:"cut,omitempty"` // truncated: too many documents to count
}

// LLMTypeUsage holds the weekly counts for one document type: documents processed (Read), and how many of them were
// sent to an LLM (Asked).
type LLMTypeUsage struct {
	Type  string `json:"type"`
	Read  []int  `json:"read"`
	Asked []int  `json:"asked"`
}

// TypeSuggestion is an LLM's classification of a document whose type is uncertain.
type TypeSuggestion struct {
	Type  string `json:"type,omitempty"`  // a configured type; empty if none fits
	About string `json:"about,omitempty"` // description for a new type: "Payslip: Employee, Month, Net pay"
	Model string `json:"model"`
}

// FieldFeedback is a reviewer's feedback on a field: the extracted value and the correct one.
type FieldFeedback struct {
	Vendor string
	Read   string // empty if nothing was extracted
	Right  string // empty if the document has no such value
}

// CheckModelAgrees names the check that an LLM returned the same value.
const CheckModelAgrees = "model-agrees"

// BatchLine is one LLM request in a batch file, which the provider processes asynchronously.
type BatchLine struct {
	Sending EgressRequest `json:"sending"`
	Key     string        `json:"key"`               // key under which the response is stored
	Member  string        `json:"member"`            // node whose egress log has the entry
	Number  uint64        `json:"number"`            // number of that entry; 0 if not sent
	Refused string        `json:"refused,omitempty"` // why it was not sent
	Body    []byte        `json:"-"`                 // chat completion request
}

// ByModels is the author of the revisions that language models cause.
const ByModels = "models"

// AwaitsModel reports whether the document is in the queue for model requests. It is still in StateReading, or its
// request is deferred, or AwaitsLocalModel is true.
func (r Record) AwaitsModel() bool {
	isQueued := r.State == StateReading && r.Reason != nil && r.Reason.Detail == DetailLLMQueued
	return isQueued || r.State == StateHeld && r.Result != nil && r.Reason.Answering() || r.AwaitsLocalModel()
}

// IsProcessed reports whether a client that waits for the document's result can stop waiting: the document is settled,
// and no model has yet to read it, unless that model is down.
func (r Record) IsProcessed() bool {
	return r.State.Settled() && (!r.AwaitsLocalModel() || r.Result.Unanswered != "")
}

// LLMBacklog describes the documents in the queue for model requests.
type LLMBacklog struct {
	Waiting       int `json:"waiting"`        // documents whose request is due or in progress
	OldestSeconds int `json:"oldest_seconds"` // how long the oldest of these has waited
	Deferred      int `json:"deferred"`       // documents that wait for a schedule, a batch job or a spending limit
	// Stalled counts the documents of Waiting and Deferred whose request has failed or could not be sent.
	Stalled int    `json:"stalled,omitempty"`
	Cause   string `json:"cause,omitempty"` // why documents are stalled
}

// LLMRelease selects the documents that are to leave the queue for model requests without a model's answer.
type LLMRelease struct {
	Type string `json:"type,omitempty"` // empty: all types
}

// LLMReleaseResult is the number of documents that an LLMRelease has released.
type LLMReleaseResult struct {
	Documents int `json:"documents"`
}

// AwaitsLocalModel reports whether a model has yet to read the document in the background: a local model, or one that
// was down for too long. Such a document is in review, or held if it would otherwise be done. A reviewer's correction or
// approval ends the wait.
func (r Record) AwaitsLocalModel() bool {
	return r.Result != nil && r.Result.Pending != "" && (r.State == StateReview || r.State == StateHeld && r.Reason.Answering())
}
