package terms

import (
	"fmt"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
)

const tick, emptyBox = "☒", "☐"

var (
	// checkboxes rewrites the notations of a checkbox as tick or emptyBox.
	checkboxes = strings.NewReplacer("☑", tick, "✓", tick, "✔", tick, "[x]", tick, "[X]", tick, "(x)", tick, "(X)", tick,
		"□", emptyBox, "[ ]", emptyBox, "[]", emptyBox, "( )", emptyBox)
	optionAfterEmptyBox  = pattern.New(`☐[^☐☒]*`)
	optionBeforeEmptyBox = pattern.New(`[^☐☒:]*☐`)
	paymentStatusLabel   = locale.NewPattern(`(?i)^{payment statuses}`)
	openPaidLabel        = locale.NewPattern(`(?i){paid stamps} {paid label ends}\PL*$`)
)

// dropUnticked returns text without the options whose checkbox is empty.
func dropUnticked(text string) string {
	text = checkboxes.Replace(text)
	if strings.HasSuffix(text, tick) || strings.HasSuffix(text, emptyBox) {
		return optionBeforeEmptyBox.ReplaceAllString(text, " ")
	}
	return optionAfterEmptyBox.ReplaceAllString(text, " ")
}

func hasDate(text string) bool { return len(value.FindDates(text, value.Hints{})) > 0 }

// valuesOf returns the cells in which a value of the label s may stand: beside it and below it.
func (t *Text) valuesOf(s sentence) []string {
	if isProse(s.text) {
		return nil
	}
	return []string{beside(s.last, 1), t.neighbour(s.last, 1)}
}

// describeValue returns what matters in text when invoices are compared: its words with their checkboxes, whether it has
// a date, and the kind of its figures.
func describeValue(text string, facts doc.Facts) string {
	words := strings.NewReplacer(tick, " ticked ", emptyBox, " unticked ").Replace(checkboxes.Replace(text))
	return fmt.Sprintf("%s,%t,%s;", stripVariables(words), hasDate(text), classifyFigures(text, facts))
}

// describeLabel describes s together with its possible values and with a checkbox to its left.
func (t *Text) describeLabel(s sentence, facts doc.Facts) string {
	cells := append(t.valuesOf(s), s.text)
	if left := beside(s.first, -1); !value.HasLetters(left, 2) && !value.HasDigit(left) {
		cells = append(cells, left)
	}
	for i, cell := range cells {
		cells[i] = describeValue(cell, facts)
	}
	return strings.Join(cells, "")
}

// digestValues returns a hash of whatever on the invoice res shows whether it is paid: the labels of a payment, a method
// or a status with their values, and the signs that an amount is still open. words is what has been read of res so far.
func (t *Text) digestValues(res *doc.Result, words Settlement) string {
	var wordings []string
	facts := res.Facts()
	for _, s := range t.sentences {
		isShort := len(strings.Fields(s.text)) <= maxLabelWords
		switch {
		case paidPhrase.MatchString(s.text):
			wordings = append(wordings, t.describeLabel(s, facts))
		case isShort && (hasAny(s.text, "payment statuses", "status labels", "paid statuses") || namesOtherMethod(s.text)):
			if !isLineItem(res, t.fieldAt(s)) {
				wordings = append(wordings, t.describeLabel(s, facts))
			}
		case locale.Is("open statuses", s.text), hasAny(s.text, "overdue", "debts"),
			words.hasWords && hasAny(s.text, "left to pay", "balances", "open statuses", "refunds", "money received", "money taken"),
			words.StatesPaid && isShort && locale.Has("title warnings", s.text):
			if !isLineItem(res, t.fieldAt(s)) {
				wordings = append(wordings, describeValue(t.withValue(s), facts))
			}
		}
	}
	return hashWordings(wordings)
}

// isUnaffirmed reports whether s, which mentions a payment, has a value that denies it, or is a label or a column heading
// without a value that affirms it.
func (t *Text) isUnaffirmed(s sentence, facts doc.Facts) bool {
	if isProse(s.text) {
		return false
	}
	left, right := checkboxes.Replace(beside(s.first, -1)), checkboxes.Replace(beside(s.last, 1))
	if left == emptyBox || right == emptyBox || strings.Contains(checkboxes.Replace(s.text), emptyBox) ||
		locale.HasPrefix("negations", right) && !value.HasDigit(right) {
		return true
	}
	affirms := func(text string) bool {
		return locale.Is("assents", text) || checkboxes.Replace(text) == tick || strings.EqualFold(text, "x") || methodOnly.MatchString(text) ||
			!value.HasLetters(stripVariables(text), wordLetters) && (hasDate(text) || classifyFigures(text, facts) == totalFigure)
	}
	if left == tick || value.HasDigit(s.text) || strings.Contains(checkboxes.Replace(s.text), tick) ||
		slices.ContainsFunc(t.valuesOf(s), affirms) {
		return false
	}
	return openPaidLabel.MatchString(s.text) || !methodName.MatchString(s.text) && !hasAny(s.text, "do not pay", "nothing to pay") &&
		!strings.Contains(s.text, ":") && t.isAmongLabels(s.first)
}

// isAmongLabels reports whether p shares its row with other cells, and is neither the value of a status nor set apart by
// capitals, as a stamp is.
func (t *Text) isAmongLabels(p layout.Piece) bool {
	others := beside(p, -1) + beside(p, 1)
	isStamp := p.Text == strings.ToUpper(p.Text) && others != strings.ToUpper(others)
	return others != "" && !isStamp && !hasAny(t.labelsOf(p), "payment statuses", "status labels")
}

// isDoubtfulStatus reports whether s is a payment status that is not plainly open, or another status or a term of payment
// that suggests a payment.
func (t *Text) isDoubtfulStatus(s sentence, facts doc.Facts) bool {
	if at := paymentStatusLabel.FindStringIndex(s.text); at != nil {
		values := []string{s.text[at[1]:]}
		if !value.HasLetters(values[0], 1) {
			values = t.valuesOf(s)
		}
		return value.HasLetters(strings.Join(values, ""), 1) &&
			!slices.ContainsFunc(values, func(v string) bool { return locale.Is("open statuses", dropUnticked(v)) })
	}
	if label, status, ok := strings.Cut(s.text, ":"); ok {
		isTerm := locale.Is("method labels", label) || locale.Has("payments", label)
		return (isTerm || locale.Is("status labels", label)) && locale.HasPrefix("paid statuses", status)
	}
	return locale.Is("paid statuses", s.text) && slices.Contains([]figure{noFigure, totalFigure}, classifyFigures(t.withValue(s), facts))
}

// isPaymentDate reports whether s is a label such as "Date paid" that has a date.
func (t *Text) isPaymentDate(s sentence, facts doc.Facts) bool {
	if isProse(s.text) || !locale.Has("paid stamps", s.text) || !hasAny(s.text, "not all paid", "settled") || locale.Has("conditions", s.text) {
		return false
	}
	isDate := func(text string) bool { return hasDate(text) && stripVariables(text) == "" }
	return classifyFigures(t.withValue(s), facts) == noFigure && (hasDate(s.text) || slices.ContainsFunc(t.valuesOf(s), isDate))
}
