package list

import (
	_ "embed" // of headings.json
	"encoding/json"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/extract/value"
)

// headings.json has what lists of suppliers say, in the languages that we know of:
//
//	headings   words over the columns, by field, the surest first; those of no field are known, and of no use
//	around     words that may stand beside these and change nothing: "Vendor Phone No."
//	customers  words for who is a customer, in a column that says what each row is
//	ambiguous  headings of the supplier number that may also head a bank account number
//	former     words in the heading of an account that is no longer valid
//	yes, no    values of flags
//	blocks     values of a status column that block a supplier
//	kinds      by the heading of a column that says what each row is, a program's codes for rows that are no suppliers
//	totals     words that begin a row under the list
//	ledgers    by their headings, programs that number customers and suppliers in one row of accounts: those of
//	           suppliers begin with these digits
//	layouts    lists without headings, by how many cells their rows have
//	days       words for days, and those that stand before a number of them
//
//go:embed headings.json
var headingsFile []byte

type words struct {
	Headings  map[Field][]string `json:"headings"`
	Around    []string           `json:"around"`
	Customers []string           `json:"customers"`
	Ambiguous []string           `json:"ambiguous"`
	Former    []string           `json:"former"`
	Yes       []string           `json:"yes"`
	No        []string           `json:"no"`
	Blocks    []string           `json:"blocks"`
	Kinds     []struct {
		Headings []string `json:"headings"`
		Others   []string `json:"others"`
	} `json:"kinds"`
	Totals  []string `json:"totals"`
	Ledgers []struct {
		Headings  []string `json:"headings"`
		Suppliers string   `json:"suppliers"`
	} `json:"ledgers"`
	Layouts []struct {
		Cells   int     `json:"cells"`
		Columns []Field `json:"columns"`
	} `json:"layouts"`
	Days []string `json:"days"`

	fields map[string][]meaning // by heading, as they are compared
}

// meaning is what a heading may say: a field, and how surely among others of that field, 0 for the surest.
type meaning struct {
	field Field
	rank  int
}

var known = sync.OnceValue(func() *words {
	w := &words{fields: map[string][]meaning{}}
	if err := json.Unmarshal(headingsFile, w); err != nil {
		panic("list: headings.json: " + err.Error()) // a broken build, found by the package's tests
	}
	for field, all := range w.Headings {
		for rank, s := range all {
			key := value.Squash(s)
			if !slices.ContainsFunc(w.fields[key], func(m meaning) bool { return m.field == field }) {
				w.fields[key] = append(w.fields[key], meaning{field, rank})
			}
		}
	}
	lists := [][]string{w.Around, w.Customers, w.Ambiguous, w.Former, w.Yes, w.No, w.Blocks, w.Totals, w.Days}
	for _, kind := range w.Kinds {
		lists = append(lists, kind.Headings, kind.Others)
	}
	for _, all := range lists {
		for i := range all {
			all[i] = value.Squash(all[i])
		}
	}
	for _, ms := range w.fields { // the same order in each run
		slices.SortFunc(ms, func(a, b meaning) int { return strings.Compare(string(a.field), string(b.field)) })
	}
	return w
})

var (
	inBrackets = regexp.MustCompile(`\([^)]*\)|\[[^\]]*\]`)
	betweenBig = regexp.MustCompile(`(\p{Ll})(\p{Lu})`) // of PhoneNumber
)

// later is added to the rank of a heading for each step of its number, so that "Street 2" follows "Street 1".
const later = 1000

// meanings gives what a heading may say; nil for one that is not known.
func (w *words) meanings(heading string) []meaning {
	if ms := w.fields[value.Squash(heading)]; len(ms) > 0 {
		return ms
	}
	bare := withoutOrdinal(heading)
	for _, s := range []string{bare, without(bare, w.Around)} {
		ms := slices.Clone(w.fields[value.Squash(s)])
		if n, _ := strconv.Atoi(ordinal(inBrackets.ReplaceAllString(heading, " "))); n > 1 && n < later {
			for i := range ms {
				if ms[i].rank += n * later; ms[i].field == Name || ms[i].field == Legal {
					ms[i].field = NameRest
				}
			}
		}
		if len(ms) > 0 {
			return ms
		}
	}
	if rest := without(bare, w.Former); w.isFormer(heading) && (w.isAmbiguous(rest) || slices.ContainsFunc(w.fields[value.Squash(rest)], func(m meaning) bool { return m.field == Account })) {
		return []meaning{{Account, later}}
	}
	return nil
}

// withoutOrdinal returns a heading without digits and without text in brackets.
func withoutOrdinal(heading string) string {
	return strings.Join(strings.FieldsFunc(inBrackets.ReplaceAllString(heading, " "), value.IsDigit), " ")
}

func wordsOf(heading string) []string {
	return strings.FieldsFunc(betweenBig.ReplaceAllString(heading, "$1 $2"), func(r rune) bool { return !value.IsAlnum(r) && r != '\'' })
}

// without returns a heading without some words.
func without(heading string, some []string) string {
	return strings.Join(slices.DeleteFunc(wordsOf(heading), func(p string) bool { return contains(some, p) }), " ")
}

// isFormer reports whether a heading marks its accounts as no longer valid.
func (w *words) isFormer(heading string) bool {
	return slices.ContainsFunc(wordsOf(heading), func(p string) bool { return contains(w.Former, p) })
}

// isAmbiguous reports whether a heading may stand over supplier numbers or over bank account numbers.
func (w *words) isAmbiguous(heading string) bool {
	return contains(w.Ambiguous, withoutOrdinal(heading))
}

// contains reports whether a text is one of some words, which must be squashed.
func contains(words []string, s string) bool { return slices.Contains(words, value.Squash(s)) }
