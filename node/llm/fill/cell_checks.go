package fill

import (
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/measure"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/llm/fill/citation"
	"github.com/recto-edge/recto/node/llm/fill/pages"
)

// This file checks the cells of a user's type against their column, and the rows against the list's description.

// derivation is how the values of a column that the page hardly ever prints relate to their rows.
type derivation int

const (
	isUnexplained derivation = iota + 1 // the column is invented
	isRestated                          // most cells are printed in another notation, so the others are wrong
	isDerived
)

// derivationOf returns the derivation of column c. Half of the cells must follow from their rows, because a calculation may have
// more terms in some rows than Recto tries.
func (l *tableLocator) derivationOf(c int) derivation {
	if known := l.derivations[c]; known != 0 {
		return known
	}
	column, all, stated, following := l.spec.Columns[c], 0, 0, 0
	for i, row := range l.answers {
		if printed := l.found.Findings[i][c].Row; row[c] != nil && row[c].Value != "" && printed != nil && !isZero(*row[c]) {
			if all++; l.statesValue(column, row[c].Value, printed.Raw) {
				stated++
			} else if l.followsFromRow(i, c) {
				following++
			}
		}
	}
	switch isAsked := pages.AsksForDerivedValue(column); {
	case 4*stated >= 3*all && following == 0 && !isAsked && column.Type != doc.Text:
		l.derivations[c] = isRestated
	case 2*(stated+following) >= all || isAsked && !l.followsFromNeighbours(c, -1) && !l.followsFromNeighbours(c, 1):
		l.derivations[c] = isDerived
	default:
		l.derivations[c] = isUnexplained
	}
	return l.derivations[c]
}

// followsFromNeighbours reports whether nearly all numbers of column c follow from the row at the given distance from their own.
func (l *tableLocator) followsFromNeighbours(c, distance int) bool {
	column, all, following := l.spec.Columns[c], 0, 0
	for i, row := range l.answers {
		k := i + distance
		if pages.IsNumeric(column.Type) && k >= 0 && k < len(l.answers) && row[c] != nil && l.found.Findings[k][c].Row != nil {
			if all++; pages.IsDistinctive(magnitude(row[c].Value)) && l.weighPassage(column, row[c].Value, l.found.Findings[k][c].Row.Raw) == citation.Supports {
				following++
			}
		}
	}
	return following > 1 && 4*following >= 3*all
}

// followsFromRow reports whether the cell c of row i, which is not printed, may follow from the words of its row.
func (l *tableLocator) followsFromRow(i, c int) bool {
	column, v, finding := l.spec.Columns[c], l.answers[i][c].Value, l.found.Findings[i][c]
	if !pages.IsNumeric(column.Type) && column.Type != doc.Date {
		if finding.Instead == nil { // a category or a translation, but no code with figures of its own
			return !slices.ContainsFunc(strings.FieldsFunc(v, func(r rune) bool { return !value.IsDigit(r) }), func(digits string) bool {
				return len(digits) > len("2006") && !strings.Contains(value.Squash(finding.Row.Raw), digits)
			})
		}
		relation := l.weighPassage(column, v, finding.Instead.Raw)
		return relation == citation.Supports || relation == citation.IsUnrelated && !pages.AsksForCopy(column)
	}
	if l.weighPassage(column, v, finding.Row.Raw) == citation.Supports {
		return true
	}
	if column.Type == doc.Date {
		return false
	}
	for _, span := range value.NumberSpans(column.Description) { // a rate or a default
		if l.weighPassage(column, v, finding.Row.Raw+" ; "+column.Description[span[0]:span[1]]) == citation.Supports {
			return true
		}
	}
	if i == 0 || l.answers[i-1][c] == nil {
		return v == "1"
	}
	n, _ := strconv.ParseFloat(v, 64) // the values are canonical
	above, _ := strconv.ParseFloat(l.answers[i-1][c].Value, 64)
	step := strconv.FormatFloat(n-above, 'f', value.UsualDecimals, 64)
	return n == float64(i+1) || l.statesMagnitude(column, step, finding.Row.Raw) // a serial number or a running balance
}

// statesMagnitude reports whether text has the number v of a column with either sign.
func (l *tableLocator) statesMagnitude(column doc.FieldSpec, v, text string) bool {
	return pages.IsNumeric(column.Type) && (l.statesValue(column, v, text) || l.statesValue(column, strings.TrimPrefix("-"+v, "--"), text))
}

