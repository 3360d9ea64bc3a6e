package statement

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/value"
)

// transaction is one row of the table, which may take several lines.
type transaction struct {
	date, valueDate date
	description     []place
	amount, balance amount
}

// balanceLine is a labelled balance.
type balanceLine struct {
	amount
	role   role // roleOpening, roleClosing or roleBalance
	before int  // number of transactions printed before it
}

const (
	maxLineGap          = 2.5 // between the lines of a table, in text heights
	maxDescriptionLines = 20
)

// scanner collects transactions and balances from the rows of a document, in reading order.
type scanner struct {
	text         *layout.Text
	transactions []*transaction
	balances     []balanceLine
	references   []*layout.Row // rows that may state the period: those above the table, and those of balances

	columns columns
	section role         // of the last section heading: roleDebit, roleCredit, roleDaily or ""
	above   *layout.Row  // the last row that an undated line may continue, or nil
	current *transaction // receives further lines of description, or nil
	pending *transaction // has lines of description, and no amount yet
	// amountLast is set if the statement prints each amount on the last line of its transaction.
	amountLast bool
}

// scan classifies one row.
func (s *scanner) scan(row *layout.Row) {
	if s.columns == nil && row.Page == 0 {
		s.references = append(s.references, row)
	}
	adjacent := s.above != nil && s.above.Page == row.Page && float64(row.Box[1]-s.above.Box[3]) <= maxLineGap*float64(s.text.Heights[row.Page])
	if header := parseHeader(row); header != nil {
		s.endEntry()
		s.columns, s.above = header, row
		return
	}
	amounts := findAmounts(row)
	if s.scanBalances(row, amounts) {
		if s.above = nil; adjacent && s.current == nil { // brought forward at the top of the table
			s.above = row
		}
		s.endEntry()
		return
	}
	line := s.parseLine(row, amounts)
	switch dated := line.date.row != nil; {
	case !dated && !line.amount.found() && s.scanSection(row, adjacent):
	case s.columns == nil || s.section == roleDaily || !dated && !adjacent:
	case !dated && isTotal(row, line):
		s.endEntry()
		s.above = nil
	default:
		s.addLine(line)
		s.above = row
	}
}

// scanSection reports whether a row is a heading such as "Deposits and additions", and if so starts that section.
// A heading is set apart from the transaction above, or stands at the left edge of the table.
func (s *scanner) scanSection(row *layout.Row, adjacent bool) bool {
	r, _ := matchPhrase(row.Tokens, roleDaily, roleDebit, roleCredit)
	if r == "" || len(row.Cells) > 1 || value.HasDigit(row.Text) || roleOf(row.Tokens[0].Squash, roleFiller) != "" {
		return false
	}
	if adjacent && s.columns != nil && row.Box[0] > s.columns[0].box[2] {
		return false
	}
	s.endEntry()
	s.section, s.above = r, row
	return true
}

// isTotal reports whether a row, parsed as line, states a total of transactions.
func isTotal(row *layout.Row, line transaction) bool {
	r, _ := matchPhrase(row.Tokens, roleTotal)
	return r != "" && line.amount.found()
}

// scanBalances records the labelled balances in a row. It reports whether the row states a balance or an amount
// carried over, and is therefore not a transaction.
func (s *scanner) scanBalances(row *layout.Row, amounts []amount) (found bool) {
	first := 0
	for first < min(len(row.Tokens), maxRowTokens) {
		d, ok := parseDate(row, first)
		if !ok {
			break
		}
		first = d.span.To
	}
	for i := first; i < min(len(row.Tokens), maxRowTokens); i++ {
		cell := row.CellOf(i)
		if i != first && i != cell.From {
			continue
		}
		r, n := matchPhrase(row.Tokens[i:cell.To], roleOpening, roleClosing, roleBalance, roleCarry)
		rest := row.Tokens[i+n : cell.To]
		// "Balance transfer" is a transaction, and so is "Übertrag" (transfer) with a date.
		if r == "" || r == roleCarry && first > 0 || (r == roleBalance || r == roleCarry) && (!allFiller(rest) || i != first && s.columns != nil) {
			continue
		}
		a := s.balanceAfter(row, layout.Span{From: i, To: i + n}, amounts)
		if !a.found() {
			continue
		}
		if slices.ContainsFunc(rest, func(t layout.Token) bool { return roleOf(t.Squash, roleOverdrawn) != "" }) {
			a = a.withSign(-1)
		}
		if found = true; r != roleCarry {
			s.balances, s.references = append(s.balances, balanceLine{a, r, len(s.transactions)}), append(s.references, row)
		}
	}
	return found
}

// balanceAfter returns the amount that belongs to the label of a balance: in the column of balances, to the right
// of the label, or below it. amounts are those of the label's row.
func (s *scanner) balanceAfter(row *layout.Row, label layout.Span, amounts []amount) amount {
	var out amount
	for _, a := range amounts {
		if _, isDate := parseDate(row, a.span.From); a.span.From < label.To || isDate && a.span.To < len(row.Tokens) && row.CellOf(a.span.From) == row.CellOf(label.From) {
			continue // before the label, or a date such as 31.10 in the label
		}
		switch r := s.columns.roleAt(row.BoxOf(a.span)); {
		case r == roleBalance:
			return a
		case out.found():
		case r == roleDebit && a.sign == 0 && s.columns.has(roleCredit):
			out = a.withSign(-1)
		default:
			out = a
		}
	}
	if len(amounts) > 0 || len(row.Cells) < 2 {
		return out
	}
	for _, below := range s.text.Below(row, 1) {
		for _, a := range findAmounts(below) {
			if layout.InColumn(below.BoxOf(a.span), row.BoxOf(label)) && s.columns == nil {
				return a
			}
		}
	}
	return out
}

