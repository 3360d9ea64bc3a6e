package ui

// TypeRules is the data of the form that edits the rules and the deadline of a type.
type TypeRules struct {
	Version       string // of the stored type that saving may replace
	Rows          []RuleRow
	DueWithin     string
	DeadlineError string
	// Identifying lists the fields that can identify a document. Proposed has the titles of those that Recto proposes.
	Identifying  []Option
	IdentifiedBy []string
	Proposed     []string
	CanAdd       bool
	IsSaved      bool
	// IsUnsaved reports that the form differs from the stored type.
	IsUnsaved bool
	// Tested identifies the rules whose results the rows show, or is empty. Documents counts the tested documents.
	Tested    string
	Documents int
	// NeedsConfirmation reports that saving has stopped to show the documents that fail a new or changed rule.
	NeedsConfirmation bool
	// Conflicting holds the stored rules and deadline if someone else has changed the type.
	Conflicting *TypeRules

	Examples []RuleExample
	Fields   []string // the names that rules can use
	Lists    []RuleList
}

// RuleRow is one rule in the form.
type RuleRow struct {
	Number         int // counting from 1
	Check, Message string
	Error          string
	HasFocus       bool
	IsTested       bool
	Failing        []FailingDocument
}

// FailingDocument is a stored document that does not pass a rule. Cause is set if the rule could not be evaluated.
type FailingDocument struct{ ID, Name, Cause string }

// RuleExample is a check for the fields of one type. Meaning is a key below "type_rules.example_".
type RuleExample struct{ Check, Meaning string }

// RuleList is a reference list that rules can use.
type RuleList struct {
	Name    string
	Columns []string
}
