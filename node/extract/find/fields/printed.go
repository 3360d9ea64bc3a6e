package fields

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/measure"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/learned/induction"
	"github.com/recto-edge/recto/node/extract/learned/template"
	"github.com/recto-edge/recto/node/extract/locate"
	"github.com/recto-edge/recto/node/extract/rules/forms"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/validate"
	"github.com/recto-edge/recto/node/extract/structure"
)

// This file compares each value with its printed text, whichever reader found it: the rules, a template or a language
// model. Package value finds the doubts. Here, other evidence settles some of them, and the rest become failed checks.

// The doubts that each kind of evidence settles. Only settleUsualText settles value.Qualified.
const (
	settledByRules      = value.OtherSign // rules and templates sign an amount by its role, as they do a discount
	settledByTemplate   = settledByRules | value.TwoReadings
	settledByLayout     = settledByTemplate | value.Unclear // confirmed documents have the same marks and words beside the value
	settledByCrossCheck = settledByLayout | value.Repaired
	settledByArithmetic = settledByCrossCheck | value.ExtraDecimals | value.Unexplained
)

// Verify compares the value of field, or its cells, with the printed text. It records what the value does not express,
// and sets the printed unit of a number.
func (f *Finder) Verify(field *doc.Field) { f.r.verify(field, 0) }

// VerifyMarked is like Verify for a reader that has interpreted the column of a value and the marks beside it.
func (f *Finder) VerifyMarked(field *doc.Field) { f.r.verify(field, settledByLayout) }

// PrintedText returns the text that Verify compares with field, which must have a box. A table cell has no label.
func (f *Finder) PrintedText(field doc.Field, hasLabel bool) value.Printed {
	return f.r.printedText(field, hasLabel)
}

// verifyPrinted verifies all of fs. reading is nil if no template was used.
func (r *reader) verifyPrinted(fs []doc.Field, reading *template.Reading) {
	for i, f := range fs {
		settled := settledByRules
		if reading != nil && reading.Values[f.Name].Certain && reading.Values[f.Name].Value == f.Value {
			settled = settledByTemplate
		}
		if f.Method == ByTemplate && isCertain(r.examples.Values[f.Name]) {
			settled = settledByTemplate
		}
		if accept.Has(f, accept.LayoutConfirmed) {
			settled = settledByLayout
		}
		if r.isExampleGuess(f) {
			settled &^= value.OtherSign
		}
		r.verify(&fs[i], settled)
		isOpenNumber := (f.Type == doc.Number || f.Type == doc.Money) && !accept.Has(f, accept.LayoutConfirmed)
		if isOpenNumber && r.isExampleGuess(f) && hasDoubt(r.examples.Values[f.Name], induction.ReasonNotation) {
			accept.Record(&fs[i], accept.Inexact)
		}
		if r.beginsLongerText(fs[i]) {
			accept.Record(&fs[i], accept.Inexact)
		}
		r.settleUsualText(&fs[i], r.examples)
	}
	if r.page.Hints.HasThreeDecimals() {
		doubtInferredAmounts(fs)
	}
}

// beginsLongerText reports whether the number f of a user's type is followed in its entry by words that are neither its
// unit nor the next label, as in "12 Dock Road". A number within a sentence begins no entry, and neither does an amount
// or a rate.
func (r *reader) beginsLongerText(f doc.Field) bool {
	if f.Type != doc.Number || f.Box == nil || f.Raw == "" || !types.IsCustom(r.page.Type) {
		return false
	}
	printed := r.printedText(f, true)
	rest := strings.TrimLeftFunc(printed.Raw+printed.After, func(c rune) bool { return !unicode.IsLetter(c) && c != '(' })
	words, before := strings.Fields(rest), printed.Before[strings.LastIndexByte(printed.Before, ':')+1:]
	isAmount := value.DecimalsIn(printed.Raw) == value.UsualDecimals || len(value.FindCurrencies(before+printed.Raw+printed.After, value.Hints{})) > 0
	if isAmount || measure.UnitsAfter(rest).IsRate() {
		return false
	}
	return len(words) > 1 && !value.HasLetters(before, 1) && !strings.Contains(rest, ":") &&
		value.HasLetters(words[0], 2) && !strings.HasPrefix(rest, "(") && !value.IsUnit(strings.TrimRight(words[0], ".,"))
}

