package ui

import "time"

// Targets is the data of the section that sets a document type's accuracy target. The target limits how many
// automatically accepted values may be wrong. The section shows how much review each choice would cost.
type Targets struct {
	Frame
	Name      string // of the type
	Documents int    // number of recent documents on which each step's figures are based
	Steps     []TargetStep
	At        int // index of the current step
	// fields that have their own accuracy target
	Own []FieldTarget
	// the target was just saved
	Done bool

	HasSuppliers bool         // documents of the type name a supplier
	Mode         string       // the review mode in force
	Preview      *ReviewModes // the modes to choose from
}

// ReviewModes shows what each review mode would have done to the reviewed documents of a type.
type ReviewModes struct {
	Documents int
	Modes     []ReviewMode
	// Deferred is the number of unchecked deliveries. From MaxDeferred on, changed documents wait for review.
	Deferred, MaxDeferred int
}

// ReviewMode counts the documents that would have waited, gone straight through or been delivered unchecked in one mode,
// and how many of the last two groups a reviewer corrected.
type ReviewMode struct {
	Mode                                string
	Waiting, Through, Deferred          int
	ThroughCorrected, DeferredCorrected int
}

// Last returns the index of the highest step.
func (t Targets) Last() int { return len(t.Steps) - 1 }

// TargetStep is a selectable accuracy target. Rates are per 1,000.
type TargetStep struct {
	Value    string // form value
	Wrong    string // allowed error rate of accepted values
	Looks    string // rate of required values that need review
	Through  int    // documents that would have gone straight through
	Known    bool   // Measured is meaningful
	Measured string // measured error rate of accepted values
	Holds    bool   // the bound also holds for unseen suppliers
	Missing  int    // suppliers still to be reviewed until the bound holds
	Current  bool
}

// FieldTarget is a field that has its own accuracy target. Wrong is the allowed number of errors per 1,000 accepted
// values.
type FieldTarget struct{ Field, Wrong string }

// Models is the data of the section that lists the current and earlier extraction models of a document type.
type Models struct {
	Frame
	Name     string // of the type
	List     []Model
	Back     string // the model before the live one; empty: none
	Reviewed int    // reviewed documents available for training
	Waiting  int    // reviews since the last training
	State    string // training state
	// Done and Of are the progress of a running training: Done out of Of.
	Done, Of int
	Warning  string
	Error    string
}

// Model describes one extraction model.
type Model struct {
	// State is, for example, "live" or "previous". Use is the form value that activates the model.
	Digest, State, Use string
	MadeAt             time.Time
	// Documents and Vendors count the documents and suppliers that the model was trained on.
	Documents, Vendors      int
	Compared, Right, Before int // labels compared; correct with this model, and with the previous one
	// Why is the reason for the model's state. By is the user who chose the model, if any.
	Why, By string
	// the built-in model
	Shipped bool
}
