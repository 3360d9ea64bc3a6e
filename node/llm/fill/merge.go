package fill

import (
	"crypto/sha256"
	"encoding/binary"
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/accept"
	"github.com/recto-edge/recto/node/extract/rules/check"
	"github.com/recto-edge/recto/node/extract/rules/fields"
	"github.com/recto-edge/recto/node/extract/value"
	"github.com/recto-edge/recto/node/llm/prompt"
)

// methodAsked is the Field.Method of a value that came from an LLM request.
const methodAsked = "asked"

// checkDigitChecks names the checks that a misread value cannot pass. The sum check is not included: on a till
// receipt it also passes for the amount before rounding.
var checkDigitChecks = []string{"iban", "vat"}

// mergedValue describes an LLM value that was merged into the result and may now be accepted.
type mergedValue struct {
	spec doc.FieldSpec
	// score is the value's confidence before calibration.
	score     float64
	confirmed bool // a second source, usually local extraction, agrees
}

// providerSource returns the field source for values from p: a local or a cloud LLM.
func providerSource(p doc.Provider) doc.Source {
	if p.LAN {
		return doc.FromLLMLocal
	}
	return doc.FromLLMCloud
}

// providerRoute returns the route of a document that a model of p has completed.
func providerRoute(p doc.Provider) doc.Route {
	if p.LAN {
		return doc.RouteLLMLocal
	}
	return doc.RouteLLMCloud
}

// merger merges one model's response into the result of a session.
type merger struct {
	*fillSession
	provider   doc.Provider
	model      string // see ModelName
	response   prompt.Response
	locator    locator
	calibrator calibrator
}

// merge merges the response to the request of route r, and updates whether the document needs review.
func (m merger) merge(r route) {
	t, labels := m.document.Type, reviewLabels(m.document.Record, m.document.Type)
	answeredBy := m.out.Route
	if t.Open(m.out.Fields, labels) {
		answeredBy = providerRoute(m.provider)
	}
	for _, s := range r.checked {
		m.crossCheck(s)
	}
	var merged []mergedValue
	for _, s := range r.open {
		if isTable(s) {
			m.mergeTable(m.locator.groundTable(s, m.response.Tables[s.Name]), doc.Field{Source: providerSource(m.provider), Model: m.model}, m.calibrator.threshold("").Holds)
		} else if v, ok := m.mergeValue(s); ok {
			merged = append(merged, v)
		}
	}
	if len(r.open) > 0 {
		m.out.Fields = check.Fields(t, m.out.Fields)
		m.confirmValues(m.calibrator, m.model, merged)
	}
	m.out.Models = append(slices.Clone(m.out.Models), m.model)
	if m.deriveRoute(answeredBy); t.Open(m.out.Fields, labels) {
		m.warnReviewsNeeded(m.provider, m.calibrator, r.open)
	}
}

// deriveRoute updates the route of the result. answeredBy becomes the route if the result no longer needs a review.
func (c *fillSession) deriveRoute(answeredBy doc.Route) {
	c.out.DeriveRoute(c.document.Type, reviewLabels(c.document.Record, c.document.Type), answeredBy)
}

// mergeValue merges the model's value for the open field s. It returns false unless the field now has that value.
//
// The value fills a missing field. It replaces an extracted value only if reviews have validated the model and
// show that its value is the more likely one. Otherwise it becomes a suggestion beside the field.
func (m merger) mergeValue(s doc.FieldSpec) (mergedValue, bool) {
	extracted := m.out.Field(s.Name)
	g, ok := m.locate(s)
	if !ok {
		return mergedValue{}, false
	}
	score, confirmed := scoreValue(s, g, extracted)
	confidence, _ := m.calibrator.calibrate(s.Name, score)
	asked := doc.LLMValue{Field: s.Name, Model: m.model, Value: g.value, Score: score}
	defer func() { m.out.Asked = append(m.out.Asked, asked) }()
	switch {
	case extracted != nil && sameValue(s, g.value, extracted.Value) && m.mayRepeatName(s):
		return mergedValue{}, false
	case extracted != nil && sameValue(s, g.value, extracted.Value):
		accept.Record(extracted, accept.ModelAgrees)
	case extracted != nil && (!m.calibrator.threshold(s.Name).Holds || extracted.Confidence >= confidence || accept.NeedsReviewer(*extracted)):
		accept.RecordValue(extracted, accept.ModelYields, g.value, confidence)
		m.suggest(extracted, g.value, confidence)
		return mergedValue{}, false
	default:
		asked.Read = m.replaceField(s, extracted, g, doc.Field{Confidence: confidence, Source: providerSource(m.provider), Model: m.model})
		check.ResetSumChecks(m.out.Fields)
	}
	return mergedValue{s, score, confirmed}, true
}

