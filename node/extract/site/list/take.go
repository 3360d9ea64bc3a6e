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

// taker makes suppliers of rows.
type taker struct {
	*Report
	columns  // of the table that is being taken
	sheet    string
	ours     *site.Site
	byNumber map[string]int // index in Suppliers
	earlier  int            // suppliers of the sheets before this one
	last     int            // supplier of the row before, -1 for none
}

// cells gives what a row has for a field, the surest column first.
func (c columns) cells(r row, f Field) []string {
	var out []string
	for _, k := range c.at[f] {
		if k < len(r.cells) && r.cells[k] != "" {
			out = append(out, r.cells[k])
		}
	}
	return out
}

func (c columns) first(r row, f Field) string { return cmp.Or(c.cells(r, f)...) }

func (t *taker) skip(r row, v string, why Reason) {
	t.Skipped = append(t.Skipped, Skip{t.sheet, r.line, clip(v), why})
}

// clip shortens a value for a note.
func clip(v string) string {
	if len(v) > site.MaxText {
		return short(v)
	}
	return v
}

func (t *taker) doubt(r row, v string, why Reason) {
	t.Doubts = append(t.Doubts, Skip{t.sheet, r.line, v, why})
}

// take takes the rows of a table.
func (t *taker) take(sheet string, c columns, rows []row) {
	t.sheet, t.columns, t.earlier, t.last = sheet, c, len(t.Suppliers), -1
	full, cells := 0, 0
	if sheet == "" { // a workbook has its cells where they belong
		full = width(rows)
		cells = max(full, len(c.heading))
	}
	usual := filledMostly(rows)
	for _, r := range rows {
		t.dropLongValues(r)
		switch name := c.name(r); {
		case r.filled() == 0:
			continue
		case r.hidden:
			t.skip(r, name, IsHidden)
		case cells > 0 && r.reach() > cells || full > 0 && len(r.cells) < full-1 && !isTotal(strings.Join(r.cells, " ")):
			t.skip(r, strings.Join(r.cells, " "), Shifted)
			t.last = -1
		case r.filled() == 1 && usual >= leastFilled && len(c.cells(r, Account)) == 0, r.filled() < usual && isTotal(r.first()):
			t.skip(r, r.first(), IsTotal)
		default:
			t.row(r, name)
		}
		t.Rows++
	}
}

// dropLongValues empties the cells that are too long to be stored, and reports them.
func (t *taker) dropLongValues(r row) {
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
				t.doubt(r, short(cell), TooLong)
				r.cells[k] = ""
			}
		}
	}
}

// leastFilled is how many cells the rows of a list have in which one with a single text is a remark.
const leastFilled = 4

// filledMostly gives how many cells of the middle one of some rows have something in them.
func filledMostly(rows []row) int {
	var n []int
	for _, r := range rows[:min(len(rows), profiled)] {
		n = append(n, r.filled())
	}
	if len(n) == 0 {
		return 0
	}
	slices.Sort(n)
	return n[len(n)/2]
}

// width gives how many cells nearly all rows of a text have; 0 where they have as many as they need.
func width(rows []row) int {
	for cells, n := range widths(rows) {
		if n*10 >= len(rows)*9 && len(rows) > 1 {
			return cells
		}
	}
	return 0
}

func isTotal(s string) bool {
	word := strings.TrimFunc(s, func(r rune) bool { return !value.IsAlnum(r) || r >= '0' && r <= '9' })
	first, _, _ := strings.Cut(word, " ")
	return contains(known().Totals, first)
}

// name gives the name of a row: the legal one, that of a company, or that of a person.
func (c columns) name(r row) string {
	return cmp.Or(c.first(r, Legal), c.companyName(r), strings.TrimSpace(c.first(r, First)+" "+c.first(r, Last)))
}

// companyName returns the name with its second line where that continues it. A department or an addressee does not.
func (c columns) companyName(r row) string {
	name, rest := c.first(r, Name), c.first(r, NameRest)
	if name == "" || rest == "" {
		return cmp.Or(name, rest)
	}
	open := strings.ContainsAny(name[len(name)-1:], "&+-,") || strings.HasPrefix(rest, "&")
	if whole := name + " " + rest; (open || site.HasLegalForm(whole) && (!site.HasLegalForm(name) || site.NameKey(whole) == site.NameKey(name))) && utf8.RuneCountInString(whole) <= site.MaxText {
		return whole
	}
	return name
}

