package forms

import (
	"slices"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/grid"
	"github.com/recto-edge/recto/node/extract/structure"
)

// This file maps the headings of a table of package structure to the columns of a document type.

// Scores of a heading for a defined column. A score below minNamedScore is a guess.
const (
	exactHeading       = 3.0
	headingWithNote    = 2.8 // "Weight (kg)" for "Weight"
	paraphraseOfStack  = 2.6
	partOfStack        = 2.5 // one level of a stacked heading
	paraphraseOfLevels = 2.2
	minNamedScore      = 2.0
	labelInHeading     = 0.9
	wordsInHeading     = 0.7
	firstLabelBonus    = 0.001
)

const (
	maxRowsAboveHeader = 6  // rows that a frame may enclose above the headings
	maxSampledRows     = 50 // rows that show whether a column has a type
	minMisreadLength   = 6
	maxHeadingLength   = 200
)

// mappedTable is a printed table whose columns are mapped to those of a table's definition.
type mappedTable struct {
	source  *structure.Table
	body    []structure.Row
	columns []column // one for each printed column
	rank    int      // how well the headings match; 0 if the table is a different one
}

// mapTable maps the headings of t to spec. A row near the top serves as the header if it has more of the labels.
func (r Reader) mapTable(spec doc.FieldSpec, t *structure.Table) mappedTable {
	best := r.mapHeadings(spec, t.Columns, t.Rows)
	for i, row := range t.Rows[:min(len(t.Rows), maxRowsAboveHeader)] {
		if row.Kind == structure.RowHeader || countNamed(best.columns) > 1 {
			continue
		}
		headings := make([]structure.Column, len(row.Cells))
		for c, cell := range row.Cells {
			headings[c].Headings = []string{cell.Value()}
		}
		if m := r.mapHeadings(spec, headings, t.Rows[i+1:]); m.rank > best.rank && countNamed(m.columns) > 1 {
			isHeader := func(other structure.Row) bool { return other.Text() == row.Text() }
			best, best.body = m, slices.DeleteFunc(slices.Clone(m.body), isHeader)
		}
	}
	best.source = t
	return best
}

// countNamed returns how many of columns have a heading that is a label.
func countNamed(columns []column) int {
	return count(columns, func(c column) bool { return c.spec >= 0 && !c.isGuessed })
}

// mapHeadings maps the printed columns, whose rows are body, to those of spec.
func (r Reader) mapHeadings(spec doc.FieldSpec, printed []structure.Column, body []structure.Row) mappedTable {
	m := mappedTable{body: body, columns: make([]column, len(printed))}
	scores, needsLabels := make([][]float64, len(printed)), r.hasCompleteLabels()
	for c := range printed {
		m.columns[c] = newColumn(printed[c])
		m.columns[c].isExcluded = isExcludedHeading(spec, printed[c].Heading())
		scores[c] = make([]float64, len(spec.Columns))
		for k := 0; k < len(spec.Columns) && !m.columns[c].isExcluded; k++ {
			isInHeading := func(label string) bool { return scoreLabelAsHeading(label, printed[c].Headings) > 0 }
			isDescription := isTextType(spec.Columns[k].Type) && !isUnitOfQuantity(spec, k)
			if needsLabels && !isDescription && !slices.ContainsFunc(spec.Columns[k].Labels, isInHeading) {
				continue // a similar word would turn prices into quantities
			}
			score := scoreHeading(spec, k, printed[c].Headings)
			if score >= minNamedScore || score > minLabelScore && r.holdsType(body, c, spec.Columns[k], false) {
				scores[c][k] = score
			}
		}
	}
	if !needsLabels {
		r.addParaphrases(spec, m, scores)
	}
	assignColumns(m.columns, scores)
	judgeAssignment(m.columns, scores)
	if n := countMapped(m.columns); n > 0 && n >= min(2, len(spec.Columns)) {
		m.rank = n + quantityBonus(spec, m.columns)
	}
	return m
}

// addParaphrases raises the scores of the headings of t that have the words of a label, above cells of the right type.
func (r Reader) addParaphrases(spec doc.FieldSpec, t mappedTable, scores [][]float64) {
	headings := make([][]term, len(t.columns))
	for k, defined := range spec.Columns {
		if slices.ContainsFunc(scores, func(own []float64) bool { return own[k] >= exactHeading }) {
			continue
		}
		for _, label := range defined.Labels {
			terms := parseTerms(label)
			for c, col := range t.columns {
				if strings.HasPrefix(label, "!") || col.isExcluded || len(col.Heading()) > maxHeadingLength {
					continue
				}
				if headings[c] == nil {
					headings[c] = parseTerms(col.Headings...)
				}
				score := scoreParaphrase(terms, headings[c])
				if score > scores[c][k] && scores[c][k] < minNamedScore && r.holdsType(t.body, c, defined, false) {
					scores[c][k] = score
				}
			}
		}
	}
}

