package recheck

import (
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/statement"
)

const transactions = "transactions"

// column returns one cell of each transaction, or nil if the schema lacks the named built-in column.
func (v view) column(name string) (cells []doc.Field) {
	if property := v.names[transactions+"."+name]; property != "" {
		for _, row := range v.field(transactions).Rows {
			cells = append(cells, lookup.FieldOrZero(row, property))
		}
	}
	return cells
}

// movements returns the amount of each transaction, or nil if the schema does not ask for all amounts.
func (v view) movements() (amounts []int64) {
	if debits, credits := v.column("debit"), v.column("credit"); debits != nil && credits != nil {
		for i := range debits {
			debit, _ := amountOf(debits[i])
			credit, _ := amountOf(credits[i])
			amounts = append(amounts, value.Abs(credit)-value.Abs(debit))
		}
		return amounts
	}
	for _, cell := range v.column("amount") {
		n, _ := amountOf(cell)
		amounts = append(amounts, n)
	}
	return amounts
}

// directedMovements is like movements, but negates the amounts whose direction differs from that of the first row.
func (v view) directedMovements() []int64 {
	amounts, directions := v.movements(), v.column("direction")
	for i := range amounts {
		if directions != nil && directions[i].Value != directions[0].Value {
			amounts[i] = -amounts[i]
		}
	}
	return amounts
}

// checkRunningBalance returns a warning if the delivered balances do not follow from the delivered amounts, whichever
// sign a credit has, and whether the oldest or the newest row comes first.
func (v view) checkRunningBalance() (w doc.Warning, fails bool) {
	balances, longest, page := v.column("balance"), -1, 0
	if balances == nil || v.movements() == nil {
		return w, false
	}
	for _, amounts := range [][]int64{v.movements(), v.directedMovements()} {
		for range 2 {
			n := max(v.countBalanced(amounts, balances, 1), v.countBalanced(amounts, balances, -1))
			if n == len(balances) {
				return w, false
			}
			if n > longest {
				longest, page = n, balances[n].Page
			}
			slices.Reverse(amounts)
			slices.Reverse(balances)
		}
	}
	return doc.NewWarning(doc.WarnStatementRunningBalance, max(page, 1)), true
}

// countBalanced returns the number of rows before the first balance that does not follow from the amounts times sign.
func (v view) countBalanced(amounts []int64, balances []doc.Field, sign int64) int {
	running, isKnown := v.amount("opening_balance")
	for i, cell := range balances {
		if running += sign * amounts[i]; cell.Value == "" {
			continue
		}
		balance, ok := amountOf(cell)
		if !ok || isKnown && balance != running {
			return i
		}
		running, isKnown = balance, true
	}
	return len(balances)
}

// hasOnlyOwnRows reports whether transactions are delivered that neither a model nor a learned layout has read.
func (v view) hasOnlyOwnRows() bool {
	f := v.field(transactions)
	isReread := f.Source == doc.FromLLMLocal || f.Source == doc.FromLLMCloud ||
		accept.Has(f, accept.ModelTaught) || accept.Has(f, accept.LayoutConfirmed)
	return len(f.Rows) > 0 && !isReread
}

// checkBalance returns a warning if the delivered transactions do not lead from the opening to the closing balance. The
// schema chooses the signs: a card's charges may be positive, and a column may give the direction in any two words.
func (c checker) checkBalance() (w doc.Warning, fails bool) {
	opening, hasOpening := c.statement.amount("opening_balance")
	closing, hasClosing := c.statement.amount("closing_balance")
	amounts := c.statement.movements()
	isEmpty := c.statement.names[transactions] != "" && len(c.statement.field(transactions).Rows) == 0
	var sum, byDirection int64
	for i, n := range c.statement.directedMovements() {
		sum, byDirection = sum+amounts[i], byDirection+n
	}
	change := value.Abs(closing - opening)
	fails = hasOpening && hasClosing && (amounts != nil || isEmpty) && change != value.Abs(sum) && change != value.Abs(byDirection)
	return doc.NewWarning(doc.WarnStatementUnbalanced, len(amounts), format(opening+sum), format(closing)), fails
}

// appliesToTransactions returns false for a warning about a statement that the delivered transactions do not cause.
func (c checker) appliesToTransactions(code doc.WarningCode) bool {
	v := c.statement
	if _, isDeclared := statement.SchemaOf(c.docType); isDeclared && v.movements() == nil {
		return true // the type has the terms, but under names that package mapping lacks
	}
	if v.hasOnlyOwnRows() {
		return true
	}
	switch code {
	case doc.WarnStatementUnbalanced, doc.WarnStatementRunningBalance:
		return false // updateHolds raises them again, with the delivered figures
	case doc.WarnStatementSignsUnclear:
		return v.movements() != nil && slices.EqualFunc(v.movements(), view{c.extracted, v.names}.movements(),
			func(a, b int64) bool { return value.Abs(a) == value.Abs(b) })
	case doc.WarnStatementDateMissing:
		return slices.ContainsFunc(v.column("date"), func(f doc.Field) bool { return f.Value == "" })
	case doc.WarnStatementOutsidePeriod:
		return slices.ContainsFunc(v.column("date"), func(f doc.Field) bool {
			return isBefore(f, v.field("period_start")) || isBefore(v.field("period_end"), f)
		})
	case doc.WarnStatementSeveralAccounts: // unless the schema has a list of accounts
		return v.names[transactions] != "" || v.names["closing_balance"] != "" || v.names["opening_balance"] != ""
	}
	return true
}

// isBefore reports whether a and b are dates, and a is the earlier one.
func isBefore(a, b doc.Field) bool {
	x, errX := time.Parse(time.DateOnly, a.Value)
	y, errY := time.Parse(time.DateOnly, b.Value)
	return errX == nil && errY == nil && x.Before(y)
}
