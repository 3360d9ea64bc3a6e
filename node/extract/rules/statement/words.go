package statement

import (
	_ "embed"
	"encoding/json"
	"slices"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
)

//go:embed words.json
var wordsJSON []byte

// role is the meaning of a phrase on a statement. Each role names a list in words.json.
type role string

const (
	roleTitle      role = "title"
	roleBank       role = "bank" // part of a bank's name
	roleOpening    role = "opening"
	roleClosing    role = "closing"
	roleBalance    role = "balance" // a balance at any point, or the column of running balances
	roleCarry      role = "carry"   // an amount carried to or from another page
	roleTotal      role = "total"
	roleOverdrawn  role = "overdrawn"  // makes a balance negative
	roleFiller     role = "filler"     // may follow the label of a balance
	rolePossessive role = "possessive" // may precede the label of a balance
	rolePeriod     role = "period"     // labels the period, or its first date
	rolePeriodEnd  role = "period_end" // labels the last date of the period
	roleUntil      role = "until"      // stands between the dates of a period
	roleAccount    role = "account"    // labels the number of the account
	roleCard       role = "card"       // marks the statement of a card
	roleCardTerm   role = "card_term"  // distinguishes a card from a bill with a minimum payment
	roleRepaid     role = "repaid"     // describes the repayment of a card
	roleBankTerm   role = "bank_term"  // occurs on a bank's statement, but not on a supplier's

	roleDemand      role = "demand"       // occurs on a bill or a supplier's statement
	roleCurrent     role = "current"      // labels the balance on the day of printing
	roleCardDebt    role = "card_debt"    // labels the amount that is due on a card
	roleAccountWord role = "account_word" // may precede the number of an account or a card
	roleHeading     role = "heading"      // occurs in headings, but not in the name of a holder

	roleDebitMark  role = "debit_mark"
	roleCreditMark role = "credit_mark"

	// Headings of sections, besides roleDebit and roleCredit.
	roleOther     role = "other"     // a table that repeats transactions, or lists balances or future transactions
	roleSummary   role = "summary"   // ends the table above it
	roleActivity  role = "activity"  // both debits and credits
	roleCharge    role = "charge"    // debits; unlike roleDebit, never the heading of a column
	roleRepayment role = "repayment" // debits on an account, but credits on a card

	roleDate        role = "date"
	roleValueDate   role = "value_date"
	roleDescription role = "description"
	roleReference   role = "reference"
	roleAmount      role = "amount"
	roleDebit       role = "debit"
	roleCredit      role = "credit"
)

// columnRoles are the roles of table columns. If a heading names several, the first applies.
var columnRoles = []role{roleValueDate, roleDate, roleReference, roleBalance, roleDescription, roleDebit, roleCredit, roleAmount}

// isDate reports whether a column with the role holds dates.
func (r role) isDate() bool { return r == roleDate || r == roleValueDate }

// isMoney reports whether a column with the role holds amounts.
func (r role) isMoney() bool { return r.isMovement() || r == roleBalance }

// isMovement reports whether a column with the role holds the amounts of transactions.
func (r role) isMovement() bool { return r == roleAmount || r == roleDebit || r == roleCredit }

// vocabulary maps each phrase of words.json, in the form of value.Squash, to its roles.
var vocabulary = sync.OnceValue(func() map[string][]role {
	var languages map[string]map[role][]string
	if err := json.Unmarshal(wordsJSON, &languages); err != nil {
		panic("statement: words.json: " + err.Error()) // a broken build, found by the package's tests
	}
	out := map[string][]role{}
	for _, lists := range languages {
		for r, phrases := range lists {
			for _, p := range phrases {
				out[value.Squash(p)] = append(out[value.Squash(p)], r)
			}
		}
	}
	return out
})

// roleOf returns the first of roles that a squashed phrase has, or "".
func roleOf(phrase string, roles ...role) role {
	for _, r := range roles {
		if slices.Contains(vocabulary()[phrase], r) {
			return r
		}
	}
	return ""
}

// maxPhraseTokens is the length of the longest phrase, punctuation included.
const maxPhraseTokens = 6

// matchPhrase returns the role and the number of tokens of the longest phrase that starts tokens and has one of
// roles. It returns "" and 0 if there is none.
func matchPhrase(tokens []layout.Token, roles ...role) (found role, length int) {
	phrase := ""
	for i, t := range tokens[:min(len(tokens), maxPhraseTokens)] {
		phrase += t.Squash
		if r := roleOf(phrase, roles...); r != "" && t.Squash != "" {
			found, length = r, i+1
		}
	}
	return found, length
}

// wordsOf returns the squashed phrases of a role.
func wordsOf(r role) func() []string {
	return sync.OnceValue(func() (out []string) {
		for phrase, roles := range vocabulary() {
			if slices.Contains(roles, r) {
				out = append(out, phrase)
			}
		}
		return out
	})
}

var bankWords, balanceWords = wordsOf(roleBank), wordsOf(roleBalance)

// hasPhrase reports whether a phrase with the role r begins at any token of row.
func hasPhrase(row *layout.Row, r role) bool {
	for i, t := range row.Tokens {
		if found, _ := matchPhrase(row.Tokens[i:row.Cells[t.Cell].To], r); found != "" {
			return true
		}
	}
	return false
}

// containsAny reports whether s contains one of words.
func containsAny(s string, words []string) bool {
	return slices.ContainsFunc(words, func(w string) bool { return strings.Contains(s, w) })
}

// isFiller reports whether a token adds nothing to a label: a number, punctuation, a month, a currency or a word
// such as "on".
func isFiller(t layout.Token) bool {
	if t.Squash == "" || value.HasDigit(t.Squash) || value.IsMonth(t.Text) || roleOf(t.Squash, roleFiller, roleOverdrawn) != "" {
		return true
	}
	return isCurrency(t)
}

// isCurrency reports whether a token is the code of a currency.
func isCurrency(t layout.Token) bool {
	rest, currency := value.CutCurrency(strings.ToUpper(t.Squash)+" 1", value.Hints{})
	return currency != "" && rest == "1"
}

// allFiller reports whether isFiller holds for all tokens.
func allFiller(tokens []layout.Token) bool {
	return !slices.ContainsFunc(tokens, func(t layout.Token) bool { return !isFiller(t) })
}
