package fields

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/learned/induction"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/extract/learned/template"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// This file takes the values of a user's type from its confirmed examples. verdict.go applies their doubts.

// isCertain reports whether the examples have no doubt about v, however few they are.
func isCertain(v induction.Value) bool { return v.State == induction.Verified || v.LacksOnlyExamples() }

func hasDoubt(v induction.Value, reason induction.Reason) bool {
	return slices.ContainsFunc(v.Doubts, func(d induction.Doubt) bool { return d.Reason == reason })
}

// readExamples returns what the confirmed examples read, or a zero Reading if they have another layout. They have the
// document's layout if that matches, or if they verify most values of a type that they read.
func (r *reader) readExamples(t doc.Type, memory *lesson.Memory) induction.Reading {
	reading, lead := memory.ReadByConfirmed(t, doc.Reading{Pages: r.page.Layout.Pages}), 0
	for _, v := range reading.Values {
		switch {
		case v.State == induction.Verified && len(v.Fields) > 0:
			lead++
		case len(v.Doubts) > 0 && !hasDoubt(v, induction.ReasonFewExamples):
			lead--
		}
	}
	if len(r.match.Samples) > 0 || lead > 0 && lesson.ReadsByExamples(t) {
		return reading
	}
	return induction.Reading{}
}

// applyExamples returns the values that the examples read, and the rules' values among fs where they read none.
// A value that reviewers have cleared stays, with a doubt, until the examples verify its absence.
func (r *reader) applyExamples(t doc.Type, fs []doc.Field) []doc.Field {
	isNumberChanged := false
	for _, spec := range t.Fields {
		v, found := r.examples.Values[spec.Name], induction.ValuesOf(doc.Result{Fields: fs}, spec)
		if !suppliesValue(spec, v, found) {
			continue
		}
		r.byExamples = append(r.byExamples, spec.Name)
		if len(v.Fields) == 0 && len(found) > 0 && v.State != induction.Verified { // one review may concern only its own document
			for i := range fs {
				if fs[i].Name == spec.Name {
					accept.Record(&fs[i], accept.CorrectedBefore)
				}
			}
			continue
		}
		isSame := HaveSameData(found, v.Fields)
		if !isSame || v.State == induction.Verified { // reviewers have left out the same kinds of rows
			r.markTaught(spec.Name)
		}
		isNumberChanged = isNumberChanged || !isSame && (spec.Type == doc.Money || spec.Type == doc.Number)
		fs = slices.DeleteFunc(fs, func(f doc.Field) bool { return f.Name == spec.Name })
		fs = append(fs, r.exampleFields(spec, v, found)...)
	}
	if isNumberChanged {
		validate.ResetSumChecks(fs)
	}
	return recheckAmounts(t, inOrder(t, fs), &template.Reading{}, isNumberChanged)
}

// suppliesValue reports whether v is the value of a field, or its absence, for which the rules have proposed found.
func suppliesValue(spec doc.FieldSpec, v induction.Value, found []doc.Field) bool {
	isListed := len(found) > 0 && found[0].Method == BySupplier
	switch {
	case v.State < induction.Proposed, isListed && !v.WasCorrected:
		return false
	case len(v.Fields) == 0: // a proposal is shown until a reviewer has cleared the field
		return v.IsCorrected || v.WasCorrected && isCertain(v)
	case spec.Type == doc.IBAN: // an account is never assumed
		return v.WasCorrected && v.Fields[0].Box != nil
	}
	// A doubted value waits in any case. The reviewer is shown the proposal of rules that nobody had to correct.
	return isCertain(v) || len(found) == 0 || v.WasCorrected || HaveSameData(found, v.Fields)
}

// exampleFields returns the values of v. An equal proposal in found adds its evidence, and another is an alternative.
func (r *reader) exampleFields(spec doc.FieldSpec, v induction.Value, found []doc.Field) []doc.Field {
	out, isSame := slices.Clone(v.Fields), HaveSameData(found, v.Fields)
	for i, f := range out {
		if isSame && (found[i].Box != nil || f.Box == nil || f.Type == doc.Table) {
			out[i] = withTemplateAgreement(found[i], template.Value{Value: f.Value, Certain: isCertain(v)})
			accept.ForCells(&out[i], func(cell *doc.Field) { accept.Withdraw(cell, accept.GuessedLabel.Code) })
			continue
		}
		if f.Type == doc.Money {
			f.Currency = r.page.Hints.Currency
		}
		f = withChecks(f, lesson.FromTemplate, lesson.FromVendor)
		if len(found) > 0 && !isSame && spec.Type != doc.Table && !spec.Repeated {
			old := found[0]
			f.Unit = cmp.Or(f.Unit, old.Unit)
			f.Alternatives = []doc.Alternative{{Value: old.Value, Confidence: min(old.Confidence, 1-f.Confidence)}}
			f = propose(old, f)
		}
		out[i] = f
	}
	return out
}

// isExampleGuess reports whether only the examples have read f, and have a doubt about it.
func (r *reader) isExampleGuess(f doc.Field) bool {
	return f.Model == induction.Reader && !isCertain(r.examples.Values[f.Name]) && !slices.Contains(r.byPlaces, f.Name)
}

// SettleUsualText withdraws the doubt that a value or cell of field does not express the text around it, such as a
// unit or a comparison sign, if the examples print the same text there.
func (f *Finder) SettleUsualText(field *doc.Field, examples induction.Reading) {
	f.r.settleUsualText(field, examples)
}

func (r *reader) settleUsualText(f *doc.Field, examples induction.Reading) {
	isInexact := func(f doc.Field) bool { return slices.Contains(f.FailedChecks, accept.Inexact.Code) }
	v := examples.Values[f.Name]
	if !isInexact(*f) || hasDoubt(v, induction.ReasonContext) || hasDoubt(v, induction.ReasonNotation) {
		return
	}
	settle := func(x *doc.Field, column string) {
		if isInexact(*x) && examples.HasUsualSurroundings(f.Name, column, *x) && r.hasPrintedFigure(*x, column == "") {
			accept.Withdraw(x, accept.Inexact.Code)
		}
	}
	if f.Type != doc.Table {
		settle(f, "")
		return
	}
	accept.ForCells(f, func(cell *doc.Field) { settle(cell, cell.Name) })
	if !slices.ContainsFunc(slices.Concat(f.Rows...), isInexact) {
		accept.Withdraw(f, accept.Inexact.Code)
	}
}

// hasPrintedFigure reports whether the doubts about f concern neither its digits nor its sign.
func (r *reader) hasPrintedFigure(f doc.Field, hasLabel bool) bool {
	negated := f
	negated.Value = value.Negate(f.Value)
	isNumeric := f.Type == doc.Number || f.Type == doc.Money || f.Type == doc.Percent
	lacksSign := isNumeric && r.findDoubts(&negated, hasLabel)&(value.Unexplained|value.OtherSign) == 0
	return !lacksSign && r.findDoubts(&f, hasLabel)&(value.Repaired|value.ExtraDecimals|value.OtherSign) == 0
}

// HaveSameData reports whether two readings of one field have exactly the same values and cells.
func HaveSameData(a, b []doc.Field) bool {
	return slices.EqualFunc(a, b, func(x, y doc.Field) bool {
		return x.Value == y.Value && slices.EqualFunc(x.Rows, y.Rows, func(x, y []doc.Field) bool {
			return len(x) == len(y) && !slices.ContainsFunc(x, func(cell doc.Field) bool {
				other := validate.Cell(y, cell.Name)
				return other == nil || other.Value != cell.Value
			})
		})
	})
}
