package review

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doctypes/typechange"
	"github.com/recto-edge/recto/node/extract/check/lineitems"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/extract/learned/induction"
	"github.com/recto-edge/recto/node/result/derive"
	"github.com/recto-edge/recto/node/review/decision"
)

// typeUpdate brings the stored values of a document to a new definition of its type. It takes from the new extraction
// only what the edit concerns, because the edit has also discarded what was learned for the other fields.
type typeUpdate struct {
	typechange.Change
	t         doc.Type
	before    doc.Record
	extracted doc.Result
	hints     value.Hints

	result doc.Result
	review doc.Review
}

// updateToType returns before with its result and its review in the definition t. extracted was read with t.
func updateToType(
	before doc.Record, extracted doc.Result, t doc.Type, change typechange.Change, words doc.Reading,
) doc.Record {
	before = typechange.WithCurrentNames(before, t)
	u := typeUpdate{Change: change, t: t, before: before, extracted: extracted, result: *before.Result}
	u.hints = fields.NewFinder(words, t).Hints()
	if before.Review != nil && before.Review.Type == t.Name {
		u.review = *before.Review
		u.review.Labels, u.review.Approved = maps.Clone(u.review.Labels), maps.Clone(u.review.Approved)
		u.review.Verified = maps.Clone(u.review.Verified)
		before.Review = &u.review
	}
	u.result.Fields, u.result.Added = nil, nil
	for _, spec := range t.Fields {
		u.result.Fields = append(u.result.Fields, u.updateField(spec)...)
	}
	isRemoved := func(name, _ string) bool {
		_, exists := t.Field(name)
		return !exists
	}
	// An e-invoice, or a type with open keys, has values that the type has never defined.
	for _, f := range before.Result.Fields {
		if _, wasDefined := u.Former.Field(f.Name); !wasDefined && isRemoved(f.Name, "") {
			u.result.Fields = append(u.result.Fields, f)
		}
	}
	maps.DeleteFunc(u.review.Approved, isRemoved) // labels stay, and apply again if the field returns
	u.takeReading()
	u.updateOffers()
	before.Result = &u.result
	return before
}

// updateField returns the values of the field spec.
func (u *typeUpdate) updateField(spec doc.FieldSpec) []doc.Field {
	former, existed := typechange.FormerSpec(u.Former.Fields, u.t.Fields, spec)
	old, read := fieldsNamed(u.before.Result.Fields, former.Name), fieldsNamed(u.extracted.Fields, spec.Name)
	wasAdded := false
	for _, a := range u.before.Result.Added {
		if _, hasColumn := (doc.Type{Fields: spec.Columns}).Field(a.Column); a.Field == former.Name && (hasColumn || a.Column == "") {
			wasAdded = wasAdded || a.Column == ""
			u.markAdded(spec.Name, a.Column, a.NeedsReview)
		}
	}
	stored, fits := u.convertField(old, former, spec)
	isRequested := slices.Contains(u.ToRead, doc.AddedField{Field: spec.Name})
	isSame := fits && len(stored) > 0 && fields.HaveSameData(stored, read)
	isWeaker := fits && !u.wasAnswered() && slices.ContainsFunc(stored, isFromModel) && !slices.ContainsFunc(read, isAccepted)
	switch {
	case u.isHeld(former.Name, "") && len(old) > 0 && len(displacedEntries(old[0])) > 0:
		return u.restoreEntries(displacedEntries(old[0]), read, spec)
	case existed && !wasAdded && len(old) == 0 && u.wasDeleted(former):
		u.review.Approved = over(u.review.Approved, map[string]string{spec.Name: ""})
	case fits && isRequested && u.isHeld(former.Name, "") && len(stored) > 0 &&
		(isSame || len(read) == 0 || isEntered(stored[0])): // reading it again does not replace the review
	case !fits && (u.before.Review != nil && !wasAdded || !isRequested):
		u.forget(spec.Name)
		u.markAdded(spec.Name, "", true)
		return withDisplaced(read, old, spec)
	case isRequested && !isWeaker && (!isSame || wasAdded):
		u.forget(spec.Name)
		if corrected, ok := u.withCorrections(read, spec); ok && !existed {
			u.markAdded(spec.Name, "", true)
			return corrected
		}
		isLost := len(read) == 0 && (spec.Required || len(old) > 0 && !wasAdded)
		isChanged := len(old) > 0 && !wasAdded && u.t.RequiresVerified(spec.Name) && !slices.ContainsFunc(read, isAccepted)
		u.markAdded(spec.Name, "", isLost || isChanged && fits || u.isInDoubt(spec, read))
		return read
	case spec.Type == doc.Table && len(stored) > 0 && u.Reads(spec.Name) && !isRequested:
		stored[0] = u.addColumns(stored[0], spec)
	case u.before.Review == nil && !isSame && slices.ContainsFunc(read, overrulesUnreviewed):
		return read
	}
	return stored
}

