package loose

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
)

var (
	// deductionWords overrule a role that only a position, an equal value or another word suggests.
	deductionWords = locale.NewPattern(`(?i){deducting}|{advances}|{settled}|{kept back}|{credit notes}`)
	// paymentWords are weaker, because terms of payment contain them too.
	paymentWords  = locale.NewPattern(`(?i){payments}|{paid stamps}|{less}`)
	termWords     = locale.NewPattern(`(?i){stated capital}|{converted}`)
	costWords     = locale.NewPattern(`(?i){cost parts}|{taxes}|{duties}|{fees}|{surcharges}|{carriage}`)
	additionWords = locale.NewPattern(`(?i){additions}|{tips}|{duties}|{fees}|{surcharges}|{carriage}`)
	threshold     = locale.NewPattern(`(?i){thresholds}\s*$`)

	sentenceEnd = pattern.New(`(?:\p{Ll}{5}|\d|\d ?(?:\p{Sc}|[A-Z]{3}))[.!;] \p{Lu}`)
	// rateStart and rateEnd match the signs around a unit price or an exchange rate.
	rateStart = pattern.New(`(?:(?:^|[\s\d])[@x×*àá]|\b1(?:[.,]0+)? ?\S{1,3} ?=) ?$`)
	rateEnd   = pattern.New(`^ ?(?:/ ?\d* ?\pL|[x×*] ?\d)`)
	meridiem  = pattern.New(`(?i)^ ?[ap]\.?m\b`)
)

const (
	minSentenceWords = 3
	minWrappedWords  = 6 // in a line whose sentence may continue in the next line
	maxContextWords  = 16
)

// MentionsDeduction reports whether text has a word for a deposit, a credit or another deduction.
func MentionsDeduction(text string) bool { return deductionWords.MatchString(text) }

// describe returns the amount a with its sentence or its label.
func (f *finder) describe(a *amount) string {
	span := layout.Span{From: a.cell.From, To: a.cell.To}
	for _, cell := range slices.Backward(a.row.Cells) {
		if cell.To <= span.From && a.words < minSentenceWords && !hasLabel(a.row.TextOf(span)) {
			span.From = cell.From
		}
	}
	text := a.row.TextOf(span)
	above := f.Text.TextAbove(a.row, a.cell)
	continues := countWords(above) >= minWrappedWords && !strings.HasSuffix(above, ".") && span == a.cell
	if !hasLabel(text) || continues {
		text = above + " " + text
	}
	before := strings.TrimSuffix(text, a.after)
	after := text[len(before):]
	if ends := sentenceEnd.FindAllStringIndex(before, -1); len(ends) > 0 {
		before = before[strings.LastIndexByte(before[:ends[len(ends)-1][1]], ' '):]
	}
	words, rest := strings.Fields(before), strings.SplitAfter(after, " ")
	return strings.Join(words[max(0, len(words)-maxContextWords):], " ") + strings.Join(rest[:min(len(rest), maxContextWords)], "")
}

// sentenceInRow returns the part of the row of a that belongs to the same sentence as a.
func (a *amount) sentenceInRow() string {
	text, from := a.row.Text, 0
	for _, at := range sentenceEnd.FindAllStringIndex(text, -1) {
		end := strings.LastIndexByte(text[:at[1]], ' ')
		if end > a.start {
			return text[from:end]
		}
		from = end
	}
	return text[from:]
}

func isConditional(text string) bool {
	return locale.Has("conditions", text) || locale.Has("provisos", text)
}

// statesPayment reports whether text states that a payment has been made.
func statesPayment(text string) bool {
	return (locale.Has("settled", text) || locale.Has("money received", text)) && !isConditional(text) && !locale.Has("fee terms", text)
}

// mayBeAdded reports whether a sentence presents a as a further cost. Unlike a deduction, a cost can exceed the amount due.
func (f *finder) mayBeAdded(a *amount) bool {
	return f.IsPayable && a.words >= minSentenceWords && !a.isInTable && !f.known[a.value] && !f.cells[a.value] &&
		additionWords.MatchString(f.describe(a))
}

// hasLabel reports whether text has a word other than a currency.
func hasLabel(text string) bool {
	return countWords(text) > 0 && slices.ContainsFunc(strings.Fields(text), func(word string) bool {
		return value.HasLetters(word, 2) && len(value.FindCurrencies(word, value.Hints{})) == 0
	})
}

// isMeasure reports whether a, with the description text, is a quantity, a time, the number of a clause, a unit price or
// a rate.
func (f *finder) isMeasure(a *amount, text string) bool {
	if rateStart.MatchString(a.before) || rateEnd.MatchString(a.after) || locale.HasPrefix("price per", a.after) {
		return true
	}
	if a.hasCurrency || a.separator == "" {
		return false
	}
	if slices.Contains(f.Rates, a.value) || a.value < 13*unit && meridiem.MatchString(a.after) {
		return true
	}
	if label := strings.Fields(text); a.after == "" && len(label) > 1 && value.IsUnit(label[len(label)-2]) {
		return true
	}
	next, _, _ := strings.Cut(strings.TrimSpace(a.after), " ")
	isClause := a.before == "" && a.words >= minSentenceWords && a.separator == "." && a.value < 30*unit
	return value.IsUnit(next) || isClause || f.separator != "" && a.separator != f.separator
}

// isTerm reports whether a, with the description text, is share capital, a conversion, a fee that may arise, the
// threshold of an offer or a stated part of the total.
func (f *finder) isTerm(a *amount, text string) bool {
	if termWords.MatchString(text) || threshold.MatchString(a.before) {
		return true
	}
	mayArise := isConditional(text) || locale.Has("fee terms", text)
	if locale.Has("late fees", text) { // a late delivery is the supplier's fault
		return mayArise || !statesPayment(text) && !locale.Has("carriage", text) && !locale.Has("discounts", text)
	}
	isConverted := a.currency != "" && f.Currency != "" && a.currency != f.Currency
	isFee := a.words >= minSentenceWords && locale.Has("fees", text) && mayArise
	isShare := locale.Has("thereof", strings.TrimSuffix(text, a.after)) && (countWords(text) <= minSentenceWords || costWords.MatchString(text))
	return (isConverted || isFee || isShare) && !paymentWords.MatchString(text)
}
