package fill

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/llm/fill/citation"
	"github.com/recto-edge/recto/node/llm/fill/pages"
)

// This file asks package citation whether a value can follow from the words that a model cites for it.

// weighPassage returns the relation of a passage to v, the value of field s. Only a model that may confirm values is
// trusted to have put the passage into other words.
func (m *merger) weighPassage(s doc.FieldSpec, v, passage string) citation.Bearing {
	relation := m.judge.Weigh(s, v, passage)
	switch {
	case m.isForeignCurrency(s, v):
		return citation.Contradicts
	case relation == citation.Contradicts && pages.IsNumeric(s.Type) && m.isAggregate(v):
		return citation.Supports
	case relation != citation.Supports && pages.IsNumeric(s.Type) && m.isMultipleOfOther(s, v, passage):
		return citation.Supports
	case relation == citation.IsUnrelated && isWords(s.Type) && !m.mayConfirm() && !pages.AsksForDerivedValue(s):
		return citation.IsSilent
	}
	return relation
}

// isMultipleOfOther reports whether the passage gives the number v as a multiple of the printed answer for another field
// than s, as in "two months' rent".
func (m *merger) isMultipleOfOther(s doc.FieldSpec, v, passage string) bool {
	return slices.ContainsFunc(m.response.Fields, func(o doc.FieldSpec) bool {
		values := m.response.Values[o.Name]
		if o.Name == s.Name || !pages.IsNumeric(o.Type) || len(values) != 1 {
			return false
		}
		base, isValid := m.parse(o, values[0])
		return isValid && slices.ContainsFunc(m.pages.Find(o.Type, m.inNotation(base.Value)), func(at pages.Location) bool {
			return m.judge.IsMultiple(s, v, passage, citation.Base{Field: o, Value: base.Value, Line: m.finder.Text().Rows[at.Row].Text})
		})
	})
}

// statesValue reports whether text has v, the value of field s, without a calculation.
func (m *merger) statesValue(s doc.FieldSpec, v, text string) bool { return m.judge.States(s, v, text) }

// hasOptions reports whether the values of s are a model's interpretation: a boolean, or one of the options of an enum.
func hasOptions(s doc.FieldSpec) bool { return citation.HasOptions(s) }

// isOtherReading reports whether text is the number or date v in a notation that the document may have.
func (m *merger) isOtherReading(s doc.FieldSpec, v, text string) bool {
	return m.statesValue(s, v, text) && slices.ContainsFunc(m.judge.Notations(), func(hints value.Hints) bool {
		printed, ok := value.Canonical(s.Type, text, hints)
		return ok && isSameValue(s, printed, v)
	})
}

func magnitude(number string) float64 {
	n, _ := strconv.ParseFloat(number, 64) // 0 if it is out of range
	return math.Abs(n)
}

// hasAllWords reports whether v has several words, and text has each of them.
func hasAllWords(text, v string) bool {
	printed, words := value.Squash(text), strings.Fields(v)
	return len(words) > 1 && !slices.ContainsFunc(words, func(word string) bool { return !strings.Contains(printed, value.Squash(word)) })
}