func isAccepted(f doc.Field) bool { return f.Accepted }

// overrulesUnreviewed reports whether the newly read f replaces another value that no reviewer has seen.
func overrulesUnreviewed(f doc.Field) bool { return f.Accepted || isAnswer(f) }

func isAnswer(f doc.Field) bool { return f.Source == doc.FromLLMLocal || f.Source == doc.FromLLMCloud }

// wasAnswered reports whether a model took part in the new extraction.
func (u *typeUpdate) wasAnswered() bool { return u.extracted.Usage.Questions > 0 }

// forget removes the named field from the review.
func (u *typeUpdate) forget(name string) {
	delete(u.review.Labels, name)
	delete(u.review.Approved, name)
	delete(u.review.Verified, name)
}

func (u *typeUpdate) markAdded(field, column string, needsReview bool) {
	isSame := func(a doc.AddedField) bool { return a.Field == field && a.Column == column }
	u.result.Added = append(slices.DeleteFunc(u.result.Added, isSame),
		doc.AddedField{Field: field, Column: column, NeedsReview: needsReview})
}

// isInDoubt reports whether a reviewer has to check the newly read values or cells of the field spec.
func (u *typeUpdate) isInDoubt(spec doc.FieldSpec, read []doc.Field) bool {
	isIncomplete := func(h doc.ReviewHold) bool {
		return h.Code == doc.HoldIncomplete && (h.Field == spec.Name || h.Field == "" && isAboutModel(h.Warning)) &&
			!u.before.Result.HasWarning(h.Warning)
	}
	return slices.ContainsFunc(u.extracted.Holds, isIncomplete) || slices.ContainsFunc(read, u.wasCorrected) ||
		u.t.RequiresVerified(spec.Name) && slices.ContainsFunc(read, isContradicted)
}

func isContradicted(f doc.Field) bool {
	status := accept.StatusOf(f)
	return status == doc.ValueDisputed && (f.Value != "" || f.Type == doc.Table) ||
		status == doc.ValueNotOnPage && f.Value != "" || slices.ContainsFunc(slices.Concat(f.Rows...), isContradicted)
}

// wasCorrected reports whether a reviewer has replaced or cleared the value of f in a field that has been removed. The
// new field is then probably that field under another name.
func (u *typeUpdate) wasCorrected(f doc.Field) bool {
	return slices.ContainsFunc(u.review.Read, func(p doc.Pick) bool {
		_, exists := u.t.Field(p.Field)
		label, hasLabel := u.review.Labels[p.Field]
		return !exists && hasLabel && p.Value == f.Value && label != f.Value
	})
}

func isAboutModel(code doc.WarningCode) bool { return strings.HasPrefix(string(code), "llm_") }

