package fill

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/llm/fill/pages"
	"github.com/recto-edge/recto/node/llm/request"
)

// checkRows implements request.Input.CheckRows. It merges the lists into an empty result, so that the rows that are
// requested again are exactly those that would be reported.
func (c *session) checkRows(plan plan, response request.Response) map[string]request.Coverage {
	scratch := &session{Filler: c.Filler, document: c.document, settings: c.settings, words: c.words, pageCount: c.pageCount, finder: c.finder}
	lists := slices.DeleteFunc(slices.Clone(response.Fields), func(s doc.FieldSpec) bool {
		return !isTable(s) && !s.Structured || c.isReviewed(s.Name)
	})
	if len(lists) == 0 {
		return nil
	}
	m := scratch.newMerger(plan, response)
	if !m.isCustom { // the totals check the tables of a built-in type
		return nil
	}
	m.coverage = map[string]request.Coverage{}
	m.mergeValues(lists)
	m.mergeTables(lists)
	return m.coverage
}

// recordCoverage adds the list of l, which lacks the rows in missing, to the coverage of the named field.
func (l *tableLocator) recordCoverage(field string, missing []pages.Location) {
	if l.coverage == nil {
		return
	}
	c := l.coverage[field]
	for _, at := range missing {
		c.Missing = append(c.Missing, at.Row)
	}
	c.Lines += l.countMatchedLines()
	c.Entries += len(l.found.Lines)
	l.coverage[field] = c
}

// countMatchedLines returns the number of lines that print a row of l. A row with a cell that is not on its line, in a
// column whose cells often are, may be a copy of another row, and does not count.
func (l *tableLocator) countMatchedLines() int {
	located, lines := make([]int, len(l.spec.Columns)), map[int]bool{}
	for _, row := range l.found.Cells {
		for c, at := range row {
			if at != nil {
				located[c]++
			}
		}
	}
	for i, row := range l.found.Cells {
		isMatched := l.found.Lines[i] >= 0
		for c, at := range row {
			isOftenPrinted := 4*located[c] > len(l.found.Cells)
			isMatched = isMatched && (at != nil || l.answers[i][c] == nil || !isOftenPrinted)
		}
		if isMatched {
			lines[l.found.Lines[i]] = true
		}
	}
	return len(lines)
}

// reportLostRows adds the warnings about rows that the response lacks.
func (m *merger) reportLostRows() {
	warn := func(code doc.WarningCode, rows request.RowSet) {
		m.out.AddWarnings(doc.NewWarning(code, rows.Field, len(rows.Pages), formatPages(rows.Pages)))
	}
	for _, rows := range m.response.MissingRows {
		lacksRows := func(f doc.Field) bool { return f.Name == rows.Field && accept.Has(f, accept.RowMissing) }
		if slices.ContainsFunc(m.out.Fields, lacksRows) { // otherwise the result has kept the table of the rules
			warn(doc.WarnLLMRowsMissing, rows)
		}
	}
	for _, rows := range m.response.MergedRows {
		warn(doc.WarnLLMRowsMerged, rows)
	}
}
