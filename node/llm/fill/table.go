package fill

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/rules/check"
	"github.com/recto-edge/recto/node/extract/value"
	"github.com/recto-edge/recto/node/llm/fill/pages"
)

// transcribedTable is a table that a model transcribed, with the results of validating it against the page.
type transcribedTable struct {
	doc.Field        // cells that the page confirms are accepted
	notItem   []bool // for each row, true if it is a totals row or part of a sentence, and so not a line item
	complete  bool   // no row is missing: a column adds up to an amount printed elsewhere, and no more rows follow
	untrusted bool   // accept nothing: the model is uncalibrated, or an amount is in a sentence (possible prompt injection)
}

// groundTable verifies a table from an LLM's response against the document. s defines the table field, and cells
// holds the rows that the model returned. It locates each cell on the page and checks the table's arithmetic. A
// cell that is not on the page fails the FoundOnPage check. The result may have no rows.
func (x locator) groundTable(s doc.FieldSpec, cells [][]string) transcribedTable {
	rows := make([]pages.Row, len(cells))
	out := transcribedTable{Field: doc.Field{Name: s.Name, Type: doc.Table, Method: methodAsked}}
	for i := range rows {
		for _, text := range cells[i] {
			text, _ = x.restore(text)
			rows[i].Cells = append(rows[i].Cells, text)
		}
	}
	found := x.Finder.Table(s, rows)
	validation := x.Finder.ValidateTable(s, found)
	for i, places := range found {
		rowConfirmed := false // arithmetic confirms the row, and thus its text cells
		for c, p := range places {
			rowConfirmed = rowConfirmed || p != nil && !validation.Totals[i] && (validation.Product[i][c] || validation.Sum[c])
		}
		var row []doc.Field
		outsideProse := false // at least one cell is outside a sentence
		for c, p := range places {
			f := doc.Field{Name: s.Columns[c].Name, Type: s.Columns[c].Type, Method: methodAsked}
			if p != nil {
				f.Value, f.Raw, f.Page, f.Box, f.Checks = p.Value, p.Raw, x.excerpt.pageNumber(p.Page), &p.Box, []string{page.FoundOnPage}
				out.Page, out.Box = f.Page, extendTableBox(out.Field, f)
				inProse := x.Finder.InProse(*p)
				out.untrusted, outsideProse = out.untrusted || inProse && f.Type == doc.Money, outsideProse || !inProse
				switch {
				case validation.Product[i][c]:
					f.Checks = append(f.Checks, check.Product)
				case validation.Sum[c]:
					f.Checks = append(f.Checks, check.Sum)
				}
				f.Accepted = rowConfirmed && (len(f.Checks) > 1 || !pages.IsNumeric(f.Type) && validation.Whole[i][c])
			} else if f.Raw = rows[i].Cells[c]; f.Raw != "" {
				f.Value, _ = value.Canonical(f.Type, f.Raw, value.Hints{})
				f.FailedChecks = []string{page.FoundOnPage}
			}
			if f.Value != "" {
				row = append(row, f)
			}
		}
		if len(row) > 0 {
			out.Rows, out.notItem = append(out.Rows, row), append(out.notItem, validation.Totals[i] || !outsideProse)
		}
	}
	for c, adds := range validation.Sum {
		out.complete = out.complete || adds && !validation.More && !slices.ContainsFunc(found, func(row []*pages.Location) bool { return row[c] == nil })
	}
	return out
}

// extendTableBox returns the bounding box of table extended by cell, or the box of cell alone if the table has no
// box on that page.
func extendTableBox(table, cell doc.Field) *doc.Box {
	box := *cell.Box
	if table.Box != nil && table.Page == cell.Page {
		box = box.Union(*table.Box)
	}
	return &box
}

// Confidences, before calibration, of cells that a model transcribed.
const (
	cellFound   = 0.7
	cellAgreed  = 0.9 // confirmed by the page's arithmetic, local extraction or another model
	cellNowhere = 0.3
)

// mergeTable puts a table that an LLM read into the extraction result, replacing the unverified table from local
// extraction. origin supplies the source and model name to record. meetsTarget is true if the model meets the
// accuracy target. Only then are cells accepted, and only those that the page, local extraction or another model
// confirms. Otherwise the model's table is used only if it changes no extracted cell. If another model has already read the table, the version with more accepted cells is kept.
func (c *fillSession) mergeTable(table transcribedTable, origin doc.Field, meetsTarget bool) {
	if extracted := c.document.Result.Field(table.Name); len(table.Rows) == 0 || !meetsTarget && extracted != nil && !extends(table.Field, *extracted) {
		return
	}
	table.Source, table.Model, table.untrusted = origin.Source, origin.Model, table.untrusted || !meetsTarget
	current, previous := c.out.Field(table.Name), c.tables[table.Name]
	extracted := c.document.Result.Field(table.Name)
	c.acceptConfirmedCells(&table, extracted, &previous.Field)
	if c.acceptConfirmedCells(&previous, extracted, &table.Field); len(previous.Rows) > 0 && previous.betterThan(table) {
		table = previous
	}
	c.tables[table.Name] = table
	shown := cloneFields([]doc.Field{table.Field})[0] // document-level checks modify the copy
	if current == nil {
		c.insertField(shown)
		return
	}
	*current = shown
}