// takeReading records how the new extraction was made, and what it has found besides values.
func (u *typeUpdate) takeReading() {
	r, read := &u.result, u.extracted
	r.TypeRevision, r.KeyFields, r.TimingsMS = read.TypeRevision, read.KeyFields, read.TimingsMS
	r.Supplier, r.Company = cmp.Or(read.Supplier, r.Supplier), cmp.Or(read.Company, r.Company)
	for _, h := range read.Holds {
		if h.Code.Reason().IsControl() && !r.HasHold(h.Code) {
			r.AddHolds(h)
		}
	}
	if len(u.ToRead) == 0 {
		return
	}
	r.Layout, r.NeedsModel, r.Redacted = read.Layout, read.NeedsModel, r.Redacted || read.Redacted
	isKept := func(name string) bool { return !u.Reads(name) }
	r.Empty = append(slices.DeleteFunc(slices.Clone(r.Empty), u.Reads), slices.DeleteFunc(slices.Clone(read.Empty), isKept)...)
	r.Models = slices.Concat(slices.DeleteFunc(slices.Clone(r.Models), func(name string) bool {
		return slices.Contains(read.Models, name) || name == induction.Reader && u.wasAnswered()
	}), read.Models)
	if u.wasAnswered() {
		r.Usage, r.Steps = read.Usage, read.Steps
		r.RemoveWarnings(doc.WarnLLMFailed)
	}
	for _, w := range read.WarningDetails {
		hold, _ := w.Hold()
		isRelevant := u.Reads(hold.Field) || hold.Field == "" && isAboutModel(w.Code)
		if isRelevant && !slices.ContainsFunc(r.WarningDetails, w.Equal) {
			r.AddWarnings(w)
		}
	}
}

// updateFinished replaces the newly extracted result of next by the updated result of before, which had finished.
func updateFinished(before doc.Record, next *doc.Record, t doc.Type, change typechange.Change, words doc.Reading) {
	extracted := *next.Result
	if extracted.HasHold(doc.HoldReadingPending) || decision.IsUnread(extracted) && extracted.HasWarning(doc.WarnLLMFailed) {
		next.Result = withoutUpdate(*before.Result, extracted, change)
		return
	}
	updated := updateToType(before, extracted, t, change, words)
	next.Result, next.Review = updated.Result, updated.Review
	if next.Review != nil && next.Review.Type == t.Name {
		keep(next, t, words, updated.Result.Fields)
		askAboutReprocessing(before, &extracted, next, t)
	} else {
		derive.Update(t, next.Result.Fields, next.Result)
		next.Result.Fields = accept.Decide(t, recheck(t, next.Result.Fields))
		lineitems.Update(t, next.Result)
		next.Result.DeriveRoute(t, nil, doc.RouteLocal)
	}
	if !changesPayment(before.Result, next.Result) {
		next.CarryApprovals(before.Result)
	}
}

// withoutUpdate returns the stored result with the reason why no model has answered for extracted. The result keeps its
// type revision, so that the document is offered for an update again.
func withoutUpdate(stored, extracted doc.Result, change typechange.Change) *doc.Result {
	stored.RemoveWarnings(doc.WarnLLMFailed)
	stored.AddWarnings(slices.DeleteFunc(slices.Clone(extracted.WarningDetails), func(w doc.Warning) bool { return w.Code != doc.WarnLLMFailed })...)
	for _, a := range change.ToRead {
		if stored.Field(a.Field) == nil && !slices.Contains(stored.Added, a) {
			stored.Added = append(slices.Clone(stored.Added), a)
		}
	}
	return &stored
}

// changesPayment reports whether an update voids a two-person approval: it has changed the amount or the account, or it
// needs a review.
func changesPayment(before, after *doc.Result) bool {
	return before.Facts().Gross != after.Facts().Gross || before.Facts().Currency != after.Facts().Currency ||
		slices.ContainsFunc(after.Added, func(a doc.AddedField) bool {
			f := after.Field(a.Field)
			return a.NeedsReview || f != nil && f.Type == doc.IBAN && !slices.Contains(before.Values(f.Name), f.Value)
		})
}

// unsettledAdditions returns the added fields that the correction c, which leaves the given labels, does not settle.
func unsettledAdditions(added []doc.AddedField, c doc.Correction, labels map[string]string) []doc.AddedField {
	return slices.DeleteFunc(slices.Clone(added), func(a doc.AddedField) bool {
		_, hasLabel := labels[a.Field]
		_, hasRows := c.Rows[a.Field]
		_, isNamed := c.Fields[a.Field]
		return c.Approve || hasLabel || hasRows || isNamed
	})
}
