package fill

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/accept"
	"github.com/recto-edge/recto/node/extract/rules/check"
	"github.com/recto-edge/recto/node/extract/value"
	"github.com/recto-edge/recto/node/llm/fill/pages"
	"github.com/recto-edge/recto/node/llm/request"
)

// modelTable is a table that a model has read, with what the page shows about it.
type modelTable struct {
	doc.Field
	located, unlocated int  // numbers of cells
	isInexact          bool // a cell is not printed as it is, lacks some of its text, or was read poorly
	isSuspect          bool // a row holds totals or stands in a sentence, which may be a prompt injection
	continues          bool // more rows follow on the page
	isComplete         bool // a column adds up to a printed amount, or no text in the columns is left over
}

// mergeTable merges the model's rows for table s. A table that both readers have is confirmed. Otherwise the model's
// table is shown, and is accepted if all of its cells are printed in their rows and no row is missing.
func (m *merger) mergeTable(s doc.FieldSpec) {
	rows, answered := m.response.Tables[s.Name]
	if !answered {
		return
	}
	table, extracted := m.locateTable(s, rows), m.out.Field(s.Name)
	mayConfirm := (m.confirms || m.inherited) && len(m.response.UnreadPages) == 0 && !table.isSuspect && !m.containsTotal(table.Field)
	isSame := extracted != nil && hasSameCells(s, table.Field, *extracted)
	switch {
	case len(table.Rows) == 0:
		if m.agreed[s.Name] = extracted == nil; extracted != nil && m.isImported() && m.sawAll && m.isVisible(*extracted) {
			m.yieldTable(extracted)
		}
	case isSame && !m.isImported():
		if mayConfirm && table.unlocated == 0 && !table.continues && !slices.ContainsFunc(slices.Concat(extracted.Rows...), m.isPoorlyRead) {
			m.confirmTable(extracted, accept.ReadersAgree, accept.ReadersAgree)
		}
	case extracted != nil && !m.mayReplaceTable(table, *extracted):
		if m.isImported() {
			addMissingCells(s, extracted, table.Field)
		}
		if m.plan.whole && !isSame {
			accept.Record(extracted, accept.ModelDisputes)
		}
	default:
		shown := check.Fields(m.document.Type, []doc.Field{table.Field})[0]
		hasFailed := slices.ContainsFunc(slices.Concat(shown.Rows...), func(cell doc.Field) bool { return len(cell.FailedChecks) > 0 })
		switch {
		case !mayConfirm:
			accept.Record(&shown, accept.ModelTableUntrusted)
		case !hasFailed && !table.isInexact && !table.continues && (table.isComplete || isSame):
			m.confirmTable(&shown, accept.AllCellsConfirmed, accept.CellConfirmed)
		}
		if extracted == nil {
			m.out.Fields = append(m.out.Fields, shown)
		} else {
			accept.Propose(extracted, shown)
		}
	}
}

// addMissingCells adds the cells of the model's table that f lacks, if both have the same number of rows.
func addMissingCells(s doc.FieldSpec, f *doc.Field, table doc.Field) {
	for i := 0; i < len(f.Rows) && len(f.Rows) == len(table.Rows); i++ {
		missing := slices.DeleteFunc(slices.Clone(table.Rows[i]), func(cell doc.Field) bool { return check.HasField(f.Rows[i], cell.Name) })
		f.Rows[i] = check.SortCells(s, slices.Concat(f.Rows[i], missing))
	}
}

// yieldTable removes the imported table f, in which the model finds no row, unless f is accepted or exact data.
func (m *merger) yieldTable(f *doc.Field) {
	if f.Accepted || hasExactSource(*f) {
		accept.Record(f, accept.ModelFindsNone)
		return
	}
	name := f.Name
	m.out.Fields = slices.DeleteFunc(m.out.Fields, func(o doc.Field) bool { return o.Name == name })
}

func (m *merger) confirmTable(f *doc.Field, ofTable, ofCells *accept.Reason) {
	m.agreed[f.Name] = true
	accept.RecordFigure(f, ofTable, agreedConfidence)
	accept.ForCells(f, func(cell *doc.Field) { accept.RecordFigure(cell, ofCells, agreedConfidence) })
}

// mayReplaceTable reports whether the model's table is shown in place of the extracted one. It never drops an accepted
// amount. A model that only makes suggestions may add rows and cells, but change none.
func (m *merger) mayReplaceTable(table modelTable, extracted doc.Field) bool {
	if hasExactSource(extracted) || !hasCells(table.Field, extracted, isProtected) {
		return false
	}
	isCredible := len(m.response.UnreadPages) == 0 && (m.sawImages() || table.located > table.unlocated)
	return m.isImported() || m.leads() && isCredible || hasCells(table.Field, extracted, func(doc.Field) bool { return true })
}

