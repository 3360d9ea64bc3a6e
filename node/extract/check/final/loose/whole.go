package loose

import (
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// requestedNumber matches the words that introduce an amount to pay, such as "pay only", and the start of its number.
var requestedNumber = locale.NewPattern(`(?i)(?:{paying verbs}|{transfer verbs}|{limiting}):? \d`)

// trailingNegative matches a negative whole number at the end of a row.
var trailingNegative = pattern.New(`[\t ][-−–]\d+$`)

// mayHaveBareAmount reports whether row has words or a sign that make a whole number an amount even if the total has decimals.
func mayHaveBareAmount(row *layout.Row) bool {
	return hasAny(row.Text, "advances", "advances deducted") || value.HasDigit(row.Text) && requestedNumber.MatchString(row.Text) ||
		trailingNegative.MatchString(row.Text)
}

// isRequested reports whether the sentence of a asks the buyer to pay a.
func (f *finder) isRequested(a *amount) bool {
	words := strings.Fields(a.before)
	last := strings.Join(words[max(0, len(words)-1):], "")
	return requestedNumber.MatchString(last+" 0") && hasAny(f.describe(a), "paying verbs", "transfer verbs")
}

// isMoney reports whether a, a whole number without a currency, is an amount rather than a count or a reference: it has
// thousands separators, continues the column of the total, or is the subject of a deduction. If the total has decimals,
// a is an amount only after a word for a deposit or a request to pay, or as a negative figure below the amount due or
// after a word for a deduction.
func (f *finder) isMoney(a *amount) bool {
	next, _, _ := strings.Cut(strings.TrimSpace(a.after), " ")
	if value.IsUnit(strings.TrimRight(next, ".,;")) {
		return false
	}
	const maxDay, labelWords = 31, 3
	mayBeDeducted := a.value > maxDay*unit && a.value <= f.Due
	if mayBeDeducted && f.isRequested(a) || a.value <= f.Due && a.isLabelledDeduction() {
		return true
	}
	if f.WholeTotal == nil {
		if due := f.lastDue; due != nil && a.isNegative && a.words == 0 && a.value <= f.Due && a.isJustBelow(due.page, due.box) {
			return true
		}
		words := strings.Fields(strings.TrimSuffix(f.describe(a), a.after))
		label := strings.Join(words[max(0, len(words)-labelWords-1):], " ")
		return mayBeDeducted && (locale.Has("advances", label) || a.after == "" && locale.Has("advances deducted", label))
	}
	if a.isGrouped {
		return true
	}
	if (a.before+a.after == "" || a.isNegative && a.words == 0) && a.isJustBelow(f.WholeTotal.Page, f.WholeTotal.Box) {
		return true
	}
	text := f.describe(a)
	words := strings.Fields(a.before)
	last := strings.Join(words[max(0, len(words)-1):], "")
	isLabelled := locale.Has("less", last) || locale.Has("left to pay", last) && !value.HasLetters(next, 1)
	return mayBeDeducted && (isLabelled || MentionsDeduction(text) || statesPayment(text) || f.hasRemainder(a))
}

// isLabelledDeduction reports whether a is negative, and ends a cell that names a deduction, as in "Credit -50".
func (a *amount) isLabelledDeduction() bool {
	return a.isNegative && a.after == "" && (MentionsDeduction(a.before) || paymentWords.MatchString(a.before))
}

// isJustBelow reports whether a continues the column of the figure in box, on the given page.
func (a *amount) isJustBelow(page int, box doc.Box) bool {
	below := a.box[1] - box[1]
	return a.page == page && below > 0 && below <= 2*maxRowGap*box.H() && layout.InColumn(a.box, box)
}
