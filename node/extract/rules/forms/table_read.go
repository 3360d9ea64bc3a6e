package forms

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/validate"
	"github.com/recto-edge/recto/node/extract/structure"
)

// tableReader collects the rows of one table of a document type, and what it leaves out.
type tableReader struct {
	Reader
	spec doc.FieldSpec
	rows [][]doc.Field
	leftOut
	tables []mappedTable // that were read
	mapped int           // the most defined columns that the headings of one table name
}

// Table returns the table that spec defines, with a warning about each kind of row or cell that it leaves out. The rows
// are those of the tables of package structure whose headings match spec best. The field has no rows if none does.
// guessed holds, by column name, the normalised labels of spec that only resemble the column's title.
func (r Reader) Table(spec doc.FieldSpec, guessed map[string][]string) (doc.Field, []doc.Warning) {
	all := structure.FindTables(r.Page.Layout)
	reader, confidence := r.readByHeadings(spec, guessed), validate.CellSure
	if len(reader.rows) == 0 && reader.mapped == 0 {
		reader.readWithoutHeadings(all.Tables)
		confidence = validate.CellDerived
	}
	field, _ := validate.Table(spec, reader.rows, "table", confidence)
	return field, reader.warnings(spec.Name)
}

// countFilledColumns returns the number of defined columns that have a cell in some row.
func (r *tableReader) countFilledColumns() int { return count(r.spec.Columns, r.fills) }

