package value

import (
	"cmp"
	"math/big"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
)

// minusSigns holds the characters that are printed as a minus sign: hyphens, dashes and the minus itself.
const minusSigns = "-−–—‐‑‒﹣－\u00ad"

// bracketedMinus is how some accounting programs print a minus sign.
const bracketedMinus = "(-)"

func isMinus(r rune) bool { return strings.ContainsRune(minusSigns, r) }

// scanNumber returns the number with the digits text[start:end], extended over all that belongs to it within its cell.
func scanNumber(ft doc.FieldType, text string, start, end int, h Hints) number {
	n := number{kind: ft, hints: h, text: text, digits: text[start:end], start: start, end: end, signed: [2]int{start, end}}
	n.takeExponent()
	n.takeDashForCents()
	for more := true; more; {
		more = n.takePrefix() || n.takeSuffix() || n.takeBrackets()
	}
	if n.signs > 1 {
		n.Doubts |= Unexplained // "-60 CR"
	}
	return n
}

// maxContext is the most bytes on either side of a number that can affect it.
const maxContext = 48

// before returns the text before n in its cell, without the space that separates the two.
func (n *number) before() (text string, isAttached bool) {
	text = n.text[max(0, n.start-maxContext):n.start]
	text = text[strings.LastIndexByte(text, '\t')+1:]
	trimmed := strings.TrimRightFunc(text, isBlank)
	return trimmed, trimmed == text
}

// after returns the text after n in its cell, without the space that separates the two.
func (n *number) after() (text string, isAttached bool) {
	text, _, _ = strings.Cut(n.text[n.end:min(len(n.text), n.end+maxContext)], "\t")
	trimmed := strings.TrimLeftFunc(text, isBlank)
	return trimmed, trimmed == text
}

// extendLeft adds mark, with which n.before ends, to n.
func (n *number) extendLeft(mark string) {
	n.start = len(strings.TrimRightFunc(n.text[:n.start], isBlank)) - len(mark)
}

// extendRight adds mark, with which n.after begins, to n.
func (n *number) extendRight(mark string) {
	n.end = len(n.text) - len(strings.TrimLeftFunc(n.text[n.end:], isBlank)) + len(mark)
}

func (n *number) addSign(isNegative bool) { n.signs, n.negative = n.signs+1, n.negative || isNegative }

// exponentNotation matches a number such as 2.45E+01 or 1e-05 as a whole word. "1e5" may be a code.
var exponentNotation = pattern.New(`^(\d[.,]\d+[eE][-+]?\d{1,3}|\d[eE][-+]\d{2,3})(?:$|[^\pL\d])`)

// takeExponent adds the exponent after the digits of n.
func (n *number) takeExponent() {
	if next := firstRune(n.text[n.end:]); next != 'e' && next != 'E' {
		return
	}
	if match := exponentNotation.FindStringSubmatch(n.text[n.start:]); match != nil {
		exact, _ := new(big.Rat).SetString(strings.Replace(match[1], ",", ".", 1)) // the pattern ensures a valid number
		places, _ := exact.FloatPrec()
		n.expanded, n.end = exact.FloatString(places), n.start+len(match[1])
		n.signed[1] = n.end
	}
}

// dashForCents matches what follows a whole amount in "12,-", "45.--" and "450/-".
var dashForCents = pattern.New(`^(?:[.,][-–—=]{1,2}|/[-=])`)

func (n *number) takeDashForCents() {
	rest := n.text[n.end:]
	if rest == "" || !strings.Contains(".,/", rest[:1]) {
		return
	}
	if mark := dashForCents.FindString(rest); mark != "" && LeadingDigits(rest[len(mark):]) == 0 {
		n.end, n.centsMark = n.end+len(mark), strings.Trim(mark[:1], "/")
	}
}

// takePrefix adds the currency or the sign before n, and reports whether there is one.
func (n *number) takePrefix() bool {
	before, isAttached := n.before()
	if sign := currencyBefore(before, n.hints); sign != "" && n.kind != doc.Percent && !HasDigit(lastWord(before)) {
		n.extendLeft(sign)
		n.setCurrency(sign)
		return true
	}
	mark := signAtEnd(before)
	if mark == "" || n.isRangeEnd(before) {
		return false
	}
	if !isAttached && strings.HasSuffix(before, ":-") { // "Total :- 450"
		n.Doubts |= Unclear
		return false
	}
	n.extendLeft(mark)
	n.addSign(mark != "+")
	rest := strings.TrimSuffix(before, mark)
	followsText := !endsLabel(rest) && currencyBefore(strings.TrimSpace(rest), n.hints) == ""
	if mark != "+" && mark != bracketedMinus && followsText && (!isAttached || IsAlnum(lastRune(rest))) {
		n.Doubts |= Unclear // "Weight - 5": the dash may only separate
	}
	if isAttached || mark == bracketedMinus || !followsText {
		n.signed[0] = n.start
	}
	return true
}

