// Package office paginates documents that have no fixed pages: Word and LibreOffice documents, spreadsheets and
// e-mail bodies. It parses them into paragraphs and tables, lays these out on A4 and reports the position of each
// word, so that values can be extracted as from any other document. Each page also has the headings, paragraphs, lists
// and tables that the file states. The package renders the pages for display.
//
// Each word is exactly as in the file, the layout is deterministic, and the unpacked bytes and the number of words
// are limited. The layout only approximates that of the original application.
package office

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// Document is the visible content of an Office file.
type Document struct {
	Blocks []Block
	// HiddenWords counts the words of hidden text, rows and columns, which Blocks omits.
	HiddenWords int
	// HiddenSheets are the names of the hidden sheets, which Blocks omits.
	HiddenSheets []string
	// Uncalculated names the first cells whose formula has no stored result, such as D14. They are empty in Blocks.
	Uncalculated []string
	// Omitted names the visible parts that are not read; see Omissions.
	Omitted []string
	// HasUnreadLogo reports that an image that may be a logo is linked, or has a format that cannot be decoded.
	HasUnreadLogo bool
	// Watermarks are the texts that are displayed across the pages.
	Watermarks []string
}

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

	// Kind is the role that the file gives a paragraph. It is empty in plain text, and for a table.
	Kind   doc.BlockKind
	Level  int     // of a heading or list item, from 1
	Marker string  // bullet or number, which is printed to the left of Text
	Indent float64 // in points
	// HeaderRows is the number of rows that the file marks as a table's header.
	HeaderRows int
	// RepeatsHeader reports that the first row is printed again after every RowsPerPage-1 other rows.
	RepeatsHeader bool

	styles     []styledRange // of Text, in order
	number     string        // see doc.Word.Number
	withMark   string        // Text if its raised digits are a footnote mark instead of cents; see restoreMarks
	unprinted  bool          // part of the structure, but not of the page: a sheet's name
	rowNumbers []int         // the position of each of Rows in the file, if rows were omitted
	listed     bool          // the cells of a row are printed below each other; see listCells
	labelBytes int           // the length of the heading that listCells has put before Text
	measured   bool          // Widths are in points, and fit the content
	exceeded   *LimitError   // set on a placeholder for content that is over a limit

	picture    *Picture // an image; the block has no Text
	breaksPage bool     // see pageBreak

	breaksAfter []int    // the row numbers after which the file begins a page, ascending
	section     *section // begins here; the block has no Text
	overflows   bool     // the application that saved the file began a new page in this block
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
	Span   int // number of columns that the text may fill; 0 means 1

	mergedColumns, mergedRows int  // extent of a merged cell in the file
	hasHiddenText             bool // that Blocks omits; only for HTML
}

// Errors for files that cannot be laid out.
var (
	ErrDamaged = errors.New("the document is damaged")
	ErrLarge   = errors.New("the document is too large to be laid out")
	ErrLocked  = errors.New("the document is protected by a password")
)

// Limits per document.
const (
	maxText      = 4 << 20 // bytes of text
	maxDepth     = 30      // nesting depth of tables
	maxRows      = 6_000   // rows per table: 5,000 entries with their headings and totals
	maxColumns   = 60
	maxCells     = 1_000_000 // of all tables, including empty cells
	maxNesting   = 400       // nesting depth of HTML elements
	maxElements  = 1_000_000 // of an HTML file or an XML part
	maxXMLDepth  = 500
	maxPartBytes = 64 << 20
)

// LimitError reports which limit a document exceeds. It matches ErrLarge.
type LimitError struct{ message string }

// NewLimitError returns a LimitError whose message names the limit and a remedy.
func NewLimitError(format string, figures ...any) *LimitError {
	return &LimitError{fmt.Sprintf(format, figures...)}
}

// Error implements error.
func (e *LimitError) Error() string { return e.message }

// Unwrap returns ErrLarge.
func (e *LimitError) Unwrap() error { return ErrLarge }

// ErrTextSize is the error for a document with too much text.
var ErrTextSize = NewLimitError("the document has more than %d MB of text: split it into parts", maxText>>20)

var (
	errRows       = NewLimitError("a sheet or table has more than %d rows: save the document as PDF, or split it", maxRows)
	errColumns    = NewLimitError("a sheet or table has content beyond column %d: remove these columns, or save the document as PDF", maxColumns)
	errCells      = NewLimitError("the tables have more than %d cells: split the document into parts", maxCells)
	errWords      = NewLimitError("the document has more than %d words: split it into parts", maxWords)
	errTableDepth = NewNestingError(maxDepth)
	errNesting    = NewNestingError(maxNesting)
	errRepeated   = NewLimitError("tables or other elements are nested too deeply: save the document as PDF")
	errExpansion  = NewLimitError("the document has more than %d MB of content when its repetitions are written out: save it as PDF", maxExpansion>>20)
	errElements   = newElementsError(maxElements)
	errText       = NewLimitError("the message has more than %d MB of text: send the document as an attachment", maxText>>20)
)

func newElementsError(limit int) *LimitError {
	return NewLimitError("the document has more than %d elements: save it as PDF, or split it into parts", limit)
}

// NewNestingError returns the error for elements that are nested more deeply than limit.
func NewNestingError(limit int) *LimitError {
	return NewLimitError("tables or other elements are nested too deeply, by more than %d levels: save the document as PDF", limit)
}

// NewSizeError returns the error for a file, or an unpacked part of a file, with more than limit bytes.
func NewSizeError(limit uint64) *LimitError {
	return NewLimitError("the document's content is larger than %d MB: save it as PDF, or split it into parts", limit>>20)
}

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

// countWords returns the number of words in blocks.
func countWords(blocks []Block) (n int) {
	walkText(blocks, func(text string) { n += len(strings.Fields(text)) })
	return n
}

// Empty reports whether blocks contain neither text nor a picture.
func Empty(blocks []Block) bool {
	for _, b := range blocks {
		if b.Text != "" && !b.unprinted || b.picture != nil || slices.ContainsFunc(b.Rows, hasText) {
			return false
		}
	}
	return true
}

func hasText(row Row) bool {
	return slices.ContainsFunc(row, func(c Cell) bool { return !Empty(c.Blocks) })
}
