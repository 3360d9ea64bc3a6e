package list

import (
	_ "embed" // of headings.json
	"encoding/json"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/extract/core/value"
)

// headingsFile holds the vocabulary of supplier lists in the supported languages:
//
//	headings   column headings by field, most reliable first; those without a field are recognised but unused
//	around     filler words that may accompany a heading: "Vendor Phone No."
//	customers  words that mark a customer in a row type column
//	ambiguous  headings of the supplier number that may also head a bank account number
//	former     words in the heading of an account that is no longer valid
//	yes, no    values of flags
//	blank      values that stand for an empty cell
//	blocks     values of a status column that block a supplier
//	payable    values of a status column that lift a block
//	block_stems, unrelated_stems
//	           parts of an unrecognised heading that suggest a payment block, and that rule one out
//	kinds      by the heading of a row type column, a program's codes for rows that are not suppliers
//	totals     words that begin a summary row under the list
//	ledgers    by their headings, programs that number customers and suppliers in one ledger,
//	           with the digits that supplier numbers begin with
//	layouts    column orders of lists without headings, by number of cells per row
//	days       words for days, and words that precede a number of days
//
//go:embed headings.json
var headingsFile []byte

// vocabulary holds the words, in many languages, that are used to recognise the columns and cell values of an
// imported supplier list. It is parsed from headings.json and normalised for comparison.
type vocabulary struct {
	// Headings lists the known column headings for each supplier field.
	Headings map[Field][]string `json:"headings"`
	// Around lists filler words that may be dropped from a heading, such as "supplier".
	Around []string `json:"around"`
	// Customers lists the words that mark a row as a customer.
	Customers []string `json:"customers"`
	// Ambiguous lists headings that may mean a supplier number or a bank account number.
	Ambiguous []string `json:"ambiguous"`
	// Former lists the words in a heading that mark bank accounts as no longer valid.
	Former []string `json:"former"`
	Yes    []string `json:"yes"`
	No     []string `json:"no"`
	// Blocks lists the status values that mark a supplier as blocked, such as "on hold".
	Blocks []string `json:"blocks"`
	// Payable lists the status values that lift a block, such as "active".
	Payable []string `json:"payable"`
	// Blank lists the values that stand for an empty cell, such as "NULL".
	Blank []string `json:"blank"`
	// BlockStems and UnrelatedStems list parts of headings that suggest a payment block, and that rule one out.
	BlockStems     []string `json:"block_stems"`
	UnrelatedStems []string `json:"unrelated_stems"`
	// Kinds describes columns that hold a row's type. Others lists the codes for rows that are not suppliers.
	Kinds []struct {
		Headings []string `json:"headings"`
		Others   []string `json:"others"`
	} `json:"kinds"`
	// Totals lists the words that start a summary row.
	Totals []string `json:"totals"`
	// Ledgers describes exports that mix suppliers and customers. Suppliers is the prefix of their supplier
	// numbers.
	Ledgers []struct {
		Headings  []string `json:"headings"`
		Suppliers string   `json:"suppliers"`
	} `json:"ledgers"`
	// Layouts describes exports without a heading row: the number of cells per row, and the field in each column.
	Layouts []struct {
		Cells   int     `json:"cells"`
		Columns []Field `json:"columns"`
	} `json:"layouts"`
	// Days lists the words for "days" in payment terms.
	Days []string `json:"days"`

	fields map[string][]headingMeaning // by normalised heading
}

// headingMeaning is one supplier field that a column heading in an imported list may stand for. For example,
// "Account number" may stand for the supplier number or the bank account.
type headingMeaning struct {
	field Field
	// rank is the heading's position among the known headings for the field; 0 is the most reliable.
	rank int
}

