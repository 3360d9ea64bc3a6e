package list

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// rowImporter converts table rows into suppliers and adds them to a Report.
type rowImporter struct {
	*Report
	columns // of the current table
	// sheet is the name of the current sheet, or "" for a text file.
	sheet string
	dates dateFormat // of the current table
	// ours holds the organisation's own companies, whose rows are skipped.
	ours     *masterdata.MasterData
	byNumber map[string]int // maps a supplier number to its index in Suppliers
	earlier  int            // number of suppliers from previous sheets
	last     int            // supplier index of the previous row, or -1

	merged map[int]map[masterdata.Account]bool // accounts of the suppliers that have several rows, by index

	statuses []*statusColumn // of the current table
	tally    statusTally

	hasGroupedNumber bool // GroupedNumber has been reported
}

// fieldValues returns the non-empty cells of row r that hold the supplier field f. Several columns may hold the
// same field; the most reliable column comes first.
func (c columns) fieldValues(r row, f Field) []string {
	var out []string
	for _, k := range c.at[f] {
		if k < len(r.cells) && r.cells[k] != "" {
			out = append(out, r.cells[k])
		}
	}
	return out
}

// fieldValue returns the value of the supplier field f in row r, or "". If several columns hold the field, the
// most reliable non-empty one is used.
func (c columns) fieldValue(r row, f Field) string { return cmp.Or(c.fieldValues(r, f)...) }

// skipRow records in the import report that row r was skipped, and why. text is a value by which a user can
// recognise the row, such as the name.
func (t *rowImporter) skipRow(r row, text string, reason Reason) {
	t.Skipped = append(t.Skipped, Skip{t.sheet, r.line, clipValue(text), reason})
}

// clipValue abbreviates v for the report if it is longer than masterdata.MaxText.
func clipValue(v string) string {
	if len(v) > masterdata.MaxText {
		return abbreviate(v)
	}
	return v
}

// flagValue adds a warning about one value of row r to the import report. text is the value, and reason explains
// why it was dropped or looks wrong.
func (t *rowImporter) flagValue(r row, text string, reason Reason) {
	t.Doubts = append(t.Doubts, Skip{t.sheet, r.line, text, reason})
}

// importTable imports the data rows of one table, whose columns are mapped by c. sheet is "" for a text file. It
// skips hidden rows, summary rows and rows with the wrong number of cells.
func (t *rowImporter) importTable(sheet string, c columns, rows []row) {
	t.sheet, t.columns, t.earlier, t.last = sheet, c, len(t.Suppliers), -1
	full, cells := 0, 0
	if sheet == "" { // cells of a workbook cannot be shifted
		full = commonRowWidth(rows)
		cells = max(full, len(c.heading))
	}
	usual := medianFilledCells(rows)
	t.statuses = t.findStatusColumns(rows)
	for _, r := range rows {
		t.followMerges(r)
		t.dropLongValues(r)
		if !r.hidden {
			r = t.dropErrors(r)
		}
		switch name := c.supplierName(r); {
		case r.countFilled() == 0:
			if t.hasLostIdentity(r) {
				t.last = -1
			}
			continue
		case r.hidden:
			t.skipRow(r, name, IsHidden)
		case r.joinsRows, cells > 0 && r.trimmedLen() > cells || full > 0 && len(r.cells) < full-1 && !startsWithTotalWord(strings.Join(r.cells, " ")):
			t.skipRow(r, strings.Join(r.cells, " "), Shifted)
			t.last = -1
		case r.countFilled() == 1 && usual >= leastFilled && len(c.fieldValues(r, Account)) == 0, r.countFilled() < usual && startsWithTotalWord(r.firstFilled()):
			t.skipRow(r, r.firstFilled(), IsTotal)
		default:
			t.importRow(r, name)
		}
		t.Rows++
	}
}

// dropLongValues empties the cells that are too long to be stored, and reports them.
func (t *rowImporter) dropLongValues(r row) {
	const accountsPerCell = 10
	for k, cell := range r.cells {
		if len(cell) <= masterdata.MaxText {
			continue
		}
		for field, columns := range t.at {
			limit := masterdata.MaxText
			if field == Account || field == Former {
				limit *= accountsPerCell
			}
			if !isStatusField(field) && slices.Contains(columns, k) && utf8.RuneCountInString(cell) > limit {
				t.flagValue(r, abbreviate(cell), TooLong)
				r.cells[k] = ""
			}
		}
	}
}

// leastFilled is the minimum typical number of filled cells for a row with a single value to count as a note.
const leastFilled = 4

// medianFilledCells returns the median number of non-empty cells in the first sampleRows rows.
func medianFilledCells(rows []row) int {
	var n []int
	for _, r := range rows[:min(len(rows), sampleRows)] {
		n = append(n, r.countFilled())
	}
	if len(n) == 0 {
		return 0
	}
	slices.Sort(n)
	return n[len(n)/2]
}

// commonRowWidth returns the number of cells that at least 90% of the rows have, or 0 if row widths vary.
func commonRowWidth(rows []row) int {
	for cells, n := range countRowsByWidth(rows) {
		if n*10 >= len(rows)*9 && len(rows) > 1 {
			return cells
		}
	}
	return 0
}