// acceptConfirmedCells decides which cells of a table that an LLM read need no review, and sets their confidences.
// A cell is accepted if the page confirms it, or if another reading of the same table has the same cell.
// otherVersions holds those readings, from local extraction or another model. The whole table is accepted if all
// cells are and no row is missing.
func (c *fillSession) acceptConfirmedCells(table *transcribedTable, otherVersions ...*doc.Field) {
	table.Confidence, table.Accepted = 1, table.complete
	for i, row := range table.Rows {
		belongs := !table.notItem[i] && (!c.hasTextColumn(table.Name) || slices.ContainsFunc(row, isTextCell))
		for k := range row {
			f := &row[k]
			f.Source, f.Model = table.Source, table.Model
			if f.Box != nil && slices.ContainsFunc(otherVersions, func(o *doc.Field) bool { return o != nil && containsCell(*o, *f) }) && !slices.Contains(f.Checks, doc.CheckModelAgrees) {
				f.Checks = append(f.Checks, doc.CheckModelAgrees)
			}
			f.Accepted = belongs && (f.Accepted || slices.Contains(f.Checks, doc.CheckModelAgrees))
			switch {
			case f.Box == nil:
				f.Confidence = cellNowhere
			case f.Accepted:
				f.Confidence = cellAgreed
			default:
				f.Confidence = cellFound
			}
			table.Confidence = min(table.Confidence, f.Confidence)
			table.Accepted = table.Accepted && f.Accepted
		}
	}
}

// betterThan reports whether t is a better LLM reading of a table than o. The reading with more accepted cells is
// better. In a tie, it compares the number of cells found on the page minus the number not found.
func (t transcribedTable) betterThan(o transcribedTable) bool {
	if a, b := t.countCells(isAccepted), o.countCells(isAccepted); a != b {
		return a > b
	}
	return t.countCells(isOnPage)-t.countCells(isNotOnPage) > o.countCells(isOnPage)-o.countCells(isNotOnPage)
}

func isAccepted(f doc.Field) bool  { return f.Accepted }
func isOnPage(f doc.Field) bool    { return f.Box != nil }
func isNotOnPage(f doc.Field) bool { return f.Box == nil }

// countCells returns the number of cells in t that satisfy the predicate.
func (t transcribedTable) countCells(match func(doc.Field) bool) (n int) {
	for _, row := range t.Rows {
		for _, f := range row {
			if match(f) {
				n++
			}
		}
	}
	return n
}

// isTextCell reports whether f is a non-numeric cell that was found on the page.
func isTextCell(f doc.Field) bool { return f.Box != nil && !pages.IsNumeric(f.Type) }

// hasTextColumn reports whether the named table field has a non-numeric column. In such a table, a row without
// text may be a totals row.
func (c *fillSession) hasTextColumn(table string) bool {
	s, _ := c.document.Type.Field(table)
	return slices.ContainsFunc(s.Columns, func(c doc.FieldSpec) bool { return !pages.IsNumeric(c.Type) })
}

// containsCell reports whether table has a cell with the same column, value and location as cell.
func containsCell(table, cell doc.Field) bool {
	return slices.ContainsFunc(table.Rows, func(row []doc.Field) bool {
		return slices.ContainsFunc(row, func(f doc.Field) bool {
			return f.Name == cell.Name && f.Value == cell.Value && f.Page == cell.Page && f.Box != nil && f.Box.Overlaps(*cell.Box)
		})
	})
}

// extends reports whether table has every cell of the table other.
func extends(table, other doc.Field) bool {
	return !slices.ContainsFunc(slices.Concat(other.Rows...), func(cell doc.Field) bool { return cell.Box != nil && !containsCell(table, cell) })
}

// containsTotal reports whether table overlaps an accepted amount field of the document. A table that consists
// only of the total would pass the sum check trivially.
func (c *fillSession) containsTotal(table doc.Field) bool {
	return slices.ContainsFunc(c.out.Fields, func(f doc.Field) bool {
		return f.Type == doc.Money && f.Accepted && f.Box != nil && slices.ContainsFunc(table.Rows, func(row []doc.Field) bool {
			return slices.ContainsFunc(row, func(x doc.Field) bool { return x.Box != nil && x.Page == f.Page && x.Box.Overlaps(*f.Box) })
		})
	})
}

// acceptTables marks the tables in the result whose rows add up as needing no review. A table that an LLM read is
// excluded if it is marked as untrusted or contains the document's total. A correct sum proves little for an
// uncalibrated model, which may have omitted one row and included another that makes up the difference.
func (c *fillSession) acceptTables() {
	c.document.Type.AcceptTables(c.out.Fields)
	for i := range c.out.Fields {
		f := &c.out.Fields[i]
		table, transcribed := c.tables[f.Name]
		if !transcribed {
			continue
		}
		trustSums := !table.untrusted && !c.containsTotal(*f)
		for _, row := range f.Rows {
			for k := range row {
				row[k].Accepted = row[k].Accepted && trustSums && len(row[k].FailedChecks) == 0
			}
		}
		f.Accepted = f.Accepted && trustSums
	}
}
