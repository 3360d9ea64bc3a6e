package list

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// resolveDependencies corrects the mapping of columns to supplier fields where one column's meaning depends on
// other columns. It distinguishes bank account columns from supplier number columns, and keeps only one of the
// latter. It also pairs each account column with the column of its expiry date. body holds the table's data rows.
func (c *columns) resolveDependencies(body []row) {
	candidates := slices.Clone(c.at[Number])
	c.separateAccountNumber(body)
	// One column numbers the suppliers. Falling back to another would mix two numberings.
	if at := slices.IndexFunc(c.at[Number], func(k int) bool { return len(sampleColumn(body, k)) > 0 }); at >= 0 {
		c.at[Number] = c.at[Number][at : at+1]
		// A number beside a bank code is certainly a bank account.
		candidates = slices.DeleteFunc(candidates, func(k int) bool {
			code, hasCode := nearest(c.at[Sort], k)
			return slices.Contains(c.at[Account], k) && hasCode && distance(code, k) <= bankColumnsApart
		})
		c.noteAmbiguity(body, c.at[Number][0], candidates, AmbiguousNumber, strings.EqualFold)
	}
	if at := slices.IndexFunc(c.at[Name], func(k int) bool { return len(sampleColumn(body, k)) > 0 }); at >= 0 && len(c.at[Legal]) == 0 {
		c.noteAmbiguity(body, c.at[Name][at], c.at[Name], AmbiguousName, masterdata.SameName)
	}
	if len(c.at[Name])+len(c.at[Legal]) == 0 {
		c.at[Name], c.at[NameRest] = c.at[NameRest], nil
	}
	c.at[IsSupplier] = slices.DeleteFunc(c.at[IsSupplier], func(k int) bool { return len(sampleColumn(body, k)) == 0 })
	for _, k := range slices.Clone(c.at[Account]) {
		if loadVocabulary().isFormer(c.heading[k]) {
			c.move(k, Account, Former)
		}
	}
	c.ends = map[int]int{}
	accounts := slices.Concat(c.at[Account], c.at[Former])
	for _, k := range accounts {
		if at, ok := c.expiryColumn(k, accounts); ok {
			c.ends[k] = at
		}
	}
	for _, k := range c.at[Kind] {
		for _, kind := range loadVocabulary().Kinds {
			if containsWord(kind.Headings, c.heading[k]) {
				c.others = append(c.others, kind.Others...)
			}
		}
	}
}

// columnPair is two columns that could hold the same field.
type columnPair struct {
	used, other int
	reason      Reason
}

// noteAmbiguity records each of the candidate columns that contradicts the used column in a sampled row of body.
// same reports whether two cells agree.
func (c *columns) noteAmbiguity(body []row, used int, candidates []int, reason Reason, same func(a, b string) bool) {
	for _, k := range candidates {
		if k != used && slices.ContainsFunc(body[:min(len(body), sampleRows)], func(r row) bool {
			return max(k, used) < len(r.cells) && r.cells[k] != "" && r.cells[used] != "" && !same(r.cells[used], r.cells[k])
		}) {
			c.ambiguous = append(c.ambiguous, columnPair{used, k, reason})
		}
	}
}

// move reassigns the column at index col from one supplier field to another.
func (c *columns) move(col int, from, to Field) {
	c.at[from] = slices.DeleteFunc(c.at[from], func(o int) bool { return o == col })
	c.at[to] = append(c.at[to], col)
}

const (
	// bankColumnsApart is how far an account number may stand from its bank code.
	bankColumnsApart = 2
	// leastBankDigits is the length from which a number without a bank code is a bank account, not a ledger account.
	leastBankDigits = 7
)

// separateAccountNumber handles column headings such as "Account number", which may mean a supplier number or a
// bank account. Such a column starts out mapped to the supplier number. It is remapped to bank accounts if it is
// near a bank code column or its values suggest so. body holds the table's data rows.
func (c *columns) separateAccountNumber(body []row) {
	isIBAN := func(s string) bool { return value.IsValidIBAN(value.Compact(s)) }
	if slices.ContainsFunc(c.at[Account], func(k int) bool {
		cells := sampleColumn(body, k)
		return len(cells) > 0 && matchingShare(cells, isIBAN) < minFitShareWithHeading
	}) {
		return // another column has the domestic numbers
	}
	for _, k := range slices.Backward(slices.Sorted(slices.Values(c.at[Number]))) {
		if !loadVocabulary().isAmbiguous(c.heading[k]) {
			continue
		}
		code, hasCode := nearest(c.at[Sort], k)
		besideCode := hasCode && k > 0 && distance(code, k) <= bankColumnsApart
		long := matchingShare(sampleColumn(body, k), func(s string) bool { digits, _ := value.Counts(s); return digits >= leastBankDigits }) >= minFitShare
		if besideCode || k != c.at[Number][0] && (hasCode || long) {
			c.move(k, Number, Account)
			if !hasCode || len(c.at[Sort]) == 1 {
				return
			}
		}
	}
}

// distance returns the absolute difference between a and b.
func distance(a, b int) int { return max(a-b, b-a) }

// nearest returns the column index in columns that is closest to target, or false if columns is empty.
func nearest(columns []int, target int) (int, bool) {
	if len(columns) == 0 {
		return 0, false
	}
	return slices.MinFunc(columns, func(a, b int) int { return distance(a, target) - distance(b, target) }), true
}

// ordinal returns the digits in a heading: 2 for "IBAN 2".
func ordinal(heading string) string {
	return strings.Map(func(r rune) rune {
		if value.IsDigit(r) {
			return r
		}
		return -1
	}, heading)
}

// sameOrdinalColumn finds the column whose heading has the same number as the heading of column k. For example, it
// pairs "IBAN 2" with "BIC 2". candidates holds the indexes of the columns to search. It returns the index found,
// or false if there is none.
func (c *columns) sameOrdinalColumn(candidates []int, k int) (int, bool) {
	if k >= len(c.heading) || ordinal(c.heading[k]) == "" {
		return 0, false
	}
	at := slices.IndexFunc(candidates, func(o int) bool { return ordinal(c.heading[o]) == ordinal(c.heading[k]) })
	if at < 0 {
		return 0, false
	}
	return candidates[at], true
}

// expiryColumn finds the column with the expiry date for the bank accounts in column k. accounts holds the indexes
// of all bank account columns. It prefers a date column with the same number in its heading, then the next date
// column to the right, then the only date column. It returns the column's index, or false if none fits.
func (c *columns) expiryColumn(k int, accounts []int) (int, bool) {
	ends := slices.Sorted(slices.Values(c.at[ValidUntil]))
	if at, ok := c.sameOrdinalColumn(ends, k); ok {
		return at, true
	}
	ends = slices.DeleteFunc(ends, func(o int) bool { return ordinal(c.heading[o]) != "" && ordinal(c.heading[k]) != "" })
	for _, end := range ends {
		if end > k && !slices.ContainsFunc(accounts, func(o int) bool { return k < o && o < end }) {
			return end, true
		}
	}
	if len(ends) == 1 && len(accounts) == 1 {
		return ends[0], true
	}
	return 0, false
}

// bankCode returns the bank code in row r that belongs to the account number in column k, or "".
func (c *columns) bankCode(r row, k int) string {
	at, ok := c.sameOrdinalColumn(c.at[Sort], k)
	if !ok {
		at, ok = nearest(c.at[Sort], k)
	}
	if !ok || at >= len(r.cells) {
		return ""
	}
	return value.Compact(r.cells[at])
}