// mayRepeatName reports whether s is a name that a local model chose from an excerpt. The excerpt shows the extracted
// name as one cell, so the model repeats a mistake such as an attached logo text, and its agreement confirms nothing.
func (m merger) mayRepeatName(s doc.FieldSpec) bool {
	return s.Type == doc.Name && m.provider.LAN && !m.locator.wholePages
}

// locate returns the model's value for field s, without the usual mistakes of a small model: a label instead of the
// value or attached to it, a heading as the document's number, or the organisation's own name as the supplier's.
func (m merger) locate(s doc.FieldSpec) (groundedValue, bool) {
	extracted := m.out.Field(s.Name)
	g, ok := m.locator.locate(s, m.response.Values[s.Name], extracted)
	if extracted != nil && s.Type == doc.Identifier && sameValue(s, leadingLabel.ReplaceAllString(g.raw, ""), extracted.Value) {
		g.value = extracted.Value
	}
	isLabel := strings.HasSuffix(g.raw, ":") && s.Type == doc.Name
	isHeading := slices.Contains(doc.FactFields("number"), s.Name) && !value.HasDigit(g.value)
	return g, ok && !isLabel && !isHeading && !m.isOwnName(s, g.value)
}

// isOwnName reports whether s is the supplier's name and v names the company to which the document is addressed.
func (c *fillSession) isOwnName(s doc.FieldSpec, v string) bool {
	return c.out.Company != "" && slices.Contains(doc.FactFields("vendor"), s.Name) && sameValue(s, v, c.out.Company)
}

// leadingLabel matches the label in a value such as "No.4711".
var leadingLabel = regexp.MustCompile(`^\D+[.:#°] *`)

// suggest makes the model's value v the first alternative of f.
func (m merger) suggest(f *doc.Field, v string, confidence float64) {
	suggest(f, doc.Alternative{Value: v, Confidence: confidence, Source: providerSource(m.provider)})
}

// suggest makes first the first alternative of f.
func suggest(f *doc.Field, first doc.Alternative) {
	others := slices.DeleteFunc(slices.Clone(f.Alternatives), func(a doc.Alternative) bool { return a.Value == first.Value })
	f.Alternatives = append([]doc.Alternative{first}, others...)
}

// warnReviewsNeeded explains why a document needs review although the LLM of provider p confirmed all fields in
// unverified. The cause is that too few of the model's responses have been reviewed to trust it. It adds a warning
// to the result with the number of further reviews needed. It does nothing if the document needs review for
// another reason.
func (c *fillSession) warnReviewsNeeded(p doc.Provider, cal calibrator, unverified []doc.FieldSpec) {
	missing := 0
	for _, s := range unverified {
		f := c.out.Field(s.Name)
		if f == nil || !f.Accepted && !slices.Contains(f.Checks, doc.CheckModelAgrees) {
			return // the document needs review for another reason
		}
		if !f.Accepted {
			missing = max(missing, cal.threshold(s.Name).Missing)
		}
	}
	if missing > 0 {
		c.out.AddWarnings(doc.NewWarning(doc.WarnLLMReviewsNeeded, p.Model, missing))
	}
}

