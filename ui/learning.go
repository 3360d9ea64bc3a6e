package ui

import "time"

// Names of the pages for accuracy targets and trained models.
const (
	PageTargets = "targets"
	PageModels  = "models"
)

// Targets is the data of the accuracy target page: how many accepted values of a type may be wrong, and how much
// review that costs.
type Targets struct {
	Frame
	Name, Caption string
	Documents     int // number of recent documents on which Through is counted
	Steps         []TargetStep
	At            int // index of the current step
	Own           []OwnTarget
	Error         string
	Done          bool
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

// OwnTarget is a field with its own accuracy target.
type OwnTarget struct{ Field, Wrong string }

// Models is the data of the page that lists the current and earlier extraction models of a document type.
type Models struct {
	Frame
	Name, Caption string
	List          []Model
	Back          string // the model before the live one; empty: none
	Reviewed      int    // reviewed documents available for training
	Waiting       int    // reviews since the last training
	State         string // training state
	Done, Of      int
	Warning       string
	Error         string
}

// Model describes one extraction model on the Models page.
type Model struct {
	Digest, State, Use      string
	MadeAt                  time.Time
	Documents, Vendors      int
	Compared, Right, Before int // labels compared; correct with this model, and with the previous one
	Why, By                 string
	Shipped                 bool
}