func (t *taker) row(r row, name string) {
	printed := t.first(r, Number)
	number, whole := wholeNumber(printed)
	if !whole {
		t.doubt(r, printed, Cut)
	}
	country := t.country(r)
	accounts := t.accounts(r)
	k, again := t.byNumber[number]
	switch {
	case number != "" && again && (name == "" || k < t.earlier || site.SameName(name, t.Suppliers[k].Name)):
		t.add(k, accounts)
		if blocked := t.blocked(r); blocked != nil && !t.Suppliers[k].IsBlocked() {
			t.Suppliers[k].Blocked = blocked
		}
		return
	case name == "" && number == "" && len(accounts) > 0 && t.last >= 0: // a row that only adds an account
		t.add(t.last, accounts)
		return
	case name == "":
		t.skip(r, number, HasNoName)
		return
	case t.isCustomer(r, printed):
		t.skip(r, name, IsCustomer)
		t.last = -1
		return
	case number != "" && again:
		t.doubt(r, number, Twice)
	}
	s := site.Supplier{Number: number, Accounts: accounts, DaysToPay: daysIn(t.first(r, Days)), Blocked: t.blocked(r)}
	s.Name, s.Street, s.Town, s.Country = name, t.first(r, Street), t.first(r, Town), country
	if short := t.companyName(r); short != "" && short != name {
		s.Also = []string{short}
	}
	if said := t.first(r, Currency); said != "" {
		s.Currency, _ = value.Canonical(doc.Currency, said, value.Hints{})
	}
	t.identify(r, &s)
	s.Postcode = postcodeIn(t.first(r, Postcode), s.Country)
	if t.ours.IsOurs(s) {
		t.skip(r, name, IsOurs)
		t.last = -1
		return
	}
	t.last = len(t.Suppliers)
	t.Suppliers = append(t.Suppliers, s)
	if number != "" && !again {
		t.byNumber[number] = t.last
	}
}

// identify adds the numbers and addresses by which a supplier is known.
func (t *taker) identify(r row, s *site.Supplier) {
	letters := t.first(r, VATLand)
	for _, v := range t.cells(r, VAT) {
		number, ok := vatOf(v, letters, s.Country)
		switch {
		case cutShort.MatchString(v):
			t.doubt(r, v, Cut)
		case ok && !slices.Contains(s.VAT, number):
			s.VAT = append(s.VAT, number)
			if holds, known := value.CheckVAT(number); known && !holds {
				t.doubt(r, v, BadVAT)
			}
		case !ok && longNumber(v): // many lists have one column for both
			s.Numbers = append(s.Numbers, v)
		}
	}
	for _, v := range t.cells(r, TaxNo) {
		if longNumber(v) && !cutShort.MatchString(v) && !slices.Contains(s.Numbers, v) {
			s.Numbers = append(s.Numbers, v)
		}
	}
	for _, v := range t.cells(r, Phone) {
		if p, ok := value.Canonical(doc.Phone, v, value.Hints{}); ok && !slices.Contains(s.Phones, p) {
			s.Phones = append(s.Phones, p)
		}
	}
	for _, v := range append(t.cells(r, Web), t.cells(r, Mail)...) {
		if d := site.DomainOf(v); d != "" && !slices.Contains(s.Domains, d) {
			s.Domains = append(s.Domains, d)
		}
	}
	if s.Country == "" && len(s.VAT) > 0 {
		s.Country = value.VATCountry(s.VAT[0])
	}
	if s.Country == "" && len(s.Phones) > 0 {
		if at := locale.Reached(s.Phones[0]); len(at) > 0 {
			s.Country = at[0].Code
		}
	}
}

// vatOf gives a VAT number as its country writes it, whose letters may stand beside it: "AT" and "U99990019".
func vatOf(v, letters, country string) (string, bool) {
	v = value.Compact(v)
	if letters != "" && !strings.HasPrefix(v, letters) {
		v = letters + v
	}
	return value.Canonical(doc.VATID, v, value.Hints{Country: country})
}

func (t *taker) country(r row) string {
	said := t.first(r, Country)
	code, ok := value.CanonicalCountry(said)
	if said != "" && !ok {
		t.doubt(r, said, BadCountry)
	}
	return code
}

// grouped is how spreadsheets show the number 70001 that is none to them: 70,001.
var grouped = regexp.MustCompile(`^\d{1,3}([ ,]\d{3})+$`)

