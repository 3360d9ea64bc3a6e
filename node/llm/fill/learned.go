package fill

import (
	"context"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/extract/imported/recheck"
	"github.com/recto-edge/recto/node/extract/jsonschema"
	"github.com/recto-edge/recto/node/extract/learned/induction"
	"github.com/recto-edge/recto/node/extract/learned/template"
	"github.com/recto-edge/recto/node/extract/rules/validate"
	"github.com/recto-edge/recto/node/llm/fill/pages"
)

// This file decides whether the layout that earlier answers have taught reads a document in place of a model, and merges
// what that layout reads. It applies to users' types.

// learnsLayouts reports whether a model's answer about the document teaches its layout.
func (c *session) learnsLayouts() bool {
	d := c.document
	return c.cfg.Memory != nil && !d.isTrial() && !d.isAdHoc() && !d.Type.OpenKeys && !isApproved(d.Record) && c.isUsersType()
}

// isUsersType reports whether the document's type is imported or user-defined. Only readByLayout spares it a reading.
func (c *session) isUsersType() bool { return c.isImported() || types.IsCustom(c.document.Type) }

// loadExamples loads the examples of the document's type, and reports whether there are any.
func (c *session) loadExamples(ctx context.Context) bool {
	if c.learnsLayouts() && !c.document.IsEdited {
		c.memory = c.cfg.Memory(ctx, c.document.Type.Name)
	}
	if c.memory != nil {
		c.examples, c.audits = c.memory.Examples, c.memory.Audits
	}
	return len(c.examples) > 0
}

// usedLayout reports whether a learned layout has read the stored result of r, or a part of it.
func usedLayout(r doc.Record) bool {
	return r.Result != nil && slices.Contains(r.Result.Models, induction.Reader)
}

// wasAnswered reports whether a model alone has read all of the stored result of r.
func wasAnswered(r doc.Record) bool { return wasRead(r) && !usedLayout(r) }

// readByLayout reads the document by its learned layout, and reports whether that leaves nothing to ask. A doubt about
// one value is a warning about all of them, so any doubt sends the whole document, whose answer then teaches. Only
// fields that are never printed are asked for alone; c.askedAlone lists them.
func (c *session) readByLayout() bool {
	d := c.document
	c.layout = c.memory.ReadByExamples(d.Type, d.Record.ID, c.words)
	c.layoutValues = c.judgeLayoutValues()
	doubts := c.layoutDoubts()
	if !slices.ContainsFunc(c.providers(), func(p doc.Provider) bool {
		plan, ok := c.planRequest(p)
		return ok && plan.whole
	}) {
		c.readWithoutModel(doubts)
		return false
	}
	reasons := append(c.reasonsToSend(), doubts...)
	c.recordLayout(doc.LayoutUncertain, reasons)
	switch {
	case slices.ContainsFunc(reasons, func(r doc.LayoutReason) bool { return r.Code != string(induction.ReasonNotPrinted) }):
	case len(reasons) > 0 && len(c.fieldsIn(reasons)) == len(d.Type.Fields):
	case !d.AsUpload && c.isAuditDue():
		c.isAudit = true
	case len(reasons) > 0:
		c.askedAlone = c.fieldsIn(reasons)
	default:
		c.recordLayout(doc.LayoutReadAlone, nil)
		c.out.ClearBySecondReader(func(h doc.ReviewHold) bool { return h.Code == doc.HoldReadingPending })
		c.takeLayout(nil, doc.RouteLocal)
		return true
	}
	return false
}

// readWithoutModel applies the layout to a document that no model reads whole. Extraction has already read it by the
// confirmed examples, so only the answers that a model gave earlier can add values.
func (c *session) readWithoutModel(doubts []doc.LayoutReason) {
	if len(c.examples) == 0 || !c.isImported() && c.mayRequest() { // a model may still complete single values
		return
	}
	if len(doubts) == 0 {
		c.recordLayout(doc.LayoutReadAlone, nil)
	} else {
		c.recordLayout(doc.LayoutUncertain, doubts)
	}
	isUnused := func(e *induction.Example) bool { return !e.Confirmed && slices.Contains(c.layout.Neighbours, e.ID) }
	if c.isImported() && !c.layout.HasGeneralDoubt() && slices.ContainsFunc(c.examples, isUnused) {
		c.takeLayout(c.fieldsIn(doubts), doc.RouteLocal)
	}
}