func (r *tableReader) fills(column doc.FieldSpec) bool {
	return slices.ContainsFunc(r.rows, func(row []doc.Field) bool { return validate.HasField(row, column.Name) })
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

// readByHeadings reads the tables whose headings match spec. If columns or rows are missing, it passes the labels to
// package structure as a hint, and returns the fuller result.
func (r Reader) readByHeadings(spec doc.FieldSpec, guessed map[string][]string) *tableReader {
	all := structure.FindTables(r.Page.Layout)
	plain := r.readTables(withoutLabels(spec, guessed), all)
	mapped := min(plain.mapped, plain.countFilledColumns())
	if plain.isStated() || mapped == len(spec.Columns) && !plain.mayEndEarly() {
		return plain
	}
	hinted := r.readTables(spec, structure.FindHintedTables(r.Page.Layout, r.newHint(spec)))
	for _, row := range hinted.rows {
		for i, cell := range row {
			if len(guessed[cell.Name]) > 0 {
				recordGuess(spec.Columns[validate.Column(spec, cell.Name)], &row[i])
			}
		}
	}
	if hinted.improvesOn(plain, guessed) {
		return hinted
	}
	return plain
}

// improvesOn reports whether r has more named columns than other, or as many with more rows or better divided cells.
func (r *tableReader) improvesOn(other *tableReader, guessed map[string][]string) bool {
	if len(r.rows) == 0 || len(other.rows) == 0 {
		return len(r.rows) > 0
	}
	named, otherNamed := r.countNamedColumns(guessed), other.countNamedColumns(guessed)
	if named != otherNamed {
		isMerelyGuessed := otherNamed < 2 && r.tables[0].rank >= other.tables[0].rank && len(r.rows) >= other.countFullRows()
		return named > otherNamed && (otherNamed == 0 || isMerelyGuessed || 10*r.countValues() >= 9*other.countValues())
	}
	order := cmp.Or(
		r.countFullRows()-other.countFullRows(),
		other.unreadable.count-r.unreadable.count,
		len(r.tables[0].columns)-len(other.tables[0].columns))
	return r.countFilledColumns() >= other.countFilledColumns() && (order > 0 || order == 0 && r.hasCompleteLabels())
}

// countNamedColumns returns the number of filled columns whose heading is a label, and not one of guessed.
func (r *tableReader) countNamedColumns(guessed map[string][]string) int {
	named := map[string]bool{}
	for _, t := range r.tables {
		for _, c := range t.columns {
			if c.spec >= 0 && !c.isGuessed {
				named[r.spec.Columns[c.spec].Name] = true
			}
		}
	}
	return count(r.spec.Columns, func(c doc.FieldSpec) bool {
		return named[c.Name] && len(guessed[c.Name]) == 0 && r.fills(c)
	})
}

// readTables reads the tables of from that match spec.
func (r Reader) readTables(spec doc.FieldSpec, from *structure.TableSet) *tableReader {
	reader := &tableReader{Reader: r, spec: spec}
	reader.tables = r.chooseTables(spec, from.Tables)
	for _, t := range reader.tables {
		reader.mapped = max(reader.mapped, reader.readTable(t))
	}
	return reader
}

// mayEndEarly reports whether a hint could add rows: a row was unreadable, or a later line without headings of its own
// has the cells of the last row.
func (r *tableReader) mayEndEarly() bool {
	all, isRead := structure.FindTables(r.Page.Layout), map[*structure.Table]bool{}
	for _, t := range r.tables {
		isRead[t.source] = true
	}
	var last *layout.Row
	for _, row := range r.Page.Layout.Rows {
		if len(row.Cells) < minTableCells || !value.HasDigit(row.Text) {
			continue
		}
		isSameKind := func(a, b layout.Span) bool { return isFigure(row.TextOf(a)) == isFigure(last.TextOf(b)) }
		switch at, inTable := all.At(row.Page, row.Tokens[0].Box); {
		case inTable && at.Table.Rows[at.Row].Kind != structure.RowData:
		case isRead[at.Table]:
			last = row
		case last == nil, inTable && at.Table.HasHeadings(), startsWithTotalWord(row), hasColonLabel(row):
		case hasAlignedCells(row, last) && slices.EqualFunc(row.Cells, last.Cells, isSameKind):
			return true
		}
	}
	return r.lost.count > 0
}

func (r *tableReader) isStated() bool {
	return slices.ContainsFunc(r.tables, func(t mappedTable) bool { return t.source.Stated })
}

func hasValue(cell doc.Field) bool { return cell.Value != "" }

func (r *tableReader) countValues() int { return count(slices.Concat(r.rows...), hasValue) }

// countFullRows returns the number of rows that have values in more than two thirds of the filled columns.
func (r *tableReader) countFullRows() int {
	filled := r.countFilledColumns()
	return count(r.rows, func(row []doc.Field) bool { return 3*count(row, hasValue) > 2*filled })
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
	groups := r.mapLabelledGroups(r.spec, t)
	for k := range r.spec.Columns {
		if hasColumn(t.columns, k) || groups.fills(k) {
			mapped++
		}
	}
	r.guessRemainingColumns(r.spec, t, groups)
	r.settleNotations(r.spec, t)
	if !r.hasCompleteLabels() {
		groups.guessUnlabelled(r.spec, t)
	}
	isExcluded := func(group structure.TableCell) bool { return hasExcludingPhrase(r.spec, group.Value()) }
	isForeign := func(group structure.TableCell) bool { return r.titlesOtherList(r.spec, group.Value()) }
	for i, row := range t.body {
		followsHeader := i == 0 || t.body[i-1].Kind == structure.RowHeader
		text := value.Tidy(row.Text())
		_, fillsColumn := groups[text]
		switch {
		case text == "", row.Kind == structure.RowHeader, row.Kind == structure.RowGroup && fillsColumn:
		case slices.ContainsFunc(row.Groups, isExcluded):
			r.skipped.Add(r.Page.PageNumber(row.Page), text)
		case slices.ContainsFunc(row.Groups, isForeign):
		case row.Kind == structure.RowData && (!followsHeader || !t.hasFurtherHeadings(r.spec, row)):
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
	add := func(col column, printed structure.TableCell) {
		cell, ok := r.readCell(r.spec.Columns[col.spec], col, printed)
		if ok && col.isGuessed {
			recordGuess(r.spec.Columns[col.spec], &cell)
		}
		if ok {
			cells = append(cells, cell)
		} else if !statesNoValue(cell.Raw) {
			unreadable = append(unreadable, cell)
		}
	}
	for c, col := range columns {
		if col.spec < 0 {
			continue
		}
		n := len(cells)
		if add(col, row.Cells[c]); len(cells) > n && spansFigureColumns(r.spec, columns[c:], row.Cells[c]) {
			accept.Record(&cells[n], accept.TwoReadings)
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
	for c, col := range columns { // a cell that is struck out without a replacement may cancel its row
		if printed := row.Cells[c]; (col.spec >= 0 || c == 0) && len(printed.Struck) > 0 && printed.Value() == "" {
			r.struck.Add(r.Page.PageNumber(row.Page), printed.Text)
		}
	}
	for _, heading := range slices.Backward(row.Groups) {
		if g, ok := groups[heading.Value()]; ok && !validate.HasField(cells, r.spec.Columns[g.spec].Name) {
			heading.Text, heading.Struck = g.text, nil
			add(column{spec: g.spec, isGuessed: g.isGuessed}, heading)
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

// readCell parses cell as a value of the column col, with the unit and notation of printed. If the cell is not
// such a value, the field has only its text and place.
func (r Reader) readCell(col doc.FieldSpec, printed column, cell structure.TableCell) (doc.Field, bool) {
	c := page.Candidate{Type: col.Type, Page: cell.Page, Box: cell.Box, Raw: cell.Value()}
	if c.Raw == "" {
		return doc.Field{}, false
	}
	if slices.ContainsFunc(strings.Fields(c.Raw), isCheckboxText) {
		return r.readTickedCell(col, cell)
	}
	hints := *cmp.Or(printed.hints, &r.Page.Hints)
	if cell.Number != "" {
		hints.Decimal = '.' // as in the text of every number that a spreadsheet states
	}
	return r.parseCandidate(col, printed.unit, c, hints)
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
