// Package flow gives pages to texts that have none: letters of Word and LibreOffice,
// sheets of Excel, and what is written in an e-mail. It reads them into paragraphs and
// tables, lays these out on A4, and says where each word stands, so that a reader of
// pages finds values in them as in any other document. It also paints the pages, for
// whoever looks at them.
//
// It guarantees that each word is exactly what the file says, that the same file gives
// the same pages, and that no file costs more than its limits: so many bytes unpacked,
// so many words. What the program that wrote the file would show is only resembled.
package flow

import (
	"errors"
	"fmt"
)

// Block is a paragraph or a table.
type Block struct {
	Text  string  // of a paragraph; a tab leads to the next stop, a line feed to the next line
	Stops []Stop  // of its tabs; none: one every half inch
	Align Align   // of a paragraph
	Size  float64 // of its letters in points; 0: 10
	Fixed bool    // all letters are as wide, and blanks count
	Rows  []Row   // of a table; then there is no text
	// Widths of a table's columns, in any unit; none: what is in them decides.
	Widths []float64

	exceeded *LimitError // set on a placeholder for content that is over a limit
}

// Stop is where a tab leads, in points from the paragraph's left edge.
type Stop struct {
	At    float64
	Right bool // the text ends there
}

// Align says where the lines of a paragraph stand.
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
	Span   int // columns it takes; 0: one
}

// Errors of files that cannot be laid out.
var (
	ErrDamaged = errors.New("the document is damaged")
	ErrLarge   = errors.New("the document is too large to be laid out")
	ErrLocked  = errors.New("the document is protected by a password")
)

// Limits of one document.
const (
	maxText    = 4 << 20 // bytes of all its text
	maxDepth   = 30      // tables in tables
	mostParts  = 200     // heads or feet
	maxRows    = 5_000   // of a table
	maxColumns = 60
	maxNesting = 400 // HTML elements in elements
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
	errHeaders = &LimitError{fmt.Sprintf("the document has more than %d headers or footers: save it as PDF", mostParts)}
	errText    = &LimitError{fmt.Sprintf("the message has more than %d MB of text: send the document as an attachment", maxText>>20)}
)

// overLimit returns the placeholder for content that is over a limit. Pages refuses a document that has a placeholder.
func overLimit(err *LimitError) Block { return Block{Text: err.message, exceeded: err} }

// text gives all that is written in blocks, in order.
func text(blocks []Block, add func(string)) {
	for _, b := range blocks {
		add(b.Text)
		for _, r := range b.Rows {
			for _, c := range r {
				text(c.Blocks, add)
			}
		}
	}
}

// Empty says whether nothing is written in blocks.
func Empty(blocks []Block) bool {
	n := 0
	text(blocks, func(s string) { n += len(s) })
	return n == 0
}
