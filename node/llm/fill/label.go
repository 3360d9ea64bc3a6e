package fill

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/llm/fill/citation"
	"github.com/recto-edge/recto/node/llm/fill/pages"
)

// This file compares a model's single value with the entry at the exact label of its field.

// minLabelledConfidence is the confidence that the rules have in a value beside its own label.
const minLabelledConfidence = 0.9

// findLabelled returns the legible entry at the label of field s, and false if there is none or it states no value.
func (m *merger) findLabelled(s doc.FieldSpec) (f doc.Field, found bool) {
	own := m.document.Result.Field(s.Name)
	if own != nil && own.NeedsImage() { // the model may have read the ink better
		return f, false
	}
	if own != nil && max(own.Confidence, own.Before) >= minLabelledConfidence && !accept.IsGuessed(*own) && m.isAtLabel(s, *own) {
		f = *own
	} else if at, isLabelled := m.pages.AfterLabel(s); isLabelled {
		m.setLocation(&f, at)
	}
	_, isValue := value.Canonical(s.Type, f.Raw, m.finder.Hints())
	isBlank := !value.HasAlnum(f.Raw) || locale.Is("empty cells", f.Raw)
	return f, !s.Structured && !isBlank && (isValue || hasOptions(s)) && !m.isPoorlyRead(f)
}

// differsFromLabel reports whether the label of field s has another value than answer a. The description of s may
// ask for a calculation, or name the label at which a is printed.
func (m *merger) differsFromLabel(s doc.FieldSpec, a answer) bool {
	entry, found := m.findLabelled(s)
	if !found || a.support == notOnPage || a.isSoleReading {
		return false
	}
	if _, isBeside := m.pages.AfterLabel(s); !isBeside && !value.HasLetters(entry.Raw, 1) && !value.HasDigit(a.Value) {
		return false // the box of a form may have a key, such as that of a district, in place of its name
	}
	text := entry.Raw
	if sharesWords(a.Field, entry) {
		if a.support >= printedOther || strings.Contains(a.Raw, text) && !hasOptions(s) { // the passage has been weighed
			return false
		}
		text = m.widenEntry(entry)
	}
	relation := m.weighPassage(s, a.Value, text)
	isCopy := a.support >= printedOther && !hasOptions(s)
	if relation == citation.Supports || relation != citation.Contradicts && !isCopy || pages.AsksForDerivedValue(s) {
		return false
	}
	at, isLocated := m.locationOf(a.Field)
	if !isLocated || sharesWords(a.Field, entry) {
		return true
	}
	isOtherTotal := namesTotal(s) && locale.Has("sums", m.finder.Text().Rows[at.Row].Text) // any of its sums may be called "Total"
	return !isOtherTotal && !m.pages.IsAtDescribedLabel(s, at) && (!m.pages.IsAtLabel(s, at) || m.pages.IsAtOtherLabels(s, a.Raw))
}

// widenEntry returns the text of f with the word after it, which may be its multiplier or unit.
func (m *merger) widenEntry(f doc.Field) string {
	next, _, _ := strings.Cut(strings.TrimSpace(m.finder.PrintedText(f, true).After), " ")
	if !pages.IsNumeric(f.Type) || value.HasDigit(next) {
		return f.Raw
	}
	return strings.TrimSpace(f.Raw + " " + next)
}

// isCutOff reports whether the page continues the name or code of answer a with a word that no other answer has. The
// place at the label of field s decides, or else the cited passage, or else all places of the value.
func (m *merger) isCutOff(s doc.FieldSpec, a answer) bool {
	if a.support < inPassage {
		return false
	}
	var within *pages.Location
	if entry, found := m.findLabelled(s); found && m.weighPassage(s, a.Value, entry.Raw) == citation.Supports {
		a.Field, a.isCited = doc.Field{Value: a.Value, Page: entry.Page, Box: entry.Box}, true
	}
	if at, isLocated := m.locationOf(a.Field); isLocated && a.isCited {
		within = &at
	}
	rest := m.judge.Continuations(s, a.Value, within)
	return len(rest) > 0 && !slices.ContainsFunc(rest, func(word string) bool {
		for name, other := range m.answers {
			if name != s.Name && strings.HasPrefix(value.Squash(other.Value), value.Squash(word)) {
				return true
			}
		}
		return false
	})
}

// reportOmitted records that the model has left the imported field s empty although its label has a value. It
// reports whether that is so.
func (m *merger) reportOmitted(s doc.FieldSpec) bool {
	entry, found := m.findLabelled(s)
	if !found || !m.isImported() || !m.sawPlaceOf(entry) || s.Type == doc.YesNo && m.judge.States(s, "no", entry.Raw) {
		return false
	}
	f := m.out.Field(s.Name)
	if f != nil && !m.yieldsToAbsence(*f) {
		return false
	}
	if f == nil {
		m.out.Fields = append(m.out.Fields, doc.Field{Name: s.Name, Type: s.Type, Source: m.source, Method: methodAsked})
		f = &m.out.Fields[len(m.out.Fields)-1]
	}
	printed, isValue := value.Canonical(s.Type, entry.Raw, m.finder.Hints())
	if !isValue {
		printed = entry.Raw
	}
	f.Value, f.Raw, f.Page, f.Box, f.Confidence = printed, entry.Raw, entry.Page, entry.Box, max(f.Confidence, minLabelledConfidence)
	m.clear(f)
	accept.Record(f, accept.LabelDiffers)
	return true
}
