package template

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/structure/heading"
)

// This file compares a document with its template. Each detector finds changes of some kinds, and changeRules states
// what each kind means for each class of document type. Package induction compares the other text of a form.

// minWitnesses is the number of confirmed documents that show what is usual in a layout.
const minWitnesses = 2

// Document is the extracted document that Compare examines.
type Document struct {
	Type  doc.Type
	Hints value.Hints
	// Fields are the extracted fields, after the template's values have been applied.
	Fields []doc.Field
	// Known is the text that the fields and the labels of the type explain, and that is therefore no heading.
	Known heading.Known
}

// holdCondition states when a change holds a document.
type holdCondition int

const (
	never holdCondition = iota
	always
	unlessScanned // OCR makes up such changes
	withAmounts   // like unlessScanned, and automatic approval requires an amount or a currency
)

// doubtScope states which values a template no longer vouches for after a change. The page may still confirm them.
type doubtScope int

const (
	noValues doubtScope = iota
	amountValues
	allValues
)

// changeRule defines the effects of one kind of change.
type changeRule struct {
	kind   ChangeKind
	hold   doc.HoldCode
	doubts doubtScope
	// invoices applies to types of the kind invoice, whose arithmetic and supplier are checked too. layouts applies to
	// the types that rely on layouts, once enough documents are confirmed. Both apply to a type in both classes.
	invoices, layouts holdCondition
}

// changeRules lists the kinds of change from the most to the least serious.
var changeRules = []changeRule{
	{NewStamp, doc.HoldNewMark, noValues, never, always},
	{NewHeading, doc.HoldNewHeading, allValues, always, always},
	{OtherTitle, doc.HoldNewHeading, allValues, never, always},
	{UncertainIssuer, doc.HoldChangedIssuer, allValues, never, unlessScanned},
	{OtherAccount, doc.HoldChangedIssuer, allValues, never, unlessScanned},
	{OtherPageCount, doc.HoldPageCount, noValues, never, always},
	{NewPaymentPhrase, doc.HoldChangedAmounts, amountValues, always, withAmounts},
	{NewAmountBelow, doc.HoldChangedAmounts, amountValues, never, withAmounts},
	{NewNegativeAmount, doc.HoldChangedAmounts, amountValues, never, withAmounts},
	{OtherArithmetic, doc.HoldChangedAmounts, noValues, never, withAmounts}, // ReadValues has recorded the doubt
	{MissingValue, doc.HoldMissingValue, noValues, never, always},
	{OtherUnit, doc.HoldChangedValue, noValues, never, always},
	{OtherLabel, doc.HoldChangedValue, noValues, never, always},
	{OtherNumberLabel, doc.HoldChangedValue, allValues, never, unlessScanned},
	{ChangedText, doc.HoldChangedText, noValues, never, always},
	{NewText, doc.HoldNewText, noValues, never, always},
	{MissingText, doc.HoldMissingText, noValues, never, always},
}

// rank returns the position of k in changeRules.
func (k ChangeKind) rank() int {
	return slices.IndexFunc(changeRules, func(r changeRule) bool { return r.kind == k })
}

// evidence is what a detector needs besides the matched samples.
type evidence int

const (
	needsNothing  evidence = iota
	needsReading           // a template has read the document
	needsOutlines          // also, at least minWitnesses samples have an outline
)

var detectors = []struct {
	needs evidence
	find  func(*comparison) []Change
}{
	{needsOutlines, (*comparison).findNewStamps},
	{needsOutlines, (*comparison).findUnreadPage},
	{needsReading, (*comparison).findNewHeading},
	{needsReading, (*comparison).findOtherTitle},
	{needsReading, (*comparison).findOtherIssuer},
	{needsReading, (*comparison).findOtherAccounts},
	{needsReading, (*comparison).findOtherNumberLabels},
	{needsReading, (*comparison).findOtherAmounts},
	{needsReading, (*comparison).findTextBesidePayment},
	{needsNothing, (*comparison).findNewPhrase},
}

// comparison holds the inputs of the detectors.
type comparison struct {
	*Match
	Document
	reading  *Reading
	outlined []*Sample // the result of outlinedSamples
	headings *heading.Page
}

