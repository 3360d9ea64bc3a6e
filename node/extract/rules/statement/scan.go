package statement

import (
	"slices"

	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/rules/grid"
)

const (
	maxLineGap = 2.5 // between the lines of a table, in text heights
	// maxRowTokens limits the tokens of a row that are examined.
	maxRowTokens = 200
)

// scanner collects transactions and balances from the rows of a document, in reading order.
type scanner struct {
	text   *layout.Text
	finder *grid.Finder
	years  map[string]bool // see findYears
	isCard bool
	// infersTables is set for a statement without column headings.
	infersTables bool
	// ignoresSections means that the heading of a section signs no amounts. usesSections is set once a heading has done so.
	ignoresSections, usesSections bool

	transactions []*transaction
	balances     []balanceLine
	outside      []*layout.Row // rows that are no part of a transaction

	table *table // the current table, or nil
	// isClosed means that the table has ended, so that further dates and amounts belong to a summary.
	isClosed   bool
	section    role        // of the last section heading: roleDebit, roleCredit, roleOther or ""
	sectionRow int         // index of that heading
	above      *layout.Row // the last row that an undated line may continue, or nil
	lines      [][]line    // by block: the lines that are not yet grouped into transactions
	grouper    grouper
}

// scanAll classifies all rows.
func (s *scanner) scanAll() {
	for _, row := range s.text.Rows {
		if len(row.Tokens) > 0 && (len(row.Tokens) > maxRowTokens || !s.scan(row)) {
			s.outside = append(s.outside, row)
		}
	}
	s.flush()
}

// scan classifies one row, and reports whether it is part of a transaction.
func (s *scanner) scan(row *layout.Row) bool {
	adjacent := s.above != nil && s.above.Page == row.Page && float64(row.Box[1]-s.above.Box[3]) <= maxLineGap*float64(s.text.Heights[row.Page])
	if s.table != nil && row.Index <= s.table.Last {
		s.scanSection(row, adjacent)
		s.above = row
		return false
	}
	if t := parseHeader(s.finder, row); t != nil {
		if s.isCard {
			t.creditRepayments()
		}
		s.startTable(t)
		s.above = row
		return false
	}
	amounts, isTop := findAmounts(row), len(s.lines) == 0
	if s.scanBalances(row, amounts) {
		if s.above = nil; adjacent && isTop { // brought forward
			s.above = row
		}
		s.flush()
		return false
	}
	if len(amounts) == 0 && s.scanSection(row, adjacent) {
		return false
	}
	if s.infersTables && (s.table == nil || s.table.Page != row.Page) {
		if t := inferTable(s.finder, row, s.years); t != nil {
			s.startTable(t)
		}
	}
	return s.table != nil && s.section != roleOther && s.scanLine(row, amounts, adjacent)
}

// scanLine adds a row to the current table, and reports whether it belongs there.
func (s *scanner) scanLine(row *layout.Row, amounts []amount, adjacent bool) bool {
	lines := s.parseLines(row, amounts)
	dated := slices.ContainsFunc(lines, func(l line) bool { return l.date.row != nil })
	isTotal := !dated && slices.ContainsFunc(row.Cells, func(c layout.Span) bool {
		r, _ := matchPhrase(row.Tokens[c.From:c.To], roleTotal)
		return r != ""
	})
	isEntry := lines[0].amount.found() && lines[0].balance.found() && !isTotal
	switch {
	case dated && isEntry: // also after the closing balance of a day or a page
		s.isClosed = false
	case !dated && len(amounts) == 0 && s.followsLastBalance(row):
		s.isClosed = true
	}
	switch {
	case s.isClosed, !dated && !adjacent && !isEntry && !s.precedesEntry(row):
		return false
	case dated && !adjacent && len(amounts) == 0 && s.startsTable(row): // the period at the top of a page
		return false
	case isTotal && len(amounts) > 0:
		s.flush()
		s.above = nil
		return false
	}
	if s.lines == nil {
		s.lines = make([][]line, len(lines))
	}
	for i, l := range lines {
		s.lines[i] = append(s.lines[i], l)
	}
	s.above = row
	return true
}

// followsLastBalance reports whether row is the first below a balance that follows transactions.
func (s *scanner) followsLastBalance(row *layout.Row) bool {
	n := len(s.balances)
	return n > 0 && s.balances[n-1].row.Index == row.Index-1 && s.balances[n-1].role == roleBalance && s.above == nil && len(s.transactions) > 0
}

// isDated reports whether row begins with a date.
func (s *scanner) isDated(row *layout.Row) bool {
	if len(row.Tokens) == 0 {
		return false
	}
	_, ok := parseDate(row, 0, s.years)
	return ok
}

// precedesEntry reports whether row is the first line of a description that is centred beside a dated line.
func (s *scanner) precedesEntry(row *layout.Row) bool {
	return len(s.lines) > 0 && len(row.Cells) == 1 && s.table.roles[s.table.Split(row).ColumnOf(0)] == roleDescription &&
		slices.ContainsFunc(s.text.Below(row, 1), func(next *layout.Row) bool {
			return s.isDated(next) && next.Box[1]-row.Box[3] <= s.text.Heights[row.Page]/2
		})
}

// startTable makes t the current table, and fits its columns to the rows up to the next header.
func (s *scanner) startTable(t *table) {
	s.flush()
	if !t.has(roleAmount, roleDebit, roleCredit) {
		s.table = nil
		return
	}
	rows := s.text.Rows[t.Last+1:]
	rows = rows[:min(len(rows), grid.MaxSampleRows)]
	if end := slices.IndexFunc(rows, func(r *layout.Row) bool { return parseHeader(s.finder, r) != nil }); end >= 0 {
		rows = rows[:end]
	}
	t.Fit(rows, func(row *layout.Row) bool {
		return len(findAmounts(row)) > 0 && slices.ContainsFunc(row.Cells, func(c layout.Span) bool {
			_, isDate := parseDate(row, c.From, s.years)
			return isDate
		})
	})
	if s.section == roleOther && t.has(roleDescription) && !s.infersTables && t.Last-s.sectionRow > maxRowsToHeader+1 {
		s.section = "" // the heading belonged to an earlier table
	}
	s.table, s.isClosed = t, false
}

// flush groups the collected lines into transactions, block by block.
func (s *scanner) flush() {
	for _, lines := range s.lines {
		s.transactions = s.grouper.group(s.transactions, lines, s.text.Heights[lines[0].row.Page])
	}
	s.lines = nil
}
