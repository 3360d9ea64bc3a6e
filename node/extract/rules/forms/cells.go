package forms

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/accept"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/page"
)

// TableRows marks the rows of a document that belong to tables, by their index.
type TableRows map[int]rowKind

type rowKind int

const (
	headerRow rowKind = iota + 1
	entryRow
)

// FindTableRows returns the rows of all tables with at least three columns and two entries.
func FindTableRows(text *layout.Text) TableRows {
	out := TableRows{}
	for i, isGrid := range gridRows(text) {
		if isGrid && hasAdjacentFigures(text.Rows[i]) {
			out[i] = entryRow
		}
	}
	for _, rows := range analyse(text, nil).tables {
		for i := rows[0].Index; i <= rows[len(rows)-1].Index; i++ {
			out[i] = entryRow
		}
		out[rows[0].Index] = headerRow
	}
	return out
}

// IsCell reports whether c is a heading of a table, or a cell that was found by the text above it. A value with a label
// in its own row, such as a total, is no cell.
func (t TableRows) IsCell(c page.Scored) bool {
	return t[c.Row] == headerRow || t[c.Row] == entryRow && c.Relation == page.Below
}

// recordGuess records that cell was assigned to column without a heading that names it. Only the columns of an imported
// schema have a status that shows this.
func recordGuess(column doc.FieldSpec, cell *doc.Field) {
	if column.Pointer != "" {
		accept.Record(cell, accept.GuessedLabel)
	}
}
