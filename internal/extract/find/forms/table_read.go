package forms

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/internal/extract/core/accept"
	"github.com/recto-edge/recto/internal/extract/core/locale"
	"github.com/recto-edge/recto/internal/extract/core/value"
	"github.com/recto-edge/recto/internal/extract/find/page"
	"github.com/recto-edge/recto/internal/extract/find/validate"
	"github.com/recto-edge/recto/internal/extract/structure"
	"github.com/recto-edge/recto/node/doc"
)

// tableReader collects the rows of one table of a document type, and what it leaves out.
type tableReader struct {
	Reader
	spec doc.FieldSpec
	rows [][]doc.Field
	leftOut
	accounted map[*structure.Table]bool // the tables of which each row is read or reported
}

// Table returns the table that spec defines, with a warning about each kind of row or cell that it leaves out. The rows
// are those of the tables of package structure whose headings match spec best. The field has no rows if none does.
// guessed holds, by column name, the normalised labels of spec that only resemble the column's title.
func (r Reader) Table(spec doc.FieldSpec, guessed map[string][]string) (doc.Field, []doc.Warning) {
	all := structure.FindTables(r.Page.Layout)
	reader, confidence := tableReader{Reader: r, spec: withoutLabels(spec, guessed)}, validate.CellSure
	reader.accounted = map[*structure.Table]bool{}
	mapped, isStated := 0, false
	for _, t := range r.chooseTables(reader.spec, all.Tables) {
		mapped, isStated = max(mapped, reader.readTable(t)), isStated || t.source.Stated
	}
	if !isStated {
		reader.reportStrayRows(all)
		reader.retryByLabels(spec, guessed, min(mapped, reader.countFilledColumns()), all)
	}
	if len(reader.rows) == 0 && mapped == 0 {
		reader.readWithoutHeadings(all.Tables)
		confidence = validate.CellDerived
	}
	reader.reportSimilarTables(all.Tables)
	field, _ := validate.Table(spec, reader.rows, "table", confidence)
	return field, reader.warnings(spec.Name)
}

// countFilledColumns returns the number of defined columns that have a cell in some row.
func (r *tableReader) countFilledColumns() int {
	return count(r.spec.Columns, func(c doc.FieldSpec) bool {
		return slices.ContainsFunc(r.rows, func(row []doc.Field) bool { return validate.HasField(row, c.Name) })
	})
}

// withoutLabels returns spec without the given normalised labels of each column.
func withoutLabels(spec doc.FieldSpec, labels map[string][]string) doc.FieldSpec {
	spec.Columns = slices.Clone(spec.Columns)
	for k, column := range spec.Columns {
		spec.Columns[k].Labels = slices.DeleteFunc(slices.Clone(column.Labels), func(label string) bool {
			return slices.Contains(labels[column.Name], value.Squash(label))
		})
	}
	return spec
}

// retryByLabels reads the table as Goods does, and takes that result if it has more named columns than mapped, or
// rows that r has lost. White space alone does not show every table: a short one of two columns looks like a form.
func (r *tableReader) retryByLabels(spec doc.FieldSpec, guessed map[string][]string, mapped int,
	all *structure.TableSet,
) {
	if mapped == len(spec.Columns) && r.lost.count == 0 {
		return
	}
	rows, headers := r.readTables(spec)
	named := map[string]bool{}
	for _, row := range rows {
		for i, cell := range row {
			if len(guessed[cell.Name]) > 0 {
				recordGuess(spec.Columns[validate.Column(spec, cell.Name)], &row[i])
			} else if !accept.IsGuessed(cell) {
				named[cell.Name] = true
			}
		}
	}
	hasMoreColumns := len(named) > mapped && 10*len(slices.Concat(rows...)) >= 9*len(slices.Concat(r.rows...))
	hasLostRows := len(rows) > len(r.rows) && (len(r.rows) == 0 || r.lost.count > 0 && len(named) >= mapped)
	if !hasMoreColumns && !hasLostRows {
		return
	}
	r.rows, r.leftOut, r.accounted = rows, leftOut{}, nil
	for _, t := range headers {
		r.merge(t.left)
	}
	r.reportStrayRows(all)
}

// chooseTables returns the tables whose headings match spec best, and those that only lack one of their columns.
func (r Reader) chooseTables(spec doc.FieldSpec, all []*structure.Table) (tables []mappedTable) {
	var best mappedTable
	for _, t := range all {
		if r.titlesOtherList(spec, t.Title) || len(t.DataRows()) == 0 {
			continue
		}
		if m := r.mapTable(spec, t); m.rank > 0 {
			if tables = append(tables, m); m.compare(best) > 0 {
				best = m
			}
		}
	}
	return slices.DeleteFunc(tables, func(m mappedTable) bool {
		named := countNamed(m.columns)
		isVariant := named >= minTableCells && named >= countMapped(best.columns)-1
		return m.compare(best) < 0 && !isVariant
	})
}

// compare returns a positive number if the headings of t match better than those of other.
func (t mappedTable) compare(other mappedTable) int {
	return cmp.Or(t.rank-other.rank, min(countNamed(t.columns), 1)-min(countNamed(other.columns), 1))
}

// titlesOtherList reports whether the title of a table or a group has a negative label of spec, or names another table
// of the type instead of spec.
func (r Reader) titlesOtherList(spec doc.FieldSpec, title string) bool {
	form := value.Squash(title)
	isNamed := func(f doc.FieldSpec) bool {
		return f.Type == doc.Table && (form == value.Squash(f.Name) || form == value.Squash(f.Title))
	}
	namesOther := form != "" && !isNamed(spec) && slices.ContainsFunc(r.Page.Fields, isNamed)
	return namesOther || hasExcludingPhrase(spec, title)
}

