package statement

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// transaction is one entry of the table, which may take several lines.
type transaction struct {
	date, valueDate date
	description     []place
	amount, balance amount
	// hasUnknownMark means that a word which may give the sign follows an amount.
	hasUnknownMark bool
}

// line is the part of a transaction that one row holds.
type line struct {
	transaction
	row *layout.Row
	// hasUnreadDate means that the column of dates has digits that form no date.
	hasUnreadDate bool
}

const maxMarkLetters = 3

// parseLines splits a row of the table into dates, amounts and description, once for each block of columns.
func (s *scanner) parseLines(row *layout.Row, amounts []amount) (out []line) {
	cells := s.table.Split(row)
	for _, b := range s.table.blocks {
		l := line{row: row}
		for i := 0; i < len(row.Tokens); {
			if k := cells.ColumnOf(i); k < b.from || k >= b.to {
				i++
			} else {
				i = s.parseValue(&l, i, s.table.roles[k], amounts)
			}
		}
		if !l.amount.found() || !l.balance.found() {
			s.addRoundAmounts(&l, cells.Cells[b.from:b.to], s.table.roles[b.from:b.to])
		}
		out = append(out, l)
	}
	return out
}

// parseValue adds the value at token i, which stands in a column with the role r, to l. It returns the next token.
func (s *scanner) parseValue(l *line, i int, r role, amounts []amount) int {
	row, t := l.row, l.row.Tokens[i]
	if d, ok := s.dateAt(l, i, r); ok {
		if l.date.row == nil && r != roleValueDate {
			l.date = d
		} else {
			l.valueDate = d
		}
		return d.span.To
	}
	if k := slices.IndexFunc(amounts, func(a amount) bool { return a.span.From == i }); k >= 0 && s.table.roleAmong(amounts, k).isMoney() {
		s.addAmount(l, s.withMarkBefore(l, amounts[k]), s.table.roleAmong(amounts, k))
		return amounts[k].span.To
	}
	last := len(l.description) - 1
	l.hasUnreadDate = l.hasUnreadDate || r == roleDate && value.HasDigit(t.Text) && !numberAndYear.MatchString(t.Text)
	followsAmount := l.amount.found() && l.amount.span.To == i || l.balance.found() && l.balance.span.To == i
	switch {
	case r.isDate() && last < 0 && numberAndYear.MatchString(t.Text): // the year, wrapped
	case r.isMoney() && (t.Squash == "" || isCurrency(t)): // a dash in an empty cell
	case followsAmount && r.isMoney() && len(t.Squash) <= maxMarkLetters && !value.HasDigit(t.Text) && !isFiller(t):
		l.hasUnknownMark = true
	case last >= 0 && l.description[last].span.To == i:
		l.description[last].span.To++
	default:
		l.description = append(l.description, place{row, layout.Span{From: i, To: i + 1}})
	}
	return i + 1
}

// withMarkBefore returns a signed by a mark that has a cell of its own to the left, and removes that cell from the
// description of l.
func (s *scanner) withMarkBefore(l *line, a amount) amount {
	last := len(l.description) - 1
	if a.sign != 0 || last < 0 || l.amount.found() || l.description[last].span.To != a.span.From {
		return a
	}
	cell := a.row.CellOf(a.span.From - 1)
	sign := signOfMark(a.row.TextOf(cell))
	if sign == 0 || cell.To != a.span.From {
		return a
	}
	if l.description[last].span.To = cell.From; l.description[last].span.From >= cell.From {
		l.description = l.description[:last]
	}
	return a.withSign(sign)
}

// addRoundAmounts adds the amounts without cents among the cells of a line that has a date or another amount.
func (s *scanner) addRoundAmounts(l *line, cells [][]layout.Piece, roles []role) {
	for k, r := range slices.Backward(roles) {
		if !r.isMoney() || len(cells[k]) != 1 || l.date.row == nil && !l.balance.found() && !l.amount.found() {
			continue
		}
		i := slices.IndexFunc(l.description, func(p place) bool { return p.span.To == cells[k][0].At.To })
		a, ok := parseRoundAmount(cells[k][0])
		if !ok || i < 0 || r == roleBalance && l.balance.found() || r != roleBalance && l.amount.found() {
			continue
		}
		if l.description[i].span.To = a.span.From; l.description[i].span.From >= a.span.From {
			l.description = slices.Delete(l.description, i, i+1)
		}
		s.addAmount(l, a, r)
	}
}

// dateAt returns the date at token i of l, if the token stands where the table has dates. r is the role of its column.
func (s *scanner) dateAt(l *line, i int, r role) (date, bool) {
	follows := l.date.row != nil && l.date.span.To == i && (s.table.has(roleValueDate) || s.infersTables)
	followsOther := l.amount.found() && l.amount.span.To == i || len(l.description) > 0 && s.table.roles[0] != roleDate
	inColumn := r.isDate() && (l.row.CellOf(i).From == i || followsOther) || i == 0 && !s.table.has(roleDate, roleValueDate)
	if !follows && !inColumn || l.valueDate.row != nil && l.date.row != nil {
		return date{}, false
	}
	return parseDate(l.row, i, s.years)
}