func isParaphrase(score float64) bool {
	return score == paraphraseOfStack || score == paraphraseOfLevels
}

// judgeAssignment decides which of the mapped columns are guesses. A heading that is a label is a guess only if
// another heading ties with it. A paraphrase also needs the whole assignment to be clear: no unread column has the
// words of its label, and no defined column lacks a clear heading while a printed one is left for it.
func judgeAssignment(columns []column, scores [][]float64) {
	hasRival := func(k int) bool {
		for c, col := range columns {
			if col.spec < 0 && scores[c][k] >= wordsInHeading {
				return true
			}
		}
		return false
	}
	for c, col := range columns {
		if col.spec < 0 {
			continue
		}
		score := scores[c][col.spec]
		columns[c].isGuessed = col.isGuessed || score < minNamedScore || isParaphrase(score) && hasRival(col.spec)
	}
	if len(columns) == 0 || countNamed(columns) == min(len(columns), len(scores[0])) {
		return
	}
	for c, col := range columns {
		if col.spec >= 0 && isParaphrase(scores[c][col.spec]) {
			columns[c].isGuessed = true
		}
	}
}

// isExcludedHeading reports whether heading is a negative label of a column of spec.
func isExcludedHeading(spec doc.FieldSpec, heading string) bool {
	form := value.Squash(heading)
	isNegative := func(label string) bool { return strings.HasPrefix(label, "!") && value.Squash(label) == form }
	return slices.ContainsFunc(spec.Columns, func(c doc.FieldSpec) bool {
		return slices.ContainsFunc(c.Labels, isNegative)
	})
}

// assignColumns maps the printed columns, best score first. scores is indexed by printed and by defined column.
// Of equal headings, such as the amounts of earnings and of deductions, it guesses the one after the first column.
func assignColumns(columns []column, scores [][]float64) {
	for {
		var tied []int
		spec, best := -1, 0.0
		for c := range columns {
			for k, score := range scores[c] {
				switch {
				case score == 0 || columns[c].spec >= 0 || hasColumn(columns, k):
				case score > best:
					tied, spec, best = []int{c}, k, score
				case score == best && k == spec:
					tied = append(tied, c)
				}
			}
		}
		if spec < 0 {
			return
		}
		first := slices.IndexFunc(scores, func(own []float64) bool { return own[0] > 0 })
		c := tied[max(0, slices.IndexFunc(tied, func(c int) bool { return c >= first }))]
		columns[c].spec, columns[c].isGuessed = spec, len(tied) > 1
	}
}

// scoreHeading returns how well a heading, given from top to bottom, names column k of the table that spec defines.
func scoreHeading(spec doc.FieldSpec, k int, levels []string) (score float64) {
	column, heading := spec.Columns[k], strings.Join(levels, " ")
	if heading == "" || len(heading) > maxHeadingLength {
		return 0
	}
	column.Labels = slices.DeleteFunc(slices.Clone(column.Labels), func(l string) bool {
		return strings.HasPrefix(l, "!") || value.Squash(l) == ""
	})
	for rank, label := range column.Labels {
		own := min(scoreLabelAsHeading(label, levels), limitBySigns(column, label, heading))
		score = max(score, own+firstLabelBonus/float64(rank+1))
	}
	if score >= minNamedScore {
		return score
	}
	heading = printedLabel{text: heading}.withoutNote()
	described, _ := parseDescription(column).scoreLabel(heading)
	score = max(score, min(described, 1), labelSimilarity(column, heading))
	if isInitialism(column.Title, heading) || isInitialism(heading, column.Title) {
		score = max(score, 1-synonymPenalty)
	}
	if k == slices.IndexFunc(spec.Columns, func(c doc.FieldSpec) bool { return isTextType(c.Type) }) {
		// "Materials | Hours | Rate" heads a table titled "Materials".
		score = max(score, labelSimilarity(doc.FieldSpec{Title: spec.Title}, heading)-tableTitlePenalty)
	}
	return score
}

// scoreLabelAsHeading returns how much of the heading with the given levels is label.
func scoreLabelAsHeading(label string, levels []string) float64 {
	heading := strings.Join(levels, " ")
	want, form := value.Squash(label), value.Squash(heading)
	isLabel := func(text string) bool { return value.Squash(printedLabel{text: text}.withoutNote()) == want }
	words, wanted := normalisedWords(heading), normalisedWords(label)
	hasAllWords := !slices.ContainsFunc(wanted, func(w string) bool { return !slices.Contains(words, w) })
	switch {
	case form == want:
		return exactHeading
	case isLabel(heading), hasAllWords && len(levels) > 1 && len(words) == len(wanted):
		return headingWithNote
	case slices.ContainsFunc(levels, isLabel):
		return partOfStack
	case hasAllWords && len(words) <= maxStackedWords:
		return labelInHeading
	case len(want) >= minMisreadLength && !value.HasDigit(want) && value.Distance(form, want, 1) <= 1:
		return labelInHeading
	}
	return 0
}