// wholeNumber gives the number of a supplier as it was before a spreadsheet showed it otherwise; false where digits are lost.
func wholeNumber(s string) (string, bool) {
	switch {
	case grouped.MatchString(s):
		return strings.NewReplacer(" ", "", ",", "").Replace(s), true
	case len(s) > 2 && (strings.HasSuffix(s, ".0") || strings.HasSuffix(s, ",0")) && value.DigitsOnly(s[:len(s)-2]):
		return s[:len(s)-2], true
	case !cutShort.MatchString(s):
		return s, true
	}
	digits, power, ok := strings.Cut(strings.Replace(s, ",", ".", 1), "E")
	_, behind, _ := strings.Cut(digits, ".")
	n, err := strconv.Atoi(strings.TrimPrefix(power, "+"))
	if !ok || err != nil || len(behind) < n { // 4.99E+11
		return "", false
	}
	return strings.Replace(digits, ".", "", 1)[:n+1], true
}

// cutShort is how a spreadsheet writes a long number of which it has lost the end.
var cutShort = regexp.MustCompile(`^\d([.,]\d+)?E\+?\d+$|^#+$`)

// slashedAccount is a domestic account whose bank code follows a slash.
var slashedAccount = regexp.MustCompile(`^[\d -]+/ ?\d{4}$`)

// accounts gives the accounts of a row. Where there are IBANs, older numbers of the same accounts are left out.
func (t *taker) accounts(r row) []site.Account {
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
			case value.IBANHolds(a.Number):
				out, hasIBAN = append(out, a), hasIBAN || !a.Former
			case cutShort.MatchString(strings.TrimSpace(v)):
				t.doubt(r, v, Cut)
			case site.LikeIBAN(a.Number):
				t.doubt(r, v, BadAccount)
			case len(a.Number) > site.MaxText:
				t.doubt(r, short(v), TooLong)
			case longNumber(v):
				if !slashedAccount.MatchString(v) {
					a.Number = t.bankCode(r, k) + a.Number
				}
				out = append(out, a)
			}
		}
	}
	if hasIBAN {
		out = slices.DeleteFunc(out, func(a site.Account) bool { return !value.IBANHolds(a.Number) })
	}
	return out
}

func (t *taker) add(k int, accounts []site.Account) {
	s := &t.Suppliers[k]
	for _, a := range accounts {
		if !slices.Contains(s.Accounts, a) {
			s.Accounts = append(s.Accounts, a)
		}
	}
	t.last = k
}

// isCustomer says whether a row is about somebody who only buys.
func (c columns) isCustomer(r row, number string) bool {
	if len(c.at[IsSupplier]) > 0 {
		return isNo(c.first(r, IsSupplier))
	}
	if kind := c.first(r, Kind); kind != "" {
		if contains(c.others, kind) {
			return true
		}
		said := strings.FieldsFunc(kind, func(r rune) bool { return !value.IsAlnum(r) })
		if len(said) > 0 && !slices.ContainsFunc(said, func(w string) bool { return !contains(known().Customers, w) }) {
			return true
		}
	}
	if c.ledger != "" && number != "" {
		return !strings.Contains(c.ledger, number[:1])
	}
	return number == "" && len(c.at[Number]) > 0 && c.first(r, Customer) != ""
}

// postcodes holds the forms of postcodes by country.
var postcodes = sync.OnceValue(func() map[string]*regexp.Regexp {
	out := map[string]*regexp.Regexp{}
	for _, e := range locale.All() {
		if e.Place.Postcode != "" {
			out[e.Code] = regexp.MustCompile(`^(?:` + e.Place.Postcode + `)$`)
		}
	}
	return out
})

// postcodeIn gives a postcode with the zero that spreadsheets take from its front.
func postcodeIn(s, country string) string {
	if form := postcodes()[country]; form != nil && s != "" && !form.MatchString(s) && form.MatchString("0"+s) {
		return "0" + s
	}
	return s
}

var termForm = regexp.MustCompile(`(\d{1,3})\s*(%|\pL*)`)

// daysIn gives how many days somebody gives to pay, of terms such as "30 days net"; 0 where they say none, or something else.
func daysIn(terms string) int {
	best := 0
	for _, m := range termForm.FindAllStringSubmatch(terms, -1) {
		if n, _ := strconv.Atoi(m[1]); n <= 365 && m[2] != "%" && (m[2] == "" || contains(known().Days, m[2])) {
			best = max(best, n)
		}
	}
	return best
}
