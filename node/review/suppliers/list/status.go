package list

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/internal/extract/core/site"
	"github.com/recto-edge/recto/internal/extract/core/value"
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
		date, ok := t.readDate(r, cell)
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
		date, ok := t.readDate(r, r.cells[at])
		if former = former || !ok; date < endOfTime {
			validUntil = date
		}
	}
	return former, validUntil
}

// endOfTime precedes the dates that programs write for "no end", such as 31 December 9999.
const endOfTime = "2999"
