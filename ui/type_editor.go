package ui

import (
	"encoding/base64"
	"html/template"
)

// PageTypeEdit is the name of the page on which a document type is tried, created and edited.
const PageTypeEdit = "type_edit"

// TypeEdit is the data of the type editor.
type TypeEdit struct {
	Frame
	Error     string
	HasModel  bool
	Documents []ExampleDocument
	Preview   *TypePreview // nil if no document was read
	Grid      Grid         // of the chosen documents

	Draft                        string // the type as JSON, which the script sends back unchanged
	Schema                       string // the text of the second tab
	Caption, Keywords, Equations string
	Instructions                 string   // for the language model
	Amounts                      []string // names of the fields that checks can use
	Rows                         []FieldRow
	Blank                        FieldRow // the template for a clicked field
	OnRequest, AlwaysAsk         bool
	TypeKind                     string // empty for a built-in type
	LearnsFromModel              bool   // the setting AlwaysAsk applies
	IsDefinedByFields            bool   // the type has no JSON Schema
	DraftedBy                    string // the model that has just drafted the fields
	DraftWasRedacted             bool

	Name, StoredVersion string // empty until the type is saved
	ConflictingVersion  string // the version that someone else has saved in the meantime
	IsSaved             bool   // the type has just been saved
	FirstExample        string // a stored document that has just received the type
	Reprocessed         int    // other waiting documents that are being reprocessed
	Update              TypeUpdate
	Losses              []FieldLoss // that the user must decide on before the type is saved
}

// FieldLoss is a field or column whose stored values a change of its type removes or converts.
type FieldLoss struct {
	Path, Title         string
	IsRemoved           bool
	Documents, Approved int
	Candidates          []Link // the names and titles of the new fields that may be this field
}

// ExampleDocument is a stored document on which a type can be previewed.
type ExampleDocument struct {
	ID, Name  string
	IsExample bool // the user chose the document as an example of a new type
	HasNoType bool
}

// FieldRow is a field, a group or a column in the editor's grid.
type FieldRow struct {
	JSON                           string // the row without its children, to which the script applies edits
	Name, Field                    string // as displayed; as stored
	Property                       string // the JSON name; empty if it cannot be changed
	RenamesColumns                 bool   // the JSON name is also that of exported columns
	Kind                           string
	Kinds                          []string
	Description, Pattern, Hint     string
	Options, Labels                string // one on each line
	Required, Repeated, SkipReview bool
	IsColumn                       bool
	IsTranslated                   bool // Name may be the title of a built-in field
	Children                       []FieldRow
	Value                          *FoundValue // nil without a preview, and for a group
}

// FoundValue is what a preview has found for one row.
type FoundValue struct {
	ID          string // links the row with its boxes
	Texts       []string
	More        int // values that Texts omits
	Rows        int // of a table
	Status      string
	MissedClick string // a value that the user clicked and the preview did not find
	Obstacle    string // why that click cannot teach the field: a key after "editor.unlearnable_"; empty if it can
}

// TypePreview is the outcome of extracting one document with a draft.
type TypePreview struct {
	JSON             string
	Pages            []PreviewPage
	PageCount        int // of the whole file
	Problems, Doubts []PreviewRemark
	Notes            []string // English sentences

	Model                 string // whether a model read the document, or why not: a key in "preview_model"
	ModelName, ModelError string
	IsRedacted            bool
	Requests              int
	Cost                  string // with its currency; empty if the requests cost nothing
}

// PreviewRemark is a problem or a doubt. Message is English; other languages have a general sentence for common codes.
type PreviewRemark struct {
	Fields        []string
	Code, Message string
}

// PreviewPage is a page with the boxes of its values.
type PreviewPage struct {
	Number, Width, Height int
	JPEG                  []byte
	Words                 string // JSON with the words and checkboxes that can be clicked
	Boxes                 []PreviewBox
}

// Source returns the image as a data URL, because the node does not store an uploaded file.
func (p PreviewPage) Source() template.URL {
	encoded := base64.StdEncoding.EncodeToString(p.JPEG)
	return template.URL("data:image/jpeg;base64," + encoded) //nolint:gosec // Base64 cannot contain markup
}

// PreviewBox is the place of a value on its page.
type PreviewBox struct {
	Value, Status       string // Value is a FoundValue.ID
	X, Y, Width, Height int
}

// TypeUpdate describes the documents that an earlier version of a type has read.
type TypeUpdate struct {
	Documents, Approved, Requests int
	Cost, Error                   string
	IsRunning                     bool
	IsPending                     bool // the documents have not been counted yet
	Losses                        []FieldLoss
}
