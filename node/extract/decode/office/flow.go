// Package office paginates documents that have no fixed pages: Word and LibreOffice documents, spreadsheets and
// e-mail bodies. It parses them into paragraphs and tables, lays these out on A4 and reports the position of each
// word, so that values can be extracted as from any other document. It also renders the pages for display.
//
// Each word is exactly as in the file, the layout is deterministic, and the unpacked bytes and the number of words
// are limited. The layout only approximates that of the original application.
package office

import (
	"errors"
	"fmt"
	"slices"
)

// Block is a paragraph or a table.
type Block struct {
	Text  string  // paragraph text; may contain tabs and line feeds
	Stops []Stop  // tab stops; the default is every half inch
	Align Align   // paragraph alignment
	Size  float64 // font size in points; 0 means 10
	Fixed bool    // monospaced, with significant spaces
	Rows  []Row   // table rows; a table has no Text
	// Widths are the relative column widths of a table. If empty, the content determines the widths.
	Widths []float64

	measured bool        // Widths are in points, and fit the content
	exceeded *LimitError // set on a placeholder for content that is over a limit
}

// Stop is a tab stop, in points from the paragraph's left edge.
type Stop struct {
	At    float64
	Right bool // right-aligned: the text ends at the stop
}

// Align is the horizontal alignment of a paragraph.
type Align int

// The alignments.
const (
	Left Align = iota
	Centre
	Right
)

// Row is a row of a table.
type Row []Cell

// Cell is a cell of a table.
type Cell struct {
	Blocks []Block
	Span   int // number of columns; 0 means 1
}

// Errors for files that cannot be laid out.
var (
	ErrDamaged = errors.New("the document is damaged")
	ErrLarge   = errors.New("the document is too large to be laid out")
	ErrLocked  = errors.New("the document is protected by a password")
)

// Limits per document.
const (
	maxText        = 4 << 20 // bytes of text
	maxDepth       = 30      // nesting depth of tables
	maxHeaderParts = 200     // number of headers or of footers
	maxRows        = 5_000   // rows per table
	maxColumns     = 60
	maxNesting     = 400 // nesting depth of HTML elements
)

// LimitError reports which limit a document exceeds. It matches ErrLarge.
type LimitError struct{ message string }

// Error implements error.
func (e *LimitError) Error() string { return e.message }

// Unwrap returns ErrLarge.
func (e *LimitError) Unwrap() error { return ErrLarge }

var (
	errRows    = &LimitError{fmt.Sprintf("a sheet or table has more than %d rows: save the document as PDF, or split it", maxRows)}
	errColumns = &LimitError{fmt.Sprintf("a sheet or table has content beyond column %d: remove these columns, or save the document as PDF", maxColumns)}
	errNesting = &LimitError{"tables or other elements are nested too deeply: save the document as PDF"}
	errHeaders = &LimitError{fmt.Sprintf("the document has more than %d headers or footers: save it as PDF", maxHeaderParts)}
	errText    = &LimitError{fmt.Sprintf("the message has more than %d MB of text: send the document as an attachment", maxText>>20)}
)

// overLimit returns a placeholder block for content that exceeds a size limit. Pages fails with err for a document
// that contains the placeholder.
func overLimit(err *LimitError) Block { return Block{Text: err.message, exceeded: err} }

// walkText calls add with the text of each block, in order, including the blocks in table cells.
func walkText(blocks []Block, add func(string)) {
	for _, b := range blocks {
		add(b.Text)
		for _, r := range b.Rows {
			for _, c := range r {
				walkText(c.Blocks, add)
			}
		}
	}
}

// Empty reports whether blocks contain no text.
func Empty(blocks []Block) bool {
	for _, b := range blocks {
		if b.Text != "" || slices.ContainsFunc(b.Rows, hasText) {
			return false
		}
	}
	return true
}

func hasText(row Row) bool {
	return slices.ContainsFunc(row, func(c Cell) bool { return !Empty(c.Blocks) })
}
