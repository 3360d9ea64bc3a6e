package doc

// TextStyle is a set of text styles.
type TextStyle uint8

// The text styles.
const (
	StyleBold TextStyle = 1 << iota
	StyleItalic
	StyleRaised // superscript
	StyleStruck // struck out
)

// BlockKind is the role of a [Block].
type BlockKind string

// The kinds of blocks.
const (
	BlockParagraph BlockKind = "paragraph"
	BlockHeading   BlockKind = "heading"
	BlockListItem  BlockKind = "list_item"
	BlockTable     BlockKind = "table"
	BlockFootnote  BlockKind = "footnote"
	BlockCode      BlockKind = "code" // preformatted text, whose spaces and line breaks matter
)

// Block is a heading, paragraph, list item, footnote or table that a file states, or the part of it on one page.
type Block struct {
	Kind BlockKind `json:"kind"`
	// Level is the level of a heading or the depth of a list item, from 1.
	Level int `json:"level,omitempty"`
	// Marker is the bullet or number of a heading, list item or footnote, such as "•" or "2.1". It is not part of the
	// cell's Text, but its words are in the cell's Box.
	Marker string `json:"marker,omitempty"`
	// Rows holds the cells of a table. All rows have the same length. Other kinds have one row with one cell.
	Rows [][]BlockCell `json:"rows"`
	// HeaderRows is the number of a table's rows that the file marks as its header.
	HeaderRows int `json:"header_rows,omitempty"`
	// Continued reports whether the block continues the last block of the previous page.
	Continued bool `json:"continued,omitempty"`
	// ContinuesRow reports whether a table's first row is the rest of the last row of the previous page.
	ContinuesRow bool `json:"continues_row,omitempty"`
	// AfterBlank holds the indexes of the rows that follow an empty row of a sheet, which Rows omits.
	AfterBlank []int `json:"after_blank,omitempty"`
}

// BlockCell is a table cell, or the text of another [Block]. Its words are those of the page whose centre is in Box.
type BlockCell struct {
	// Text is the visible text with the file's own characters. It has a line break only where the file has one.
	Text string `json:"text,omitempty"`
	Box  Box    `json:"box"`
	// Columns and Rows are the extent of a merged cell, and 0 otherwise. The cells that it covers are empty.
	Columns int `json:"columns,omitempty"`
	Rows    int `json:"rows,omitempty"`
	// LaterRows is the number of rows that a merged cell covers on later pages.
	LaterRows int `json:"later_rows,omitempty"`
	// Number is the number of a spreadsheet cell, in the form of [Word.Number].
	Number string `json:"number,omitempty"`
}
