package export

import (
	"io"

	"github.com/recto-edge/recto/node/doc"
)

// formatWriter encodes the rows of one or more tables in a file format. The rows of a document's nested tables
// follow the document's own row.
type formatWriter interface {
	// writeRow writes a row, with one value per column, to the table with the given index.
	writeRow(table int, r row) error
	// close flushes the remaining data and completes the file.
	close() error
}

// tableLayout is how a file holds a document's tables, such as line items.
type tableLayout uint8

const (
	oneTable       tableLayout = iota // either the documents or one of their tables
	separateTables                    // the documents, and each table beside them
	nestedTables                      // each document contains its tables and its verdict
)

// encoder implements an export format.
type encoder struct {
	layout tableLayout
	open   func(io.Writer, []table) (formatWriter, error)
}

// encoders has the implementation of each of doc.ExportFormats.
var encoders = map[doc.ExportFormat]encoder{
	doc.ExportCSV:     {oneTable, func(w io.Writer, t []table) (formatWriter, error) { return newCSVWriter(w, t[0]) }},
	doc.ExportXLSX:    {separateTables, func(w io.Writer, t []table) (formatWriter, error) { return newXLSXWriter(w, t, machineStyle) }},
	doc.ExportLines:   {nestedTables, func(w io.Writer, t []table) (formatWriter, error) { return newJSONLWriter(w, t), nil }},
	doc.ExportParquet: {oneTable, func(w io.Writer, t []table) (formatWriter, error) { return newParquetWriter(w, t[0]), nil }},
}
