package loose

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// A deduction may equal the total, the net total or the tax by chance. Below the total, an equal amount is therefore a
// repetition only if its label agrees.

// markDoubtfulRepeats sets the position of each amount in all that has nothing but an equal value to explain it.
func (f *finder) markDoubtfulRepeats(all []*amount) {
	if !f.IsPayable || f.seeksBare && f.WholeTotal == nil {
		return
	}
	var total *amount // the latest mention
	for _, a := range all {
		isBelowTotal := total != nil && a.page == total.page && a.row.Index-total.row.Index <= maxRowGap &&
			layout.InColumn(a.row.BoxOf(a.cell), total.row.BoxOf(total.cell))
		if label := f.labelOfRepeat(a); label != "" && total != nil &&
			(f.contradictsValue(a, label) || isBelowTotal && !f.namesValue(a, label) && !f.isNamedAbove(a)) {
			a.position = Repeat
		} else if (a.value == f.Total || a.value == f.Due) && !a.isInTable && (total != nil || f.isValue(a)) {
			total = a
		}
	}
}

// labelOfRepeat returns the label in the row of a, if a equals one of the totals or the tax and has no other role.
func (f *finder) labelOfRepeat(a *amount) string {
	row := f.rows[a.row.Index]
	isEqual := slices.Contains([]int64{f.Total, f.Due, f.Net, f.Tax, f.Total - f.Tax}, a.value)
	if !isEqual || f.deducted[a.value] || a.value <= unit || a.position != Elsewhere || a.isInTable || len(row) > 1 ||
		!a.endsCell() || a.words >= minWrappedWords || f.isValue(a) || f.isShare(a) || !hasLabel(a.row.Text[:a.start]) {
		return ""
	}
	return f.describe(a)
}

// contradictsValue reports whether label makes a deduction of a, although the calculation has none of that size.
func (f *finder) contradictsValue(a *amount, label string) bool {
	isRemainder := a.value == f.Due && (f.Due != f.Total || locale.Has("left to pay", label))
	return namesDeduction(label) && !isRemainder && !isConditional(label) && !locale.Has("requested", label)
}

// namesValue reports whether label fits the amount of the calculation that a equals. Whether a payment of the whole
// amount has been made is a question about the settlement.
func (f *finder) namesValue(a *amount, label string) bool {
	if value.Abs(a.value-f.Due) < unit || value.Abs(a.value-f.Total) < unit {
		if hasAny(label, "left to pay", "paying verbs", "transfers", "direct debits") || settlementWords.MatchString(label) {
			return true
		}
	} else if locale.Has("left to pay", label) {
		return false
	}
	return hasAny(label, "sums", "subtotals", "carried over", "taxes") || f.hasFieldLabel(label)
}

// hasFieldLabel reports whether text contains one of f.Labels. A short label must be a whole word.
func (f *finder) hasFieldLabel(text string) bool {
	const minPartBytes = 6
	squashed, words := value.Squash(text), map[string]bool{}
	for word := range strings.FieldsSeq(text) {
		words[value.Squash(word)] = true
	}
	return slices.ContainsFunc(f.Labels, func(label string) bool {
		label = value.Squash(label)
		return label != "" && words[label] || len(label) >= minPartBytes && strings.Contains(squashed, label)
	})
}

// isNamedAbove reports whether the row above a ends in a label that fits a and has no amount of its own. An amount in a
// larger font may share its row with unrelated text instead of its label.
func (f *finder) isNamedAbove(a *amount) bool {
	if a.row.Index == 0 {
		return false
	}
	text := f.Text.Rows[a.row.Index-1].Text
	label := text[strings.LastIndexByte(text, '\t')+1:]
	return !value.HasDigit(label) && countWords(label) <= minSentenceWords && f.namesValue(a, label)
}

// namesDeduction is like MentionsDeduction for a short label, in which ambiguous words such as "credit" count too.
func namesDeduction(label string) bool {
	return MentionsDeduction(label) || locale.HasPrefix("less", label) || locale.HasPrefix("advances deducted", label) ||
		locale.HasPrefix("applied credits", label) && !locale.Has("payment methods", label) && !locale.Has("transfers", label)
}

func hasAny(text string, kinds ...locale.Kind) bool {
	return slices.ContainsFunc(kinds, func(kind locale.Kind) bool { return locale.Has(kind, text) })
}