// signAtEnd returns the plus or minus sign with which text ends, or "". A line of dashes and the end of "+/-" are
// no signs.
func signAtEnd(text string) string {
	if strings.HasSuffix(text, bracketedMinus) {
		return bracketedMinus
	}
	r := lastRune(text)
	if r != '+' && !isMinus(r) {
		return ""
	}
	rest := strings.TrimSuffix(text, string(r))
	if isMinus(lastRune(strings.TrimRightFunc(rest, isBlank))) || comparisonAtEnd(text) != "" {
		return ""
	}
	return string(r)
}

// endsLabel reports whether a value can begin after text without being part of a phrase.
func endsLabel(text string) bool {
	text = strings.TrimRightFunc(text, isBlank)
	return text == "" || strings.ContainsRune(":=(|", lastRune(text))
}

// takeSuffix adds the sign, word or unit after n, and reports whether there is one.
func (n *number) takeSuffix() bool {
	after, isAttached := n.after()
	if after == "" || n.isRangeStart(after) || productStart.MatchString(after) {
		return false
	}
	if r := firstRune(after); r == '+' || isMinus(r) {
		return n.takeTrailingSign(r, after[utf8.RuneLen(r):], isAttached)
	}
	word := wordAt(after)
	bare := strings.TrimSuffix(word, ".")
	switch isCredit := locale.IsExactly("credit marks", strings.ToUpper(bare)); {
	case isCredit || locale.IsExactly("debit marks", strings.ToUpper(bare)):
		n.extendRight(word)
		n.addSign(isCredit)
		if isCredit {
			n.signed[1] = n.end
		}
		if !AllUpper(bare) && DecimalsIn(n.digits) != 2 {
			n.Doubts |= Qualified // "5 Cr" is also five crore
		}
	case multipliers()[strings.ToLower(bare)] > 0 && n.factor == 0:
		n.extendRight(word)
		n.factor = multipliers()[strings.ToLower(bare)]
	case n.isUnclearMultiplier(bare, isAttached):
		n.Doubts |= Qualified
		return n.takeUnit(after)
	case n.kind != doc.Percent && isCurrencySign(word, n.hints) && !(n.kind == doc.Number && IsUnit(word)):
		n.extendRight(word)
		n.setCurrency(word)
	default:
		return n.takeUnit(after)
	}
	return true
}

// takeTrailingSign adds the plus or minus sign r, which rest follows, unless it is padding or a hyphen.
func (n *number) takeTrailingSign(r rune, rest string, isAttached bool) bool {
	next := strings.TrimLeftFunc(rest, isBlank)
	endsCell := strings.Trim(next, ")*") == "" || isCurrencySign(next, n.hints)
	if isMinus(firstRune(next)) || !endsCell && (!isAttached || next == rest && !strings.ContainsRune(".,;", firstRune(rest))) {
		return false
	}
	n.extendRight(string(r))
	n.addSign(r != '+')
	switch {
	case r == '+' && DecimalsIn(n.digits) != 2:
		n.Doubts |= Qualified // "60+" means at least 60
	case isAttached:
		n.signed[1] = n.end
	default:
		n.Doubts |= Unclear
	}
	return true
}

// takeBrackets adds the brackets around n, which make it negative, and reports whether there are any.
func (n *number) takeBrackets() bool {
	before, _ := n.before()
	after, _ := n.after()
	open, closing := lastRune(before), firstRune(after)
	if (open != '(' || closing != ')') && (open != '<' || closing != '>' || DecimalsIn(n.digits) != 2) {
		return false
	}
	n.extendLeft(string(open))
	n.extendRight(string(closing))
	rest, _ := n.before()
	switch {
	case n.signs > 0: // "(-60)" is a remark
	case numerals()[Squash(lastWord(rest))] > 0: // "three (3)"
	case endsLabel(rest) && n.Unit != "%" || currencyBefore(rest, n.hints) != "":
		n.addSign(true)
		n.signed = [2]int{n.start, n.end}
	case n.kind == doc.Money || endsLabel(rest):
		n.addSign(true)
		n.signed, n.Doubts = [2]int{n.start, n.end}, n.Doubts|Unclear
	default:
		n.Doubts |= Unclear
	}
	return true
}

