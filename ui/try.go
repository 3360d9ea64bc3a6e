package ui

import (
	"encoding/base64"
	"html/template"
	"strings"
)

// PageTry is the name of the page on which a schema is tried on a file.
const PageTry = "try"

// Try is the data of the page on which a schema is tried on a file.
type Try struct {
	Frame
	Schema    string // a JSON Schema or a list of fields, as entered
	TypeTitle string // for saving the schema as a type
	Sample    bool   // the sample document is used unless a file is chosen
	Error     string
	Result    *TryResult // nil before the first extraction
}

// TryResult is the JSON that was extracted from a file, with the pages that it came from.
type TryResult struct {
	FileName string
	JSON     string
	Lines    []JSONLine
	IsCut    bool // Lines has only the beginning of JSON
	Statuses []StatusCount

	Pages     []TryPage
	PageCount int // of the whole file

	Problems, Doubts []TryRemark
	NotFound, Notes  []string // JSON pointers; English sentences

	Requests int    // to language models
	Cost     string // with its currency; empty if the requests cost nothing

	Command         string // the same call with curl
	NeedsSchemaFile bool   // Command reads the schema from schema.json
}

// JSONLine is one line of indented JSON. Value is empty if the line only opens or closes an object or an array.
type JSONLine struct {
	Depth                int
	Before, Value, After string
	Status, Passage      string
	Page                 int
	HasBox               bool // a shown page has a box for the value
}

// Indent returns the spaces with which the line begins.
func (l JSONLine) Indent() string { return strings.Repeat("  ", l.Depth) }

// StatusCount is the number of values that have a status.
type StatusCount struct {
	Status string
	Values int
}

// TryRemark is a problem or a doubt. Message is English; other languages have a general sentence for the common codes.
type TryRemark struct{ Pointer, Code, Message string }

// TryPage is a page with the boxes of its values.
type TryPage struct {
	Number, Width, Height int
	JPEG                  []byte
	Boxes                 []TryBox
}

// Source returns the image as a data URL, because the node does not store the file.
func (p TryPage) Source() template.URL {
	return template.URL("data:image/jpeg;base64," + base64.StdEncoding.EncodeToString(p.JPEG)) //nolint:gosec // Base64 cannot contain markup
}

// TryBox is the place of a value on its page.
type TryBox struct {
	Line                int // index of the value in TryResult.Lines
	Pointer, Status     string
	X, Y, Width, Height int
}
