package masterdata

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// UnexplainedNumber is a long number that is not part of a recognised account, and that neither its label nor its
// form explains as something else.
type UnexplainedNumber struct {
	Row    int
	Number string // as printed
	Label  string // the last words before the number, in lower case
	// Labelled is set if the label names an account or a bank code, and InPayment if the number is among payment details.
	Labelled, InPayment bool
}

// Limits for payment details.
const (
	leastAccountDigits = 4  // of an account number that has a bank code
	leastPaymentDigits = 5  // of a number on a line of payment details
	leastLongDigits    = 6  // of any other number
	leastNearbyDigits  = 8  // of a number that only its neighbours place among payment details
	maxCodeDigits      = 9  // of the codes of one bank and branch together
	leastJoinedDigits  = 12 // of a bank code that is followed by the account number
	maxRowsToCode      = 6  // between a bank code and its account number
	maxRowsToCue       = 2  // between a number and the words that make it a payment detail
	maxNumbers         = 2000
)

// ReadPaymentDetails returns the domestic bank accounts in lines, and the long numbers that remain unexplained. The lines
// belong to the document that e describes, and are sorted by row. It may return an account twice.
func (e AccountEvidence) ReadPaymentDetails(lines []Line) (accounts []string, unexplained []UnexplainedNumber) {
	accounts = e.accountsByForm(lines)
	numbers := findNumbers(lines)
	for i, n := range numbers {
		numbers[i] = e.reclassify(n)
	}
	numbers = slices.DeleteFunc(numbers, func(n printedNumber) bool {
		return n.kind == referenceLabel || n.kind == unknownLabel && len(n.digits) < leastPaymentDigits ||
			slices.ContainsFunc(accounts, func(a string) bool { return strings.Contains(Digits(a), n.digits) })
	})
	if len(numbers) > maxNumbers { // a long list of calls or parcels
		numbers = slices.DeleteFunc(numbers, func(n printedNumber) bool { return n.kind == unknownLabel && n.besideAmount })
		numbers = numbers[:min(len(numbers), maxNumbers)]
	}
	paired, numbers := pairBankCodes(numbers)
	accounts = append(accounts, paired...)
	for _, n := range numbers {
		long, labelled := len(n.digits) >= leastLongDigits, n.kind != unknownLabel
		switch {
		case len(n.digits) < leastPaymentDigits:
		case n.kind == bankAccountLabel, n.kind == bankCodeLabel && len(n.digits) >= leastJoinedDigits:
			accounts = append(accounts, n.text)
		case long && n.kind == accountLabel && len(paired) == 0 && hasWordsNear(lines, n.row, maxRowsToCue, namesBank) &&
			!e.isCustomerNumber(lines, numbers, n):
			accounts = append(accounts, strings.ReplaceAll(n.text, " ", ""))
		default:
			u := UnexplainedNumber{Row: n.row, Number: n.text, Label: labelKey(n.label), Labelled: labelled, InPayment: isInPayment(lines, n)}
			if u.InPayment || long && (labelled || !n.besideAmount) {
				unexplained = append(unexplained, u)
			}
		}
	}
	return accounts, unexplained
}

// pairBankCodes joins each bank code to the nearest account number, and returns these accounts and the remaining
// numbers. Short codes that follow each other, as those of an institution and its branch do, form one code.
func pairBankCodes(numbers []printedNumber) (accounts []string, rest []printedNumber) {
	used := make([]bool, len(numbers))
	for i, code := range numbers {
		if used[i] || code.kind != bankCodeLabel || len(code.digits) >= leastJoinedDigits {
			continue
		}
		parts := []int{i}
		if next := i + 1; next < len(numbers) && numbers[next].kind == bankCodeLabel && numbers[next].row-code.row <= 1 &&
			len(code.digits)+len(numbers[next].digits) <= maxCodeDigits {
			parts = append(parts, next)
		}
		nearest := nearestAccount(numbers, used, i)
		if nearest < 0 {
			continue
		}
		var texts []string
		for _, k := range append(parts, nearest) {
			used[k], texts = true, append(texts, strings.ReplaceAll(numbers[k].text, " ", ""))
		}
		accounts = append(accounts, strings.Join(texts, " "))
	}
	for i, n := range numbers {
		if !used[i] {
			rest = append(rest, n)
		}
	}
	return accounts, rest
}

