package fill

import (
	"context"
	"slices"

	"github.com/recto-edge/recto/internal/extract/core/accept"
	"github.com/recto-edge/recto/internal/extract/core/types"
	"github.com/recto-edge/recto/internal/extract/find/induction"
	"github.com/recto-edge/recto/internal/extract/find/template"
	"github.com/recto-edge/recto/internal/extract/find/validate"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doctypes/jsonschema"
	"github.com/recto-edge/recto/node/llm/fill/pages"
)

// This file decides whether the layout that earlier answers have taught reads a document in place of a model, and merges
// what that layout reads. It applies to users' types.

// learnsLayouts reports whether a model's answer about the document teaches its layout.
func (c *session) learnsLayouts() bool {
	d := c.document
	return c.cfg.Examples != nil && d.Trial == nil && d.Detected == nil && !d.Type.OpenKeys && !isApproved(d.Record) && c.isUsersType()
}

// isUsersType reports whether the document's type is imported or user-defined. Only readByLayout spares it a reading.
func (c *session) isUsersType() bool { return c.isImported() || types.IsCustom(c.document.Type) }

// loadExamples loads the examples of the document's type, and reports whether they are of use without a request.
func (c *session) loadExamples(ctx context.Context) bool {
	if c.learnsLayouts() {
		c.examples = c.cfg.Examples(ctx, c.document.Type.Name)
	}
	return len(c.examples) > 0 && c.isImported()
}

// usedLayout reports whether a learned layout has read the stored result of r, or a part of it.
func usedLayout(r doc.Record) bool {
	return r.Result != nil && slices.Contains(r.Result.Models, induction.Reader)
}

// readByLayout reads the document by its learned layout, and reports whether that leaves nothing to ask. If only the
// fields that cannot be learned are left, it lists them in c.askedAlone.
func (c *session) readByLayout() bool {
	d := c.document
	c.layout = induction.Read(c.examples, d.Type, d.Record.ID, c.words)
	hasReader := slices.ContainsFunc(c.providers(), func(p doc.Provider) bool {
		plan, ok := c.planRequest(p)
		return ok && plan.whole
	})
	unread := c.unreadFields()
	isLearnable := func(name string) bool { return c.layout.Values[name].State != induction.Unlearnable }
	wasReadWhole := wasRead(d.Record) && !usedLayout(d.Record) // reprocessing repeats that request, from the cache
	switch {
	case c.layout.Values == nil, !hasReader && !c.isImported():
	case !hasReader && c.layout.IsFamiliar:
		c.takeLayout(unread, doc.RouteLocal)
	case !hasReader:
		c.applyFormats()
	case !c.layout.IsFamiliar, wasReadWhole, c.out.IsTypeUncertain(), c.out.Split != nil:
	case slices.ContainsFunc(unread, isLearnable), c.takeCheck():
	case len(unread) == 0:
		c.out.ClearBySecondReader(func(h doc.ReviewHold) bool { return h.Code == doc.HoldReadingPending })
		c.takeLayout(nil, doc.RouteLocal)
		return true
	default:
		c.askedAlone = unread
	}
	return false
}

// takeCheck reports whether a model reads the document although its layout is learned.
func (c *session) takeCheck() bool {
	d := c.document
	isPlanning := d.CachedOnly || d.Background && slices.ContainsFunc(c.providers(), func(p doc.Provider) bool { return p.LAN })
	c.isCheck = !usedLayout(d.Record) && c.checks.isDue(c.layout.Newest, d.Record.ID, !isPlanning)
	return c.isCheck
}

// unreadFields returns the names of the fields that the learned layout cannot read without a model.
func (c *session) unreadFields() (names []string) {
	for _, s := range c.document.Type.Fields {
		if v := c.layout.Values[s.Name]; v.State != induction.Verified || !v.IsCorrected && !c.mayTake(s, v) {
			names = append(names, s.Name)
		}
	}
	return names
}

// mayTake reports whether v matches the schema of field s, and contradicts no value that a model could not replace either.
func (c *session) mayTake(s doc.FieldSpec, v induction.Value) bool {
	isInvalid := func(s doc.FieldSpec, f doc.Field) bool { return jsonschema.Check(s, f.Value) != nil }
	own := induction.ValuesOf(c.document.Result, s)
	if isTable(s) {
		var table doc.Field
		if len(v.Fields) > 0 {
			table = v.Fields[0]
		}
		return !slices.ContainsFunc(slices.Concat(table.Rows...), func(cell doc.Field) bool { return isInvalid(s.Columns[validate.Column(s, cell.Name)], cell) }) &&
			(len(own) == 0 || hasCells(table, own[0], func(cell doc.Field) bool { return isFirm(cell) || hasExactSource(own[0]) }))
	}
	return !slices.ContainsFunc(v.Fields, func(f doc.Field) bool { return isInvalid(s, f) }) && !slices.ContainsFunc(own, func(f doc.Field) bool {
		return isFirm(f) && !slices.ContainsFunc(v.Fields, func(read doc.Field) bool { return isSameValue(s, read.Value, f.Value) })
	})
}