// Compare returns the changes that hold the document d for review, the most serious first. Changes in the same place are
// merged. r is the result of ReadValues, and may be nil. Compare records the doubts that all changes cast in r.
func (m *Match) Compare(d Document, r *Reading) (holding []Change) {
	if len(m.Samples) == 0 {
		return nil
	}
	c := &comparison{m, d, r, m.outlinedSamples(d.Type), heading.Read(m.page.text)}
	for _, detector := range detectors {
		if detector.needs >= needsReading && r == nil || detector.needs == needsOutlines && c.outlined == nil {
			continue
		}
		for _, change := range detector.find(c) {
			rule := changeRules[change.Kind.rank()]
			if r != nil {
				r.doubt(rule.doubts, string(change.Kind))
			}
			if c.holds(rule) {
				holding = append(holding, change)
			}
		}
	}
	holding = mergeChanges(holding)
	for i, change := range holding {
		holding[i].formerRef = FindReference(m.Samples, change.Former)
	}
	return holding
}

// FindHazards is like Compare for a document that no template reads. It returns only the changes that a comparison of
// text cannot rule out: a stamp, a page without text, another bank account and a new statement about payment.
func (m *Match) FindHazards(d Document) []Change {
	c := &comparison{Match: m, Document: d, outlined: m.outlinedSamples(d.Type)}
	if c.outlined == nil {
		return nil
	}
	c.reading = &Reading{Source: c.outlined[0], rules: Rules{}}
	for _, f := range d.Fields {
		c.reading.rules[f.Name] = RuleValue{Value: f.Value}
	}
	all := slices.Concat(c.findNewStamps(), c.findUnreadPage(), c.findOtherAccounts(), c.findNewPhrase())
	return mergeChanges(slices.DeleteFunc(all, func(x Change) bool { return !c.holds(changeRules[x.Kind.rank()]) }))
}

// outlinedSamples returns the confirmed samples that have an outline, or nil if t does not rely on layouts or there are
// too few to show what is usual.
func (m *Match) outlinedSamples(t doc.Type) []*Sample {
	samples := slices.DeleteFunc(slices.Clone(m.Samples), func(s *Sample) bool { return s.Outline == nil || !s.HasValues() })
	if len(samples) < minWitnesses || !types.ReliesOnLayouts(t.Name) {
		return nil
	}
	return samples
}

// holds reports whether a change with the given rule holds the document.
func (c *comparison) holds(rule changeRule) bool {
	return c.Type.IsInvoice() && c.meets(rule.invoices) || c.outlined != nil && c.meets(rule.layouts)
}

func (c *comparison) meets(condition holdCondition) bool {
	switch condition {
	case unlessScanned:
		return !c.IsScan()
	case withAmounts:
		return !c.IsScan() && slices.ContainsFunc(c.Fields, func(f doc.Field) bool {
			return (f.Type == doc.Money || f.Type == doc.Currency) && c.Type.RequiresVerified(f.Name)
		})
	}
	return condition == always
}

// fieldWithRole returns the name of the type's field with a role, or "".
func (c *comparison) fieldWithRole(role doc.Role) string {
	if i := slices.IndexFunc(c.Type.Fields, func(f doc.FieldSpec) bool { return f.Role() == role }); i >= 0 {
		return c.Type.Fields[i].Name
	}
	return ""
}

// extracted returns the extracted values of the named field.
func (d Document) extracted(name string) []doc.Field {
	return slices.DeleteFunc(slices.Clone(d.Fields), func(f doc.Field) bool { return f.Name != name })
}

// maxChanges bounds the changes that are reported for one document.
const maxChanges = 12

// mergeChanges returns one change for each place, the most serious first. It reorders changes.
func mergeChanges(changes []Change) (out []Change) {
	slices.SortStableFunc(changes, func(a, b Change) int { return cmp.Compare(a.Kind.rank(), b.Kind.rank()) })
	for _, change := range changes {
		if i := slices.IndexFunc(out, change.coincides); i >= 0 {
			out[i] = out[i].merge(change)
		} else if len(out) < maxChanges {
			out = append(out, change)
		}
	}
	return out
}