// setCurrency records the currency sign or code. In "$5 CAD", the code says which dollar is meant.
func (n *number) setCurrency(sign string) {
	if code, _ := currencyOf(sign, n.hints); n.Currency == "" || n.Currency == "USD" {
		n.Currency = cmp.Or(code, n.Currency)
	}
	if n.kind == doc.Number && (n.Unit == "" || HasLetters(sign, 3)) {
		n.Unit = sign
	}
	n.hasCurrency = true
}

// isCurrencySign reports whether word is a currency sign or code, and not an ordinary word such as ALL.
func isCurrencySign(word string, h Hints) bool {
	code, ok := currencyOf(word, h)
	return word != "" && ok && (code == h.Currency || !currencies()[code].Word)
}

// currencyBefore returns the currency sign or code with which text ends, or "".
func currencyBefore(text string, h Hints) string {
	rest, symbol := text, ""
	if r := lastRune(text); r == '.' || unicode.Is(unicode.Sc, r) {
		symbol = string(r)
		rest = strings.TrimSuffix(text, symbol)
	}
	for _, sign := range []string{text[len(strings.TrimRightFunc(rest, unicode.IsLetter)):], symbol} {
		if isCurrencySign(sign, h) {
			return sign
		}
	}
	return ""
}

// wordAt returns the letters at the start of text, with a currency symbol or full stop that ends them. It returns ""
// if a digit follows directly.
func wordAt(text string) string {
	rest := strings.TrimLeftFunc(text, unicode.IsLetter)
	if r := firstRune(rest); r == '.' || unicode.Is(unicode.Sc, r) {
		rest = rest[utf8.RuneLen(r):]
	}
	if r := firstRune(rest); unicode.IsNumber(r) {
		return ""
	}
	return text[:len(text)-len(rest)]
}

func lastWord(text string) string { return text[strings.LastIndexByte(text, ' ')+1:] }

// multipliers returns a map from lower-case words such as "million" to their factors.
var multipliers = lazyLocaleMap(func(e *locale.Entry, to map[string]int64) {
	for word, factor := range e.Multipliers {
		to[strings.ToLower(word)] = factor
	}
})

// isUnclearMultiplier reports whether word may multiply n, as in "5k" and "$1.2 M". A unit such as m for metres does
// not, nor does a tax code after an amount on a receipt.
func (n *number) isUnclearMultiplier(word string, isAttached bool) bool {
	switch isAmount := n.kind == doc.Money || n.hasCurrency; {
	case !locale.IsExactly("unclear multipliers", strings.ToLower(word)), !isAmount && IsUnit(word) && (!isAttached || !AllUpper(word)):
		return false
	case !isAttached && (word == "K" || word == "B"):
		return isAmount && DecimalsIn(n.digits) != 2
	}
	return true
}

// takeUnit adds the unit at the start of after, and reports whether there is one.
func (n *number) takeUnit(after string) bool {
	if n.kind == doc.Percent && n.Unit == "" {
		sign := percentSign.FindString(after)
		if sign != "" {
			n.extendRight(sign)
			n.Unit = "%"
		}
		return sign != ""
	}
	if n.kind != doc.Number || n.hasUnit {
		return false
	}
	printed := strings.TrimRight(unitForm.FindString(after), "/-")
	unit := strings.TrimRight(printed, ".")
	if unit == "" || !isUnitAfterNumber(unit, after[len(printed):]) {
		return false
	}
	n.extendRight(printed)
	if n.hasUnit = true; !looksLikeUnit(unit) {
		n.Doubts |= Unclear
	}
	n.Unit = strings.Replace(strings.TrimSpace(n.Unit+" "+unit), " /", "/", 1) // after a currency: "$/kg"
	return true
}

// Pattern fragments for the other number of a range.
const (
	anyCurrency = `(?:\p{Sc}|{money signs})`
	anyDigits   = `(?:\d{1,3}(?: \d{3})+|\d)[\d.,'’]*`
)

