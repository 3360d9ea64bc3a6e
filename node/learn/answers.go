package learn

import (
	"maps"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/jsonschema"
	"github.com/recto-edge/recto/node/extract/learned/induction"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/store/migrate"
)

// A language model's answer about a document of a user's type teaches an example of its layout, whether the document then
// waits or finishes. It teaches nothing else: no template sample, vendor memory, label, calibration or model. A review
// replaces the example by a confirmed one, and reopening, rejecting or erasing the document ends it.

// maxRememberedAnswers is like maxRemembered for the documents whose values nobody has confirmed.
const maxRememberedAnswers = 1000

// teachesByAnswer reports whether a model has read all of r, its route has accepted that answer, and nobody has reopened
// r since.
func teachesByAnswer(r doc.Record) bool {
	result := r.Result
	return r.State != doc.StateFailed && result != nil && len(result.NeedsModel) > 0 && !isReadByLayout(*result) &&
		result.Split == nil && !result.HasWarningWith(doc.TraitFlawedResponse) &&
		!result.HasHold(doc.HoldModelsDiffer, doc.HoldRouteUnfinished)
}

// isUnconfirmed reports whether the teacher r has neither a review nor an agreement, and so teaches by an answer or a cut.
func isUnconfirmed(r doc.Record) bool { return r.Review == nil && !r.IsAgreed() }

// hasAllValues reports whether a model or a learned layout has read r, so that a missing value is absent.
func hasAllValues(r doc.Result) bool {
	if r.Layout != nil && r.Layout.Outcome == doc.LayoutUncertain {
		return false
	}
	wasSent := r.Layout != nil && r.Layout.Outcome != doc.LayoutReadAlone
	return wasSent || len(r.NeedsModel) > 0 || isReadByLayout(r)
}

func isReadByLayout(r doc.Result) bool { return slices.Contains(r.Models, induction.Reader) }

// exampleInputs returns what the example of r depends on besides its fields and its review, or nil for a built-in type.
func exampleInputs(r doc.Record) []any {
	if r.Result == nil || !hasAllValues(*r.Result) && !types.ReliesOnLayouts(r.Result.Type) {
		return nil
	}
	return []any{induction.Version, r.Result.TypeRevision, hasAllValues(*r.Result), isReadByLayout(*r.Result), r.Result.Empty, auditOf(r)}
}

// auditOf returns the outcome of the audit of r, or nil if r was not audited.
func auditOf(r doc.Record) *lesson.Audit {
	use := r.Result.Layout
	if use == nil || use.Outcome != doc.LayoutAuditAgreed && use.Outcome != doc.LayoutAuditDisagreed {
		return nil
	}
	return &lesson.Audit{ID: r.ID, ReceivedAt: r.ReceivedAt, Agreed: use.Outcome == doc.LayoutAuditAgreed}
}

// learnExample completes c, the contribution of the teacher r, whose example so far has at most the confirmed values of
// the lesson l. After a reading by a model or a layout, and after an approval, the other values of r teach too.
func learnExample(c *lesson.Contribution, r doc.Record, t doc.Type, l lesson.Lesson) {
	if r.Result == nil || r.Result.Type != t.Name || r.Result.TypeRevision != types.Revision(t) {
		c.IsOutdated = c.Example != nil
		return
	}
	if len(t.Schema) == 0 && !types.IsCustom(t) {
		return
	}
	at, _ := taughtAt(r)
	a, reviewed := induction.Answer{ID: r.ID, At: at, Result: *r.Result}, lesson.AnswerOf(t, l)
	a.IsReviewed = r.Review != nil && (len(r.Review.ConfirmedValues()) > 0 || len(tablesOf(r.Result)) > 0) // and not approved in bulk
	a.IsConfirmed = a.IsReviewed || r.IsAgreed()
	switch {
	case !a.IsReviewed && (isReadByLayout(a.Result) || !hasAllValues(a.Result)): // a layout must not confirm itself
		return
	case !a.IsReviewed:
		a = WithModelValues(a)
		a.IsInherited = migrate.IsInheritedAnswer(r.Result)
	case hasAllValues(a.Result):
		a.Corrected = reviewed.Corrected
	case len(t.Schema) == 0 && r.IsApproved():
		a.Corrected, a.Unknown = reviewed.Corrected, unreviewedFields(r, t)
	default:
		a = reviewed
		a.Unknown = append(a.Unknown, overlookedFields(r, t)...)
	}
	if a.IsReviewed {
		a.Unfound = r.Review.Unfound
		a.Unknown = slices.DeleteFunc(a.Unknown, func(field string) bool { return isApprovedAsAbsent(r, field) })
	}
	if a.IsConfirmed {
		for _, added := range r.Result.Added {
			a.Unknown = append(a.Unknown, added.Field)
		}
	}
	a.Result.Fields = slices.Clone(a.Result.Fields)
	for i, f := range a.Result.Fields {
		if len(l.Places[f.Name]) > 0 {
			a.Result.Fields[i].Source = doc.FromPerson // the reviewer chose the place, even if the value is unchanged
		} else if f.Source == doc.FromPerson {
			a.Result.Fields[i].Box = nil // the place of a typed value is only a guess
		}
	}
	c.Example, c.Audit = induction.Learn(t, l.Reading, a), auditOf(r)
}