// limitBySigns returns the highest score that heading can have for label, a label of column. A sign such as "#" or "$"
// makes the match inexact. A per cent sign changes the meaning, unless it is a note in brackets or column holds shares.
func limitBySigns(column doc.FieldSpec, label, heading string) float64 {
	hasPercent := func(text string) bool { return strings.ContainsAny(text, "%‰") }
	described := column.Title + " " + column.Description
	isShare := hasPercent(described) || locale.Has("shares", described)
	switch {
	case column.Type == doc.Percent, signsOf(label) == signsOf(heading), hasPercent(heading) && isShare:
		return exactHeading
	case hasPercent(label) && !hasPercent(heading), !hasPercent(label) && hasPercent(printedLabel{text: heading}.withoutNote()):
		return labelInHeading
	}
	return headingWithNote
}

// signsOf returns the signs in text that have a meaning, unlike punctuation and the marks of footnotes.
func signsOf(text string) string {
	return strings.Map(func(r rune) rune {
		if strings.ContainsRune("%‰#±+<>≤≥", r) || isCurrencySymbol(r) {
			return r
		}
		return -1
	}, text)
}

// holdsType reports whether at least half of the filled cells in column c of rows are values of the column spec.
// If needsWords is set, a mere number is not text.
func (r Reader) holdsType(rows []structure.Row, c int, spec doc.FieldSpec, needsWords bool) bool {
	balance := 0
	for _, row := range rows[:min(len(rows), maxSampledRows)] {
		if row.Kind != structure.RowData || statesNoValue(row.Cells[c].Value()) {
			continue
		}
		isAmountAsText := isTextType(spec.Type) && needsWords && grid.IsFigure(row.Cells[c].Value())
		if _, ok := r.readCell(spec, column{}, row.Cells[c]); ok && !isAmountAsText {
			balance++
		} else {
			balance--
		}
	}
	return balance >= 0
}

// guessRemainingColumns maps the columns of t that no heading names, if their cells have the right type. It leaves out
// the defined columns that group headings fill.
func (r Reader) guessRemainingColumns(spec doc.FieldSpec, t mappedTable, groups groupColumns) {
	if countMapped(t.columns) < 2 {
		return
	}
	guessed := slices.Clone(t.columns)
	mapRemainingColumns(spec, guessed)
	guessed[0].isGuessed = guessed[0].isGuessed && !isRowHeadings(spec, t.columns)
	for c, col := range guessed {
		isNew := col.spec != t.columns[c].spec && !groups.fills(col.spec)
		if isNew && r.holdsType(t.body, c, spec.Columns[col.spec], c > 0) {
			t.columns[c] = col
		}
	}
}

// isRowHeadings reports whether the first printed column can only be the first defined one. It has no heading, as the
// names of rows often do, and headings match all other columns of both tables one to one.
func isRowHeadings(spec doc.FieldSpec, columns []column) bool {
	return columns[0].Heading() == "" && isTextType(spec.Columns[0].Type) && !hasColumn(columns, 0) &&
		len(columns) == len(spec.Columns) && countNamed(columns) == len(columns)-1
}

// figureHeadings returns the normalised labels of all columns of figures in the built-in types.
var figureHeadings = sync.OnceValue(func() map[string]bool {
	headings := map[string]bool{}
	for _, t := range types.Shipped() {
		for _, f := range t.Fields {
			for _, column := range f.Columns {
				for _, label := range column.Labels {
					if holdsFigures(column) && !strings.HasPrefix(label, "!") && value.HasAlnum(label) {
						headings[value.Squash(label)] = true
					}
				}
			}
		}
	}
	return headings
})

// hasFurtherHeadings reports whether row translates or continues the header of t: row has no digits, and words in all
// columns of figures, of which one is a usual heading or a currency. An entry has other words, such as "Sold out".
func (t mappedTable) hasFurtherHeadings(spec doc.FieldSpec, row structure.Row) (found bool) {
	for c, col := range t.columns {
		if col.spec < 0 || !holdsFigures(spec.Columns[col.spec]) {
			continue
		}
		text := row.Cells[c].Value()
		if !value.HasAlnum(text) {
			return false
		}
		_, currency := value.CutCurrency(text+" 1", value.Hints{})
		found = found || currency != "" || figureHeadings()[value.Squash(text)]
	}
	return found && !value.HasDigit(row.Text())
}
