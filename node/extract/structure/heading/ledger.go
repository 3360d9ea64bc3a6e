package heading

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// amountForm matches the digits of an amount with two decimals, and the character after them.
var amountForm = pattern.New(`\d+(?:[., '\x{a0}]\d{3})*[.,]\d\d(?:$|[^\d.,/%-]|[.,-](?:$|\D))`)

// amountsIn returns the amounts with two decimals in text, in hundredths and without their signs.
func amountsIn(text string) (out []int64) {
	for _, at := range amountForm.FindAllStringIndex(text, -1) {
		if at[0] > 1 && text[at[0]-1] == '.' && value.IsDigit(rune(text[at[0]-2])) { // the end of a date
			continue
		}
		var n int64
		for _, r := range text[at[0]:at[1]] {
			if value.IsDigit(r) {
				n = 10*n + int64(r-'0')
			}
		}
		out = append(out, n)
	}
	return out
}

// HasAmount reports whether text has an amount with two decimals.
func HasAmount(text string) bool { return len(amountsIn(text)) > 0 }

// Ledger describes the dated entries of a document, which tell a statement of account from a bill.
type Ledger struct {
	numbers  int // distinct document numbers in entries
	invoices int // entries that name an invoice, or stand under a column for invoices
	steps    int // entries whose last amount is the previous balance plus or minus another of their amounts
	// OwnCharges means that the document charges something itself: it has a tax line or a total of new charges.
	OwnCharges bool
}

// ReadLedger examines the rows of text that have a date and an amount.
func ReadLedger(text *layout.Text) (l Ledger) {
	numbers, balance, underInvoices := map[string]bool{}, int64(-1), false
	for _, row := range text.Rows {
		amounts := amountsIn(row.Text)
		if len(amounts) == 0 {
			const minColumns = 3
			if len(row.Cells) >= minColumns && !value.HasDigit(row.Text) {
				underInvoices = LabelKind(row.Text) != Unknown
			}
			continue
		}
		last, dates := amounts[len(amounts)-1], row.Dates(value.Hints{})
		if len(dates) == 0 {
			l.OwnCharges = l.OwnCharges || last > 0 && locale.Has("taxes", row.Text)
		} else {
			if balance >= 0 && slices.ContainsFunc(amounts[:len(amounts)-1], func(a int64) bool { return a > 0 && isStep(balance, a, last) }) {
				l.steps++
			}
			if number := documentNumber(row, dates); number != "" {
				numbers[number] = true
				if underInvoices || LabelKind(row.Text) != Unknown {
					l.invoices++
				}
			}
		}
		l.OwnCharges, balance = l.OwnCharges || locale.Has("own charges", row.Text), last
	}
	l.numbers = len(numbers)
	return l
}

// isStep reports whether an amount leads from one balance to the next, whatever their signs are.
func isStep(before, amount, after int64) bool {
	return before+amount == after || value.Abs(before-amount) == after
}

// documentNumber returns the first token of row that may number a document, or "". dates are the dates in row.
func documentNumber(row *layout.Row, dates []value.DateSpan) string {
	const minDigits = 3
	for k, t := range row.Tokens {
		digits, _ := value.Counts(t.Text)
		inDate := slices.ContainsFunc(dates, func(d value.DateSpan) bool { return d.Start < row.Starts[k]+len(t.Text) && row.Starts[k] < d.End })
		if digits >= minDigits && !inDate && !HasAmount(t.Text) && !strings.Contains(t.Text, ",") {
			return t.Squash
		}
	}
	return ""
}

// ListsInvoices reports whether the entries alone show a statement: several invoice numbers with a running balance.
func (l Ledger) ListsInvoices() bool {
	return l.numbers > 1 && l.invoices > 1 && l.steps > 0 && !l.OwnCharges
}

// FitsStatement reports whether the entries bear out a heading that may name a statement.
func (l Ledger) FitsStatement() bool {
	if l.OwnCharges {
		return l.numbers > 1 && l.invoices > 1 && l.steps > 1
	}
	return l.invoices > 0 || l.numbers > 1 && l.steps > 0
}
