package fill

import (
	"encoding/json"
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/internal/extract/core/accept"
	"github.com/recto-edge/recto/internal/extract/core/value"
	"github.com/recto-edge/recto/internal/extract/locate"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/fill/pages"
)

// This file finds the values that would pass without a doubt, although their own place states another value.

// minLabelledConfidence is the confidence that the rules have in a value beside its own label.
const minLabelledConfidence = 0.9

// compareWithLabel withdraws the support of answer a if the label of field s has another value. A passage that
// the model cites from another place may override the label.
func (m *merger) compareWithLabel(s doc.FieldSpec, a *answer, isCited bool) {
	if a.support != uncheckable && a.support != inPassage || s.Structured {
		return
	}
	own, isLabelled := m.findLabelled(s)
	switch {
	case !isLabelled || !m.statesOther(s, a.Value, own.Raw) && !m.statesOtherNumber(s, *a, own.Raw):
	case !isCited || a.Box == nil:
		a.support, a.Page, a.Box = notOnPage, 0, nil
	case sharesWords(a.Field, own):
		a.objection = accept.PassageDiffers
	}
}

// isAtOtherLabel reports whether answer a is printed only at other labels, while the name of field s labels another
// value of the same kind. Totals are exempt, because a document may call any of its sums "Total".
func (m *merger) isAtOtherLabel(s doc.FieldSpec, a answer) bool {
	if a.support < printedOther || s.Structured || hasOptions(s) || namesTotal(s) {
		return false
	}
	at, found := m.pages.AfterLabel(s)
	if !found || !m.pages.IsLegible(at) {
		return false
	}
	own, isValue := value.Canonical(s.Type, at.Raw, m.finder.Hints())
	isRival := !isSameValue(s, own, a.Value)
	if !locate.HasMultipleFormats(s.Type) { // two free texts may describe the same thing
		isRival = s.Description == "" && areOtherNames(own, a.Value)
	}
	return isValue && isRival && m.pages.IsAtOtherLabels(s, a.Raw)
}

// areOtherNames reports whether a and b each consist of several capitalised words, and have no word in common.
func areOtherNames(a, b string) bool {
	isOtherName := func(text, other string) bool {
		words := strings.Fields(text)
		return len(words) > 1 && !slices.ContainsFunc(words, func(word string) bool {
			return strings.IndexFunc(word, unicode.IsUpper) != 0 || strings.Contains(value.Squash(other), value.Squash(word))
		})
	}
	return isOtherName(a, b) && isOtherName(b, a)
}

// findLabelled returns the legible text at the label of field s, and false if there is none.
func (m *merger) findLabelled(s doc.FieldSpec) (f doc.Field, found bool) {
	if own := m.out.Field(s.Name); own != nil {
		isConfident := max(own.Confidence, own.Before) >= minLabelledConfidence && !accept.IsGuessed(*own)
		return *own, isConfident && m.isAtLabel(s, *own) && !m.isPoorlyRead(*own)
	}
	at, found := m.pages.AfterLabel(s)
	if found {
		m.setLocation(&f, at)
	}
	return f, found && !m.isPoorlyRead(f)
}

// statesOther reports whether text, which stands at the label of field s, is another boolean or option than v.
func (m *merger) statesOther(s doc.FieldSpec, v, text string) bool {
	if s.Type == doc.YesNo {
		printed, ok := value.Canonical(doc.YesNo, text, m.finder.Hints())
		return ok && printed != v
	}
	return hasOptions(s) && !value.IsRespelling(v, text) && isOtherOption(s, v, text)
}

// isOtherOption reports whether text spells an option of s other than v, as "On hold" spells on_hold.
func isOtherOption(s doc.FieldSpec, v, text string) bool {
	var schema struct {
		Enum  []string
		AnyOf []struct{ Enum []string }
	}
	_ = json.Unmarshal(s.Schema, &schema) // options of other types stay empty
	for _, branch := range schema.AnyOf {
		schema.Enum = append(schema.Enum, branch.Enum...)
	}
	printed := value.Squash(text)
	return printed != "" && printed != value.Squash(v) &&
		slices.ContainsFunc(schema.Enum, func(option string) bool { return value.Squash(option) == printed })
}