// replaceField stores the LLM's value g as the value of field s in the result. f supplies the confidence, source
// and model name for the new field. extracted is the existing field, which is overwritten; its old value is
// returned. If extracted is nil, a new field is added and nil is returned.
func (c *fillSession) replaceField(s doc.FieldSpec, extracted *doc.Field, g groundedValue, f doc.Field) *doc.Pick {
	f.Name, f.Value, f.Raw, f.Type, f.Method = s.Name, g.value, g.raw, s.Type, methodAsked
	if !g.notOnPage {
		f.Page, f.Box = g.page, &g.box
	}
	if g.notOnPage || !g.fromImage {
		accept.Check(&f, accept.FoundOnPage, !g.notOnPage)
	}
	if s.Type == doc.Money {
		f.Currency = c.finder.Hints().Currency
	}
	c.verify(&f, extracted, g)
	if extracted == nil {
		c.insertField(f)
		return nil
	}
	previous := doc.Pick{Field: s.Name, Value: extracted.Value, Confidence: extracted.Confidence, Known: slices.Contains(extracted.Checks, "vendor"), Model: extracted.Model}
	if extracted.Before > 0 {
		previous.Confidence = extracted.Before
	}
	f.Alternatives = append([]doc.Alternative{{Value: extracted.Value, Confidence: extracted.Confidence}}, slices.DeleteFunc(slices.Clone(extracted.Alternatives), func(a doc.Alternative) bool { return a.Value == g.value })...)
	accept.Propose(extracted, f)
	return &previous
}

// insertField adds f to the result, keeping the field order of the document type.
func (c *fillSession) insertField(f doc.Field) {
	c.out.Fields = append(c.out.Fields, f)
	order := func(x doc.Field) int {
		return slices.IndexFunc(c.document.Type.Fields, func(s doc.FieldSpec) bool { return s.Name == x.Name })
	}
	slices.SortStableFunc(c.out.Fields, func(a, b doc.Field) int { return order(a) - order(b) })
}

// confirmValues records which of the LLM values in merged are confirmed, and decides the result anew. A value must
// reach the confidence threshold in cal and fail no check. It must also be confirmed by a second source or by
// check digits.
func (c *fillSession) confirmValues(cal calibrator, model string, merged []mergedValue) {
	for _, x := range merged {
		f := c.out.Field(x.spec.Name)
		confidence, meetsThreshold := cal.calibrate(x.spec.Name, x.score)
		if meetsThreshold && len(f.FailedChecks) == 0 && (x.confirmed || hasValidCheckDigits(*f) && c.isOnlyValidCandidate(x.spec, *f)) {
			reason := accept.ValidatedModelAgrees
			if f.Model == model {
				reason = accept.ValidatedModelRead
			}
			accept.RecordFigure(f, reason, confidence)
		}
	}
	c.decide()
	c.doubtTables()
}

// decide derives the acceptance of the result's fields from their evidence. It replaces the fields, so pointers to
// them become stale.
func (c *fillSession) decide() { c.out.Fields = accept.Decide(c.document.Type, c.out.Fields) }

// isOnlyValidCandidate reports whether f is the only candidate for field s that has valid check digits, such as
// the only valid IBAN. This matters because check digits show that a value was read correctly, but not that it is
// the requested value.
func (c *fillSession) isOnlyValidCandidate(s doc.FieldSpec, f doc.Field) bool {
	return !slices.ContainsFunc(c.finder.Best(s.Name, candidatesPerField+1), func(o fields.Choice) bool {
		return !sameValue(s, o.Value, f.Value) && hasValidCheckDigits(check.Fields(doc.Type{Name: "one", Fields: []doc.FieldSpec{s}}, []doc.Field{{Name: s.Name, Type: s.Type, Value: o.Value}})[0])
	})
}

// hasValidCheckDigits reports whether f passed an IBAN or VAT ID check.
func hasValidCheckDigits(f doc.Field) bool {
	return slices.ContainsFunc(checkDigitChecks, func(p string) bool { return slices.Contains(f.Checks, p) })
}

// sampleForReview routes some LLM-completed documents to review: the first documents of each supplier, so that
// local extraction learns the layout, and a random sample of the rest, so that calibration stays accurate. A
// document that a second reader read teaches its layout without a review.
func (c *fillSession) sampleForReview(wasRead bool) {
	if c.out.Route != doc.RouteLLMLocal && c.out.Route != doc.RouteLLMCloud {
		return
	}
	if n := c.cfg.Reviews.ReviewedCount(c.document.Type, c.words); !wasRead && n < c.settings.TeachPerVendor {
		c.out.AddWarnings(doc.NewWarning(doc.WarnLLMCompleted, n, c.settings.TeachPerVendor))
		return
	}
	sum := sha256.Sum256([]byte("audit " + c.document.Record.ID))
	if float64(binary.BigEndian.Uint32(sum[:]))/(1<<32) < c.cfg.Audit {
		c.out.AddHolds(doc.ReviewHold{Code: doc.HoldModelSample})
	}
}
