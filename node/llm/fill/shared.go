package fill

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/internal/extract/core/accept"
	"github.com/recto-edge/recto/internal/extract/core/locale"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/fill/pages"
)

// This file finds the values that a model has taken from another field of a user-defined type. It needs no label, because
// the model gives such a value twice.

// disputeSharedValues disputes each answer that the model gives for more of specs than the page prints it, unless the
// field's own label or Recto's own reading supports it. If nothing shows which field is meant, all of them are disputed.
func (m *merger) disputeSharedValues(specs []doc.FieldSpec) {
	specs = slices.DeleteFunc(slices.Clone(specs), func(s doc.FieldSpec) bool {
		return m.answers[s.Name].support < printedOther || s.Structured || hasOptions(s)
	})
	for _, s := range specs {
		a, f := m.answers[s.Name], m.out.Field(s.Name)
		rivals := slices.DeleteFunc(slices.Clone(specs), func(o doc.FieldSpec) bool {
			return o.Name == s.Name || o.Type != s.Type || !isSameValue(s, a.Value, m.answers[o.Name].Value) || mayShareValue(s, o)
		})
		switch {
		case len(rivals) == 0 || f == nil || f.Value != a.Value || m.ownsAnswer(s):
		case m.pages.CountPlaces(s.Type, a.Raw) > len(rivals):
		case isOftenEqual(s, a.Value) && !slices.ContainsFunc(rivals, m.ownsAnswer):
		default:
			accept.Record(f, accept.SharedValue)
			m.agreed[s.Name] = false
		}
	}
}

// ownsAnswer reports whether the answer for field s stands at a label of s, or Recto read the same value without guessing.
func (m *merger) ownsAnswer(s doc.FieldSpec) bool {
	a, own := m.answers[s.Name], m.document.Result.Field(s.Name)
	return own != nil && !accept.IsGuessed(*own) && isSameValue(s, a.Value, own.Value) || m.isAtLabel(s, a.Field)
}

// isOftenEqual reports whether v is a date or a small whole number, which one print may state for several fields.
func isOftenEqual(s doc.FieldSpec, v string) bool {
	return s.Type == doc.Date || pages.IsNumeric(s.Type) && !pages.IsDistinctive(magnitude(v))
}

// mayShareValue reports whether the names of two fields show that one print may state both: two totals, or the same
// attribute of two things, such as a currency. A name or a number identifies only one thing.
func mayShareValue(a, b doc.FieldSpec) bool {
	x, y := strings.Split(a.Name, "_"), strings.Split(b.Name, "_")
	if pages.IsNumeric(a.Type) {
		return slices.ContainsFunc(x, isWordForTotal) && slices.ContainsFunc(y, isWordForTotal)
	}
	last := x[len(x)-1]
	return last == y[len(y)-1] && a.Type != doc.Date && last != "id" && !locale.Is("names", last) && !locale.Is("numbers", last)
}

func isWordForTotal(word string) bool {
	return word == "amount" || locale.Is("sums", word) || locale.Is("subtotals", word) || locale.Is("balances", word)
}