// doubtInferredAmounts records two readings on the inferred amounts of fs if a printed amount has two.
func doubtInferredAmounts(fs []doc.Field) {
	if !slices.ContainsFunc(fs, func(f doc.Field) bool { return f.Type == doc.Money && accept.Has(f, accept.TwoReadings) }) {
		return
	}
	for i, f := range fs {
		if f.Type == doc.Money && !value.IsZeroAmount(f.Value) && accept.Has(f, accept.Inferred) {
			accept.Record(&fs[i], accept.TwoReadings)
		}
	}
}

func (r *reader) verify(f *doc.Field, settled value.Doubts) {
	if f.Type == doc.Table {
		r.verifyTable(f, settled&settledByRules)
		return
	}
	var confirmed value.Doubts
	switch {
	case slices.Contains(f.Checks, validate.Sum):
		confirmed = settledByArithmetic
	case slices.Contains(f.Checks, accept.Proven):
		confirmed = settledByCrossCheck
	}
	if f.Type == doc.Money && value.DecimalsIn(f.Value) == value.MaxDecimals {
		confirmed &^= value.TwoReadings // a sum also holds if all of its amounts are 1,000 times larger
	}
	RecordDoubts(f, r.findDoubts(f, true)&^(settled|confirmed))
}

// verifyTable verifies the cells of a table, and records their doubts on the table too.
func (r *reader) verifyTable(table *doc.Field, settled value.Doubts) {
	spec, _ := r.page.Type.Field(table.Name)
	// Package items divides the text of a row among the columns, and reads a rate from a remark such as "VAT - 20%".
	isItems := spec.Role() != doc.RoleNone || validate.Column(spec, "line_total") >= 0
	accept.ForCells(table, func(*doc.Field) {}) // copies the rows
	var all value.Doubts
	notations, styles := r.findNotations(spec, table.Rows), forms.FindColumnStyles(table.Rows)
	for n, row := range table.Rows {
		for i := range row {
			cell := &row[i]
			if isItems && (cell.Type == doc.Text || cell.Type == doc.Percent) {
				continue
			}
			doubts := r.findDoubtsWith(cell, false, notations[cell.Name]) &^ settled
			if styles.HasOpenSign(*cell) || !isItems && styles.MayBeStatistic(*cell, row) || n > 0 && forms.IsDittoMark(*cell) {
				doubts |= value.TwoReadings
			}
			if isItems && isFactor(*cell) && validate.Column(spec, "unit") >= 0 {
				cell.Unit, doubts = "", doubts&^value.Unclear // the unit has its own cell, whether or not it is known
			}
			if isCalculated(*cell, row) {
				doubts &^= settledByArithmetic
			} else if cell.Unit != "" && hasUnitInColumn(table.Rows, n, *cell) {
				doubts &^= value.Unclear
			}
			RecordDoubts(cell, doubts)
			all |= doubts
		}
	}
	RecordDoubts(table, all)
	if !isItems {
		r.doubtMisshapenCells(spec, table)
	}
}

// doubtMisshapenCells doubts the scanned cells of table that OCR has probably misread, judging by their column.
func (r *reader) doubtMisshapenCells(spec doc.FieldSpec, table *doc.Field) {
	isScanned := map[int]bool{}
	for i, p := range r.page.Layout.Pages {
		isScanned[r.page.PageNumber(i)] = layout.SourceOf(p) == doc.FromOCR
	}
	columns := map[string][]*doc.Field{}
	for _, row := range table.Rows {
		for i, cell := range row {
			if isScanned[cell.Page] && cell.Box != nil && cell.Value != "" && cell.Source != doc.FromPerson && !isCalculated(cell, row) {
				columns[cell.Name] = append(columns[cell.Name], &row[i])
			}
		}
	}
	for _, column := range spec.Columns {
		for _, cell := range forms.FindMisshapen(columns[column.Name]) {
			accept.Record(cell, accept.MixedShapes)
			accept.Record(table, accept.MixedShapes)
		}
	}
}

// findNotations returns the conventions of each column of rows, by its name.
func (r *reader) findNotations(spec doc.FieldSpec, rows [][]doc.Field) map[string]value.Hints {
	texts := map[string][]string{}
	for _, row := range rows {
		for _, cell := range row {
			texts[cell.Name] = append(texts[cell.Name], cell.Raw)
		}
	}
	notations := map[string]value.Hints{}
	for name, column := range texts {
		notations[name] = r.page.Hints
		if k := validate.Column(spec, name); k >= 0 {
			notations[name] = forms.Reader{Page: r.page}.ColumnHints(spec.Columns[k], column)
		}
	}
	return notations
}