// startsWithTotalWord reports whether the first word of s marks a summary row.
func startsWithTotalWord(s string) bool {
	word := strings.TrimFunc(s, func(r rune) bool { return !value.IsAlnum(r) || r >= '0' && r <= '9' })
	first, _, _ := strings.Cut(word, " ")
	return containsWord(loadVocabulary().Totals, first)
}

// supplierName returns the name in r: the legal name, else the company name, else a person's name.
func (c columns) supplierName(r row) string {
	return cmp.Or(c.fieldValue(r, Legal), c.companyName(r), strings.TrimSpace(c.fieldValue(r, First)+" "+c.fieldValue(r, Last)))
}

// companyName returns the company name in row r of a supplier list. A list may have a second name column, such as
// "Name 2". Its text is appended if it continues the name, but not if it is a department or an addressee.
func (c columns) companyName(r row) string {
	name, rest := c.fieldValue(r, Name), c.fieldValue(r, NameRest)
	if name == "" || rest == "" {
		return cmp.Or(name, rest)
	}
	open := strings.ContainsAny(name[len(name)-1:], "&+-,") || strings.HasPrefix(rest, "&")
	if full := name + " " + rest; (open || masterdata.HasLegalForm(full) && (!masterdata.HasLegalForm(name) || masterdata.NameKey(full) == masterdata.NameKey(name))) && utf8.RuneCountInString(full) <= masterdata.MaxText {
		return full
	}
	return name
}

// importRow imports row r of a supplier list; name is the supplier's name in that row. It normally adds a new
// supplier to the report. A row that belongs to an earlier supplier is merged into that supplier. A row without a
// name, or for a customer or one of the organisation's own companies, is skipped.
func (t *rowImporter) importRow(r row, name string) {
	printed := t.fieldValue(r, Number)
	number := t.parseSupplierNumber(r, printed)
	country := t.parseCountry(r)
	accounts := t.parseAccounts(r)
	k, seen := t.byNumber[number]
	switch {
	case number != "" && seen && (name == "" || k < t.earlier || masterdata.SameName(name, t.Suppliers[k].Name)):
		t.continueSupplier(k, r, accounts)
		return
	case name == "" && isBlank(printed) && !t.hasLostIdentity(r) && len(accounts) > 0 && t.last >= 0: // a row that only adds an account
		t.continueSupplier(t.last, r, accounts)
		return
	case name == "":
		t.skipRow(r, number, HasNoName)
		t.last = -1
		return
	case t.isCustomer(r, printed):
		t.skipRow(r, name, IsCustomer)
		t.last = -1
		return
	case number != "" && seen:
		t.flagValue(r, number, Twice)
	}
	s := masterdata.Supplier{Number: number, Accounts: accounts, DaysToPay: parsePaymentDays(t.fieldValue(r, Days))}
	s.Name, s.Street, s.Town, s.Country = name, t.fieldValue(r, Street), t.fieldValue(r, Town), country
	if short := t.companyName(r); short != "" && short != name {
		s.Also = []string{short}
	}
	s.Currency = t.parseCurrency(r)
	if account := t.fieldValue(r, Expense); account != "" {
		s.ExpenseAccount = &account
	}
	t.addIdentifiers(r, &s)
	s.Postcode = restorePostcode(t.fieldValue(r, Postcode), s.Country)
	if t.ours.IsOwnCompany(s) {
		t.skipRow(r, name, IsOurs)
		t.last = -1
		return
	}
	t.last, s.Blocked = len(t.Suppliers), t.blocked(r, false)
	t.Suppliers = append(t.Suppliers, s)
	if number != "" && !seen {
		t.byNumber[number] = t.last
	}
}

// continueSupplier adds the accounts and the block in row r to the imported supplier at the given index.
func (t *rowImporter) continueSupplier(index int, r row, accounts []masterdata.Account) {
	t.addAccounts(index, accounts)
	if blocked := t.blocked(r, true); blocked != nil && !t.Suppliers[index].IsBlocked() {
		t.Suppliers[index].Blocked = blocked
	}
}

// isCustomer reports whether the row r of an imported list describes a customer that is not also a supplier.
// number is the row's supplier number, as printed.
func (c columns) isCustomer(r row, number string) bool {
	if len(c.at[IsSupplier]) > 0 {
		return isNo(c.fieldValue(r, IsSupplier))
	}
	if kind := c.fieldValue(r, Kind); kind != "" {
		if containsWord(c.others, kind) {
			return true
		}
		words := strings.FieldsFunc(kind, func(r rune) bool { return !value.IsAlnum(r) })
		if len(words) > 0 && !slices.ContainsFunc(words, func(w string) bool { return !containsWord(loadVocabulary().Customers, w) }) {
			return true
		}
	}
	if c.ledger != "" && number != "" {
		return !strings.Contains(c.ledger, number[:1])
	}
	return number == "" && len(c.at[Number]) > 0 && c.fieldValue(r, Customer) != ""
}
