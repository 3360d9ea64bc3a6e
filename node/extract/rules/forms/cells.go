package forms

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// TableRows marks the rows of a document that belong to tables, by their index.
type TableRows map[int]rowKind

type rowKind int

const (
	headerRow rowKind = iota + 1
	entryRow
	labelRow // holds only labels, whose values may be a table's entries or single values
)

// FindTableRows returns the rows of all tables with at least three columns and two entries, and the rows of headings above
// smaller tables.
func FindTableRows(text *layout.Text) TableRows {
	out := TableRows{}
	for i, row := range text.Rows {
		if hasOnlyHeadings(row) {
			out[i] = labelRow
		}
	}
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
	return t[c.Row] == headerRow || t[c.Row] == labelRow || t[c.Row] == entryRow && c.Relation == page.Below
}

// hasOnlyHeadings reports whether row is a line of headings: most of its cells, two of them side by side, end in a usual
// word for a value. Among labels and their values, such words alternate with others.
func hasOnlyHeadings(row *layout.Row) bool {
	if !isHeaderRow(row) || slices.ContainsFunc(row.Cells, func(c layout.Span) bool { return !mayBeLabel(line{row, c}) }) {
		return false
	}
	headings, lastHeading, areAdjacent := 0, -1, false
	for i, cell := range row.Cells {
		words := significantWords(row.TextOf(cell))
		if len(row.Cells) > 2 { // of two cells, one may be a name such as "Acme Services"
			words = words[max(0, len(words)-1):]
		}
		if len(words) > 0 && count(words, isUsualWord) == len(words) {
			headings, lastHeading, areAdjacent = headings+1, i, areAdjacent || i > 0 && lastHeading == i-1
		}
	}
	return areAdjacent && 2*headings > len(row.Cells)
}

// isUsualWord reports whether word often occurs in labels and headings.
func isUsualWord(word string) bool { return word == "number" || synonymGroups(word) != nil }

// recordGuess records that cell was assigned to column without a heading that names it. Only the columns of an imported
// schema have a status that shows this.
func recordGuess(column doc.FieldSpec, cell *doc.Field) {
	if column.Pointer != "" {
		accept.Record(cell, accept.GuessedLabel)
	}
}