func isFactor(cell doc.Field) bool { return cell.Name == "quantity" || cell.Name == "unit_price" }

// isCalculated reports whether arithmetic confirms a cell of row.
func isCalculated(cell doc.Field, row []doc.Field) bool {
	return slices.Contains(cell.Checks, validate.Sum) || slices.ContainsFunc(row, func(o doc.Field) bool {
		return (isFactor(cell) || o.Name == cell.Name) && slices.Contains(o.Checks, validate.Product)
	})
}

// hasUnitInColumn reports whether cell, in row n, has the unit of the cells above and below it, and is positive. A word
// that follows the numbers of a column is their unit, even if package locale does not list it.
func hasUnitInColumn(rows [][]doc.Field, n int, cell doc.Field) bool {
	neighbours := rows[max(0, n-1):min(len(rows), n+2)]
	return len(neighbours) > 1 && !strings.HasPrefix(cell.Value, "-") && !slices.ContainsFunc(neighbours, func(row []doc.Field) bool {
		other := validate.Cell(row, cell.Name)
		return other == nil || !strings.HasSuffix(other.Raw, cell.Unit)
	})
}

// RecordDoubts records the doubts about the value of f as failed checks.
func RecordDoubts(f *doc.Field, doubts value.Doubts) {
	if doubts&value.TwoReadings != 0 {
		accept.Record(f, accept.TwoReadings)
	}
	if doubts&^value.TwoReadings != 0 {
		accept.Record(f, accept.Inexact)
	}
}

// findDoubts returns the doubts about f, and sets its printed unit or currency. A value that is not read from the
// page has no doubts.
func (r *reader) findDoubts(f *doc.Field, hasLabel bool) value.Doubts {
	return r.findDoubtsWith(f, hasLabel, r.page.Hints)
}

// findDoubtsWith is like findDoubts for a value with the given conventions.
func (r *reader) findDoubtsWith(f *doc.Field, hasLabel bool, hints value.Hints) value.Doubts {
	if f.Raw == "" || f.Box == nil || f.Method == page.Derived || slices.Contains(f.Checks, accept.Derived) && accept.Has(*f, accept.Inferred) {
		return 0
	}
	printed, reliesOnLayouts := r.printedText(*f, hasLabel), types.ReliesOnLayouts(r.page.Type.Name)
	if f.Type == doc.Date && !reliesOnLayouts {
		printed.Before = "" // the rules for invoices weigh the words before a date themselves
	}
	verified := value.Verify(f.Type, f.Value, printed, hints)
	if f.Type == doc.Number {
		f.Unit = cmp.Or(verified.Unit, f.Unit) // or else the unit in the label
	}
	if f.Type == doc.Money && verified.Currency != "" && verified.Currency != r.page.Hints.Currency && reliesOnLayouts {
		f.Currency = verified.Currency // and not that of the other amounts
	}
	if reliesOnLayouts && locale.IsExactly("ledger marks", verified.Unit) { // "25 H" may be a credit or 25 hours
		f.Unit, verified.Doubts = "", verified.Doubts|value.Unclear
	}
	if reliesOnLayouts && (f.Type == doc.Number || f.Type == doc.Money) && hasUnclearBracket(printed) {
		verified.Doubts |= value.Unclear
	}
	if reliesOnLayouts && (forms.HasOpenCentury(*f) || hasLabel && forms.Reader{Page: r.page}.MayContinue(*f)) {
		verified.Doubts |= value.TwoReadings
	}
	if hasLabel && (forms.Reader{Page: r.page}).HasOpenAnswer(*f) {
		verified.Doubts |= value.TwoReadings
	}
	return verified.Doubts
}

// hasUnclearBracket reports whether a number has a bracket that may or may not make it negative, as in "[25]" and "25)".
func hasUnclearBracket(p value.Printed) bool {
	isSquare := strings.HasSuffix(strings.TrimSpace(p.Before), "[") || strings.HasPrefix(p.Raw, "[")
	isLone := strings.Contains(p.Raw+p.After, ")") && !strings.Contains(p.Before+p.Raw+p.After, "(")
	return isSquare || isLone
}