// statesCell reports whether text, the place or the row of a cell, has its value v in another form. A number may gain a minus
// sign if a description defines the signs, the row has a debit mark, or the number stands in a second column, as debits do.
func (l *tableLocator) statesCell(column doc.FieldSpec, v, text string, finding pages.Finding) bool {
	if column.Type == doc.Text {
		isReordered := !value.IsRespelling(v, text) && pages.NamesPeriod(column) && hasSameFigures(v, text)
		return isReordered || isoDate.MatchString(v) && l.statesValue(column, v, text)
	}
	if !pages.IsNumeric(column.Type) && !isoDate.MatchString(v) {
		return false
	}
	if measure.NewRequest(column).HasUnit() {
		text += " ; " + l.pages.UnitsAbove(*finding.Row)
	}
	isDebit := func(word string) bool { return locale.IsExactly("debit marks", word) }
	mayGainSign := pages.DefinesSign(column) || pages.AsksForSigns(l.spec) ||
		finding.Cell != nil && finding.Cell.Raw == "" || slices.ContainsFunc(strings.Fields(finding.Row.Raw), isDebit)
	return l.statesValue(column, v, text) || isNegative(v) && mayGainSign && l.statesMagnitude(column, v, text)
}

// isCutFrom reports whether the text v is only a part of the words in its place, in a column that is otherwise copied whole. The
// other cells of its row may hold the rest.
func (l *tableLocator) isCutFrom(i, c int) bool {
	finding := l.found.Findings[i][c]
	if finding.Instead == nil || !finding.IsVerbatim || finding.IsUnreliable || pages.IsNumeric(l.spec.Columns[c].Type) ||
		l.spec.Columns[c].Type == doc.Date || !l.pages.IsLegible(*finding.Instead) {
		return false
	}
	rest := value.Squash(finding.Instead.Raw)
	before, after, isPart := strings.Cut(rest, value.Squash(l.answers[i][c].Value))
	rest = before + " " + after
	for d, other := range l.answers[i] {
		if other != nil && d != c && l.found.Cells[i][d] == nil {
			rest = strings.Replace(rest, value.Squash(other.Value), "", 1)
		}
	}
	return isPart && value.HasAlnum(l.answers[i][c].Value) && len(strings.TrimSpace(rest)) > 1 // one character may mark a footnote
}

// findMiscodedCells returns the cells of booleans and options whose printed text stands for another value in more rows, or in
// as many. It needs no dictionary, and so also covers ticks and codes. An empty place counts as a text, unless OCR may have missed a mark.
func (l *tableLocator) findMiscodedCells() map[[2]int]bool {
	out := map[[2]int]bool{}
	for c, column := range l.spec.Columns {
		if !l.isCustom || !hasOptions(column) {
			continue
		}
		texts, uses, hasMarks := map[int]string{}, map[string]map[string]int{}, false
		for i, row := range l.answers {
			at := l.found.Findings[i][c].Cell
			if row[c] == nil || row[c].Value == "" || at == nil || isScan(l.words.Pages[at.Page]) || at.Raw == "" && column.Type != doc.YesNo {
				continue
			}
			if texts[i], hasMarks = strings.ToLower(at.Raw), hasMarks || at.Raw != ""; uses[texts[i]] == nil {
				uses[texts[i]] = map[string]int{}
			}
			uses[texts[i]][row[c].Value]++
		}
		for i, text := range texts {
			own := l.answers[i][c].Value
			if text == "" {
				out[[2]int{i, c}] = hasMarks && own == "yes" && uses[text]["no"] > 0
				continue
			}
			for other, n := range uses[text] {
				if other != own && n >= uses[text][own] && l.found.Cells[i][c] == nil {
					out[[2]int{i, c}] = true
				}
			}
		}
	}
	return out
}

// isOtherOption reports whether the place of answer a, the cell c of row i, states another boolean or option.
func (l *tableLocator) isOtherOption(a answer, i, c int) bool {
	column, at := l.spec.Columns[c], l.found.Findings[i][c].Cell
	return hasOptions(column) && at != nil && at.Raw != "" && l.pages.IsLegible(*at) && l.weighPassage(column, a.Value, at.Raw) == citation.Contradicts
}

// disputeExcludedRows disputes the numbers by which rows plainly break the comparison in the list's description. If no row
// satisfies the comparison, it probably means something else.
func (l *tableLocator) disputeExcludedRows() {
	condition, hasCondition := pages.ReadCondition(l.spec)
	if !l.isCustom || !hasCondition {
		return
	}
	var excluded []*doc.Field
	hasWanted := false
	for _, row := range l.table.Rows {
		var compared []*doc.Field
		for k, cell := range row {
			if cell.Value != "" && slices.ContainsFunc(condition.Columns, func(c int) bool { return l.spec.Columns[c].Name == cell.Name }) {
				compared = append(compared, &row[k])
			}
		}
		if slices.ContainsFunc(compared, func(cell *doc.Field) bool { return condition.IsMetBy(cell.Value) }) {
			hasWanted = true
		} else {
			excluded = append(excluded, compared...)
		}
	}
	for _, cell := range excluded {
		if hasWanted {
			accept.RecordValue(cell, accept.ExcludedRow, condition.Text, 0)
		}
	}
}
