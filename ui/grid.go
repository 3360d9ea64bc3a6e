package ui

// Grid is the data of the template "grid", which has a row for each document and a column for each field.
type Grid struct {
	Columns []GridColumn
	Rows    []GridRow
}

// Width returns the number of columns, including that of the document's name.
func (g Grid) Width() int { return len(g.Columns) + 1 }

// GridColumn is a field, or a column of a table.
type GridColumn struct {
	Name, Title, Kind string
	IsRepeated        bool
	IsOption          bool   // a passage or a tick box may stand for the value
	Options           string // one on each line
}

// GridRow is a document in a Grid.
type GridRow struct {
	ID, Name  string
	Pages     int
	FirstPage int      // the first page that has content
	Notes     []string // translated sentences
	Changes   []GridChange
	Cells     []GridValue // one for each column; nil if the document has no values

	// The remaining fields are set only for stored documents.
	Revision               uint64
	State                  string // a key below "state" in the messages
	IsUnchanged            bool   // the browser has this revision, so the row has no content
	CanCorrect, CanApprove bool
}

// GridChange is text in which a document differs from the approved documents in its layout.
type GridChange struct {
	Code          string // a key below "hold" in the messages
	Quote, Former string // either may be empty
}

// GridValue is a cell of a Grid or of a GridTable.
type GridValue struct {
	Column GridColumn
	Values []GridText
	Place  string // the page and the box, as five numbers; empty if unknown
	Doubt  string // a message key; empty if there is no doubt
	Table  *GridTable

	Handwritten bool
	Unread      bool       // OCR could not read the entry
	NeedsImage  bool       // Doubt concerns the ink, so the row is not ticked until the user has selected the cell
	Images      []PageCrop // of the entries that are handwritten or have such a doubt
}

// GridText is a canonical value with its currency or unit.
type GridText struct{ Value, Unit string }

// GridTable is a table that opens below its document's row.
type GridTable struct {
	Columns []GridColumn
	Rows    [][]GridValue
	Total   int // the number of rows, including those that Rows omits
}

// IsTruncated reports whether the grid omits rows of the table.
func (t GridTable) IsTruncated() bool { return len(t.Rows) < t.Total }
