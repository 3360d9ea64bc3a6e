package review

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/entered"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/extract/jsonschema"
)

// This file reads the values that reviewers enter, with the parser that reads documents.

// inputHints returns the document's hints h with the currency that the result r has after the correction c, if either
// currency has three decimals.
func inputHints(r doc.Result, t doc.Type, c doc.Correction, h value.Hints) value.Hints {
	i := slices.IndexFunc(t.Fields, func(s doc.FieldSpec) bool { return s.Type == doc.Currency })
	if i < 0 {
		return h
	}
	corrected := h
	if text := c.Fields[t.Fields[i].Name]; text != nil {
		corrected.Currency, _ = value.Canonical(doc.Currency, *text, h)
	} else if f := r.Field(t.Fields[i].Name); f != nil {
		corrected.Currency = f.Value
	}
	if corrected.HasThreeDecimals() || h.HasThreeDecimals() {
		return corrected
	}
	return h
}

// inputError returns the error for a reviewer's text for the field spec that has the given fault, or nil.
func inputError(spec doc.FieldSpec, text string, fault entered.Fault) error {
	switch {
	case fault == entered.Surplus:
		return doc.Errorf(doc.Invalid, "%s: %q contains more than the field can store; enter one value, without comparison signs, ranges or other words", spec.Name, text)
	case fault == entered.Ambiguous && spec.Type == doc.Date:
		return doc.Errorf(doc.Invalid, "%s: the order of day and month in %q is unclear; enter the date as YYYY-MM-DD", spec.Name, text)
	case fault == entered.Ambiguous:
		return doc.Errorf(doc.Invalid, "%s: the separator in %q may mark decimals or thousands; enter a number such as 7125 or 7.1250", spec.Name, text)
	case fault == entered.Rounded:
		return doc.Errorf(doc.Invalid, "%s: %q would be rounded; enter an amount with no more decimals than its currency has", spec.Name, text)
	}
	return nil
}

// readInput is like canonical, but returns a text that is among the current values as it is. Such a text is canonical,
// and in the notation of a German document 1.125 would become 1125.
func readInput(spec doc.FieldSpec, text string, current []string, h value.Hints) (string, error) {
	if slices.Contains(current, text) && (spec.Type == doc.Number || spec.Type == doc.Money || spec.Schema != nil) && text != "" {
		return text, nil
	}
	return canonical(spec, text, h)
}

// keepPrintedCase restores, in labels, the lower-case letters of each identifier that c enters exactly as it is
// printed. Other identifiers stay in capitals, so that reviewers need not type these.
func keepPrintedCase(labels map[string]string, t doc.Type, c doc.Correction, finder *fields.Finder) {
	withoutSpaces := func(s string) string { return strings.Join(strings.Fields(s), "") }
	for _, spec := range t.Fields {
		if spec.Type != doc.Identifier || c.Fields[spec.Name] == nil {
			continue
		}
		typed, label := withoutSpaces(*c.Fields[spec.Name]), labels[spec.Name]
		if typed == label || !strings.EqualFold(typed, label) {
			continue
		}
		printed, isFound := finder.Find(spec, label)
		isAllowed := !jsonschema.BreaksConstraint(spec, typed)
		if isFound && isAllowed && strings.Contains(withoutSpaces(printed.Raw), typed) {
			labels[spec.Name] = typed
		}
	}
}

// enteredUnit returns the unit in a reviewer's text for a field of type ft, or "".
func enteredUnit(ft doc.FieldType, text string, h value.Hints) string {
	if ft != doc.Number {
		return ""
	}
	parsed, _ := value.Parse(ft, text, h)
	return parsed.Unit
}

// namedCurrency returns the currency in a text for a field of type ft, or "".
func namedCurrency(ft doc.FieldType, text string, h value.Hints) string {
	if ft != doc.Money {
		return ""
	}
	parsed, _ := value.Parse(ft, text, h)
	return parsed.Currency
}

// applyPrintedUnits gives, in place, each number that a reviewer entered and that has no unit the unit printed beside it.
func applyPrintedUnits(fs []doc.Field, finder *fields.Finder) {
	for i, f := range fs {
		if f.Type == doc.Number && f.Source == doc.FromPerson && f.Unit == "" {
			printed := doc.Field{Name: f.Name, Type: f.Type, Value: f.Value, Raw: f.Raw, Page: f.Page, Box: f.Box}
			finder.Verify(&printed)
			fs[i].Unit = printed.Unit
		}
	}
}

// applyUnits sets, in place, the units that the correction c enters with its numbers. Other numbers keep their units.
func applyUnits(fs []doc.Field, c doc.Correction, h value.Hints) {
	for i, f := range fs {
		texts := c.Values[f.Name]
		if text := c.Fields[f.Name]; text != nil {
			texts = []string{*text}
		}
		for _, text := range texts {
			if parsed, _ := value.Parse(f.Type, text, h); f.Type == doc.Number && parsed.Unit != "" && parsed.Value == f.Value {
				fs[i].Unit = parsed.Unit
			}
		}
	}
}

// keepUnits gives, in place, each reviewed number in fs the unit that it had before the document was read again.
func keepUnits(fs, before []doc.Field, labels map[string]string) {
	for i, f := range fs {
		k := slices.IndexFunc(before, func(o doc.Field) bool { return o.Name == f.Name && o.Value == f.Value && o.Unit != "" })
		if _, isReviewed := labels[f.Name]; isReviewed && k >= 0 {
			fs[i].Unit = before[k].Unit
		}
	}
}