// lacksConfirmedColumn reports whether t may have gained a column since the table of r was confirmed. The table would
// teach that this column is empty, or that its unverified cells are right.
func lacksConfirmedColumn(table doc.Field, r *doc.Result, t doc.Type) bool {
	if !lesson.ReadsByExamples(t) {
		return false
	}
	spec, _ := t.Field(table.Name)
	cells := doc.Result{Fields: slices.Concat(table.Rows...)}
	isEmpty := func(column doc.FieldSpec) bool { return cells.Field(column.Name) == nil }
	return slices.ContainsFunc(r.Added, func(a doc.AddedField) bool { return a.Field == table.Name }) ||
		r.TypeRevision != types.Revision(t) && slices.ContainsFunc(spec.Columns, isEmpty)
}

// withoutFormerFormats returns the reviewed document r without the values and tables whose format has changed in t. The
// number 1234 would teach a text field to drop the zero of 01234. They teach again once r has been updated.
func withoutFormerFormats(r doc.Record, t doc.Type) doc.Record {
	if r.Result == nil || !lesson.ReadsByExamples(t) || r.Result.TypeRevision == types.Revision(t) {
		return r
	}
	result, review := *r.Result, *r.Review
	result.Fields, review.Labels, review.Approved = nil, maps.Clone(review.Labels), maps.Clone(review.Approved)
	for _, f := range r.Result.Fields {
		if hasFormerFormat(f, t.Fields) {
			delete(review.Labels, f.Name)
			delete(review.Approved, f.Name)
		} else {
			result.Fields = append(result.Fields, f)
		}
	}
	r.Result, r.Review = &result, &review
	return r
}

// hasFormerFormat reports whether f, or one of its cells, has another format than specs define.
func hasFormerFormat(f doc.Field, specs []doc.FieldSpec) bool {
	spec, isDefined := doc.Type{Fields: specs}.Field(f.Name)
	isFormer := func(cell doc.Field) bool { return hasFormerFormat(cell, spec.Columns) }
	return isDefined && (f.Type != spec.Type || slices.ContainsFunc(slices.Concat(f.Rows...), isFormer))
}

// WithModelValues returns a with the model's own value wherever its result shows another, so that a layout never learns
// its own reading as an answer. A field becomes unknown if that value is not stored, as for a table, or if the page
// disputes it: a layout would repeat the value without the doubt.
func WithModelValues(a induction.Answer) induction.Answer {
	a.Result.Fields = slices.Clone(a.Result.Fields)
	for i, f := range a.Result.Fields {
		switch isLearned := f.Method == accept.MethodTemplate; {
		case hasGuessedDate(f):
			a.Unknown = append(a.Unknown, f.Name)
		case !isLearned && isUnsupported(f):
			a.Unsupported = append(a.Unsupported, f.Name)
		case !isLearned && jsonschema.IsDisputed(f):
			a.Unknown, a.IsDisputed = append(a.Unknown, f.Name), true
		case !lesson.OverrulesModel(f):
		case accept.Has(f, accept.ModelDisputes) && len(f.Alternatives) > 0 && len(a.Result.Values(f.Name)) == 1:
			a.Result.Fields[i] = doc.Field{Name: f.Name, Type: f.Type, Value: f.Alternatives[0].Value}
		default:
			a.Unknown = append(a.Unknown, f.Name)
		}
	}
	return a
}

// isUnsupported reports whether f is a model's single value that is nowhere on the page.
func isUnsupported(f doc.Field) bool {
	return f.Value != "" && f.Type != doc.Table && len(f.Parts) == 0 && accept.StatusOf(f) == doc.ValueNotOnPage && !lesson.OverrulesModel(f)
}

// hasGuessedDate reports whether f is or contains a date for which neither the page nor the model has decided the order
// of day and month.
func hasGuessedDate(f doc.Field) bool {
	return f.Type == doc.Date && !f.Accepted && accept.Has(f, accept.TwoReadings) && accept.StatusOf(f) == doc.ValueDisputed ||
		slices.ContainsFunc(slices.Concat(f.Rows...), hasGuessedDate)
}

// overlookedFields returns the fields that are empty in r although no reviewer has cleared them, or was asked for them.
// The rules miss many properties of a schema, so a model that is set up later must still be asked for those fields.
func overlookedFields(r doc.Record, t doc.Type) (names []string) {
	for _, s := range t.Fields {
		wasAsked := slices.ContainsFunc(r.Result.Holds, func(h doc.ReviewHold) bool { return h.Field == s.Name })
		if _, isEntered := r.Review.Labels[s.Name]; !isEntered && !wasAsked && r.Result.Field(s.Name) == nil {
			names = append(names, s.Name)
		}
	}
	return names
}

// isApprovedAsAbsent reports whether a reviewer was asked for the missing field, and approved r without it. For a table,
// the review itself has no entry that states this.
func isApprovedAsAbsent(r doc.Record, field string) bool {
	asksForField := func(h doc.ReviewHold) bool { return h.Code == doc.HoldMissingValue && h.Field == field }
	return r.IsApproved() && r.Result.Field(field) == nil && r.Review.Labels[field] == "" &&
		slices.ContainsFunc(r.Result.Holds, asksForField)
}

// unreviewedFields returns the fields of t that the approval of r does not cover, such as those that were added later.
func unreviewedFields(r doc.Record, t doc.Type) (names []string) {
	stands := r.Review.Stands()
	for _, s := range t.Fields {
		f := r.Result.Field(s.Name)
		if _, ok := stands[s.Name]; !ok && (f == nil || !f.Accepted) {
			names = append(names, s.Name)
		}
	}
	return names
}
