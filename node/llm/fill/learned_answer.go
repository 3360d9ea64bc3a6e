package fill

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/extract/learned/induction"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
)

// compareLayout compares the learned layout with the answer of the model of p, which has been merged.
func (c *session) compareLayout(p doc.Provider) {
	route := map[bool]doc.Route{true: doc.RouteLLMLocal, false: doc.RouteLLMCloud}[p.LAN]
	if c.askedAlone != nil {
		c.recordLayout(doc.LayoutSentInPart, c.out.Layout.Reasons)
		c.out.NeedsModel, c.out.Agreement = c.askedAlone, nil
		c.takeLayout(c.askedAlone, route)
		return
	}
	var differing []string
	for _, s := range c.document.Type.Fields {
		v, answer := c.layout.Values[s.Name], induction.ValuesOf(c.out, s)
		isSame := v.State >= induction.Proposed && fields.HaveSameData(answer, v.Fields) &&
			!slices.ContainsFunc(answer, lesson.OverrulesModel)
		isRespelled := !isSame && v.State >= induction.Proposed && haveSameText(s, answer, v.Fields) &&
			!slices.ContainsFunc(answer, lesson.OverrulesModel)
		isVerified := v.State == induction.Verified && !c.layout.HasGeneralDoubt()
		isDisputed := slices.ContainsFunc(answer, func(f doc.Field) bool { return accept.StatusOf(f) == doc.ValueDisputed })
		switch {
		case slices.ContainsFunc(withCells(answer), accept.IsReadFromImage): // the layout has only the result of OCR
		case !isSame && v.IsCorrected, isRespelled && v.WasCorrected:
			c.takeCorrection(s, v, answer)
		case (isSame || isRespelled && isVerified) && v.IsConfirmed() && !isDisputed && (p.Confirms || isVerified):
			c.takeValue(s, v)
		case !isSame && !isRespelled && v.State != induction.Unlearnable:
			differing = append(differing, s.Name)
		}
	}
	c.recordAnswer(differing)
	if c.layout.Values == nil {
		return
	}
	c.finishLayout(route)
}

// haveSameText reports whether the answer a and the layout's reading b of field s differ at most in how they spell the printed text.
func haveSameText(s doc.FieldSpec, a, b []doc.Field) bool {
	isSameRow := func(x, y []doc.Field) bool {
		return !slices.ContainsFunc(s.Columns, func(column doc.FieldSpec) bool {
			cellOf := func(row []doc.Field) []doc.Field { return induction.ValuesOf(doc.Result{Fields: row}, column) }
			return !haveSameText(column, cellOf(x), cellOf(y))
		})
	}
	return slices.EqualFunc(a, b, func(x, y doc.Field) bool {
		switch {
		case isTable(s):
			return slices.EqualFunc(x.Rows, y.Rows, isSameRow)
		case hasOptions(s):
			return x.Value == y.Value
		case s.Structured:
			return strings.EqualFold(x.Value, y.Value)
		}
		return induction.IsSameText(x.Value, y.Value) || omitsLegalForm(x, y)
	})
}

// omitsLegalForm reports whether answer is the name that the layout has read, without its legal form. The reverse is a
// difference, because the layout has then missed printed text.
func omitsLegalForm(answer, read doc.Field) bool {
	isSamePlace := answer.Box != nil && read.Box != nil && answer.Page == read.Page && answer.Box.Overlaps(*read.Box)
	return isSamePlace && masterdata.HasLegalForm(read.Value) && masterdata.NameKey(answer.Value) == masterdata.NameKey(read.Value) &&
		strings.HasPrefix(strings.ToLower(read.Value), strings.ToLower(answer.Value))
}

// isUnconfirmedInference reports whether a layout that is not yet confirmed has inferred f, as it infers an option from
// a wording. Such a value may only repeat the model's earlier interpretation, so it is not an independent second
// reading.
func isUnconfirmedInference(f doc.Field) bool {
	return f.Model == induction.Reader && accept.Has(f, accept.Inferred) && !accept.Has(f, accept.LayoutConfirmed)
}

// recordAnswer records that a model has read the whole document, and for which fields it differs from the layout.
// Result.NeedsModel is then never empty, which makes the document an example; see package learn.
func (c *session) recordAnswer(differing []string) {
	reasons := c.out.Layout.Reasons
	if c.out.NeedsModel = c.fieldsIn(reasons); c.out.NeedsModel == nil {
		for _, s := range c.document.Type.Fields {
			c.out.NeedsModel = append(c.out.NeedsModel, s.Name)
		}
	}
	stored := c.document.Record.Result
	isRepeated := wasAnswered(c.document.Record) && stored.TypeRevision == c.out.TypeRevision
	switch {
	case isRepeated && stored.Layout != nil && len(stored.NeedsModel) > 0: // an audit keeps its outcome
		c.out.Layout, c.out.NeedsModel = stored.Layout, stored.NeedsModel
	case !c.isAudit, c.out.HasWarning(doc.WarnLLMPagesUnread), c.out.HasWarning(doc.WarnLLMPageLimit):
		c.recordLayout(doc.LayoutSent, reasons)
	case len(differing) == 0:
		c.recordLayout(doc.LayoutAuditAgreed, nil)
	default:
		c.recordLayout(doc.LayoutAuditDisagreed, nil)
		c.out.Layout.Differing = differing
	}
}

// takeCorrection shows v, which follows a reviewer's correction, in place of the model's answer for field s. Unless a
// second review has repeated the correction, the field is disputed, and a value that was cleared is still shown.
func (c *session) takeCorrection(s doc.FieldSpec, v induction.Value, answer []doc.Field) {
	if v.State == induction.Verified || len(v.Fields) > 0 {
		c.takeValue(s, v)
	}
	f, other := c.out.Field(s.Name), doc.Field{}
	if len(answer) > 0 {
		other = answer[0]
	}
	switch {
	case f == nil, c.isReviewed(s.Name):
	case v.State == induction.Verified: // the evidence keeps v from being learned as the model's answer
		accept.RecordValue(f, accept.ModelYields, other.Value, 0)
	case len(v.Fields) == 0:
		accept.Record(f, accept.CorrectedBefore)
	case f.Value == v.Fields[0].Value:
		accept.RecordValue(f, accept.ModelDisputes, other.Value, modelOnlyConfidence)
		if !isTable(s) {
			f.Alternatives = []doc.Alternative{{Value: other.Value, Confidence: modelOnlyConfidence, Source: other.Source}}
		}
	}
}
