package doc

// ModelStatus states why a document waits for a language model, or why it lacks that model's answer.
type ModelStatus struct {
	Model string     `json:"model,omitempty"` // empty if the document does not record it
	Cause ModelCause `json:"cause"`
	// Waiting reports that the model reads the document as soon as the cause has ended.
	Waiting bool `json:"waiting,omitempty"`
	// Message gives the details in English. It may quote the provider.
	Message string `json:"message"`
}

// ModelCause is the reason why a language model has not answered. Clients must accept causes that they do not know.
type ModelCause string

// The causes of a missing answer.
const (
	ModelQueued    ModelCause = "queued"    // the request is in the queue or in progress
	ModelScheduled ModelCause = "scheduled" // the request waits for its time window, or for a batch job

	ModelSpendingLimit ModelCause = "spending_limit" // one of Recto's spending limits is reached or missing
	ModelNoPrice       ModelCause = "no_price"       // the cost of the request is unknown
	ModelStopped       ModelCause = "stopped"        // all requests are stopped
	ModelDisabled      ModelCause = "disabled"       // the model is disabled or removed
	ModelPolicy        ModelCause = "policy"         // the policy or the settings do not allow the request
	ModelReleased      ModelCause = "released"       // an administrator let the document go on without the model
	ModelInjection     ModelCause = "injection"      // the document contains instructions for a model

	ModelKeyRejected ModelCause = "key_rejected"
	ModelNoCredit    ModelCause = "no_credit" // the account's credit or usage limit at the provider is used up
	ModelRetired     ModelCause = "retired"
	ModelRateLimited ModelCause = "rate_limited"
	ModelUnavailable ModelCause = "unavailable" // the server is unreachable, too slow, or fails
	ModelTooLarge    ModelCause = "too_large"   // the request or its answer exceeds a limit on its size
	ModelRejected    ModelCause = "rejected"    // the provider has refused the request for another reason
	ModelUnusable    ModelCause = "unusable"    // the model has responded, but not with an answer
	ModelOtherCause  ModelCause = "other"       // only the message names the cause
)
