package statement

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/rules/grid"
	"github.com/recto-edge/recto/node/extract/value"
)

// balanceLine is a labelled balance.
type balanceLine struct {
	amount
	role   role // roleOpening, roleClosing or roleBalance
	before int  // number of transactions printed before it
}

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

	transactions []*transaction
	balances     []balanceLine
	outside      []*layout.Row // rows that are no part of a transaction

	table *table // the current table, or nil
	// isClosed means that the table has ended, so that further dates and amounts belong to a summary.
	isClosed bool
	section  role        // of the last section heading: roleDebit, roleCredit, roleOther or ""
	above    *layout.Row // the last row that an undated line may continue, or nil
	lines    [][]line    // by block: the lines that are not yet grouped into transactions
	grouper  grouper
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
	if s.isClosed && dated && lines[0].balance.found() && lines[0].amount.found() { // a closing balance for each day or page
		s.isClosed = false
	}
	if n := len(s.balances); n > 0 && !dated && len(amounts) == 0 && s.balances[n-1].row.Index == row.Index-1 && s.balances[n-1].role == roleBalance &&
		s.above == nil && len(s.transactions) > 0 {
		s.isClosed = true // text follows the last balance
	}
	isTotal := slices.ContainsFunc(row.Cells, func(c layout.Span) bool {
		r, _ := matchPhrase(row.Tokens[c.From:c.To], roleTotal)
		return r != ""
	})
	isEntry := lines[0].amount.found() && lines[0].balance.found() && !isTotal
	switch {
	case s.isClosed, !dated && !adjacent && !s.precedesEntry(row) && !isEntry:
		return false
	case !dated && isTotal && len(amounts) > 0:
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

// precedesEntry reports whether row is the first line of a description that is centred beside a dated line.
func (s *scanner) precedesEntry(row *layout.Row) bool {
	return len(s.lines) > 0 && len(row.Cells) == 1 && s.table.roles[s.table.Split(row).ColumnOf(0)] == roleDescription &&
		slices.ContainsFunc(s.text.Below(row, 1), func(next *layout.Row) bool {
			_, isDated := parseDate(next, 0, s.years)
			return isDated && next.Box[1]-row.Box[3] <= s.text.Heights[row.Page]/2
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
	isEntry := func(row *layout.Row) bool {
		return grid.CountFigures(row) > 0 && slices.ContainsFunc(row.Cells, func(c layout.Span) bool { _, ok := parseDate(row, c.From, s.years); return ok }) &&
			len(findAmounts(row)) > 0
	}
	t.Fit(rows, isEntry)
	if s.section == roleOther && s.above == nil {
		s.section = "" // the section's heading belonged to an earlier table
	}
	s.table, s.isClosed = t, false
}

// scanSection reports whether a row is a heading such as "Deposits and additions", and if so starts that section.
// A heading is set apart from the transaction above, or stands at the left edge of the table.
func (s *scanner) scanSection(row *layout.Row, adjacent bool) bool {
	if len(row.Cells) > 2 || adjacent && s.table != nil && row.Box[0] > s.table.Columns[0].Box[2] {
		return false
	}
	tokens := row.Tokens[:row.Cells[0].To]
	if len(row.Cells) > 1 && roleOfLabel(row.TextOf(row.Cells[1]), roleAmount, roleCarry) == "" {
		return false
	}
	if i := slices.IndexFunc(tokens, func(t layout.Token) bool { return strings.HasPrefix(t.Text, "(") }); i > 0 {
		tokens = tokens[:i]
	}
	r := s.roleOfSection(tokens)
	if _, isDated := parseDate(row, 0, s.years); isDated || r != roleSummary && value.HasDigit(row.Text) {
		return false
	}
	if r == "" || adjacent && s.table != nil && len(s.lines) > 0 && s.table.roles[0] == roleDescription && !s.startsTable(row) {
		return false
	}
	s.flush()
	if s.section, s.above, s.isClosed = r, row, r == roleSummary; r == roleSummary || r == roleActivity {
		s.section = ""
	}
	if r == roleOther && !s.startsTable(row) {
		s.above = nil
	}
	return true
}

// startsTable reports whether a header follows row closely.
func (s *scanner) startsTable(row *layout.Row) bool {
	return slices.ContainsFunc(s.text.Below(row, 3), func(r *layout.Row) bool { return parseHeader(s.finder, r) != nil })
}

// roleOfSection returns the role of a section's heading, or "". The word for debits or credits need not come first:
// "Other electronic withdrawals". On a card statement, payments are credits.
func (s *scanner) roleOfSection(tokens []layout.Token) role {
	const maxHeadingWords = 8
	if len(tokens) > maxHeadingWords || roleOf(tokens[0].Squash, roleFiller, roleTotal) != "" {
		return ""
	}
	var found []role
	for i := 0; i < len(tokens); i++ {
		r, n := matchPhrase(tokens[i:], roleOther, roleSummary, roleActivity, roleRepayment, roleDebit, roleCredit, roleCharge)
		switch {
		case r == "" || n == 1 && isFiller(tokens[i]):
			continue
		case r == roleRepayment && s.isCard:
			r = roleCredit
		case r == roleRepayment, r == roleCharge:
			r = roleDebit
		}
		found, i = append(found, r), i+n-1
	}
	if slices.Contains(found, roleDebit) && slices.Contains(found, roleCredit) {
		return roleActivity
	}
	for _, r := range []role{roleOther, roleSummary, roleDebit, roleCredit, roleActivity} {
		if slices.Contains(found, r) {
			return r
		}
	}
	return ""
}

// scanBalances records the labelled balances in a row. It reports whether the row states a balance or an amount
// carried over, and is therefore not a transaction.
func (s *scanner) scanBalances(row *layout.Row, amounts []amount) (found bool) {
	first := 0
	for first < len(row.Tokens) {
		d, ok := parseDate(row, first, s.years)
		if !ok {
			break
		}
		first = d.span.To
	}
	for i := first; i < len(row.Tokens); i++ {
		cell := row.CellOf(i)
		if i != first && i != cell.From && row.Tokens[i-1].Squash != "" && roleOf(row.Tokens[i-1].Squash, rolePossessive) == "" {
			continue
		}
		r, n := matchPhrase(row.Tokens[i:cell.To], roleOpening, roleClosing, roleBalance, roleCarry)
		rest := row.Tokens[i+n : cell.To]
		// "Balance transfer" is a transaction, and so is "Übertrag" (transfer) with a date.
		if r == "" || r == roleCarry && first > 0 || (r == roleBalance || r == roleCarry) && (!allFiller(rest) || i != first && s.table != nil) {
			continue
		}
		a := s.balanceAfter(row, layout.Span{From: i, To: i + n}, amounts)
		if !a.found() {
			continue
		}
		if slices.ContainsFunc(rest, func(t layout.Token) bool { return roleOf(t.Squash, roleOverdrawn) != "" }) {
			a = a.withSign(-1)
		}
		found, i = true, i+n-1
		if r != roleCarry {
			s.addBalance(a, r)
		}
	}
	return found
}

// addBalance records a balance. A closing balance below transactions ends their table.
func (s *scanner) addBalance(a amount, r role) {
	s.flush()
	isSamePage := len(s.balances) > 0 && s.balances[len(s.balances)-1].row.Page == a.row.Page
	s.isClosed = r == roleClosing && len(s.transactions) > 0 || r == roleBalance && s.isClosed && isSamePage
	s.balances = append(s.balances, balanceLine{a, r, len(s.transactions)})
}

// balanceAfter returns the amount that belongs to the label of a balance: in the column of balances, to the right
// of the label, or below it. amounts are those of the label's row.
func (s *scanner) balanceAfter(row *layout.Row, label layout.Span, amounts []amount) amount {
	var out amount
	for _, a := range amounts {
		if _, isDate := parseDate(row, a.span.From, s.years); a.span.From < label.To || isDate && a.span.To < len(row.Tokens) && row.CellOf(a.span.From) == row.CellOf(label.From) {
			continue // before the label, or a date such as 31.10 in the label
		}
		if out.found() && value.HasLetters(row.TextOf(layout.Span{From: out.span.To, To: a.span.From}), 4) {
			break // another label
		}
		switch r := s.table.roleAt(a); {
		case r == roleBalance:
			return a
		case out.found():
		case r == roleDebit && a.sign == 0 && s.table.has(roleCredit) && !s.table.has(roleBalance) && !s.isClosed:
			out = a.withSign(-1)
		default:
			out = a
		}
	}
	if len(amounts) > 0 || len(row.Cells) < 2 {
		return out
	}
	for _, below := range s.text.Below(row, 2) {
		under := findAmounts(below)
		if i := slices.IndexFunc(under, func(a amount) bool { return layout.InColumn(below.BoxOf(a.span), row.BoxOf(label)) }); i >= 0 && !value.HasLetters(below.TextOf(below.CellOf(under[i].span.From)), 4) {
			if _, isDated := parseDate(below, 0, s.years); !isDated {
				return under[i]
			}
		}
		if len(under) > 0 {
			break
		}
	}
	return out
}

// flush groups the collected lines into transactions, block by block.
func (s *scanner) flush() {
	for _, lines := range s.lines {
		s.transactions = s.grouper.group(s.transactions, lines, s.text.Heights[lines[0].row.Page])
	}
	s.lines = nil
}
