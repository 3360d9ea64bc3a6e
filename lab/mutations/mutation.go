package mutations

import (
	_ "embed"
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/doc"
)

// mutation is an invoice that is being edited, with the decision that it then requires.
type mutation struct {
	Invoice
	history History
	random  *rand.Rand
	control *doc.Result // the extraction of the unedited invoice, which locates details that have no label
	others  []Invoice

	pages  sheets
	want   expectation
	change string

	previous   *mutation          // the supplier's earlier invoice, once earlier was called
	mistake    map[string]*string // wrong values that the reviewer of the earlier invoice entered
	correction map[string]*string // values that a reviewer enters, without approving, if the mutated invoice waits
	truncated  bool               // the file is cut off before a further page
	appendedAt int                // the first page of a second document, or 0
	appended   expectation
}

func newMutation(in Invoice, history History, random *rand.Rand) *mutation {
	return &mutation{Invoice: in, history: history, random: random, pages: newSheets(in.Pages), want: expectation{values: truthOf(in)}}
}

//go:embed phrases.json
var phrasesJSON []byte

// phrases holds the texts of the edits, by language and purpose.
var phrases = sync.OnceValue(func() (all map[string]map[string][]string) {
	if err := json.Unmarshal(phrasesJSON, &all); err != nil {
		panic(fmt.Sprintf("mutations: phrases.json: %v", err))
	}
	return all
})

// language returns the language in phrases whose common words occur most often on the invoice.
func (m *mutation) language() (best string) {
	most := -1
	for _, language := range slices.Sorted(maps.Keys(phrases())) {
		n := 0
		for _, w := range m.Pages.Pages[0].Words {
			if slices.Contains(phrases()[language]["common"], strings.ToLower(strings.TrimRight(w.Text, ":"))) {
				n++
			}
		}
		if n > most {
			best, most = language, n
		}
	}
	return best
}

// phrase returns a random text for a purpose, in the language of the invoice.
func (m *mutation) phrase(purpose string) string { return pick(m, phrases()[m.language()][purpose]) }

func pick[T any](m *mutation, from []T) T { return from[m.random.IntN(len(from))] }

func (m *mutation) coin() bool { return m.random.IntN(2) == 0 }

// describe records what the edit did, and returns true.
func (m *mutation) describe(format string, args ...any) bool {
	m.change = fmt.Sprintf(format, args...)
	return true
}

// fill replaces each # in pattern by a random digit other than zero.
func (m *mutation) fill(pattern string) string {
	return strings.Map(func(c rune) rune {
		if c == '#' {
			return rune('1' + m.random.IntN(9))
		}
		return c
	}, pattern)
}

// earlier returns the supplier's earlier invoice, which an edit may change. It returns nil if there can be none.
func (m *mutation) earlier() *mutation {
	if m.previous == nil {
		m.previous = m.sibling()
	}
	return m.previous
}

var (
	digitRuns = regexp.MustCompile(`\d+`)
	// datePattern matches a date. Exactly one of its groups holds the year.
	datePattern = regexp.MustCompile(`\b(?:(20\d\d)-\d\d-\d\d|\d\d?[./-] ?\d\d?[./-] ?(20\d\d)|\d\d?[./]\d\d?[./](\d\d)|` +
		`\pL{3,}\.? \d\d?, (20\d\d)|\d\d?\.? \pL{3,} (20\d\d))\b`)
)

// sibling returns the unedited invoice with another number and the dates of the year before. It returns nil if the
// number or the date is not found on the pages.
func (m *mutation) sibling() *mutation {
	s := newMutation(m.Invoice, m.history, m.random)
	s.control = m.control
	values := s.want.values
	year := values.usual(dateField)[:min(4, len(values.usual(dateField)))]
	renumber := func(number string) string {
		for _, at := range slices.Backward(digitRuns.FindAllStringIndex(number, -1)) {
			if run := number[at[0]:at[1]]; run != year && (at[0] == 0 || !strings.HasSuffix(year, run) || len(run) != 2) {
				return number[:at[1]-1] + string("7890123456"[number[at[1]-1]-'0']) + number[at[1]:]
			}
		}
		return number
	}
	var forms []string // the payment reference often repeats the digits of the number
	for _, number := range values[numberField] {
		forms = append(forms, literal(number).String())
		if len(digits(number)) >= 5 {
			forms = append(forms, digits(number))
		}
	}
	numbers := s.pages.replace(regexp.MustCompile(strings.Join(forms, "|")), func(x match) string {
		if len(digits(x.text)) < 5 && (notAmountBefore.MatchString(x.before) || notAmountAfter.MatchString(x.after)) {
			return x.text
		}
		return renumber(x.text)
	})
	dates := s.pages.replace(datePattern, func(x match) string {
		printed := strings.Join(x.groups[1:], "")
		at := strings.LastIndex(x.text, printed)
		return x.text[:at] + yearBefore(printed) + x.text[at+len(printed):]
	})
	if numbers == 0 || dates == 0 {
		return nil
	}
	values.change(numberField, renumber)
	values.change(dateField, func(date string) string { return yearBefore(date[:4]) + date[4:] })
	return s
}

func yearBefore(year string) string {
	n, _ := strconv.Atoi(year)
	return fmt.Sprintf("%0*d", len(year), max(0, n-1))
}

// note adds text at a random place below the totals, on the page that has them.
func (m *mutation) note(text string) {
	s, from := m.pages[0], len(m.pages[0].rows)-1
	if places := m.pages.payablePlaces(m.want.values.payable()); len(places) > 0 {
		s, from = places[len(places)-1].sheet, places[len(places)-1].row
	}
	s.note(pick(m, []int{from, len(s.rows) - 1}), text)
}

// isPlain reports whether the invoice asks for its total, apart from rounding.
func (m *mutation) isPlain() bool {
	difference := m.want.values.payable() - m.want.values.cents(grossField)
	return !m.Paid && -100 < difference && difference < 100
}
