package induction

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/internal/extract/core/accept"
	"github.com/recto-edge/recto/internal/extract/core/layout"
	"github.com/recto-edge/recto/internal/extract/core/value"
	"github.com/recto-edge/recto/node/doc"
)

// State says how far a learned layout can read a field.
type State int

// The states, from the least to the most useful.
const (
	// Unlearnable means that no rule explains the model's answers, as for a summary.
	Unlearnable State = iota
	// Unread means that the rules find nothing certain on this document, or that there are none yet.
	Unread
	// Proposed means that the rules agree, but have not reproduced enough documents or have never met such a text.
	Proposed
	// Verified means that rules which have reproduced other documents agree on the value, or on its absence.
	Verified
)

// Value is what a layout reads for one field.
type Value struct {
	State State
	// Fields holds the unaccepted values or the table. It is empty if the document has no such value.
	Fields []doc.Field
	// Empty means that the model states this absence by an empty string or list.
	Empty bool
	// Witnesses are the confirmed documents that the value's rule reproduces, newest first.
	Witnesses []doc.ID
	// IsCorrected means that the value follows a reviewer's correction, and outranks a model's answer.
	IsCorrected bool
}

// IsConfirmed reports whether enough confirmed documents agree on the place and the format of v.
func (v Value) IsConfirmed() bool { return len(v.Witnesses) >= minExamples }

// Reading is what the examples of a document's layout make of it.
type Reading struct {
	Examples int    // with a model's answer
	Newest   doc.ID // of the examples
	// IsFamiliar means that there are enough examples, and that they explain all text of the document.
	IsFamiliar bool
	// IsConfirmed means that the confirmed examples alone explain all text.
	IsConfirmed        bool
	hasConfirmedLength bool             // a confirmed example has as many pages
	Values             map[string]Value // by field name; nil if the layout is unknown
}

const (
	maxExamples = 32 // of one layout
	// maxOldCorrections is the number of older examples that are used too, because a reviewer has corrected them.
	maxOldCorrections = 16
	// minOCRConfidence is the confidence below which a model may read a word otherwise than OCR.
	minOCRConfidence = 0.9
	// confidence orders the values for review. No acceptance depends on it.
	confidence = 0.8
)

// Read reads the document id of type t by those of the examples, which are ordered oldest first, that have its layout.
// The document's own example is left out.
func Read(examples []*Example, t doc.Type, id doc.ID, words doc.Reading) Reading {
	if len(examples) == 0 {
		return Reading{}
	}
	r := &reader{page: newPage(words)}
	for _, e := range slices.Backward(examples) {
		n := len(r.examples)
		if (n < maxExamples || n < maxExamples+maxOldCorrections && e.hasCorrection()) && e.ID != id && r.resembles(e) {
			r.examples = append(r.examples, e)
		}
	}
	if len(r.examples) == 0 {
		return Reading{}
	}
	slices.SortFunc(r.examples, func(a, b *Example) int { return cmp.Or(b.At.Compare(a.At), cmp.Compare(b.ID, a.ID)) })
	r.used = make([]bool, len(r.tokens))
	out := Reading{Newest: r.examples[0].ID, Values: map[string]Value{}}
	specs := slices.Clone(t.Fields)
	slices.SortStableFunc(specs, func(a, b doc.FieldSpec) int { return learningOrder(a) - learningOrder(b) })
	for _, spec := range specs {
		if spec.Type == doc.Table {
			out.Values[spec.Name] = r.readTable(spec)
		} else {
			out.Values[spec.Name] = r.readField(spec)
		}
	}
	answered := slices.DeleteFunc(slices.Clone(r.examples), func(e *Example) bool { return e.Partial })
	out.Examples = len(answered)
	answered = slices.DeleteFunc(answered, func(e *Example) bool { return e.leavesValueAsText(out.Values) })
	out.IsFamiliar = len(answered) >= minExamples && !newOutline(answered).hasChanged(r.page, r.used, r.hasAbsent)
	confirmed := slices.DeleteFunc(answered, func(e *Example) bool { return !e.Confirmed })
	out.IsConfirmed = out.IsFamiliar && len(confirmed) >= minExamples && !newOutline(confirmed).hasChanged(r.page, r.used, false)
	out.hasConfirmedLength = slices.ContainsFunc(confirmed, func(e *Example) bool { return e.Pages == len(words.Pages) })
	return out
}

// leavesValueAsText reports whether e has an unexplained value for a field that is read in values. Its words would pass for
// text that may vary, and so hide the rest of a table or of a value that is cut short.
func (e *Example) leavesValueAsText(values map[string]Value) bool {
	for name, s := range e.Fields {
		if values[name].State == Verified && !s.Absent && s.Table == nil && len(s.Occurrences) == 0 {
			return true
		}
	}
	return false
}

// reader holds the state of one call of Read.
type reader struct {
	*page
	examples  []*Example // newest first
	used      []bool     // by token: part of a value
	hasAbsent bool       // a field has never had a value
}

// observe returns the samples of the named field.
func (r *reader) observe(name string) (all []observation) {
	for _, e := range r.examples {
		if s := e.Fields[name]; s != nil {
			all = append(all, observation{sample: s, example: e})
		}
	}
	return all
}