// nearestAccount returns the index of the unused account number that is nearest to the bank code numbers[code], or
// -1. The earlier of two equally near numbers wins.
func nearestAccount(numbers []printedNumber, used []bool, code int) int {
	best, least := -1, maxRowsToCode+1
	for i, n := range numbers {
		distance := value.Abs(n.row - numbers[code].row)
		isAccount := (n.kind == accountLabel || n.kind == bankAccountLabel) && len(n.digits) >= leastAccountDigits
		if isAccount && !used[i] && distance < least {
			best, least = i, distance
		}
	}
	return best
}

// isInPayment reports whether n is among payment details. The less its own label and line say, the longer it must be.
func isInPayment(lines []Line, n printedNumber) bool {
	hasCue := func(text string) bool { return locale.Has("payment cues", text) || locale.Has("bank codes", text) }
	switch {
	case n.kind == bankCodeLabel || n.hasAccountForm || hasCue(n.label):
		return true
	case n.kind == accountLabel:
		return hasWordsNear(lines, n.row, maxRowsToCue+1, hasCue)
	case len(n.digits) >= leastLongDigits && mentionsPayment(n.label):
		return true
	case n.besideAmount:
		return false
	case len(n.digits) >= leastNearbyDigits && n.label == "":
		return hasWordsNear(lines, n.row, maxRowsToCue+1, hasCue) || isIntroduced(lines, n.row)
	case len(n.digits) >= leastNearbyDigits:
		return hasWordsNear(lines, n.row, maxRowsToCue, hasCue) || isIntroduced(lines, n.row)
	}
	// The post box and the postcode of an address for cheques.
	return hasWordsNear(lines, n.row, 0, hasCue) || slices.ContainsFunc(linesNear(lines, n.row-maxRowsToCue, maxRowsToCue), func(l Line) bool {
		return locale.Has("payees", l.Text)
	})
}

// mentionsPayment reports whether text has any word about paying or about an account.
func mentionsPayment(text string) bool {
	return locale.Has("payment cues", text) || locale.Has("payment terms", text) || locale.Has("account labels", text)
}

// isIntroduced reports whether the row above row mentions payment and ends in a colon.
func isIntroduced(lines []Line, row int) bool {
	return hasWordsNear(lines, row-1, 0, func(text string) bool { return strings.HasSuffix(text, ":") && mentionsPayment(text) })
}

var bankWord = locale.NewPattern(`(?i){banks}|\b(?:SWIFT|BIC)\b`)

// namesBank reports whether text names a bank or its BIC.
func namesBank(text string) bool { return bankWord.MatchString(text) }

// hasWordsNear reports whether any line within distance of row has a text for which has returns true.
func hasWordsNear(lines []Line, row, distance int, has func(string) bool) bool {
	return slices.ContainsFunc(linesNear(lines, row, distance), func(l Line) bool { return has(l.Text) })
}

// linesNear returns the lines within distance of row.
func linesNear(lines []Line, row, distance int) []Line {
	byRow := func(l Line, row int) int { return cmp.Compare(l.Row, row) }
	from, _ := slices.BinarySearchFunc(lines, row-distance, byRow)
	to, _ := slices.BinarySearchFunc(lines, row+distance+1, byRow)
	return lines[from:to]
}

// labelKey returns the last words of label in lower case, without digits and punctuation.
func labelKey(label string) string {
	words := strings.FieldsFunc(strings.ToLower(label), func(r rune) bool { return !unicode.IsLetter(r) })
	key := []rune(strings.Join(words[max(0, len(words)-shortLabelWords):], " "))
	return string(key[max(0, len(key)-maxNumberLength):])
}

// IsPartOfAccount reports whether number is one of accounts in any notation, or a part of one, such as its bank code.
func IsPartOfAccount(number string, accounts []string) bool {
	digits := Digits(number)
	return slices.ContainsFunc(accounts, func(a string) bool {
		own := Digits(a)
		// An IBAN runs into the digits that follow it: "DE89 3704 0044 0532 0130 00 30 days".
		return strings.Contains(own, digits) || SameAccount(a, number) || LooksLikeIBAN(a) && strings.HasPrefix(digits, own) && len(digits)-len(own) < leastPaymentDigits
	})
}