func (c *session) recordLayout(outcome doc.LayoutOutcome, reasons []doc.LayoutReason) {
	c.out.Layout = &doc.LayoutUse{ID: c.layout.Layout, Examples: c.layout.Examples, Outcome: outcome, Reasons: reasons}
}

// reasonsToSend returns the reasons for a request that hold however well the layout reads the document.
func (c *session) reasonsToSend() (reasons []doc.LayoutReason) {
	addIf := func(applies bool, code string) {
		if applies {
			reasons = append(reasons, doc.LayoutReason{Code: code})
		}
	}
	addIf(c.document.Type.AlwaysAsk, doc.LayoutReasonAlwaysAsk)
	addIf(c.out.IsTypeUncertain(), doc.LayoutReasonUncertainType)
	addIf(c.out.Split != nil, doc.LayoutReasonSplit)
	addIf(wasAnswered(c.document.Record), doc.LayoutReasonReprocessed) // the response is usually cached
	addIf(c.precedesFailedAudit(), doc.LayoutReasonFailedAudit)
	return reasons
}

// layoutDoubts returns the doubts about what the layout has read.
func (c *session) layoutDoubts() (doubts []doc.LayoutReason) {
	if c.layout.Values == nil {
		return []doc.LayoutReason{{Code: string(induction.ReasonUnknownLayout)}}
	}
	for _, d := range c.layout.Doubts {
		doubts = append(doubts, doc.LayoutReason{Code: string(d.Reason), Field: d.Field, Column: d.Column, Quote: d.Text, Area: d.Area})
	}
	for _, s := range c.document.Type.Fields {
		switch v := c.layout.Values[s.Name]; {
		case v.State != induction.Verified || v.IsCorrected:
		case slices.ContainsFunc(v.Fields, func(f doc.Field) bool { return violatesSchema(s, f) }):
			doubts = append(doubts, doc.LayoutReason{Code: doc.LayoutReasonInvalid, Field: s.Name})
		case c.contradictsFirmValue(s, v):
			doubts = append(doubts, doc.LayoutReason{Code: doc.LayoutReasonConflict, Field: s.Name})
		}
	}
	return append(doubts, c.inkDoubts()...)
}

// fieldsIn returns the names of the fields that the reasons concern, in the order of the type.
func (c *session) fieldsIn(reasons []doc.LayoutReason) (names []string) {
	for _, s := range c.document.Type.Fields {
		if slices.ContainsFunc(reasons, func(r doc.LayoutReason) bool { return r.Field == s.Name }) {
			names = append(names, s.Name)
		}
	}
	return names
}

// violatesSchema reports whether the value f, or one of its cells, does not match the schema of field s.
func violatesSchema(s doc.FieldSpec, f doc.Field) bool {
	if !isTable(s) {
		return jsonschema.Check(s, f.Value) != nil
	}
	return slices.ContainsFunc(slices.Concat(f.Rows...), func(cell doc.Field) bool {
		return violatesSchema(s.Columns[validate.Column(s, cell.Name)], cell)
	})
}

// contradictsFirmValue reports whether v contradicts a value of field s that a model could not replace either.
func (c *session) contradictsFirmValue(s doc.FieldSpec, v induction.Value) bool {
	return slices.ContainsFunc(induction.ValuesOf(c.document.Result, s), func(own doc.Field) bool {
		if !isTable(s) {
			isSame := func(read doc.Field) bool { return isSameValue(s, read.Value, own.Value) }
			return isFirm(own) && !slices.ContainsFunc(v.Fields, isSame)
		}
		var table doc.Field
		if len(v.Fields) > 0 {
			table = v.Fields[0]
		}
		return !hasCells(table, own, func(cell doc.Field) bool { return isFirm(cell) || hasExactSource(own) })
	})
}

// takeLayout merges what the learned layout reads for all fields but those in except. route applies if the document then
// needs no review.
func (c *session) takeLayout(except []string, route doc.Route) {
	c.out.Models = append(slices.Clone(c.out.Models), induction.Reader)
	for _, s := range c.document.Type.Fields {
		if !slices.Contains(except, s.Name) {
			c.takeValue(s, c.layout.Values[s.Name])
		}
	}
	if c.isImported() && (len(except) == 0 || c.wasRead) {
		recheck.Apply(c.document.Type, &c.out, c.document.Result.Fields)
	}
	c.finishLayout(route)
}

