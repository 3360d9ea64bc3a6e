package doc

// LayoutUse records what the learned layouts of a user's type contributed to a result, and why a language model was
// asked nevertheless. It must not be changed once it is part of a result.
type LayoutUse struct {
	// ID is the oldest document that had taught the layout. It is empty if the layout was unknown.
	ID ID `json:"id,omitempty"`
	// Examples is the number of answered or reviewed documents with which the document was aligned.
	Examples int           `json:"examples"`
	Outcome  LayoutOutcome `json:"outcome"`
	// Reasons lists why the layout did not read the document alone. It is empty after an audit.
	Reasons []LayoutReason `json:"reasons,omitempty"`
	// Differing names the fields for which the model's answer in an audit differs from the layout's reading.
	Differing []string `json:"differing,omitempty"`
}

// LayoutOutcome states whether a learned layout, a language model or both read a document.
type LayoutOutcome string

// The outcomes.
const (
	LayoutReadAlone      LayoutOutcome = "read_alone"      // the layout read all fields, without a request
	LayoutAuditAgreed    LayoutOutcome = "audit_agreed"    // the layout read all fields, and a model read the same
	LayoutAuditDisagreed LayoutOutcome = "audit_disagreed" // like LayoutAuditAgreed, but see LayoutUse.Differing
	LayoutSent           LayoutOutcome = "sent"            // a model was asked for all fields
	LayoutSentInPart     LayoutOutcome = "sent_in_part"    // a model was asked only for fields that are never printed
	LayoutUncertain      LayoutOutcome = "uncertain"       // the layout had a doubt, and no model has answered
)

// LayoutReason is one reason why a learned layout did not read a document alone.
type LayoutReason struct {
	// Code is a doubt of the layout, such as "few_examples", or one of the LayoutReason constants.
	Code string `json:"code"`
	// Field and Column are empty if the reason concerns the whole document.
	Field  string `json:"field,omitempty"`
	Column string `json:"column,omitempty"`
	// Quote is the text of the document that is in question, if there is any.
	Quote string `json:"quote,omitempty"`
	// Area is set if the reason is only text in an area that a person may declare free to vary.
	Area *TextArea `json:"area,omitempty"`
}

// The codes of the reasons that do not come from aligning the document.
const (
	LayoutReasonAlwaysAsk     = "always_ask"     // see Type.AlwaysAsk
	LayoutReasonUncertainType = "uncertain_type" // the document may be of another type
	LayoutReasonSplit         = "split"          // the file may hold several documents
	LayoutReasonInvalid       = "invalid_value"  // the layout's value does not match the schema
	LayoutReasonConflict      = "conflict"       // exact data or a confirmed value contradicts the layout's value
	LayoutReasonReprocessed   = "reprocessed"    // a model had read the document before it was reprocessed
	LayoutReasonFailedAudit   = "failed_audit"   // the layout's latest audit disagreed after it had read the document
)
