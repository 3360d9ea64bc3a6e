package fill

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/accept"
	"github.com/recto-edge/recto/node/extract/rules/check"
	"github.com/recto-edge/recto/node/extract/value"
	"github.com/recto-edge/recto/node/llm/fill/pages"
)

// transcribedTable is a table that a model transcribed, with the results of validating it against the page.
type transcribedTable struct {
	doc.Field
	byPage    [][]bool // for each cell, true if the page's arithmetic confirms it
	confirmed bool     // the table is complete, and all its cells are confirmed
	notItem   []bool   // for each row, true if it is a totals row or part of a sentence, and so not a line item
	complete  bool     // no row is missing: a column adds up to an amount printed elsewhere, and no more rows follow
	continues bool     // more rows follow on the page
	untrusted bool     // accept nothing: the model is uncalibrated, or an amount is in a sentence (possible prompt injection)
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
		var byPage []bool
		outsideProse := false // at least one cell is outside a sentence
		for c, p := range places {
			f := doc.Field{Name: s.Columns[c].Name, Type: s.Columns[c].Type, Method: methodAsked, Confidence: cellNowhere}
			confirmed := false
			if p != nil {
				f.Value, f.Raw, f.Page, f.Box, f.Confidence = p.Value, p.Raw, x.excerpt.pageNumber(p.Page), &p.Box, cellFound
				accept.Check(&f, accept.FoundOnPage, true)
				out.Page, out.Box = f.Page, extendTableBox(out.Field, f)
				inProse := x.Finder.InProse(*p)
				out.untrusted, outsideProse = out.untrusted || inProse && f.Type == doc.Money, outsideProse || !inProse
				switch {
				case validation.Product[i][c]:
					accept.Check(&f, check.Product, true)
				case validation.Sum[c]:
					accept.Check(&f, check.Sum, true)
				}
				confirmed = rowConfirmed && (len(f.Checks) > 1 || !pages.IsNumeric(f.Type) && validation.Whole[i][c])
			} else if f.Raw = rows[i].Cells[c]; f.Raw != "" {
				parsed, _ := value.Parse(f.Type, f.Raw, x.hints)
				if f.Value = parsed.Value; f.Type == doc.Number {
					f.Unit = parsed.Unit
				}
				accept.Check(&f, accept.FoundOnPage, false)
			}
			if f.Value != "" {
				row, byPage = append(row, f), append(byPage, confirmed)
			}
		}
		if len(row) > 0 {
			out.Rows, out.notItem = append(out.Rows, row), append(out.notItem, validation.Totals[i] || !outsideProse)
			out.byPage = append(out.byPage, byPage)
		}
	}
	x.finder.Verify(&out.Field)
	out.continues = validation.More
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
// confirms. Otherwise the model's table is used only if it changes no extracted cell. If another model has already read the table, the version with more confirmed cells is kept.
func (c *fillSession) mergeTable(table transcribedTable, origin doc.Field, meetsTarget bool) {
	if extracted := c.document.Result.Field(table.Name); len(table.Rows) == 0 || !meetsTarget && extracted != nil && !extends(table.Field, *extracted) {
		return
	}
	table.Source, table.Model, table.untrusted = origin.Source, origin.Model, table.untrusted || !meetsTarget
	current, previous := c.out.Field(table.Name), c.tables[table.Name]
	extracted := c.document.Result.Field(table.Name)
	c.confirmCells(&table, extracted, &previous.Field)
	if c.confirmCells(&previous, extracted, &table.Field); len(previous.Rows) > 0 && previous.betterThan(table) {
		table = previous
	}
	c.tables[table.Name] = table
	shown := cloneFields([]doc.Field{table.Field})[0] // document-level checks modify the copy
	if table.confirmed {
		accept.Record(&shown, accept.AllCellsConfirmed)
	}
	if current == nil {
		c.insertField(shown)
		return
	}
	accept.Propose(current, shown)
}

// confirmCells records which cells of a table that an LLM read are confirmed, and sets the table's confidence.
// A cell is confirmed if the page confirms it, or if another reading of the same table has the same cell.
// otherVersions holds those readings, from local extraction or another model. The whole table is confirmed if all
// cells are and no row is missing.
func (c *fillSession) confirmCells(table *transcribedTable, otherVersions ...*doc.Field) {
	table.Confidence, table.confirmed = 1, table.complete
	for i, row := range table.Rows {
		belongs := !table.notItem[i] && (!c.hasTextColumn(table.Name) || slices.ContainsFunc(row, isTextCell))
		for k := range row {
			f := &row[k]
			f.Source, f.Model = table.Source, table.Model
			if f.Box != nil && slices.ContainsFunc(otherVersions, func(o *doc.Field) bool { return o != nil && containsCell(*o, *f) }) {
				accept.Record(f, accept.ModelAgrees)
			}
			if belongs && (table.byPage[i][k] || slices.Contains(f.Checks, doc.CheckModelAgrees)) {
				accept.RecordFigure(f, accept.CellConfirmed, cellAgreed)
			}
			table.Confidence = min(table.Confidence, f.Confidence)
			table.confirmed = table.confirmed && isConfirmed(*f)
		}
	}
}

// betterThan reports whether t is a better LLM reading of a table than o. The reading with more confirmed cells is
// better. In a tie, it compares the number of cells found on the page minus the number not found.
func (t transcribedTable) betterThan(o transcribedTable) bool {
	if a, b := t.countCells(isConfirmed), o.countCells(isConfirmed); a != b {
		return a > b
	}
	return t.countCells(isOnPage)-t.countCells(isNotOnPage) > o.countCells(isOnPage)-o.countCells(isNotOnPage)
}

func isConfirmed(f doc.Field) bool { return accept.Has(f, accept.CellConfirmed) }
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
			return f.Name == cell.Name && value.Equal(f.Type, f.Value, cell.Value) && f.Page == cell.Page && f.Box != nil && f.Box.Overlaps(*cell.Box)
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

// doubtTables records a doubt about each table that an LLM read and that is untrusted or contains the document's
// total. A correct sum proves little for an uncalibrated model, which may have omitted one row and included another
// that makes up the difference.
func (c *fillSession) doubtTables() {
	for i, f := range c.out.Fields {
		if table, transcribed := c.tables[f.Name]; transcribed && f.Model == table.Model && (table.untrusted || c.containsTotal(f)) {
			accept.Record(&c.out.Fields[i], accept.ModelTableUntrusted)
		}
	}
	c.decide()
}