// absence returns the value of a field that the document lacks.
func (r *reader) absence(set ruleSet) Value {
	if set.present == 0 {
		r.hasAbsent = true
	}
	switch {
	case set.absent >= minExamples, set.absent > 0 && set.isVerified:
		return Value{State: Verified, Empty: set.lastAbsent.Empty, Witnesses: set.absenceWitnesses}
	case set.absent > 0:
		return Value{State: Proposed, Empty: set.lastAbsent.Empty}
	}
	return Value{State: Unread}
}

// unread returns the value of a field that the rules of set cannot read.
func unread(set ruleSet) Value {
	if set.isLearnable {
		return Value{State: Unread}
	}
	return Value{State: Unlearnable}
}

func (r *reader) readField(spec doc.FieldSpec) Value {
	set := chooseRules(r.observe(spec.Name))
	if set.present > 0 && (len(set.rules) == 0 || !set.isLearnable) {
		return unread(set)
	}
	var votes []vote
	for _, rule := range set.rules {
		votes = append(votes, r.apply(rule, spec)...)
	}
	v := tally(votes)
	switch {
	case v.isUnreadable:
		mark(r.used, v.used) // the text is in question, but not new
		return Value{State: Unread}
	case v.value == "":
		return r.absence(set)
	}
	out := Value{State: Verified, Witnesses: v.witnesses, IsCorrected: v.isCorrected}
	isTaken := !v.isShared && !spec.Repeated && anyMarked(r.used, v.used)
	if mark(r.used, v.used); !set.isVerified || v.isNew || isTaken || r.isIllegible(v.tokens) {
		out.State = Proposed
	}
	values := []string{v.value}
	if spec.Repeated {
		values = strings.Split(v.value, "\n")
	}
	for _, v.value = range values {
		out.Fields = append(out.Fields, r.newField(spec, v))
	}
	return out
}

// apply returns the votes of a rule, one for each of its extents. There are none if the document lacks the anchor.
func (r *reader) apply(rule *rule, spec doc.FieldSpec) (votes []vote) {
	if rule.Relation >= singleBox {
		return []vote{rule.convertGroup(spec, r.resolveGroup(rule.anchor))}
	}
	start, distance, hasAnchor := r.resolve(rule.anchor)
	switch {
	case !hasAnchor:
		return nil
	case start == nil || !rule.isInPlace(start, distance) || rule.isBlank(start.rest()):
		return []vote{{}}
	}
	for _, e := range rule.votingExtents() {
		if tokens := r.take(start, e); tokens == nil {
			votes = append(votes, vote{isUnreadable: true})
		} else {
			votes = append(votes, rule.convert(spec, tokens, textOf(tokens, e.LineBreak)))
		}
	}
	return votes
}

// isInPlace reports whether start stands where an example had its value. If a value is left blank, its anchor leads to the
// next text instead.
func (r *rule) isInPlace(start *token, distance int) bool {
	const maxShift = 60 // of a column that moves with the width of its labels
	follows := r.Relation == afterLabel || r.Relation == afterWords
	return slices.ContainsFunc(r.places, func(at placed) bool {
		isNear := start != start.cell.tokens[0] || at.isAligned(start.cell.rect) || follows && at.overlap(start.cell.rect) > -maxShift/2 ||
			follows && value.Abs(at.X0-start.X0) <= maxShift
		return isNear && value.Abs(distance-at.distance) <= yTolerance
	})
}

// isIllegible reports whether OCR may have misread one of the tokens.
func (p *page) isIllegible(tokens []*token) bool {
	return slices.ContainsFunc(tokens, func(t *token) bool {
		return t.Conf < minOCRConfidence && !t.isTick() && layout.SourceAt(p.pages[t.cell.row.page], t.Box) == doc.FromOCR
	})
}

// newField returns the value of v with its place and the evidence of the page.
func (p *page) newField(spec doc.FieldSpec, v vote) doc.Field {
	f := doc.Field{
		Name: spec.Name, Type: spec.Type, Value: v.value, Raw: textOf(v.tokens, ""), Confidence: confidence, Page: p.numberOf(v.tokens[0]),
		Method: accept.MethodTemplate, Model: Reader,
	}
	box := p.originalBox(v.tokens[0])
	for _, t := range v.tokens {
		if p.numberOf(t) == f.Page {
			box = box.Union(p.originalBox(t))
		}
	}
	f.Source = layout.SourceAt(p.pages[v.tokens[0].cell.row.page], v.tokens[0].Box.Union(v.tokens[len(v.tokens)-1].Box))
	if f.Box = &box; v.isDerived {
		accept.Record(&f, accept.Inferred)
	} else {
		accept.Check(&f, accept.FoundOnPage, true)
	}
	return f
}

// Explains reports whether h is a hold by which a template reports a change that is none. A template cannot read a converted
// value, so it reports that value as missing, and its words as changed text.
func (r Reading) Explains(h doc.ReviewHold) bool {
	switch v := r.Values[h.Field]; h.Code {
	case doc.HoldNewText, doc.HoldChangedText, doc.HoldMissingText:
		return r.IsConfirmed
	case doc.HoldMissingValue, doc.HoldChangedValue:
		return r.IsConfirmed && v.State == Verified && v.IsConfirmed()
	case doc.HoldPageCount:
		return r.IsConfirmed && r.hasConfirmedLength
	}
	return false
}