// addAmount stores an amount in l according to r, the role of its column.
func (s *scanner) addAmount(l *line, a amount, r role) {
	if r == roleAmount && a.sign == 0 && s.section != "" {
		r, s.usesSections = s.section, true
	}
	switch {
	case r == roleBalance:
		l.balance = a
		return
	case r == roleDebit:
		a = a.withSign(-1)
	case r == roleCredit && (a.sign == 0 || s.isCard):
		a = a.withSign(1) // a reversed credit keeps its minus
	}
	if !l.amount.found() || a.cents != 0 { // the unused one of two columns may show zero
		l.amount = a
	}
}

// grouper joins the lines of a table into transactions.
type grouper struct {
	current *transaction // receives further lines of description, or nil
	pending *transaction // has lines of description, and no amount yet
	// amountLast is set if the statement prints each amount on the last line of its transaction.
	amountLast bool
}

// group appends the transactions in lines to all. height is the text height.
func (g *grouper) group(all []*transaction, lines []line, height int) []*transaction {
	for _, l := range attachLinesAbove(lines, height) {
		t := l.transaction
		if t.date.row != nil {
			g.flushPending()
		}
		switch p := g.pending; {
		case t.amount.found():
			if p != nil {
				t.date, t.valueDate, t.description = p.date, cmp.Or(p.valueDate, t.valueDate), append(p.description, t.description...)
				g.pending, g.amountLast = nil, true
			}
			if n := len(all); t.date.row == nil && n > 0 && !l.hasUnreadDate { // some banks print each day once
				t.date = all[n-1].date
			}
			all, g.current = append(all, &t), &t
		case p != nil:
			p.addDescription(t.description)
		case t.date.row != nil || g.amountLast:
			g.pending = &t
		case g.current != nil:
			g.current.addDescription(t.description)
			g.current.valueDate, g.current.balance = cmp.Or(g.current.valueDate, t.valueDate), cmp.Or(g.current.balance, t.balance)
		}
	}
	g.flushPending()
	g.current = nil
	return all
}

// attachLinesAbove moves the description that begins above a line with a date and an amount into that line. A wider gap
// shows where such a description begins. If the lines are evenly spaced, the descriptions must all be centred.
func attachLinesAbove(lines []line, height int) (out []line) {
	above := countCentredLines(lines)
	from := 0 // the first line after the last line with a date or an amount
	for i, l := range lines {
		out = append(out, l)
		if l.isText() {
			continue
		}
		start := i - above[i]
		for k := i - 1; k >= max(from, 1) && above == nil; k-- {
			if gapAbove(lines, k) > gapAbove(lines, start)+height/4 {
				start = k
			}
		}
		if from == 0 && above == nil && i > 0 && hasWideGap(lines[i:], gapAbove(lines, i)+height/4) {
			start = 0 // the first entry has no gap above it to compare
		}
		if from = i + 1; start == i || l.date.row == nil || !l.amount.found() {
			continue
		}
		var text []place
		for _, earlier := range lines[start : i+1] {
			text = append(text, earlier.description...)
		}
		l.description = text
		out = append(out[:len(out)-1-(i-start)], l)
	}
	return out
}

// countCentredLines returns, by the index of each line with figures, the number of lines above it that belong to its
// description. It returns nil unless the table begins with text, and every description is centred beside its figures.
func countCentredLines(lines []line) map[int]int {
	above, from := map[int]int{}, 0
	for i, l := range lines {
		switch {
		case l.isText():
		case i < from:
			return nil
		default:
			above[i], from = i-from, 2*i-from+1
		}
	}
	if !lines[0].isText() || from != len(lines) {
		return nil
	}
	return above
}

// hasWideGap reports whether a line of text stands further than gap below the line before it.
func hasWideGap(lines []line, gap int) bool {
	for i, l := range lines {
		if i > 0 && l.isText() && gapAbove(lines, i) > gap {
			return true
		}
	}
	return false
}

// isText reports whether l has neither a date nor an amount.
func (l line) isText() bool {
	return l.date.row == nil && l.valueDate.row == nil && !l.amount.found() && !l.balance.found()
}

// gapAbove returns the vertical gap between the line i and the line before it.
func gapAbove(lines []line, i int) int {
	if i == 0 || lines[i].row.Page != lines[i-1].row.Page {
		return 0
	}
	return lines[i].row.Box[1] - lines[i-1].row.Box[3]
}

// flushPending adds lines that no amount followed to the transaction above them. A date on such a line is that
// transaction's value date.
func (g *grouper) flushPending() {
	if g.pending != nil && g.current != nil {
		g.current.addDescription(g.pending.description)
		g.current.valueDate = cmp.Or(g.current.valueDate, g.pending.date)
	}
	g.pending = nil
}

// addDescription appends text to the description.
func (t *transaction) addDescription(text []place) { t.description = append(t.description, text...) }
