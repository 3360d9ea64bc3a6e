package statement

import (
	"slices"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/grid"
)

// table is the header of a table of transactions.
type table struct {
	*grid.Header
	roles  []role // by column; empty for an unknown heading
	blocks []block
}

const maxColumns = 20

// columnSpecs defines the columns of a table of transactions for package grid. Each is named by its role.
var columnSpecs = sync.OnceValue(func() (specs []doc.FieldSpec) {
	for _, r := range columnRoles {
		spec := doc.FieldSpec{Name: string(r), Type: doc.Text}
		switch {
		case r.isMoney():
			spec.Type = doc.Money
		case r.isDate():
			spec.Type = doc.Date
		case r == roleReference:
			spec.Type = doc.Identifier
		}
		spec.Labels = slices.DeleteFunc(slices.Sorted(slices.Values(wordsOf(r)())), func(w string) bool { return roleOf(w, roleFiller) != "" })
		specs = append(specs, spec)
	}
	return specs
})

// parseHeader returns the table that row heads, or nil. The table may lack a column for amounts, as a list of daily
// balances does.
func parseHeader(finder *grid.Finder, row *layout.Row) *table {
	if value.HasDigit(row.Text) || !finder.NamesSeveralColumns(row) || slices.ContainsFunc(row.Cells, func(c layout.Span) bool {
		r, _ := matchPhrase(row.Tokens[c.From:c.To], roleOpening) // the labels of a summary
		return r != ""
	}) {
		return nil
	}
	t := &table{Header: finder.HeaderAt(row)}
	if t.Header == nil || len(t.Columns) > maxColumns {
		return nil
	}
	exact := 0
	for _, c := range t.Columns {
		r, isExact := roleOfHeading(c)
		if isExact {
			exact++
		}
		t.roles = append(t.roles, r)
	}
	isSentence := len(row.Cells) == 1 && exact < len(t.Columns) || 3*exact < len(t.Columns)
	if isSentence || !t.has(roleDate, roleValueDate, roleDescription) || !slices.ContainsFunc(t.roles, role.isMoney) {
		return nil
	}
	if last := len(t.roles) - 1; t.roles[last] == roleAmount && t.has(roleDebit) && t.has(roleCredit) && !t.has(roleBalance) {
		t.roles[last] = roleBalance // "Deposits, Withdrawals, Amount"
	}
	t.blocks = findBlocks(t.roles)
	t.assignDates()
	return t
}

// roleOfHeading returns the role of a column. isExact is false if its heading has other words too.
func roleOfHeading(c grid.Column) (_ role, isExact bool) {
	for n := len(c.Lines); n >= min(2, len(c.Lines)); n-- { // the title of a section may stand above or below
		for from := 0; from+n <= len(c.Lines); from++ {
			if r := roleOfLabel(strings.Join(c.Lines[from:from+n], " "), columnRoles...); r != "" {
				return r, true
			}
		}
	}
	named := slices.DeleteFunc(slices.Clone(columnRoles), func(r role) bool { return c.Names[string(r)] == 0 })
	for _, r := range named {
		if slices.ContainsFunc(c.Lines, func(text string) bool { return roleOfLabel(text, r) != "" }) {
			return r, true
		}
	}
	if len(named) == 0 {
		return "", false
	}
	return named[0], false
}

// assignDates makes the first column of dates in each block that of the transaction, unless its heading names the value
// date and another does not.
func (t *table) assignDates() {
	for _, b := range t.blocks {
		roles := t.roles[b.from:b.to]
		first := slices.Index(roles, roleDate)
		if first < 0 {
			first = slices.Index(roles, roleValueDate)
		}
		for i, r := range roles {
			if i == first {
				roles[i] = roleDate
			} else if r.isDate() {
				roles[i] = roleValueDate
			}
		}
	}
}

// creditRepayments makes a column of payments one of credits, as it is on a card statement.
func (t *table) creditRepayments() {
	for k, c := range t.Columns {
		if t.roles[k] == roleDebit && roleOfLabel(c.Heading(), roleRepayment) != "" {
			t.roles[k] = roleCredit
		}
	}
}

// block is the range [from, to) of the columns that hold one transaction.
type block struct{ from, to int }

// findBlocks returns the tables that stand side by side below a header with the given roles, as lists of cheques do.
// Usually there is one.
func findBlocks(roles []role) (out []block) {
	from := 0
	for k, r := range roles {
		repeatsFirst := r == roles[from] && r != "" && !r.isMoney()
		if repeatsFirst && slices.ContainsFunc(roles[from:k], role.isMovement) && slices.ContainsFunc(roles[k:], role.isMovement) {
			out, from = append(out, block{from, k}), k
		}
	}
	return append(out, block{from, len(roles)})
}

// has reports whether a column has one of roles.
func (t *table) has(roles ...role) bool {
	return slices.ContainsFunc(t.roles, func(r role) bool { return slices.Contains(roles, r) })
}

// roleAt returns the role of the column in which the amount a ends, or "" if t is nil.
func (t *table) roleAt(a amount) role {
	if t == nil {
		return ""
	}
	last := a.span.To - 1
	for last > a.span.From && !value.HasDigit(a.row.Tokens[last].Text) {
		last--
	}
	return t.roles[t.Split(a.row).ColumnOf(last)]
}

// roleAmong returns the role of the amount with index k among those of a row. The amount directly before the running
// balance is that of the transaction, even if the columns of plain text are out of line.
func (t *table) roleAmong(amounts []amount, k int) role {
	if k == len(amounts)-2 && amounts[k].span.To == amounts[k+1].span.From && t.roleAt(amounts[k+1]) == roleBalance &&
		t.has(roleAmount) && !t.has(roleDebit, roleCredit) && (k == 0 || t.roleAt(amounts[k-1]) != roleAmount) {
		return roleAmount
	}
	return t.roleAt(amounts[k])
}

// inferTable returns the columns of a table without headings, from its row: a date, a description, an amount and
// perhaps a balance. It returns nil if row has another form.
func inferTable(finder *grid.Finder, row *layout.Row, years map[string]bool) *table {
	d, isDated := parseDate(row, 0, years)
	amounts := findAmounts(row)
	if !isDated || len(amounts) == 0 || len(amounts) > 2 || amounts[len(amounts)-1].span.To < len(row.Tokens) {
		return nil
	}
	text := layout.Span{From: d.span.To, To: amounts[0].span.From}
	if !value.HasLetters(row.TextOf(text), 3) {
		return nil
	}
	t := &table{Header: finder.NewHeader(row.Page, row.Index-1)}
	add := func(r role, at layout.Span) {
		t.Columns = append(t.Columns, grid.Column{Box: row.BoxOf(at), Lines: []string{string(r)}, Names: map[string]float64{string(r): 1}})
		t.roles = append(t.roles, r)
	}
	add(roleDate, d.span)
	add(roleDescription, text)
	for i, a := range amounts {
		add([]role{roleAmount, roleBalance}[i], a.span)
	}
	t.blocks = findBlocks(t.roles)
	return t
}

// roleOfLabel returns the role, one of roles, of a label that may end with words such as "in EUR".
func roleOfLabel(label string, roles ...role) role {
	for words := strings.Fields(label); len(words) > 0; words = words[:len(words)-1] {
		if r := roleOf(value.Squash(strings.Join(words, "")), roles...); r != "" {
			return r
		}
		if last := words[len(words)-1]; !isFiller(layout.Token{Text: last, Squash: value.Squash(last)}) {
			break
		}
	}
	return ""
}