// printedText returns the text of f with the rest of its cell.
func (r *reader) printedText(f doc.Field, hasLabel bool) value.Printed {
	out, isFirst := value.Printed{Raw: f.Raw}, true
	for _, row := range r.rowsOnPage(f.Page) {
		at := locate.TokensIn(row, *f.Box)
		if at.To == 0 {
			continue
		}
		from, to := row.CellOf(at.From).From, row.CellOf(at.To-1).To
		if hasLabel {
			from = r.endOfLabel(row, from, at.From)
		} else if types.ReliesOnLayouts(r.page.Type.Name) {
			from, to = r.findCellEdge(row, at.From, from, -1), r.findCellEdge(row, at.To-1, to-1, 1)+1
		}
		head := row.TextOf(layout.Span{From: from, To: at.From}) + " "
		if before, after, isFound := strings.Cut(row.TextOf(at), f.Raw); isFound {
			tail := row.TextOf(layout.Span{From: at.To, To: to})
			printed := value.Printed{Before: head + before, Raw: f.Raw, After: after + " " + tail}
			if hasLabel && types.ReliesOnLayouts(r.page.Type.Name) {
				return withSignCells(printed, row, at)
			}
			return printed
		}
		if isFirst { // of several lines
			out.Before, isFirst = head, false
		}
	}
	return out
}

// findCellEdge returns the last token of row, from start to limit in steps of 1 or -1, before a value of another table
// column. A column without a heading of its own may hold a part of the value, and any column its sign or unit.
func (r *reader) findCellEdge(row *layout.Row, start, limit, step int) int {
	const minWordLetters = 4
	if start == limit {
		return limit
	}
	tables := r.findTables()
	own, ok := tables.At(row.Page, row.Tokens[start].Box)
	for i := start; ok && i != limit; i += step {
		next, isInTable := tables.At(row.Page, row.Tokens[i+step].Box)
		if !isInTable || next.Table != own.Table {
			continue
		}
		a, b := own.Table.Columns[own.Column].Heading(), own.Table.Columns[next.Column].Heading()
		text := own.Table.Rows[next.Row].Cells[next.Column].Value()
		isValue := value.HasDigit(text) || value.HasLetters(text, minWordLetters) && !locale.Is("qualifiers", text)
		if a != "" && b != "" && a != b && isValue {
			return i
		}
	}
	return limit
}

// findTables returns the tables of the document. Even a cached structure.FindTables visits every page, which is too
// slow to repeat for each cell.
func (r *reader) findTables() *structure.TableSet {
	if r.tables == nil {
		r.tables = structure.FindTables(r.page.Layout)
	}
	return r.tables
}

// withSignCells adds a comparison sign or a credit mark that has a cell of its own beside the value in the tokens at.
// A dash is left out, because it may be an empty cell.
func withSignCells(p value.Printed, row *layout.Row, at layout.Span) value.Printed {
	if at.From > 0 && strings.TrimSpace(p.Before) == "" {
		if text := row.TextOf(row.CellOf(at.From - 1)); value.SignBefore(text, p.Raw) == text && strings.Trim(text, "-−–—") != "" {
			p.Before = text + " "
		}
	}
	if next := row.CellOf(at.To - 1).To; next < len(row.Tokens) {
		if text := row.TextOf(row.CellOf(next)); locale.IsExactly("credit marks", text) {
			p.After += " " + text
		}
	}
	return p
}

// rowsOnPage returns the rows of the page with the given number.
func (r *reader) rowsOnPage(number int) []*layout.Row {
	rows := r.page.Layout.Rows
	search := func(index int) int {
		i, _ := slices.BinarySearchFunc(rows, index, func(row *layout.Row, n int) int { return row.Page - n })
		return i
	}
	index := r.pageIndex(number)
	return rows[search(index):search(index+1)]
}

// pageIndex returns the index of the page with the given number, or -1.
func (r *reader) pageIndex(number int) int {
	for i := range r.page.Layout.Pages {
		if r.page.PageNumber(i) == number {
			return i
		}
	}
	return -1
}

// endOfLabel returns the token after the last label in the tokens [from, to) of row, or from. A label before a lone
// mark is kept, because that mark may only separate the label from its value.
func (r *reader) endOfLabel(row *layout.Row, from, to int) int {
	for _, m := range r.page.LabelsOnRow(row) {
		if m.At.To > from && m.At.To <= to && row.Tokens[m.At.To].Squash != "" {
			from = m.At.To
		}
	}
	return from
}
