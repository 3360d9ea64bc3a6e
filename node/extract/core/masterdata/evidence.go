package masterdata

import (
	_ "embed" // for evidence.json
	"encoding/json"
	"slices"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// This file decides whether a number is a domestic account if its label is ambiguous or missing.

// evidenceFile lists the accounts that need more evidence than a label. One check digit is right by chance for every
// tenth number, so an unlabelled form must also have a known bank code or a distinctive grouping.
//
//go:embed evidence.json
var evidenceFile []byte

// accountForm is an entry of evidenceFile.
type accountForm struct {
	Label     string   `json:"label"`     // pattern for a required word or abbreviation that has other meanings too
	Countries []string `json:"countries"` // of which the document must show one; empty if the form suffices
	Form      string   `json:"form"`      // pattern for the whole number
	Check     string   `json:"check"`     // czechCheck, or weights and a modulus as for a VAT number
	// Banks is set for a form with one check digit and no bank code. Any label must then name a bank or an account.
	Banks []string `json:"banks"`

	label, form, bank *pattern.Pattern
}

const czechCheck = "mod 11"

// accountRules is the content of evidenceFile.
type accountRules struct {
	Abbreviations []*accountForm `json:"abbreviations"`
	Unlabelled    []*accountForm `json:"unlabelled"`
	PayerLabels   []string       `json:"payer labels"`   // words before an unlabelled account that make it the buyer's
	Payers        []string       `json:"payers"`         // words for the customer, for "your" and for debiting that make any account the buyer's
	UnclearLabels []string       `json:"unclear labels"` // whole labels that may name the buyer's account or the supplier's
	PayeeLabels   []string       `json:"payee labels"`   // phrases with a word for a customer that name the supplier's account
	PaymentNouns  []string       `json:"payment nouns"`  // parts of words that make "your" refer to the payment
	LabelWords    []string       `json:"label words"`    // other words in the labels of these accounts
}

var payerLabel = pattern.Lazy(func() string { return `(?i)` + locale.OneOf(accountForms().PayerLabels) })

var accountForms = sync.OnceValue(func() (all accountRules) {
	if err := json.Unmarshal(evidenceFile, &all); err != nil {
		panic("site: evidence.json: " + err.Error()) // a broken build, found by the package's tests
	}
	for _, f := range slices.Concat(all.Abbreviations, all.Unlabelled) {
		f.label, f.form = pattern.New(`(?i)\b(?:`+f.Label+`)\b`), pattern.New(`^(?:`+f.Form+`)$`)
		if len(f.Banks) > 0 {
			f.bank = pattern.New(`(?i)` + locale.OneOf(f.Banks))
		}
	}
	return all
})

// allowsLabel reports whether n may be an account of this form despite its label.
func (f *accountForm) allowsLabel(n printedNumber) bool {
	if f.Label != "" {
		return n.kind >= accountLabel && f.label.MatchString(n.label)
	}
	return f.bank == nil || n.label == "" || n.kind >= accountLabel || f.bank.MatchString(n.label) || endsInPaymentCue.MatchString(n.label)
}

func (f *accountForm) hasValidCheckDigits(account string) bool {
	if number, _, _ := strings.Cut(account, "/"); f.Check == czechCheck {
		return trimZeros(Digits(number)) != "" && !slices.ContainsFunc(strings.Split(number, "-"), failsMod11)
	}
	valid, _ := locale.VAT{Check: f.Check}.Validate(account)
	return valid
}

// AccountEvidence is what the rest of a document shows about the numbers that may be domestic accounts.
type AccountEvidence struct {
	countries   func() []string
	identifiers []string
}

// NewAccountEvidence returns the evidence of a document with the given lines. countries has the codes that its values
// indicate, and identifiers has its values with another role, such as the invoice number.
func NewAccountEvidence(lines []Line, countries, identifiers []string) AccountEvidence {
	return AccountEvidence{identifiers: identifiers, countries: sync.OnceValue(func() []string {
		all := slices.Clone(countries)
		for _, l := range lines {
			shown, _ := locale.Shown(l.Text)
			for _, country := range slices.Concat(shown, locale.CountriesFromContacts(l.Text)) {
				all = append(all, country.Code)
			}
		}
		return all
	})}
}

// showsCountry reports whether the document shows one of countries, or countries is empty.
func (e AccountEvidence) showsCountry(countries []string) bool {
	return len(countries) == 0 || slices.ContainsFunc(countries, func(c string) bool { return slices.Contains(e.countries(), c) })
}

// isIdentifier reports whether a value with another role has the digits of number.
func (e AccountEvidence) isIdentifier(number string) bool {
	return slices.ContainsFunc(e.identifiers, func(id string) bool { return Digits(id) == Digits(number) })
}

// seriesPrefix matches the capitals at the end of a label that may begin a reference, as in "Our ref: PG 20417".
var seriesPrefix = pattern.New(`\b[A-Z]{2,4}[-/]?$`)

// hasOtherRole reports whether n is a reference, although its label has a word for an account or a bank code.
func (e AccountEvidence) hasOtherRole(n printedNumber) bool {
	if at := seriesPrefix.FindStringIndex(n.label); at != nil {
		label, whole := n.label[:at[0]], value.Squash(n.label[at[0]:]+n.text)
		if endsInReference.MatchString(label) && !mentionsPayment(label) && !namesBank(label) && n.kind != bankCodeLabel ||
			slices.ContainsFunc(e.identifiers, func(id string) bool { return strings.Contains(value.Squash(id), whole) }) {
			return true
		}
	}
	// "Pay into our bank account, quoting 31402"
	return e.isIdentifier(n.text) && !endsInAccount.MatchString(n.label) && !endsInBankCode.MatchString(n.label)
}

// reclassify returns n with the kind of label that the evidence supports.
func (e AccountEvidence) reclassify(n printedNumber) printedNumber {
	if n.kind >= accountLabel && e.hasOtherRole(n) {
		n.kind = referenceLabel
	}
	if n.kind != bankAccountLabel {
		return n
	}
	rest := n.label
	for _, f := range accountForms().Abbreviations {
		at := f.label.FindStringIndex(rest)
		if at == nil {
			continue
		}
		if f.form.MatchString(n.text) {
			if e.showsCountry(f.Countries) {
				return n
			}
			n.hasAccountForm = true
		}
		rest = rest[:at[0]] + rest[at[1]:]
	}
	n.kind = classifyLabel(rest)
	return n
}

// supportsForm reports whether m, which has the form of an account in one of countries, is an account.
func (e AccountEvidence) supportsForm(lines []Line, m match, countries []string) bool {
	if len(countries) == 0 || endsInAccount.MatchString(m.label) {
		return true
	}
	if e.isIdentifier(m.parts[0]) || endsInReference.MatchString(m.label) && !mentionsPayment(m.label) {
		return false
	}
	isAboutAccount := func(text string) bool { return locale.Has("payment cues", text) || namesBank(text) }
	return hasWordsNear(lines, m.row, maxRowsToCue, isAboutAccount) || e.showsCountry(countries)
}

// FindUnlabelledAccounts returns the numbers in lines that have the form and the check digits of an account in a country
// that the document shows, and no other role. The Text of each result is the account.
func (e AccountEvidence) FindUnlabelledAccounts(lines []Line) (accounts []Line) {
	numbers := findNumbers(lines)
	for i, n := range numbers {
		if next := i + 1; n.kind == accountLabel && !strings.Contains(n.text, "/") && next < len(numbers) &&
			numbers[next].row == n.row && numbers[next].kind == unknownLabel {
			n.text += "/" + numbers[next].text // the bank code may have a box of its own
		}
		account := strings.ReplaceAll(n.text, " ", "")
		isAccount := func(f *accountForm) bool {
			return f.form.MatchString(n.text) && f.hasValidCheckDigits(account) && f.allowsLabel(n) && e.showsCountry(f.Countries)
		}
		if n.kind == referenceLabel || n.hasPrefix || !slices.ContainsFunc(accountForms().Unlabelled, isAccount) {
			continue
		}
		number, _, _ := strings.Cut(account, "/")
		isPayers := EndsInPayersLabel(n.label) || payerLabel.MatchString(n.label) ||
			locale.Has("buyers", n.label) || locale.Has("customer words", n.label)
		if !isPayers && !e.isIdentifier(account) && !e.isIdentifier(number) {
			accounts = append(accounts, Line{n.row, account})
		}
	}
	return accounts
}