func (c *session) finishLayout(route doc.Route) {
	for i := range c.out.Fields {
		c.finder.SettleUsualText(&c.out.Fields[i], c.layout)
	}
	c.sortFields()
	c.out.Fields = validate.Fields(c.document.Type, c.out.Fields)
	c.decide()
	c.deriveRoute(route)
}

// takeValue replaces the extracted values of field s by v, unless they are equal and already accepted.
func (c *session) takeValue(s doc.FieldSpec, v induction.Value) {
	own := induction.ValuesOf(c.out, s)
	isSettled := len(own) > 0 && fields.HaveSameData(own, v.Fields) && !slices.ContainsFunc(slices.Concat(own, slices.Concat(own[0].Rows...)), isUnverified)
	isExact := func(f doc.Field) bool { return hasExactSource(f) && !accept.IsGuessed(f) }
	isOnlyInk := func(f doc.Field) bool { // earlier documents do not show whether this one is signed, or has an entry
		return f.Box != nil && accept.HasInkDoubt(f, accept.SignatureUnseen) || f.IsUnreadEntry() && !slices.ContainsFunc(v.Fields, hasPlace)
	}
	if c.isReviewed(s.Name) || isSettled || slices.ContainsFunc(own, isExact) || slices.ContainsFunc(own, isOnlyInk) {
		return
	}
	if v.Empty && c.isImported() && !slices.Contains(c.out.Empty, s.Name) {
		c.out.Empty = append(slices.Clone(c.out.Empty), s.Name)
	}
	differs := slices.ContainsFunc(own, func(f doc.Field) bool { return accept.Has(f, accept.LayoutDiffers) })
	isConfirmed := v.IsConfirmed() && !differs && s.Type != doc.IBAN // no template vouches for an account
	reason := accept.ModelTaught
	if isConfirmed {
		reason = accept.LayoutConfirmed
		c.recordWitnesses()
	}
	c.out.Fields = slices.DeleteFunc(c.out.Fields, func(f doc.Field) bool { return f.Name == s.Name })
	c.out.ResetTableWarnings(s.Name)
	for _, f := range cloneFields(v.Fields) {
		if f.Type == doc.Money {
			f.Currency = c.finder.Hints().Currency
		}
		if pages.IsNumeric(f.Type) {
			c.finder.VerifyMarked(&f) // finds the unit
		}
		accept.Record(&f, reason)
		accept.ForCells(&f, func(cell *doc.Field) { accept.Record(cell, reason) })
		for _, old := range own {
			for _, name := range findings(old) {
				if old.Value == f.Value && !isTable(s) {
					accept.Check(&f, name, false)
				}
			}
		}
		c.out.Fields = append(c.out.Fields, f)
	}
}

func isUnverified(f doc.Field) bool { return !f.Accepted }
func hasPlace(f doc.Field) bool     { return f.Box != nil }

// recordWitnesses names the confirmed neighbours in the result, so that undoing their reviews reopens this document.
func (c *session) recordWitnesses() {
	for _, e := range slices.Backward(c.examples) {
		if !e.Confirmed || !slices.Contains(c.layout.Neighbours, e.ID) {
			continue
		}
		if model := template.ModelPrefix + (&template.Sample{ID: string(e.ID)}).Digest(); !slices.Contains(c.out.Models, model) {
			c.out.Models = append(slices.Clone(c.out.Models), model)
		}
	}
}

// Limits on the readings of other documents that a document of the same layout waits for.
const (
	usualReadings = 2 // two agreements confirm a layout
	// maxTaughtReadings is the number of examples from which a further one is unlikely to make the request unnecessary.
	maxTaughtReadings = 10
)

// readingsToAwait returns how many readings of other documents in the same layout may make the request to p unnecessary.
// Each example raises that number, so documents keep waiting only while the readings teach their layout.
func (c *session) readingsToAwait(p doc.Provider) int {
	switch {
	case c.askedAlone != nil, c.isAudit, c.document.Type.AlwaysAsk:
		return 0
	case c.learnsLayouts() && c.layout.Examples < maxTaughtReadings:
		return usualReadings + c.layout.Examples
	case p.Confirms:
		return usualReadings
	}
	return 0
}
