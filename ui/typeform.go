package ui

import (
	"slices"
	"strings"
	"time"
)

// Names of the pages for editing document types.
const (
	PageTypeEdit    = "type_edit"
	PageTypeSaved   = "type_saved"
	PageTypeChanges = "type_changes"
)

// TypeEdit is the data of the form that edits a document type.
type TypeEdit struct {
	Frame
	New              bool
	Name, Caption    string // identifier; display name
	Fields           []FieldEdit
	Keywords, Checks string
	Error            string
	// result of a dry run on existing documents; nil: none
	Trial     *Trial
	Tried     string            // digest of the type in the dry run, which may now be saved
	Sheets    []ExampleDocument // example documents whose values define the fields
	Examples  []Link            // documents available as examples
	Describe  bool              // the type can be created from a description
	Imported  bool              // the type was imported from a JSON Schema
	OnRequest bool              // the type is never detected
	// LearnsFromModel means that the form offers the setting AlwaysAsk.
	LearnsFromModel, AlwaysAsk bool
	Described                  string // the description that was entered
}

// ExampleDocument is an example document whose values can be clicked to define fields.
type ExampleDocument struct {
	ID, Name string
	Pages    []int
}

// FieldEdit is one field definition in the TypeEdit form.
type FieldEdit struct {
	Key         string // index of the field, and of the column after a dot
	Name, Title string
	Kinds       []Option
	// Needed is true if the field is required for automatic approval.
	Required, Needed, Repeated bool
	Labels, Pattern, Hint      string
	Description                string
	Clicked                    string // the values that the user clicked in the examples, as JSON
	KeepName                   bool   // the name does not follow from the title
	Table                      bool
	Columns                    []FieldEdit
	Empty                      bool // the blank row for a new field
}

// Column reports whether the field is a table column.
func (f FieldEdit) Column() bool { return strings.Contains(f.Key, ".") }

// Money reports whether the field is an amount, and so can be used in arithmetic checks.
func (f FieldEdit) Money() bool {
	return slices.ContainsFunc(f.Kinds, func(o Option) bool { return o.Selected && o.Value == "money" })
}

// LabelCount returns the number of the field's labels.
func (f FieldEdit) LabelCount() int {
	return len(strings.FieldsFunc(f.Labels, func(r rune) bool { return r == ',' }))
}

// Trial is the result of a dry run of a changed document type on existing documents.
type Trial struct {
	// Documents is the number of documents tested, and Of is the number available.
	Documents, Of int
	// Same, Better, Worse and Different count the tested documents by how their result changed.
	Same, Better, Worse, Different int
	Changed                        []DryRunChange
	Latest                         int // number of recent documents of the type on which Through and ThroughBefore are counted
	// Through and ThroughBefore count the documents that need no review, with and without the change.
	Through, ThroughBefore int
	Readers                []Link        // documents whose extracted values are shown in full
	Read                   []DryRunField // by field
}

// DryRunField holds the values that a dry run extracted for one field, by document.
type DryRunField struct {
	Name   string
	Title  string
	Table  bool
	Values []DryRunValue
}

// DryRunValue is one value from a dry run. An empty Text means that no value was found.
type DryRunValue struct {
	Text          string
	Missing, Sure bool   // required but absent; accepted without review
	Clicked       string // the value that the user clicked, if Text is another value
}

// DryRunChange is a document whose extraction result changes in a dry run of a changed document type.
type DryRunChange struct {
	ID, Name, Verdict string
	Fields            []DryRunFieldChange
}

// DryRunFieldChange is a field's value before and after a type change.
type DryRunFieldChange struct {
	Name string
	// Verdict rates the change, such as "better" or "worse".
	Title, Before, Now, Verdict string
	Said                        bool   // a reviewer has given the correct value
	Label                       string // the reviewer's value
}

// TypeSaved is the data of the page that follows saving a new type whose labels miss clicked values. Its script stores
// the values as review drafts in the browser, and then opens Next.
type TypeSaved struct {
	Frame
	Clicked []ClickedValue
	Next    string
}

// ClickedValue is a value that the user clicked in an example document.
type ClickedValue struct {
	Document   string
	Name, Kind string // the field's name and format
	Text       string // as printed
	Page       int
	Box        [4]int
}

// TypeChanges is the data of the page that shows a document type's change history.
type TypeChanges struct {
	Frame
	Name, Caption string
	List          []TypeChange
}

// TypeChange is one version in a document type's history.
type TypeChange struct {
	Digest, By string
	At         time.Time
	Current    bool // the version in use
	// Removed is true if this change deleted the type, and Shipped if this is the built-in version.
	Removed, Shipped bool
	What             []Difference
}

// Difference is one part of a change to a document type: the kind of change, such as "added", and the names of the
// fields or settings concerned.
type Difference struct {
	What  string // added, changed, removed; needed, checks, words
	Names []string
}