// maxRowTokens limits the tokens of a row that are examined.
const maxRowTokens = 200

// parseLine splits a row of the table into dates, amounts and description.
func (s *scanner) parseLine(row *layout.Row, amounts []amount) (line transaction) {
	if s.columns == nil {
		return line
	}
	for i := 0; i < min(len(row.Tokens), maxRowTokens); {
		if d, ok := s.dateAt(row, i, line); ok {
			if line.date.row == nil && s.columns.roleAt(row.BoxOf(d.span)) != roleValueDate {
				line.date = d
			} else {
				line.valueDate = d
			}
			i = d.span.To
			continue
		}
		if k := slices.IndexFunc(amounts, func(a amount) bool { return a.span.From == i }); k >= 0 && s.addAmount(&line, amounts[k]) {
			i = amounts[k].span.To
			continue
		}
		r, last := s.columns.roleAt(row.Tokens[i].Box), len(line.description)-1
		switch {
		case (r == roleDate || r == roleValueDate) && last < 0 && numberAndYear.MatchString(row.Tokens[i].Text): // the year, wrapped
		case r.isMoney() && row.Tokens[i].Squash == "": // a dash in an empty cell
		case last >= 0 && line.description[last].span.To == i:
			line.description[last].span.To++
		default:
			line.description = append(line.description, place{row, layout.Span{From: i, To: i + 1}})
		}
		i++
	}
	return line
}

// dateAt returns the date at token i of a row, if the token stands where the table has dates. line holds what was
// parsed before the token.
func (s *scanner) dateAt(row *layout.Row, i int, line transaction) (date, bool) {
	r := s.columns.roleAt(row.Tokens[i].Box)
	leading := i == 0 && row.Tokens[0].Box[0] < s.columns[0].box[2] || line.date.row != nil && line.date.span.To == i && s.columns.has(roleValueDate)
	inColumn := (r == roleDate || r == roleValueDate) && row.CellOf(i).From == i
	if !leading && !inColumn || line.valueDate.row != nil && line.date.row != nil {
		return date{}, false
	}
	return parseDate(row, i)
}

// addAmount stores an amount in line according to its column. It returns false if the amount is part of a text.
func (s *scanner) addAmount(line *transaction, a amount) bool {
	fillsCell := a.row.CellOf(a.span.From).From == a.span.From && a.row.CellOf(a.span.To-1).To == a.span.To
	r := s.columns.moneyRoleAt(a.row.BoxOf(a.span), fillsCell, s.text.Heights[a.row.Page])
	if r == roleAmount && a.sign == 0 {
		r = cmp.Or(s.section, r)
	}
	switch r {
	case "":
		return false
	case roleBalance:
		line.balance = a
		return true
	case roleDebit:
		a = a.withSign(-1)
	case roleCredit:
		a = a.withSign(cmp.Or(a.sign, 1)) // a reversed credit keeps its minus
	}
	if !line.amount.found() || a.cents != 0 { // the unused one of two columns may show zero
		line.amount = a
	}
	return true
}

// addLine adds a line of the table to the transaction that it starts, continues or completes.
func (s *scanner) addLine(line transaction) {
	dated := line.date.row != nil
	if dated {
		s.flushPending()
	}
	switch p := s.pending; {
	case line.amount.found():
		if p != nil {
			line.date, line.valueDate, line.description = p.date, cmp.Or(p.valueDate, line.valueDate), append(p.description, line.description...)
			s.pending, s.amountLast = nil, true
		}
		if n := len(s.transactions); line.date.row == nil && n > 0 { // some banks print each day once
			line.date = s.transactions[n-1].date
		}
		s.transactions, s.current = append(s.transactions, &line), &line
	case p != nil:
		p.addDescription(line.description)
	case dated || s.amountLast:
		s.pending = &line
	case s.current != nil:
		s.current.addDescription(line.description)
		s.current.valueDate, s.current.balance = cmp.Or(s.current.valueDate, line.valueDate), cmp.Or(s.current.balance, line.balance)
	}
}

// flushPending adds lines that no amount followed to the transaction above them. A date on such a line is that
// transaction's value date.
func (s *scanner) flushPending() {
	if s.pending != nil && s.current != nil {
		s.current.addDescription(s.pending.description)
		s.current.valueDate = cmp.Or(s.current.valueDate, s.pending.date)
	}
	s.pending = nil
}

// endEntry closes the last transaction to further lines.
func (s *scanner) endEntry() {
	s.flushPending()
	s.current = nil
}

// addDescription appends text to the description, up to maxDescriptionLines.
func (t *transaction) addDescription(text []place) {
	if len(t.description) < maxDescriptionLines {
		t.description = append(t.description, text...)
	}
}
