package ui

import "github.com/recto-edge/recto/node/doc/reflist"

// Names of the pages of reference lists.
const (
	PageReferenceLists = "reference_lists"
	PageReferenceList  = "reference_list"
)

// ReferenceLists is the data of the page that lists and imports reference lists.
type ReferenceLists struct {
	Frame
	Lists  []reflist.Info
	Import *ReferenceImport // nil unless a file is being previewed
	Error  string
}

// ReferenceImport is the preview of an uploaded list.
type ReferenceImport struct {
	reflist.Import
	Name, File string
	Upload     string          // ID of the staged file
	Formats    reflist.Formats // that the user has chosen
}

// FormatChoices returns the formats that a user can choose for a column.
func (ReferenceImport) FormatChoices() []reflist.Format { return reflist.Choices }

// IsChosen reports whether the user has chosen the format for the named column.
func (p ReferenceImport) IsChosen(column string, format reflist.Format) bool {
	return p.Formats[column] == format
}

// HasGuessedEncoding reports whether the user must confirm the encoding before the import.
func (p ReferenceImport) HasGuessedEncoding() bool { return p.Encoding != nil && p.Encoding.Guessed }

// ReferenceList is the data of the page of one reference list.
type ReferenceList struct {
	Frame
	List  reflist.Info
	Rows  [][]string // the first entries
	Types []Option   // selected: the list is visible to the type's users
	Saved bool
	Error string
}

// NearestEntries holds the entries of a reference list that are offered for an unknown key.
type NearestEntries = reflist.Suggestion
