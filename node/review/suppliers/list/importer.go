package list

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/site"
	"github.com/recto-edge/recto/node/extract/value"
)

// rowImporter converts table rows into suppliers and adds them to a Report.
type rowImporter struct {
	*Report
	columns // of the current table
	// sheet is the name of the current sheet, or "" for a text file.
	sheet string
	dates dateFormat // of the current table
	// ours holds the organisation's own companies, whose rows are skipped.
	ours     *site.MasterData
	byNumber map[string]int // maps a supplier number to its index in Suppliers
	earlier  int            // number of suppliers from previous sheets
	last     int            // supplier index of the previous row, or -1

	merged map[int]map[site.Account]bool // accounts of the suppliers that have several rows, by index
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

// clipValue abbreviates v for the report if it is longer than site.MaxText.
func clipValue(v string) string {
	if len(v) > site.MaxText {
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
	for _, r := range rows {
		t.dropLongValues(r)
		switch name := c.supplierName(r); {
		case r.countFilled() == 0:
			continue
		case r.hidden:
			t.skipRow(r, name, IsHidden)
		case cells > 0 && r.trimmedLen() > cells || full > 0 && len(r.cells) < full-1 && !startsWithTotalWord(strings.Join(r.cells, " ")):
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
		if len(cell) <= site.MaxText {
			continue
		}
		for field, columns := range t.at {
			limit := site.MaxText
			if field == Account || field == Former {
				limit *= accountsPerCell
			}
			if field != Blocked && slices.Contains(columns, k) && utf8.RuneCountInString(cell) > limit {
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
	if full := name + " " + rest; (open || site.HasLegalForm(full) && (!site.HasLegalForm(name) || site.NameKey(full) == site.NameKey(name))) && utf8.RuneCountInString(full) <= site.MaxText {
		return full
	}
	return name
}

// importRow imports row r of a supplier list; name is the supplier's name in that row. It normally adds a new
// supplier to the report. A row that belongs to an earlier supplier is merged into that supplier. A row without a
// name, or for a customer or one of the organisation's own companies, is skipped.
func (t *rowImporter) importRow(r row, name string) {
	printed := t.fieldValue(r, Number)
	number, intact := restoreSupplierNumber(printed)
	if !intact {
		t.flagValue(r, printed, Cut)
	}
	country := t.parseCountry(r)
	accounts := t.parseAccounts(r)
	k, seen := t.byNumber[number]
	switch {
	case number != "" && seen && (name == "" || k < t.earlier || site.SameName(name, t.Suppliers[k].Name)):
		t.addAccounts(k, accounts)
		if blocked := t.blocked(r); blocked != nil && !t.Suppliers[k].IsBlocked() {
			t.Suppliers[k].Blocked = blocked
		}
		return
	case name == "" && number == "" && len(accounts) > 0 && t.last >= 0: // a row that only adds an account
		t.addAccounts(t.last, accounts)
		return
	case name == "":
		t.skipRow(r, number, HasNoName)
		return
	case t.isCustomer(r, printed):
		t.skipRow(r, name, IsCustomer)
		t.last = -1
		return
	case number != "" && seen:
		t.flagValue(r, number, Twice)
	}
	s := site.Supplier{Number: number, Accounts: accounts, DaysToPay: parsePaymentDays(t.fieldValue(r, Days)), Blocked: t.blocked(r)}
	s.Name, s.Street, s.Town, s.Country = name, t.fieldValue(r, Street), t.fieldValue(r, Town), country
	if short := t.companyName(r); short != "" && short != name {
		s.Also = []string{short}
	}
	if currency := t.fieldValue(r, Currency); currency != "" {
		s.Currency, _ = value.Canonical(doc.Currency, currency, value.Hints{})
	}
	t.addIdentifiers(r, &s)
	s.Postcode = restorePostcode(t.fieldValue(r, Postcode), s.Country)
	if t.ours.IsOwnCompany(s) {
		t.skipRow(r, name, IsOurs)
		t.last = -1
		return
	}
	t.last = len(t.Suppliers)
	t.Suppliers = append(t.Suppliers, s)
	if number != "" && !seen {
		t.byNumber[number] = t.last
	}
}

// addIdentifiers adds the VAT, tax and telephone numbers and the domains in r to s, and infers a missing country
// from them.
func (t *rowImporter) addIdentifiers(r row, s *site.Supplier) {
	vatPrefix := t.fieldValue(r, VATLand)
	for _, v := range t.fieldValues(r, VAT) {
		number, ok := canonicalVAT(v, vatPrefix, s.Country)
		switch {
		case truncatedNumber.MatchString(v):
			t.flagValue(r, v, Cut)
		case ok && !slices.Contains(s.VAT, number):
			s.VAT = append(s.VAT, number)
			if valid, known := value.CheckVAT(number); known && !valid {
				t.flagValue(r, v, BadVAT)
			}
		case !ok && isLongNumber(v): // many lists mix VAT and tax numbers in one column
			s.Numbers = append(s.Numbers, v)
		}
	}
	for _, v := range t.fieldValues(r, TaxNo) {
		if isLongNumber(v) && !truncatedNumber.MatchString(v) && !slices.Contains(s.Numbers, v) {
			s.Numbers = append(s.Numbers, v)
		}
	}
	for _, v := range t.fieldValues(r, Phone) {
		if p, ok := value.Canonical(doc.Phone, v, value.Hints{}); ok && !slices.Contains(s.Phones, p) {
			s.Phones = append(s.Phones, p)
		}
	}
	for _, v := range append(t.fieldValues(r, Web), t.fieldValues(r, Mail)...) {
		if d := site.DomainOf(v); d != "" && !slices.Contains(s.Domains, d) {
			s.Domains = append(s.Domains, d)
		}
	}
	if s.Country == "" && len(s.VAT) > 0 {
		s.Country = value.VATCountry(s.VAT[0])
	}
	if s.Country == "" && len(s.Phones) > 0 {
		if countries := locale.CountriesFromContacts(s.Phones[0]); len(countries) > 0 {
			s.Country = countries[0].Code
		}
	}
}

// canonicalVAT returns the VAT number v in canonical form, or false if it is invalid. prefix is the country prefix
// if the list has it in a separate column, such as "AT" beside "U99990019". country is the supplier's country
// code. Both may be empty.
func canonicalVAT(v, prefix, country string) (string, bool) {
	v = value.Compact(v)
	if prefix != "" && !strings.HasPrefix(v, prefix) {
		v = prefix + v
	}
	return value.Canonical(doc.VATID, v, value.Hints{Country: country})
}

// parseCountry returns the country code in r. It flags an unknown country in the report.
func (t *rowImporter) parseCountry(r row) string {
	cell := t.fieldValue(r, Country)
	code, ok := site.CanonicalCountry(cell)
	if cell != "" && !ok {
		t.flagValue(r, cell, BadCountry)
	}
	return code
}

// grouped matches a number with the thousands separators that a spreadsheet adds: 70,001 for 70001.
var grouped = regexp.MustCompile(`^\d{1,3}([ ,]\d{3})+$`)

// restoreSupplierNumber undoes a spreadsheet's number formatting of a supplier number. It returns false if digits
// were lost.
func restoreSupplierNumber(s string) (string, bool) {
	switch {
	case grouped.MatchString(s):
		return strings.NewReplacer(" ", "", ",", "").Replace(s), true
	case len(s) > 2 && (strings.HasSuffix(s, ".0") || strings.HasSuffix(s, ",0")) && value.DigitsOnly(s[:len(s)-2]):
		return s[:len(s)-2], true
	case !truncatedNumber.MatchString(s):
		return s, true
	}
	digits, power, ok := strings.Cut(strings.Replace(s, ",", ".", 1), "E")
	_, decimals, _ := strings.Cut(digits, ".")
	n, err := strconv.Atoi(strings.TrimPrefix(power, "+"))
	if !ok || err != nil || len(decimals) < n { // 4.99E+11
		return "", false
	}
	return strings.Replace(digits, ".", "", 1)[:n+1], true
}

// truncatedNumber matches a long number whose last digits a spreadsheet has lost.
var truncatedNumber = regexp.MustCompile(`^\d([.,]\d+)?E\+?\d+$|^#+$`)

// slashedAccount matches a domestic account number whose bank code follows a slash.
var slashedAccount = regexp.MustCompile(`^[\d -]+/ ?\d{4}$`)

// parseAccounts returns the bank accounts in r and flags invalid ones. If the row has a current IBAN, accounts in
// older formats are dropped.
func (t *rowImporter) parseAccounts(r row) []site.Account {
	var out []site.Account
	hasIBAN := false
	for _, k := range slices.Concat(t.at[Account], t.at[Former]) {
		if k >= len(r.cells) || r.cells[k] == "" {
			continue
		}
		a := site.Account{From: site.FromList, Trusted: true}
		a.Former, a.ValidUntil = t.expiry(r, k)
		parts := []string{r.cells[k]}
		if !slashedAccount.MatchString(r.cells[k]) {
			parts = strings.FieldsFunc(r.cells[k], func(r rune) bool { return strings.ContainsRune(",;|/", r) })
		}
		for _, v := range parts {
			switch a.Number = value.Compact(v); {
			case value.IsValidIBAN(a.Number):
				out, hasIBAN = append(out, a), hasIBAN || !a.Former
			case truncatedNumber.MatchString(strings.TrimSpace(v)):
				t.flagValue(r, v, Cut)
			case site.LooksLikeIBAN(a.Number):
				t.flagValue(r, v, BadAccount)
			case len(a.Number) > site.MaxText:
				t.flagValue(r, abbreviate(v), TooLong)
			case isLongNumber(v):
				if !slashedAccount.MatchString(v) {
					a.Number = t.bankCode(r, k) + a.Number
				}
				out = append(out, a)
			}
		}
	}
	if hasIBAN {
		out = slices.DeleteFunc(out, func(a site.Account) bool { return !value.IsValidIBAN(a.Number) })
	}
	return out
}

// addAccounts adds bank accounts to the imported supplier at the given index, skipping duplicates. It also
// remembers that supplier, so that a following row with only an account is added to the same supplier.
func (t *rowImporter) addAccounts(index int, accounts []site.Account) {
	s := &t.Suppliers[index]
	if t.merged[index] == nil {
		t.merged[index] = map[site.Account]bool{}
		for _, a := range s.Accounts {
			t.merged[index][a] = true
		}
	}
	for _, a := range accounts {
		if !t.merged[index][a] {
			s.Accounts, t.merged[index][a] = append(s.Accounts, a), true
		}
	}
	t.last = index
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

// postcodes returns the postcode patterns by country code.
var postcodes = sync.OnceValue(func() map[string]*regexp.Regexp {
	out := map[string]*regexp.Regexp{}
	for _, e := range locale.All() {
		if e.Place.Postcode != "" {
			out[e.Code] = regexp.MustCompile(`^(?:` + e.Place.Postcode + `)$`)
		}
	}
	return out
})

// restorePostcode returns the postcode s with the leading zero that a spreadsheet removed, if the country's format
// requires it.
func restorePostcode(s, country string) string {
	if form := postcodes()[country]; form != nil && s != "" && !form.MatchString(s) && form.MatchString("0"+s) {
		return "0" + s
	}
	return s
}

var termForm = regexp.MustCompile(`(\d{1,3})\s*(%|\pL*)`)

// parsePaymentDays returns the days to pay in terms such as "30 days net", or 0 if terms states none.
func parsePaymentDays(terms string) int {
	best := 0
	for _, m := range termForm.FindAllStringSubmatch(terms, -1) {
		if n, _ := strconv.Atoi(m[1]); n <= 365 && m[2] != "%" && (m[2] == "" || containsWord(loadVocabulary().Days, m[2])) {
			best = max(best, n)
		}
	}
	return best
}