var (
	percentSign = locale.NewPattern(`^(?:%|٪|{-per cent-})`)
	// rangeStart and rangeEnd match what links a number to the next or the previous one, and capture that number.
	rangeStart = locale.NewPattern(`(?i)^(?:[-–—−~…]|\.\.+|{until})\s*(?:` + anyCurrency + `\s?)?([.,]?` + anyDigits + `)`)
	rangeEnd   = locale.NewPattern(`(?i)(` + anyDigits + `)\s?(?:` + anyCurrency + `|%)?(?:\s?[-–—−~…]|\.\.|\s{until})$`)
	// productStart and productEnd match the other factor of a product, as in "2 x $4.50".
	productStart = pattern.New(`^[xX×*]\s?(?:\p{Sc}\s?)?[.,]?\d`)
	productEnd   = pattern.New(`\d\s?[xX×]$`)
	// operator matches what makes a number part of a term: a fraction, a power, a time or a tolerance.
	operator = pattern.New(`^(?:[\^/:.,eE]-?\d|/\s\d|±|\+/?[-−])`)
)

// isRangeStart reports whether after continues n as a range.
func (n *number) isRangeStart(after string) bool {
	return HasDigit(after) && n.isSameKind(rangeStart.FindStringSubmatch(after))
}

// isRangeEnd reports whether before makes n the end of a range. In "5 -7", the dash is a minus sign.
func (n *number) isRangeEnd(before string) bool {
	_, isAttached := n.before()
	isSign := isAttached && isMinus(lastRune(before)) && isBlank(lastRune(strings.TrimRight(before, minusSigns)))
	return !isSign && HasDigit(before) && n.isSameKind(rangeEnd.FindStringSubmatch(before))
}

// isSameKind reports whether the number in match can form a range with n. Amounts also stand beside dates and codes.
func (n *number) isSameKind(match []string) bool {
	if match == nil || n.kind != doc.Money {
		return match != nil
	}
	_, _, ok := parseDecimal(match[1], 0)
	return ok && DecimalsIn(strings.TrimRight(match[1], ".,")) == DecimalsIn(n.digits)
}

var (
	// qualifier matches a word before a number that makes it a limit or an estimate.
	qualifier = locale.NewPattern(`(?i){qualifiers}\.?$`)
	// minusWord matches a word that makes a number negative. Before an amount it marks a deduction, which has its own field.
	minusWord = locale.NewPattern(`(?i){less}$`)
)

// isQualifiedBy reports whether before, the text before n, ends in a sign or word that changes the meaning of n.
func (n *number) isQualifiedBy(before string) bool {
	if !unicode.IsLetter(lastRune(strings.TrimSuffix(before, "."))) {
		return comparisonAtEnd(before) != ""
	}
	return qualifier.MatchString(before) || n.kind != doc.Money && minusWord.MatchString(before)
}

// doubtNeighbours records what stands beside n and changes its meaning.
func (n *number) doubtNeighbours() {
	before, isAttachedBefore := n.before()
	after, isAttachedAfter := n.after()
	if n.isQualifiedBy(before) {
		n.Doubts |= Qualified
	}
	previous, next := lastRune(before), firstRune(after)
	isSymbol := func(r rune) bool { return unicode.In(r, unicode.Sm, unicode.So) && !strings.ContainsRune("=|<>", r) }
	continues := isAttachedBefore && strings.ContainsRune("/.,^", previous) && IsDigit(lastRune(before[:max(0, len(before)-1)]))
	switch {
	case n.isRangeEnd(before), n.isRangeStart(after), continues, isAttachedBefore && isSymbol(previous):
		n.Doubts |= Unexplained
	case productStart.MatchString(after), productEnd.MatchString(before):
		n.Doubts |= Unexplained
	case strings.TrimSpace(after) == bracketedMinus:
		n.Doubts |= Unexplained
	case after == "":
	case isAttachedAfter && (isSymbol(next) || next == '?' || unicode.Is(unicode.Sc, next)), unicode.Is(unicode.No, next), strings.ContainsRune("%‰", next):
		n.Doubts |= Unexplained
	case operator.MatchString(after) && (n.kind != doc.Money || isAttachedAfter || next == '±' || next == '+'):
		n.Doubts |= Unexplained
	case n.kind == doc.Number && IsDigit(next):
		n.Doubts |= Unclear // "5 ft 3 in"
	}
}