// readTable reads the data rows of t, and accounts for all others. It returns the number of defined columns that the
// headings of columns and groups name.
func (r *tableReader) readTable(t mappedTable) (mapped int) {
	r.accounted[t.source] = true
	groups := mapLabelledGroups(r.spec, t)
	for k := range r.spec.Columns {
		if hasColumn(t.columns, k) || groups.fills(k) {
			mapped++
		}
	}
	r.guessRemainingColumns(r.spec, t, groups)
	groups.guessUnlabelled(r.spec, t)
	isForeign := func(group structure.TableCell) bool { return r.titlesOtherList(r.spec, group.Value()) }
	for _, row := range t.body {
		text := value.Tidy(row.Text())
		_, fillsColumn := groups[text]
		switch {
		case text == "", row.Kind == structure.RowHeader, row.Kind == structure.RowGroup && fillsColumn:
		case slices.ContainsFunc(row.Groups, isForeign):
		case row.Kind == structure.RowData:
			r.readRow(t.columns, groups, row)
		default:
			r.skipped.Add(r.Page.PageNumber(row.Page), text)
		}
	}
	return mapped
}

// readRow reads one data row. An unreadable figure leaves a cell without a value, which a reviewer can fill in.
func (r *tableReader) readRow(columns []column, groups groupColumns, row structure.Row) {
	var cells, unreadable []doc.Field
	add := func(k int, unit string, isGuessed bool, printed structure.TableCell) {
		cell, ok := r.readCell(r.spec.Columns[k], unit, printed)
		if ok && isGuessed {
			recordGuess(r.spec.Columns[k], &cell)
		}
		if ok {
			cells = append(cells, cell)
		} else if !statesNoValue(cell.Raw) {
			unreadable = append(unreadable, cell)
		}
	}
	for c, col := range columns {
		if col.spec >= 0 {
			add(col.spec, col.unit, col.isGuessed, row.Cells[c])
		}
	}
	switch {
	case len(cells) == 0 && len(unreadable) > 0:
		r.lost.Add(r.Page.PageNumber(row.Page), row.Text())
		return
	case len(cells) == 0: // only columns that the type does not define are filled
		r.skipped.Add(r.Page.PageNumber(row.Page), row.Text())
		return
	}
	for _, heading := range slices.Backward(row.Groups) {
		if g, ok := groups[heading.Value()]; ok && !validate.HasField(cells, r.spec.Columns[g.spec].Name) {
			heading.Text, heading.Struck = g.text, nil
			add(g.spec, "", g.isGuessed, heading)
		}
	}
	for _, cell := range unreadable {
		if r.unreadable.Add(cell.Page, cell.Raw); value.HasDigit(cell.Raw) {
			cells = append(cells, cell)
		}
	}
	r.rows = append(r.rows, validate.SortCells(r.spec, cells))
}

// statesNoValue reports whether the text of a cell is empty, a dash or a word such as "n/a".
func statesNoValue(text string) bool {
	return strings.Trim(text, " -‐−–—_./…") == "" || locale.Is("empty cells", text)
}

// readCell parses cell as a value of the column col. unit is the default for a number without one. If the cell is no
// such value, the field has only its text and place.
func (r Reader) readCell(col doc.FieldSpec, unit string, cell structure.TableCell) (doc.Field, bool) {
	c := page.Candidate{Type: col.Type, Page: cell.Page, Box: cell.Box, Raw: cell.Value()}
	if c.Raw == "" {
		return doc.Field{}, false
	}
	if slices.ContainsFunc(strings.Fields(c.Raw), isCheckboxText) {
		return r.readTickedCell(col, cell)
	}
	hints := r.Page.Hints
	if cell.Number != "" {
		hints.Decimal = '.' // as in the text of every number that a spreadsheet states
	}
	return r.parseCandidate(col, unit, c, hints)
}

// readTickedCell is readCell for a cell with tick boxes. A cell in which nothing is ticked is empty.
func (r Reader) readTickedCell(col doc.FieldSpec, cell structure.TableCell) (doc.Field, bool) {
	c := page.Candidate{Type: col.Type, Page: cell.Page, Box: cell.Box}
	var ticked []string
	for _, p := range cell.Pieces(r.Page.Layout) {
		if col.Type == doc.YesNo {
			if parsed := r.parseCell(col, "", line{p.Row, p.At}); parsed != nil {
				return parsed[0], true
			}
		}
		if text := tickedText(line{p.Row, p.At}); text != "" {
			ticked = append(ticked, text)
		}
	}
	c.Raw = strings.Join(ticked, ", ")
	return r.parseCandidate(col, "", c, r.Page.Hints)
}

// parseCandidate is readCell for the text and place in c.
func (r Reader) parseCandidate(col doc.FieldSpec, unit string, c page.Candidate, h value.Hints) (doc.Field, bool) {
	parsed, ok := value.Parse(col.Type, c.Raw, h)
	if !ok || parsed.Doubts&value.Unexplained != 0 && !r.containsValue(col.Type, c.Raw) {
		return r.Page.NewCell(col, c, validate.CellDerived, "table"), false
	}
	c.Value = parsed.Value
	f := r.Page.NewCell(col, c, validate.CellSure, "table")
	if col.Type == doc.Number {
		f.Unit = cmp.Or(parsed.Unit, unit)
	}
	return f, true
}
