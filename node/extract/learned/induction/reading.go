package induction

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// State is how far the examples can read a field.
type State int

// The states, from the least to the most useful.
const (
	// Unlearnable means that the examples' values are not on their pages, as for a summary.
	Unlearnable State = iota
	// Unread means that no value was found.
	Unread
	// Proposed means that a value or its absence was found, but a gate is closed.
	Proposed
	// Verified means that the value or its absence has passed all gates.
	Verified
)

// Reason is the code of a closed gate.
type Reason string

// The reasons why a document is not read from its examples alone.
const (
	ReasonUnknownLayout Reason = "unknown_layout"  // no example resembles the document
	ReasonFewExamples   Reason = "few_examples"    // too few examples have the value in this place
	ReasonContradicted  Reason = "contradicted"    // the examples disagree
	ReasonNotFound      Reason = "not_found"       // the value is not in its place
	ReasonContext       Reason = "context_changed" // its label, unit or shape has changed
	ReasonHeading       Reason = "heading_changed" // its column has another heading
	ReasonAmbiguous     Reason = "ambiguous"       // another value fits too
	ReasonNewOption     Reason = "new_option"      // the meaning of its text is unknown
	ReasonNotation      Reason = "new_notation"    // its notation is new or unclear
	ReasonIllegible     Reason = "illegible"       // OCR may have misread it
	ReasonRows          Reason = "unclear_rows"    // a line may or may not be a row
	ReasonNewText       Reason = "new_text"        // new text may hold or change a value
	ReasonNotPrinted    Reason = "not_printed"     // the field is Unlearnable
)

// Reasons lists all reasons.
var Reasons = []Reason{
	ReasonUnknownLayout, ReasonFewExamples, ReasonContradicted, ReasonNotFound, ReasonContext, ReasonHeading,
	ReasonAmbiguous, ReasonNewOption, ReasonNotation, ReasonIllegible, ReasonRows, ReasonNewText, ReasonNotPrinted,
}

// Doubt is a closed gate.
type Doubt struct {
	Reason Reason
	// Field is empty if the doubt concerns the whole document.
	Field, Column string
	// Text is a quotation from the document, or "".
	Text string
	// Change is the hold that describes how the document differs from its examples. It is empty if the doubt is no
	// change, as when there are too few examples.
	Change doc.HoldCode
	// Page and Box locate Text on the pages that Read received. Either is zero if it is unknown.
	Page int
	Box  doc.Box
	// Former is a Reference to the text that the examples print instead, if any.
	Former string
	// Area is set if the doubt ends when a person declares that area free.
	Area *doc.TextArea
}

// Value is what the examples read for one field.
type Value struct {
	State State
	// Fields holds the unaccepted values or the table. It is empty if the document has no such value.
	Fields []doc.Field
	// Empty means that the model states this absence by an empty string or list.
	Empty bool
	// Witnesses are the confirmed examples that have their value in the same place.
	Witnesses []doc.ID
	// IsCorrected means that the value follows a reviewer's correction, and outranks a model's answer.
	IsCorrected bool
	// WasCorrected means that a reviewer has corrected the field in one of the examples.
	WasCorrected bool
	Doubts       []Doubt
}

// IsConfirmed reports whether enough confirmed documents agree on the place and the format of v.
func (v Value) IsConfirmed() bool { return len(v.Witnesses) >= minConfirmed }

// LacksOnlyExamples reports whether v would be verified if more examples agreed.
func (v Value) LacksOnlyExamples() bool {
	return v.State == Proposed && len(v.Doubts) == 1 && v.Doubts[0].Reason == ReasonFewExamples
}

// Reading is what the examples of a document's layout make of it.
type Reading struct {
	// Layout is the oldest example in the Group of the nearest neighbour.
	Layout     doc.ID
	Neighbours []doc.ID         // the examples used, nearest first
	Examples   int              // the neighbours that are not partial
	Newest     doc.ID           // of the neighbours
	Values     map[string]Value // by field name; nil if the layout is unknown
	// Doubts lists the closed gates by field, and then those of the whole document. Without any, no model is needed.
	Doubts []Doubt

	reader *reader
}

// HasGeneralDoubt reports whether a doubt concerns the whole document rather than one field.
func (r Reading) HasGeneralDoubt() bool {
	return r.Values == nil || slices.ContainsFunc(r.Doubts, func(d Doubt) bool { return d.Field == "" })
}

// HasUsualSurroundings reports whether f, a value of the named field or a cell of its column, has the same text before
// and after it as in at least two neighbours. That text, such as a unit or a tolerance, is then part of the layout.
func (r Reading) HasUsualSurroundings(field, column string, f doc.Field) bool {
	if r.reader == nil {
		return false
	}
	specs := r.reader.docType.Fields
	i := slices.IndexFunc(specs, func(s doc.FieldSpec) bool { return s.Name == field })
	if i < 0 {
		return false
	}
	k := slices.IndexFunc(specs[i].Columns, func(s doc.FieldSpec) bool { return s.Name == column })
	return slices.ContainsFunc(r.reader.page.locate(doc.FieldSpec{Type: f.Type}, f.Value), func(own *place) bool {
		isAlike := func(p *place) bool { return surroundingsOf(p.tokens) == surroundingsOf(own.tokens) }
		return r.reader.isWithin(own.start(), f) && count(r.reader.samplesOf(field), func(s *sample) bool {
			if k >= 0 {
				return slices.ContainsFunc(slices.Concat(s.table().columns[k].places...), isAlike)
			}
			return slices.ContainsFunc(s.places, isAlike)
		}) >= minConfirmed
	})
}
