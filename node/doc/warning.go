package doc

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
)

// Warning is a warning about a document or a page. Programs use Code and Params; Text is for people and may be
// reworded. Copies of a Warning share Params, which must not be modified.
type Warning struct {
	Code   WarningCode       `json:"code"`
	Params map[string]string `json:"params,omitempty"`
	Text   string            `json:"text"`
}

// NewWarning returns the warning with the given code. args are the values of the code's parameters, in their
// documented order. A float64 is rounded to a whole number.
func NewWarning(code WarningCode, args ...any) Warning {
	spec := code.spec()
	format := spec.format
	if len(args) < len(spec.params) {
		format = spec.short
	}
	w := Warning{Code: code, Text: fmt.Sprintf(format, args...)}
	for i, arg := range args[:min(len(args), len(spec.params))] {
		if f, ok := arg.(float64); ok {
			arg = strconv.FormatFloat(f, 'f', 0, 64)
		}
		w = w.withParam(spec.params[i], fmt.Sprint(arg))
	}
	return w
}

// withParam returns a copy of w in which the named parameter has the given value.
func (w Warning) withParam(name, value string) Warning {
	params := make(map[string]string, len(w.Params)+1)
	maps.Copy(params, w.Params)
	params[name] = value
	w.Params = params
	return w
}

// OnPage returns the warning of a page as a result lists it: with the page number in its parameters and its text.
func (w Warning) OnPage(number int) Warning {
	w.Text = fmt.Sprintf("page %d: %s", number, w.Text)
	return w.withParam("page", strconv.Itoa(number))
}

// Raised reports whether h is a hold that w has raised.
func (w Warning) Raised(h ReviewHold) bool { return h.Warning == w.Code && h.Text == w.Text }

// Equal reports whether w and other have the same code and parameters. Their wording may differ.
func (w Warning) Equal(other Warning) bool {
	return w.Code == other.Code && maps.Equal(w.Params, other.Params)
}

// WarningTexts returns the texts of warnings. The result is never nil.
func WarningTexts(warnings []Warning) []string {
	texts := make([]string, len(warnings))
	for i, w := range warnings {
		texts[i] = w.Text
	}
	return texts
}

// hasCode returns a function that reports whether a warning has one of the given codes.
func hasCode(codes ...WarningCode) func(Warning) bool {
	return func(w Warning) bool { return slices.Contains(codes, w.Code) }
}

// AllWarnings returns a copy of r.WarningDetails.
func (r Result) AllWarnings() []Warning { return slices.Clone(r.WarningDetails) }

// HasWarning reports whether r has a warning with the given code.
func (r Result) HasWarning(code WarningCode) bool {
	return slices.ContainsFunc(r.WarningDetails, hasCode(code))
}

// HasWarningWith reports whether r has a warning with any of the given traits.
func (r Result) HasWarningWith(traits WarningTrait) bool {
	return slices.ContainsFunc(r.WarningDetails, func(w Warning) bool { return w.Code.Has(traits) })
}

// SetWarnings replaces the warnings of r, and adds the holds that the new warnings raise. It removes no hold. Like
// AddWarnings and RemoveWarnings, it allocates new slices, so copies of r are not affected.
func (r *Result) SetWarnings(warnings []Warning) {
	old := r.WarningDetails
	r.AddHolds(holdsOf(slices.DeleteFunc(slices.Clone(warnings), func(w Warning) bool { return slices.ContainsFunc(old, w.Equal) }))...)
	r.Warnings, r.WarningDetails = WarningTexts(warnings), append([]Warning(nil), warnings...)
}

// AddWarnings appends warnings to r, with the holds that they raise.
func (r *Result) AddWarnings(warnings ...Warning) {
	if len(warnings) > 0 {
		r.SetWarnings(slices.Concat(r.WarningDetails, warnings))
	}
}

// RemoveWarnings removes the warnings with the given codes from r. Their holds stay.
func (r *Result) RemoveWarnings(codes ...WarningCode) {
	if kept := slices.DeleteFunc(slices.Clone(r.WarningDetails), hasCode(codes...)); len(kept) < len(r.Warnings) {
		r.SetWarnings(kept)
	}
}

// HasWarning reports whether p has a warning with the given code.
func (p Page) HasWarning(code WarningCode) bool {
	return slices.ContainsFunc(p.WarningDetails, hasCode(code))
}

// AddWarnings appends warnings to p. Copies of p are not affected.
func (p *Page) AddWarnings(warnings ...Warning) {
	if len(warnings) > 0 {
		p.WarningDetails = slices.Concat(p.WarningDetails, warnings)
		p.Warnings = WarningTexts(p.WarningDetails)
	}
}