// loadVocabulary returns the vocabulary, which is parsed from headings.json on first use.
var loadVocabulary = sync.OnceValue(func() *vocabulary {
	w := &vocabulary{fields: map[string][]headingMeaning{}}
	if err := json.Unmarshal(headingsFile, w); err != nil {
		panic("list: headings.json: " + err.Error()) // a broken build, found by the package's tests
	}
	for field, all := range w.Headings {
		for rank, s := range all {
			key := value.Squash(s)
			if !slices.ContainsFunc(w.fields[key], func(m headingMeaning) bool { return m.field == field }) {
				w.fields[key] = append(w.fields[key], headingMeaning{field, rank})
			}
		}
	}
	lists := [][]string{w.Around, w.Customers, w.Ambiguous, w.Former, w.Yes, w.No, w.Blocks, w.Payable, w.Blank, w.BlockStems, w.UnrelatedStems, w.Totals, w.Days}
	for _, kind := range w.Kinds {
		lists = append(lists, kind.Headings, kind.Others)
	}
	for _, all := range lists {
		for i := range all {
			all[i] = value.Squash(all[i])
		}
	}
	for _, ms := range w.fields { // for a deterministic order
		slices.SortFunc(ms, func(a, b headingMeaning) int { return strings.Compare(string(a.field), string(b.field)) })
	}
	return w
})

var (
	inBrackets        = regexp.MustCompile(`\([^)]*\)|\[[^\]]*\]`)
	camelCaseBoundary = regexp.MustCompile(`(\p{Ll})(\p{Lu})`) // as in PhoneNumber
)

// ordinalRankStep is added to the rank of a heading for each step of its number, so that "Street 2" follows
// "Street 1".
const ordinalRankStep = 1000

// meanings returns the supplier fields that a column with the given heading may hold, or nil if the heading is
// unknown.
func (w *vocabulary) meanings(heading string) []headingMeaning {
	if ms := w.fields[value.Squash(heading)]; len(ms) > 0 {
		return ms
	}
	bare := withoutOrdinal(heading)
	for _, s := range []string{bare, removeWords(bare, w.Around)} {
		ms := slices.Clone(w.fields[value.Squash(s)])
		if n, _ := strconv.Atoi(ordinal(inBrackets.ReplaceAllString(heading, " "))); n > 1 && n < ordinalRankStep {
			for i := range ms {
				if ms[i].rank += n * ordinalRankStep; ms[i].field == Name || ms[i].field == Legal {
					ms[i].field = NameRest
				}
			}
		}
		if len(ms) > 0 {
			return ms
		}
	}
	if rest := removeWords(bare, w.Former); w.isFormer(heading) && (w.isAmbiguous(rest) || slices.ContainsFunc(w.fields[value.Squash(rest)], func(m headingMeaning) bool { return m.field == Account })) {
		return []headingMeaning{{Account, ordinalRankStep}}
	}
	return nil
}

// withoutOrdinal returns a heading without digits and without text in brackets.
func withoutOrdinal(heading string) string {
	return strings.Join(strings.FieldsFunc(inBrackets.ReplaceAllString(heading, " "), value.IsDigit), " ")
}

// splitHeading splits a heading into words at punctuation, spaces and camel case boundaries.
func splitHeading(heading string) []string {
	return strings.FieldsFunc(camelCaseBoundary.ReplaceAllString(heading, "$1 $2"), func(r rune) bool { return !value.IsAlnum(r) && r != '\'' })
}

// removeWords returns heading without the given words, which must be normalised with value.Squash.
func removeWords(heading string, words []string) string {
	return strings.Join(slices.DeleteFunc(splitHeading(heading), func(p string) bool { return containsWord(words, p) }), " ")
}

// isFormer reports whether a column heading indicates that the bank accounts in that column are no longer valid.
func (w *vocabulary) isFormer(heading string) bool {
	return slices.ContainsFunc(splitHeading(heading), func(p string) bool { return containsWord(w.Former, p) })
}

// isAmbiguous reports whether a heading may denote either supplier numbers or bank account numbers.
func (w *vocabulary) isAmbiguous(heading string) bool {
	return containsWord(w.Ambiguous, withoutOrdinal(heading))
}

// containsWord reports whether s, once normalised with value.Squash, is in words. The words must already be
// normalised.
func containsWord(words []string, s string) bool { return slices.Contains(words, value.Squash(s)) }
