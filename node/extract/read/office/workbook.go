package office

import (
	"bufio"
	"bytes"
	"errors"
	"iter"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// Workbook is an open Excel workbook, in the format .xlsx or .xls.
type Workbook struct {
	Sheets []Sheet // visible sheets only

	hiddenSheets  []string
	hasChartSheet bool // that Sheets omits
	uses1904      bool
	p             *officePackage // nil for an .xls file
	readSheet     func(s Sheet, visit func(Line) error) (sheetLayout, error)
}

// Uses1904 reports whether the workbook counts the days of its dates from 1904, as Excel for the Mac did.
func (b *Workbook) Uses1904() bool { return b.uses1904 }

// Lines calls visit for each row of the sheet s, stopping at the first error. Each sheet can be read once. The rows
// include covered cells, because a file lists its merged ranges last; the caller drops them with the returned Merges.
func (b *Workbook) Lines(s Sheet, visit func(Line) error) (*Merges, error) {
	layout, err := b.readSheet(s, visit)
	return newMerges(layout.merged), err
}

// CountFilled returns the number of rows and cells with content in s, if s is a sheet of an .xlsx workbook whose XML
// has more than minBytes. It only scans the tags, so it is much faster than Lines and needs no memory. Lines reports
// any damage.
func (b *Workbook) CountFilled(s Sheet, minBytes uint64) (rows, cells int) {
	if b.p == nil {
		return 0, 0
	}
	f := b.p.parts[strings.ToLower(s.part)]
	if f == nil || f.UncompressedSize64 <= minBytes || f.UncompressedSize64 > b.p.bytesLeft {
		return 0, 0
	}
	rc, err := f.Open()
	if err != nil {
		return 0, 0
	}
	defer rc.Close()
	tags, cellsAbove, hasContent := bufio.NewReader(rc), 0, false
	for {
		chunk, err := tags.ReadSlice('>')
		if err != nil && !errors.Is(err, bufio.ErrBufferFull) {
			return rows, cells
		}
		text, tag, _ := bytes.Cut(chunk, []byte("</"))
		switch string(tag[bytes.IndexByte(tag, ':')+1:]) {
		case "v>", "t>":
			hasContent = hasContent || len(text) > 0
		case "c>":
			if hasContent {
				cells, hasContent = cells+1, false
			}
		case "row>":
			if cells > cellsAbove {
				rows, cellsAbove = rows+1, cells
			}
		}
	}
}

// Sheet is a sheet of a workbook.
type Sheet struct {
	Name   string
	part   string // of an .xlsx file
	offset int    // in the records of an .xls file
}

// Line is a row of a sheet.
type Line struct {
	Number int // 1 for the first
	Hidden bool
	Values []Value
}

// Value is the content of a cell.
type Value struct {
	Column int // 0 for the first
	Text   string
	Failed bool // formula error: Text is #REF! or similar
	// IsNumber is true for a numeric cell. Text is then the stored form of Number.
	IsNumber bool
	Number   float64
	Format   string // the code of the number format
	// RowsBelow is the number of further rows that a merged cell spans. Only a RowVisitor receives it.
	RowsBelow int

	font      textFormat // of the cell, with its background
	runs      []textRun  // the parts of Text that have their own font
	result    formulaResult
	isPicture bool // the cell displays an image or other rich data in place of its error
}

// LacksResult reports whether v has a formula whose result the workbook does not store.
func (v Value) LacksResult() bool { return v.result == resultMissing }

// Parts yields the consecutive parts of v.Text, and whether each is struck out.
func (v Value) Parts() iter.Seq2[string, bool] {
	return func(yield func(string, bool) bool) {
		at := 0
		part := func(to int, font textFormat) bool {
			text := v.Text[at:to]
			at = to
			return text == "" || yield(text, font.style&doc.StyleStruck != 0)
		}
		for _, r := range v.runs {
			if !part(r.from, v.font) || !part(r.to, r.font) {
				return
			}
		}
		part(len(v.Text), v.font)
	}
}

// textRun is the bytes [from, to) of a cell's text, and their font.
type textRun struct {
	from, to int
	font     textFormat
}

// formulaResult is what a workbook stores as the result of a cell's formula.
type formulaResult int

const (
	noFormula formulaResult = iota
	resultStored
	resultMissing
	// resultDefault is the zero or empty text that programs store if they do not calculate. It is a real result only if
	// another formula of the sheet has one.
	resultDefault
)

// cellStyle is the formatting of a cell.
type cellStyle struct {
	format string
	font   textFormat
}

// applyStyle returns v with the style at index i of styles, if there is one.
func (v Value) applyStyle(styles []cellStyle, i int) Value {
	if i >= 0 && i < len(styles) {
		v.Format, v.font = styles[i].format, styles[i].font
	}
	return v
}

// sheetLayout describes the columns, merged cells, pages and objects of a sheet.
type sheetLayout struct {
	columns []columnRange
	merged  map[cellPosition]cellPosition // the last cell of each merged range, by its first cell
	// recoloured reports that conditional formats, table styles or a picture may change the colours of cells.
	recoloured bool

	breaksAfter []int // the rows after which a page begins
	margins     map[pageKind]marginCodes
	// readDrawing returns the objects on the sheet, and records those that it cannot read.
	readDrawing func(*sheetConverter) (sheetDrawing, error)
}

// columnRange is the 0-based columns from first to last, inclusive.
type columnRange struct {
	first, last int
	width       float64 // in characters
	hidden      bool
}

// cellPosition is a 1-based row and a 0-based column.
type cellPosition struct{ row, column int }

// Limits on the tables that sheets refer to.
const (
	maxSharedStrings = 1 << 24
	// Excel allows 255 characters in a number format. A longer format is ignored, because it is parsed for each cell.
	maxFormatLength = 255
)

var errSharedStrings = NewLimitError("the document has more than %d elements: save it as PDF, or split it into parts", maxSharedStrings)
