package reflist

import (
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// Info describes a stored list, without its entries.
type Info struct {
	Name       string       `json:"name"`
	Columns    []string     `json:"columns"`
	Types      []ColumnType `json:"types,omitempty"` // by column; only with the entries of one list, or its import
	Key        string       `json:"key"`
	Count      int          `json:"count"`
	File       string       `json:"file,omitempty"`
	ImportedAt time.Time    `json:"imported_at"`
	ImportedBy string       `json:"imported_by,omitempty"`
	// VisibleTo names the document types whose users may see the entries. If it is empty, UsedBy applies.
	VisibleTo []string `json:"visible_to,omitempty"`
	// UsedBy names the document types whose rules use the list.
	UsedBy []string `json:"used_by,omitempty"`
}

// ColumnType describes how rules read a column.
type ColumnType struct {
	Column   string `json:"column"`
	Type     string `json:"type"` // Column.Type
	Notation Format `json:"notation,omitempty"`
}

// UnreadableCells names the cells of a column that are not empty, but have no value of its type.
type UnreadableCells struct {
	ColumnType
	Count int   `json:"count"`
	Lines []int `json:"lines"` // of the first cells
}

// Infos is the response that lists the stored lists.
type Infos struct {
	Lists []Info `json:"lists"`
}

// Access is the request that sets Info.VisibleTo.
type Access struct {
	VisibleTo []string `json:"visible_to"`
}

// ImportOptions holds a user's choices for an import.
type ImportOptions struct {
	File     string // the file's name
	Key      string // a column's name or heading; by default the key of the replaced list, or else the first column
	Encoding string
	Formats  Formats
	DryRun   bool
	Force    bool // confirms an import that removes many entries
}

// Import is the result of an import or of a dry run.
type Import struct {
	List     Info       `json:"list"`
	Headings []string   `json:"headings"` // as in the file, by column
	First    [][]string `json:"first"`
	// Replaces is the number of entries in the list of the same name, if there is one.
	Replaces int `json:"replaces,omitempty"`
	// Removes counts the keys of that list that the file lacks. NeedsForce is set if they are more than a fifth.
	Removes    int               `json:"removes,omitempty"`
	NeedsForce bool              `json:"needs_force,omitempty"`
	Unreadable []UnreadableCells `json:"unreadable,omitempty"`
	// HeadingLine is the line of the headings, if rows above them were left out.
	HeadingLine int               `json:"heading_line,omitempty"`
	Sheet       string            `json:"sheet,omitempty"`
	OtherSheets []string          `json:"other_sheets,omitempty"`
	Encoding    *doc.ListEncoding `json:"encoding,omitempty"`
	// Skipped counts the rows that are hidden, are struck out or state totals. SkippedLines has the first of them.
	Skipped      int   `json:"skipped,omitempty"`
	SkippedLines []int `json:"skipped_lines,omitempty"`
}

// Entries is a selection of a list's rows.
type Entries struct {
	List Info       `json:"list"`
	Rows [][]string `json:"rows"`
}

// Suggestion holds the entries that are nearest to a document's unknown key.
type Suggestion struct {
	Field   string     `json:"field"`
	List    string     `json:"list"`
	Columns []string   `json:"columns"` // the key column comes first
	Rows    [][]string `json:"rows"`
}

// Suggestions is the response that lists the suggestions for a document.
type Suggestions struct {
	Suggestions []Suggestion `json:"suggestions"`
}