// statesOtherNumber reports whether text is a number from which answer a for field s does not follow.
func (m *merger) statesOtherNumber(s doc.FieldSpec, a answer, text string) bool {
	printed, isNumber := value.Parse(s.Type, text, m.finder.Hints())
	if !pages.IsNumeric(s.Type) || !isNumber || pages.AsksForDerivedValue(s) || m.isAggregate(a.Value) {
		return false
	}
	if printsTime(s.Type, a.Value, text) {
		return false
	}
	hasMinus := isNegative(printed.Value) && strings.ContainsAny(text, "-−–") // brackets may only mark an expense
	losesSign := hasMinus && !isNegative(a.Value) && !isDeduction(s) && !pages.DefinesSign(s)
	readings := [][]float64{{magnitude(printed.Value)}}
	if strings.Contains(a.Raw, text) { // the passage may add a factor
		readings = append(readings, m.numbersIn(a.Raw)...)
	}
	follows := func(numbers []float64) bool { return len(numbers) > 0 && isCalculable(magnitude(a.Value), numbers) }
	return losesSign || losesDecimalPoint(s, a, text) || !slices.ContainsFunc(readings, follows)
}

// isContradicted reports whether the page contradicts answer a, the cell c of row i, which was not located.
func (l *tableLocator) isContradicted(a answer, i, c int) bool {
	column, finding := l.spec.Columns[c], l.found.Findings[i][c]
	switch {
	case finding.Row == nil || finding.Only != nil || finding.IsGroup || !l.pages.IsLegible(*finding.Row):
		return false
	case l.isForeignCurrency(column, a.Value):
		return true
	case finding.IsUnreliable && finding.Placement == pages.Misplaced:
		return false
	}
	return finding.Instead != nil && (finding.IsBelowHeading || finding.IsVerbatim) && l.isOtherCode(column, a.Value, finding.Instead.Raw)
}

// isOtherCode reports whether text, which stands in the place of field s, is the code v with other digits.
func (m *merger) isOtherCode(s doc.FieldSpec, v, text string) bool {
	if s.Type != doc.Text && s.Type != doc.Identifier || hasOptions(s) || len(m.datesIn(text)) > 0 || clockTime.MatchString(text) {
		return false
	}
	return maskDigits(v) == maskDigits(text) && v != text && !hasSameFigures(v, text) && !pages.AsksForDerivedValue(s)
}

// hasSameFigures reports whether a and b are the same two numbers in any order, such as a month and its year.
func hasSameFigures(a, b string) bool {
	figures := func(text string) []string {
		return slices.Sorted(strings.FieldsFuncSeq(text, func(r rune) bool { return r == '/' || r == '-' }))
	}
	return len(figures(a)) == 2 && !value.HasLetters(a, 1) && slices.Equal(figures(a), figures(b))
}

func maskDigits(text string) string {
	return strings.Map(func(r rune) rune {
		if value.IsDigit(r) {
			return '0'
		}
		return r
	}, text)
}

func isNegative(number string) bool { return strings.HasPrefix(number, "-") }

// currenciesIn returns the codes that the currency signs and names in text may stand for.
func (m *merger) currenciesIn(text string) (codes []string) {
	for _, found := range value.FindCurrencies(text, m.finder.Hints()) {
		codes = append(append(codes, found.Value), value.CurrenciesForSign(text[found.Start:found.End])...)
	}
	return codes
}

// isForeignCurrency reports whether v, a value of field s, is a currency code and the document prints only others.
func (m *merger) isForeignCurrency(s doc.FieldSpec, v string) bool {
	if !isCurrencyCode(v) || v == m.finder.Hints().Currency || !pages.AsksForCurrency(s) {
		return false
	}
	if m.currencies == nil {
		m.currencies = map[string]bool{}
		for _, line := range m.finder.Text().Rows {
			for _, code := range m.currenciesIn(line.Text) {
				m.currencies[code] = true
			}
		}
	}
	return len(m.currencies) > 0 && !m.currencies[v] && !m.sawIllegiblePage()
}