// hasSameData reports whether two readings of one field have exactly the same values and cells.
func hasSameData(a, b []doc.Field) bool {
	return slices.EqualFunc(a, b, func(x, y doc.Field) bool {
		return x.Value == y.Value && slices.EqualFunc(x.Rows, y.Rows, func(x, y []doc.Field) bool {
			return len(x) == len(y) && !slices.ContainsFunc(x, func(cell doc.Field) bool {
				other := validate.Cell(y, cell.Name)
				return other == nil || other.Value != cell.Value
			})
		})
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
	c.out.ClearLayoutChanges(c.layout.Explains)
	c.finishLayout(route)
}

func (c *session) finishLayout(route doc.Route) {
	c.sortFields()
	c.out.Fields = validate.Fields(c.document.Type, c.out.Fields)
	c.decide()
	c.deriveRoute(route)
}

// takeValue replaces the extracted values of field s by v, unless they are equal and already accepted.
func (c *session) takeValue(s doc.FieldSpec, v induction.Value) {
	own := induction.ValuesOf(c.out, s)
	isSettled := len(own) > 0 && hasSameData(own, v.Fields) && !slices.ContainsFunc(slices.Concat(own, slices.Concat(own[0].Rows...)), isUnverified)
	isExact := func(f doc.Field) bool { return hasExactSource(f) && !accept.IsGuessed(f) }
	if c.isReviewed(s.Name) || isSettled || slices.ContainsFunc(own, isExact) {
		return
	}
	if v.Empty && c.isImported() && !slices.Contains(c.out.Empty, s.Name) {
		c.out.Empty = append(slices.Clone(c.out.Empty), s.Name)
	}
	differs := !c.layout.IsConfirmed && slices.ContainsFunc(own, func(f doc.Field) bool { return accept.Has(f, accept.LayoutDiffers) })
	isConfirmed := v.IsConfirmed() && !differs && s.Type != doc.IBAN // no template vouches for an account
	reason := accept.ModelTaught
	if isConfirmed {
		reason = accept.LayoutConfirmed
		c.recordWitnesses(v)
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

// recordWitnesses names the documents that confirm v in the result, so that undoing their reviews reopens this document.
func (c *session) recordWitnesses(v induction.Value) {
	for _, id := range v.Witnesses[:2] {
		if model := template.ModelPrefix + (&template.Sample{ID: string(id)}).Digest(); !slices.Contains(c.out.Models, model) {
			c.out.Models = append(slices.Clone(c.out.Models), model)
		}
	}
}

// applyFormats gives the extracted values the format in which reviewers have entered them in this layout.
func (c *session) applyFormats() {
	for _, s := range c.document.Type.Fields {
		f, v := c.out.Field(s.Name), c.layout.Values[s.Name]
		if f == nil || f.Box == nil || s.Repeated || isTable(s) || hasExactSource(*f) || len(v.Fields) == 0 || len(v.Witnesses) == 0 {
			continue
		}
		if read := v.Fields[0]; read.Value != f.Value && read.Page == f.Page && read.Box.Overlaps(*f.Box) && isSameValue(doc.FieldSpec{Type: doc.Text}, read.Raw, f.Raw) {
			accept.RecordValue(f, accept.TemplateAgrees, read.Value, 0)
		}
	}
	c.finishLayout(doc.RouteLocal)
}

// compareLayout compares the learned layout with the answer of the model of p, which has been merged, and records the
// fields that the layout has not reproduced. That makes the document an example; see package learn.
func (c *session) compareLayout(p doc.Provider) {
	d, route := c.document, map[bool]doc.Route{true: doc.RouteLLMLocal, false: doc.RouteLLMCloud}[p.LAN]
	if c.askedAlone != nil {
		c.out.NeedsModel, c.out.Agreement = c.askedAlone, nil
		c.takeLayout(c.askedAlone, route)
		return
	}
	var all, needed []string
	isSameWhole := true
	for _, s := range d.Type.Fields {
		v, answer := c.layout.Values[s.Name], induction.ValuesOf(c.out, s)
		isSame := v.State >= induction.Proposed && hasSameData(answer, v.Fields)
		isReproduced := isSame && v.State == induction.Verified
		isSameWhole = isSameWhole && isSame
		if all = append(all, s.Name); !isReproduced {
			needed = append(needed, s.Name)
		}
		isDisputed := slices.ContainsFunc(answer, func(f doc.Field) bool { return accept.StatusOf(f) == doc.ValueDisputed })
		if isSame && v.IsConfirmed() && !isDisputed && (p.Confirms || isReproduced && c.layout.IsFamiliar) {
			c.takeValue(s, v)
		} else if !isSame && v.IsCorrected {
			c.takeCorrection(s, v, answer)
		}
	}
	switch stored := d.Record.Result; {
	case wasRead(d.Record) && !usedLayout(d.Record) && stored.Type == d.Type.Name && len(stored.NeedsModel) > 0:
		needed = stored.NeedsModel // later examples may rest on this one
	case len(needed) == 0 && !c.layout.IsFamiliar:
		needed = all
	case len(needed) == 0:
		c.out.Models = append(slices.Clone(c.out.Models), induction.Reader)
	}
	if isSameWhole {
		c.out.ClearLayoutChanges(c.layout.Explains)
	}
	if c.out.NeedsModel = needed; c.layout.Values != nil {
		c.finishLayout(route)
	}
}

// takeCorrection shows v, which follows a reviewer's correction, in place of the model's answer for field s. Unless a second
// review has repeated the correction, v is disputed.
func (c *session) takeCorrection(s doc.FieldSpec, v induction.Value, answer []doc.Field) {
	c.takeValue(s, v)
	if f := c.out.Field(s.Name); v.State != induction.Verified && f != nil && f.Value == v.Fields[0].Value && !c.isReviewed(s.Name) {
		other := doc.Field{}
		if len(answer) > 0 {
			other = answer[0]
		}
		accept.RecordValue(f, accept.ModelDisputes, other.Value, modelOnlyConfidence)
		f.Alternatives = []doc.Alternative{{Value: other.Value, Confidence: modelOnlyConfidence, Source: other.Source}}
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
	case c.askedAlone != nil, c.isCheck:
		return 0
	case c.learnsLayouts() && c.layout.Examples < maxTaughtReadings:
		return usualReadings + c.layout.Examples
	case p.Confirms:
		return usualReadings
	}
	return 0
}
