package list

import (
	_ "embed" // of headings.json
	"encoding/json"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/extract/value"
)

// headings.json has what lists of suppliers say, in the languages that we know of:
//
//	headings   words over the columns, by field, the surest first; those of no field are known, and of no use
//	around     words that may stand beside these and change nothing: "Vendor Phone No."
//	customers  words for who is a customer, in a column that says what each row is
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
	Totals    []string           `json:"totals"`
	Ledgers   []struct {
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
	for _, ms := range w.fields { // the same order in each run
		slices.SortFunc(ms, func(a, b meaning) int { return strings.Compare(string(a.field), string(b.field)) })
	}
	return w
})

var (
	inBrackets = regexp.MustCompile(`\([^)]*\)|\[[^\]]*\]`)
	betweenBig = regexp.MustCompile(`(\p{Ll})(\p{Lu})`) // of PhoneNumber
)

// meanings gives what a heading may say; nil for one that is not known.
func (w *words) meanings(heading string) []meaning {
	bare := strings.TrimRightFunc(inBrackets.ReplaceAllString(heading, " "), value.IsDigit) // "Phone 2"
	for _, s := range []string{heading, bare, w.core(bare)} {
		if ms := w.fields[value.Squash(s)]; len(ms) > 0 {
			return ms
		}
	}
	return nil
}

// core leaves out the words of a heading that change nothing.
func (w *words) core(heading string) string {
	parts := strings.FieldsFunc(betweenBig.ReplaceAllString(heading, "$1 $2"), func(r rune) bool { return !value.IsAlnum(r) && r != '\'' })
	return strings.Join(slices.DeleteFunc(parts, func(p string) bool { return contains(w.Around, p) }), " ")
}

// contains says whether one of some words is a text, as they are compared.
func contains(words []string, s string) bool {
	s = value.Squash(s)
	return slices.ContainsFunc(words, func(w string) bool { return value.Squash(w) == s })
}