// locateTable returns the table s with the model's rows, each cell with its place on the page.
func (m *merger) locateTable(s doc.FieldSpec, rows [][]request.Value) modelTable {
	cells, texts := m.parseCells(s, rows)
	found := m.pages.Table(s, texts)
	validation := m.pages.ValidateTable(s, found)
	out := modelTable{continues: validation.More, isComplete: !validation.Gaps}
	out.Field = doc.Field{Name: s.Name, Type: doc.Table, Source: m.source, Method: methodAsked, Model: m.model, Confidence: modelOnlyConfidence}
	for i, places := range found {
		var row []doc.Field
		for c, a := range cells[i] {
			if a != nil {
				row = append(row, m.placeCell(&out, s.Columns[c], *a, places[c], validation, i, c))
			}
		}
		isPrinted := slices.ContainsFunc(places, func(at *pages.Location) bool { return at != nil })
		isOutsideProse := slices.ContainsFunc(places, func(at *pages.Location) bool { return at != nil && !m.pages.InProse(*at) })
		out.isSuspect = out.isSuspect || validation.Totals[i] || isPrinted && !isOutsideProse
		if out.isInexact = out.isInexact || !isPrinted; len(row) > 0 || m.isImported() {
			out.Rows = append(out.Rows, append([]doc.Field{}, row...))
		}
	}
	for c, adds := range validation.Sum {
		out.isComplete = out.isComplete || adds && !slices.ContainsFunc(found, func(row []*pages.Location) bool { return row[c] == nil })
	}
	m.finder.Verify(&out.Field)
	return out
}

// parseCells returns the answers in the rows of table s, with nil for an empty cell, and the texts to look for.
func (m *merger) parseCells(s doc.FieldSpec, rows [][]request.Value) ([][]*answer, []pages.Row) {
	cells, texts := make([][]*answer, len(rows)), make([]pages.Row, len(rows))
	for i, row := range rows {
		cells[i], texts[i].Cells = make([]*answer, len(s.Columns)), make([]string, len(s.Columns))
		for c, v := range row {
			if v.JSON == nil || s.Columns[c].Schema == nil && v.Text() == "" {
				continue
			}
			if a, ok := m.parse(s.Columns[c], v); ok {
				cells[i][c], texts[i].Cells[c] = &a, m.searchText(s.Columns[c], a, v)
			} else if m.isCustom {
				m.reportInvalid(s.Name, v)
			}
		}
	}
	return cells, texts
}

// placeCell returns answer a as the cell in row i and column c, and updates what table knows about its cells. at is nil
// if the cell was not found.
func (m *merger) placeCell(table *modelTable, column doc.FieldSpec, a answer, at *pages.Location, v pages.TableValidation, i, c int) doc.Field {
	switch {
	case a.Value == "":
		return a.Field
	case at == nil:
		if table.unlocated++; column.Structured {
			m.locateParts(&a, v.Lines[i])
		}
		table.isInexact = true
		return m.toField(a)
	}
	m.place(column, &a, *at)
	cell := m.toField(a)
	if table.located++; v.Product[i][c] {
		accept.Check(&cell, check.Product, true)
	} else if v.Sum[c] {
		accept.Check(&cell, check.Sum, true)
	}
	isPartial := !pages.IsNumeric(column.Type) && !v.Whole[i][c]
	table.isInexact = table.isInexact || a.support != printedSame || isPartial || m.isPoorlyRead(cell)
	table.isSuspect = table.isSuspect || column.Type == doc.Money && m.pages.InProse(*at)
	if table.Box == nil {
		table.Page, table.Box = cell.Page, cell.Box
	} else if table.Page == cell.Page {
		box := table.Box.Union(*cell.Box)
		table.Box = &box
	}
	return cell
}

// hasSameCells reports whether the tables a and b have the same values in the same rows.
func hasSameCells(s doc.FieldSpec, a, b doc.Field) bool {
	return slices.EqualFunc(a.Rows, b.Rows, func(x, y []doc.Field) bool {
		return len(x) == len(y) && !slices.ContainsFunc(x, func(cell doc.Field) bool {
			other := check.Cell(y, cell.Name)
			return other == nil || !isSameValue(s.Columns[check.Column(s, cell.Name)], cell.Value, other.Value)
		})
	})
}

// hasCells reports whether table has, in the same columns, the values of all cells of other that satisfy match.
func hasCells(table, other doc.Field, match func(doc.Field) bool) bool {
	key := func(cell doc.Field) [2]string { return [2]string{cell.Name, value.CompareForm(cell.Type, cell.Value)} }
	missing := map[[2]string]int{}
	for _, cell := range slices.Concat(other.Rows...) {
		if match(cell) {
			missing[key(cell)]++
		}
	}
	for _, cell := range slices.Concat(table.Rows...) {
		if len(missing) == 0 {
			break
		}
		k := key(cell)
		if missing[k]--; missing[k] <= 0 {
			delete(missing, k)
		}
	}
	return len(missing) == 0
}

// containsTotal reports whether a cell of table is an accepted amount of the document. A table that consists only of
// the total would add up trivially.
func (m *merger) containsTotal(table doc.Field) bool {
	cells := slices.Concat(table.Rows...)
	return slices.ContainsFunc(m.out.Fields, func(f doc.Field) bool {
		return f.Type == doc.Money && f.Accepted && f.Box != nil &&
			slices.ContainsFunc(cells, func(x doc.Field) bool { return x.Box != nil && x.Page == f.Page && x.Box.Overlaps(*f.Box) })
	})
}
