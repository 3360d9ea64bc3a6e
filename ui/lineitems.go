package ui

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// EditableTable is an editable table on the review screen.
type EditableTable struct {
	Table
	Key          string             // links the table to its box
	Check        bool               // needs review
	Preview      bool               // the rows are listed until the editor is opened
	Doubt        bool               // the rows are unverified but need no review
	Inconsistent bool               // an earlier correction left rows that do not add up
	Status       doc.LineItemStatus // empty unless the table is the line items of an invoice
	Why          []ReviewReason
	Explanation  *Explanation // nil for a missing table and in a spot check
	Kinds        []string     // field type of each column
	// Factors holds, for each row, the confirmed ratio of its line total to quantity × unit price.
	Factors []float64
	Sum     TableSum
	Doubted []bool    // for each row, whether a cell is doubtful
	Pager   *RowPager // nil if Rows is the whole table

	Differences []TableDifference // between the models of a route, in Rows
}

// TableSum states what a column of an EditableTable must add up to.
type TableSum struct {
	Column  string   // empty if the table has no amounts
	Targets [][]Term // the acceptable totals, each the sum of its terms
	Exact   bool     // no rounding difference is allowed
}

// Factor returns the entry of Factors for a row, or 1 if there is none.
func (t EditableTable) Factor(row int) float64 {
	if row < len(t.Factors) {
		return t.Factors[row]
	}
	return 1
}

// LeadColumns returns the number of columns before the first numeric one. Where a row does not fit on one line,
// these columns form the first of two. It returns 0 if there is no numeric column.
func (t EditableTable) LeadColumns() int {
	return max(0, slices.IndexFunc(t.Columns, func(c Column) bool { return c.Numeric }))
}

// gridCell is one cell of an EditableTable.
type gridCell struct {
	Name, Title, Kind, Value, Key string
	Numeric                       bool
	Lead                          bool // in one of the table's LeadColumns
	TakesUnit                     bool
	Unit                          string
}

// WithUnit returns c with the unit of its number.
func (c gridCell) WithUnit(unit string) gridCell {
	c.Unit = unit
	return c
}

func newGridCell(t EditableTable, column int, value, key string) gridCell {
	c := t.Columns[column]
	return gridCell{Name: c.Name, Title: c.Title, Kind: t.Kinds[column], Value: value, Key: key, Numeric: c.Numeric, Lead: column < t.LeadColumns(),
		TakesUnit: c.TakesUnit}
}

// Width returns the CSS class that sets the width of the cell's column.
func (c gridCell) Width() string {
	switch {
	case c.Name == "pos":
		return "col-tiny"
	case c.Kind == "percent" || c.Name == "quantity" || c.Name == "unit":
		return "col-short"
	case c.Numeric || c.Kind == "date" || c.Kind == "identifier":
		return "col-medium"
	}
	return "col-text"
}

// unitName is the name of a unit of measure and its UN/ECE code.
type unitName struct {
	Code, Name string
	Synonym    bool // an earlier code has the same name
}

// unitNames returns the units that have a name in this language, sorted by name and then by code.
func (m messages) unitNames() []unitName {
	var units []unitName
	for key, name := range m {
		if code, ok := strings.CutPrefix(key, "code.unit_"); ok {
			units = append(units, unitName{Code: code, Name: name})
		}
	}
	slices.SortFunc(units, func(a, b unitName) int { return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.Code, b.Code)) })
	for i := 1; i < len(units); i++ {
		units[i].Synonym = units[i].Name == units[i-1].Name
	}
	return units
}
