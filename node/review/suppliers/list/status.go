package list

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/site"
	"github.com/recto-edge/recto/node/extract/value"
)

// isNo reports whether a cell is empty, a dash or a word for "no".
func isNo(cell string) bool {
	return containsWord(loadVocabulary().No, cell) || strings.Trim(cell, " -–") == ""
}

// isFlag reports whether a cell means yes or no.
func isFlag(cell string) bool { return isNo(cell) || containsWord(loadVocabulary().Yes, cell) }

// blocked reports whether row r of an imported list marks its supplier as blocked. It returns nil if the list has
// no column with that information. In a "blocked" column, every value except a word for "no" counts as blocked.
// That is because accounting programs write a scope or a reason code there.
func (t *rowImporter) blocked(r row) *bool {
	if len(t.at[Blocked])+len(t.at[BlockedUntil])+len(t.at[Active])+len(t.at[Status]) == 0 {
		return nil
	}
	blocked := slices.ContainsFunc(t.fieldValues(r, Blocked), func(cell string) bool { return !isNo(cell) }) ||
		slices.ContainsFunc(t.fieldValues(r, Active), func(cell string) bool { return containsWord(loadVocabulary().No, cell) }) ||
		slices.ContainsFunc(slices.Concat(t.fieldValues(r, Status), t.fieldValues(r, Active)), func(cell string) bool { return containsWord(loadVocabulary().Blocks, cell) })
	for _, cell := range t.fieldValues(r, BlockedUntil) {
		date, ok := dateOf(cell)
		if !ok {
			t.flagValue(r, cell, BadDate)
		}
		blocked = blocked || !ok || date >= site.Today() || date == "" && !value.HasDigit(cell) && !isNo(cell)
	}
	return &blocked
}

// expiry reads the validity of the bank account in column k of row r. former reports whether the account is marked
// as no longer valid. validUntil is its last valid date as YYYY-MM-DD, or "" if there is none. An unreadable date
// is flagged in the import report and sets former.
func (t *rowImporter) expiry(r row, k int) (former bool, validUntil string) {
	former = slices.Contains(t.at[Former], k)
	if at, ok := t.ends[k]; ok && at < len(r.cells) {
		date, ok := dateOf(r.cells[at])
		if !ok {
			t.flagValue(r, r.cells[at], BadDate)
		}
		if former = former || !ok; date < endOfTime {
			validUntil = date
		}
	}
	return former, validUntil
}

// endOfTime precedes the dates that programs write for "no end", such as 31 December 9999.
const endOfTime = "2999"

var (
	timeOfDay   = regexp.MustCompile(`[ T]\d{1,2}:\d{2}.*$`)
	dateLayouts = []string{time.DateOnly, "2.1.2006", "02012006", "20060102", "2/1/2006", "1/2/2006", "2-1-2006", "2006/1/2", "2.1.06", "2/1/06", "1/2/06"}
)

// dateOf returns the date in a cell as YYYY-MM-DD, or "" if the cell has no digits other than zeros. It returns
// false if the cell has digits that are not a date.
func dateOf(cell string) (string, bool) {
	cell = timeOfDay.ReplaceAllString(cell, "")
	if !strings.ContainsAny(cell, "123456789") {
		return "", true
	}
	if n, err := strconv.Atoi(cell); err == nil && (len(cell) == 5 || n == lastSerial) { // a spreadsheet's count of days
		return time.Date(1899, 12, 30+n, 0, 0, 0, 0, time.UTC).Format(time.DateOnly), true
	}
	if len(cell) == 7 && value.DigitsOnly(cell) {
		cell = "0" + cell // DDMMYYYY, of which a spreadsheet dropped the zero
	}
	for _, layout := range dateLayouts {
		if d, err := time.Parse(layout, cell); err == nil && d.Year() >= 1900 {
			return d.Format(time.DateOnly), true
		}
	}
	date, ok := value.Canonical(doc.Date, cell, value.Hints{})
	if !ok || len(date) != len(time.DateOnly) {
		return "", false
	}
	return date, true
}

// lastSerial is 31 December 9999 in a spreadsheet.
const lastSerial = 2958465
