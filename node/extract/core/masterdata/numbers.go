package masterdata

import (
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// This file finds the long numbers in a text and classifies each by its label, without rules for single countries.

// labelKind is what a label says about its number.
type labelKind int

const (
	unknownLabel     labelKind = iota
	referenceLabel             // a reference, telephone or tax number, or the customer's account with the supplier
	accountLabel               // an account, which is a bank account only among bank details
	bankAccountLabel           // a bank account
	bankCodeLabel              // the code of a bank or branch
)

// printedNumber is a number on a line, with its label.
type printedNumber struct {
	row          int
	text, digits string
	label        string
	kind         labelKind
	besideAmount bool // the line also has an amount
	hasPrefix    bool // letters directly precede the digits
	// hasAccountForm is set if only evidence of the country is lacking for an account.
	hasAccountForm bool
}

var (
	// groupedDigits matches digits in groups, after the letters that an Indian bank code or an IBAN begins with.
	groupedDigits = pattern.New(`(?:\b[A-Za-z]{1,4})?\d(?:(?: ?[-/] ?|[. ])?\d)*`)
	withCents     = pattern.New(`\d[.,]\d\d(?:[^\d.,]|$)`)
	endsInCents   = pattern.New(`^[\d ]*\d\.\d\d?$`)
	centsFollow   = pattern.New(`^,(?:\d\d?(?:\D|$)|-)`)
	period        = pattern.New(`^(?:\d\d?[./-])?20\d\d(?: ?[-/] ?(?:\d\d?[./])?20\d\d|[./-]\d\d?)?$`)
	// ibanWithLetters matches the start of an IBAN whose bank code consists of letters.
	ibanWithLetters = pattern.New(`(?i)\b[a-z]{2}\d\d ?[a-z]{4} ?$`)
	// hoursOrYear matches opening hours, and a number within a year, such as that of a law.
	hoursOrYear = pattern.New(`^\d\d?\.\d\d ?- ?\d\d?\.\d\d$|^\d{1,4}/(?:19|20)\d\d$`)
	// telephone matches numbers with a trunk prefix. Without one, a grouped number may as well be an account.
	telephone = pattern.New(`^1[-. ]\d{3}[-. ]\d{3}[-. ]\d{4}$|^0[1-9]\d{0,3}(?: \d{2,7}){1,4}$`)
	areaCode  = pattern.New(`\+ ?$|\(\+?\d{1,5}\) ?-?$`)
	// inWebAddress matches the text before a number in the path of a link.
	inWebAddress = pattern.New(`\pL\.\pL{2,}/\S*$`)
	// sentenceEnd matches the end of a sentence, but not the full stop of a short abbreviation.
	sentenceEnd = pattern.New(`\pL{5}[.!?;] |[|•·]`)
)

// Limits for numbers and their labels.
const (
	leastCodeDigits = 3
	maxNumberLength = 64
	maxLabelWords   = 6 // words before a number that can label it
	shortLabelWords = 3
)

// findNumbers returns the numbers in lines that are neither amounts nor dates. If a number occurs in two lines of
// one row, the second line counts only if the first has no label for the number.
func findNumbers(lines []Line) []printedNumber {
	var out []printedNumber
	rowStart := 0
	for i, l := range lines {
		if i > 0 && lines[i-1].Row != l.Row {
			rowStart = len(out)
		}
		for _, n := range numbersOnLine(l) {
			at := slices.IndexFunc(out[rowStart:], func(o printedNumber) bool { return o.digits == n.digits })
			if at < 0 {
				out = append(out, n)
			} else if o := &out[rowStart+at]; o.label == "" || o.kind == unknownLabel && n.kind != unknownLabel && !strings.HasSuffix(o.label, ":") {
				o.label, o.kind = n.label, n.kind
			}
		}
	}
	return out
}

// numbersOnLine returns the numbers on l that are neither amounts nor dates.
func numbersOnLine(l Line) (out []printedNumber) {
	if digits, _ := value.Counts(l.Text); digits < leastCodeDigits {
		return nil
	}
	text, from := strings.Map(plainSeparator, l.Text), 0
	for _, m := range groupedDigits.FindAllStringIndex(text, -1) {
		number := strings.TrimLeftFunc(text[m[0]:m[1]], unicode.IsLetter)
		n := printedNumber{row: l.Row, text: number, digits: Digits(number), hasPrefix: m[1]-m[0] > len(number)}
		if len(n.digits) < leastCodeDigits {
			continue // part of the next label: "1 Bank Plaza"
		}
		before := text[from : m[1]-len(number)]
		from = m[1]
		if len(number) > maxNumberLength || centsFollow.MatchString(text[m[1]:]) || endsInCents.MatchString(number) {
			continue
		}
		n.label = labelIn(before)
		n.kind = classifyLabel(n.label)
		if len(n.digits) >= leastJoinedDigits && LooksLikeIBAN(text[m[0]:m[1]]) || ibanWithLetters.MatchString(before) {
			n.kind = unknownLabel // an IBAN is not a domestic account, whatever its label
		}
		if n.kind == bankCodeLabel && m[1]-m[0]-len(number) == indianBankLetters && number[0] == '0' {
			n.text = strings.ToUpper(text[m[0]:m[1]])
		}
		inSeries := n.hasPrefix && len(n.digits) < leastJoinedDigits // "SO4711002": letters begin no domestic account
		if n.kind == unknownLabel && ((inSeries || telephone.MatchString(number)) && !mentionsPayment(n.label) || areaCode.MatchString(text[:m[0]])) {
			n.kind = referenceLabel
		}
		if inWebAddress.MatchString(text[:m[0]]) {
			n.kind = referenceLabel
		}
		if n.kind == bankCodeLabel || !isDate(number, n.kind) {
			out = append(out, n.withContext(text[:m[0]], text[m[1]:]))
		}
	}
	return out
}

// withContext returns n, adjusted for the amounts before and after it on its line. A number that an amount follows in
// another cell belongs to a line item, whatever words the description has, unless its label ends in the word for an
// account or a bank code, or the amount is one of the totals.
func (n printedNumber) withContext(before, after string) printedNumber {
	n.besideAmount = withCents.MatchString(before) || withCents.MatchString(after)
	_, cells, _ := strings.Cut(after, "\t")
	if !withCents.MatchString(cells) || endsInAccount.MatchString(n.label) || endsInBankCode.MatchString(n.label) {
		return n
	}
	if !locale.Has("sums", cells) && !locale.Has("subtotals", cells) && !locale.Has("taxes", cells) {
		n.kind = referenceLabel
	}
	return n
}

// indianBankLetters is the number of letters at the start of an IFSC.
const indianBankLetters = 4

// plainSeparator maps typographic dashes and spaces to those of ASCII.
func plainSeparator(r rune) rune {
	switch {
	case unicode.Is(unicode.Pd, r) || r == '−':
		return '-'
	case unicode.Is(unicode.Zs, r):
		return ' '
	}
	return r
}

// Digits returns the digits of a number, which are the same in every grouping.
func Digits(number string) string {
	return strings.Map(func(r rune) rune {
		if r < '0' || r > '9' {
			return -1
		}
		return r
	}, number)
}

// isDate reports whether number is a period, or begins with a date. kind is the kind of its label.
func isDate(number string, kind labelKind) bool {
	if isCalendarNumber(number) || kind < accountLabel && (period.MatchString(number) || hoursOrYear.MatchString(number)) {
		return true
	}
	return !value.DigitsOnly(number) && slices.ContainsFunc(value.FindDates(number, value.Hints{}), func(d value.DateSpan) bool {
		rest := number[d.End:]
		if len(Digits(rest)) >= leastNearbyDigits && !strings.Contains(number[:d.End], d.Value[:4]) {
			return false // a bank code and an account number: "07-01-16 / 31926811"
		}
		return d.Start == 0 && !d.Loose && (rest == "" || rest[0] == ' ' || strings.Contains(number[:d.End], d.Value[:4]))
	})
}

// labelIn returns the label at the end of before, the text between a number and the previous one: the last words
// of the last sentence in the last cell that has letters.
func labelIn(before string) string {
	cells := strings.Split(before, "\t")
	for len(cells) > 1 && !value.HasLetters(cells[len(cells)-1], 1) {
		cells = cells[:len(cells)-1]
	}
	label := cells[len(cells)-1]
	for _, m := range slices.Backward(sentenceEnd.FindAllStringIndex(label, -1)) {
		if value.HasLetters(label[m[1]:], shortLabelWords+1) {
			label = label[m[1]:]
			break
		}
	}
	if !value.HasLetters(label, 1) {
		return ""
	}
	return lastWords(label, maxLabelWords)
}

// lastWords returns the last n words of text.
func lastWords(text string, n int) string {
	words := strings.Fields(text)
	return strings.Join(words[max(0, len(words)-n):], " ")
}

const (
	// referenceWords matches the words that label a number as something other than an account.
	referenceWords = `(?:{reference labels}|{contacts}|{company numbers}|{tax numbers}|{numbered things}|{delivery notes})`
	// labelEnd matches what may follow the noun of a label.
	labelEnd = `\W*(?:(?:{numbers}|{codes})\W*)?$`
)

var (
	hasReferenceWord = locale.NewPattern(`(?i)` + referenceWords)
	endsInReference  = locale.NewPattern(`(?i)` + referenceWords + labelEnd)
	endsInPaymentCue = locale.NewPattern(`(?i){payment cues}` + labelEnd)
	endsInAccount    = locale.NewPattern(`(?i)(?:{account labels}|{bank accounts})` + labelEnd)
	endsInBankCode   = locale.NewPattern(`(?i){bank codes}` + labelEnd)
	endsInPostBox    = locale.NewPattern(`(?i){post boxes}` + labelEnd)
	customersAccount = locale.NewPattern(`(?i){customer words}\S* {account labels}|{account labels} {customer words}`)
)

// classifyLabel returns what label says about its number. The last noun decides, and failing that any noun.
func classifyLabel(label string) labelKind {
	switch {
	case label == "":
		return unknownLabel
	case endsInBankCode.MatchString(label):
		return bankCodeLabel
	case endsInPostBox.MatchString(label): // not a purchase order
		return unknownLabel
	case customersAccount.MatchString(label) && !locale.Has("accounts debited", label) && !locale.Has("trust accounts", label): // a solicitor's client account is at a bank
		return referenceLabel
	case endsInAccount.MatchString(label):
	case endsInPaymentCue.MatchString(label) && !locale.Has("bank accounts", label) && !locale.Has("bank codes", label):
		return unknownLabel
	case endsInReference.MatchString(label):
		return referenceLabel
	case locale.Has("bank codes", label):
		return bankCodeLabel
	}
	switch {
	case locale.Has("bank accounts", label):
		return bankAccountLabel
	case locale.Has("account labels", label):
		return accountLabel
	case hasReferenceWord.MatchString(lastWords(label, shortLabelWords)) && !locale.Has("payment cues", label):
		return referenceLabel
	}
	return unknownLabel
}
