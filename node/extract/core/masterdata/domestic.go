package masterdata

import (
	"cmp"
	_ "embed" // for domestic.json
	"encoding/json"
	"slices"
	"strings"
	"sync"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// domesticFile describes the bank accounts without an IBAN that are recognised by their form. All others are
// recognised by their labels (numbers.go). Its patterns match text in lower case without accents.
//
//go:embed domestic.json
var domesticFile []byte

// notation describes one national format for printing a bank account without an IBAN, as a set of patterns.
type notation struct {
	Whole     string `json:"whole"`     // pattern for a complete account; its groups capture the parts
	Number    string `json:"number"`    // pattern for an account number, which counts only near a bank code
	Bank      string `json:"bank"`      // pattern for that bank code, which follows the number
	Separator string `json:"separator"` // between the parts; a space by default
	Check     string `json:"check"`     // "mod 11": the number has Czech check digits
	// UsedIn has the countries of a form without a label, which needs evidence of the country or words about payment.
	UsedIn []string `json:"used in"`

	// These rule out other numbers on the invoices from Countries; see MayBeAccount.
	Countries []string `json:"countries"`
	Digits    int      `json:"digits"`    // the greatest length of an account number without its bank code
	Telephone string   `json:"telephone"` // pattern for the digits of a telephone number

	// whole, number, bank and telephone are the compiled patterns.
	whole, number, bank, telephone *pattern.Pattern
}

var notations = sync.OnceValue(func() []notation {
	var all []notation
	if err := json.Unmarshal(domesticFile, &all); err != nil {
		panic("site: domestic.json: " + err.Error()) // a broken build, found by the package's tests
	}
	compile := func(expr string) *pattern.Pattern {
		if expr == "" {
			return nil
		}
		return pattern.New(expr)
	}
	for i := range all {
		n := &all[i]
		n.whole, n.number, n.bank, n.telephone = compile(n.Whole), compile(n.Number), compile(n.Bank), compile(n.Telephone)
	}
	return all
})

// Line is a piece of text on a page, with the number of its row.
type Line struct {
	Row  int
	Text string
}

// maxRowsApart is the largest distance between a bank code and its account number.
const maxRowsApart = 3

// accountsByForm returns the accounts in lines that have one of the notations.
func (e AccountEvidence) accountsByForm(lines []Line) []string {
	lines = slices.Clone(lines)
	for i := range lines {
		lines[i].Text = strings.Map(func(r rune) rune {
			if unicode.Is(unicode.Mn, r) {
				return -1
			}
			return unicode.ToLower(r)
		}, norm.NFKD.String(lines[i].Text))
	}
	var out []string
	for _, n := range notations() {
		for _, m := range matches(n.whole, lines) {
			if e.supportsForm(lines, m, n.UsedIn) {
				out = n.appendAccount(out, m.parts...)
			}
		}
		banks := matches(n.bank, lines)
		if len(banks) == 0 {
			continue
		}
		numbers := matches(n.number, lines)
		for _, bank := range banks {
			if number, ok := takeNearest(&numbers, bank.row); ok {
				out = n.appendAccount(out, number.parts[0], bank.parts[0])
			}
		}
	}
	return out
}

// match is a match of a bank account pattern: its row and the non-empty captured groups.
type match struct {
	row   int
	parts []string
	label string // the words before the match
}

// matches returns all matches of p in lines, with their rows and captured groups. It returns nil if p is nil.
func matches(p *pattern.Pattern, lines []Line) []match {
	if p == nil {
		return nil
	}
	var out []match
	for _, l := range lines {
		for _, m := range p.FindAllStringSubmatch(l.Text, -1) {
			before, _, _ := strings.Cut(l.Text, m[0])
			out = append(out, match{l.Row, slices.DeleteFunc(m[1:], func(part string) bool { return part == "" }), labelIn(before)})
		}
	}
	return out
}

// takeNearest picks the match that is closest to the given row number, removes it from *remaining and returns it.
// The earlier of two equally close matches wins. It returns false if no match is within maxRowsApart rows.
func takeNearest(remaining *[]match, row int) (match, bool) {
	best, minDistance := -1, maxRowsApart+1
	for i, m := range *remaining {
		if d := max(m.row-row, row-m.row); d < minDistance {
			best, minDistance = i, d
		}
	}
	if best < 0 {
		return match{}, false
	}
	m := (*remaining)[best]
	*remaining = slices.Delete(*remaining, best, best+1)
	return m, true
}

// appendAccount joins parts, such as a bank code and an account number, in this national format and appends the
// account to out. It returns out unchanged if the check digits are wrong.
func (n notation) appendAccount(out []string, parts ...string) []string {
	for i := range parts {
		parts[i] = strings.ToUpper(strings.ReplaceAll(parts[i], " ", ""))
	}
	if n.Check != "" && slices.ContainsFunc(strings.Split(parts[0], "-"), failsMod11) {
		return out
	}
	return append(out, strings.Join(parts, cmp.Or(n.Separator, " ")))
}

// failsMod11 reports whether number has invalid Czech check digits: its digits, weighted by the powers of two from
// the right, do not add up to a multiple of 11.
func failsMod11(number string) bool {
	sum := 0
	for _, d := range number {
		sum = (2*sum + int(d-'0')) % 11
	}
	return sum != 0
}

const shortestIBAN = 15

// domesticForm converts an IBAN to the account number used within its country. account must have no spaces. If
// account is not an IBAN, it is returned unchanged and iban is false.
func domesticForm(account string) (form string, iban bool) {
	if len(account) < shortestIBAN || !startsAsIBAN(account) {
		return account, false
	}
	bban := account[4:]
	switch account[:2] {
	case "CZ", "SK": // bank code, prefix, number
		if len(bban) == 20 {
			return bban[4:10] + trimZeros(bban[10:]) + bban[:4], true
		}
	case "HU":
		return strings.TrimSuffix(bban, "00000000"), true
	}
	return strings.TrimLeftFunc(bban, unicode.IsLetter), true // some countries start with letters of the BIC
}

func trimZeros(s string) string { return strings.TrimLeft(s, "0") }

// bankCodeLengths are the lengths of the bank codes and prefixes after which an account number may be padded with zeros.
var bankCodeLengths = []int{2, 3, 4, 5, 6, 8, 9}

// SameAccount reports whether a and b are the same bank account. Either may be an IBAN or a domestic number, with or
// without separators, padding zeros or the bank code.
func SameAccount(a, b string) bool {
	if a == b {
		return a != ""
	}
	a, b = value.Compact(a), value.Compact(b)
	x, xIBAN := domesticForm(a)
	y, yIBAN := domesticForm(b)
	if xIBAN && yIBAN || x == "" || y == "" {
		return a == b && a != ""
	}
	return samePadded(x, y) || samePadded(trimZeros(x), trimZeros(y)) || isPartOf(x, y) || isPartOf(y, x)
}

// samePadded reports whether two domestic bank account numbers differ at most in the padding zeros after the bank
// code.
func samePadded(x, y string) bool {
	return x == y || slices.ContainsFunc(bankCodeLengths, func(n int) bool {
		return len(x) > n && len(y) > n && x[:n] == y[:n] && trimZeros(x[n:]) == trimZeros(y[n:])
	})
}

// isPartOf reports whether part is another way to write the domestic bank account number full. part may omit the
// bank code. It may also start with a bank code that full has at the end.
func isPartOf(part, full string) bool {
	const trailing = 4 // digits of a bank code that follows the number
	number := trimZeros(part)
	if len(number) < LeastDigits || len(full) <= trailing {
		return false
	}
	front, code := trimZeros(full[:len(full)-trailing]), full[len(full)-trailing:]
	if rest, ok := strings.CutPrefix(part, code); number == front || ok && trimZeros(rest) == front {
		return true
	}
	return slices.ContainsFunc(bankCodeLengths, func(n int) bool { return n >= trailing && len(full) > n && trimZeros(full[n:]) == number })
}

// AccountKey returns a short key that the usual notations of an account share. Different accounts may share it too:
// compare candidates with SameAccount.
func AccountKey(account string) string {
	const keyLength = 7
	form, _ := domesticForm(value.Compact(account))
	return form[max(0, len(form)-keyLength):]
}
