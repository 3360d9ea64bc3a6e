package fill

import (
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check"
	"github.com/recto-edge/recto/node/extract/fields"
	"github.com/recto-edge/recto/node/extract/page"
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

// valueLookup returns the value that an LLM gave for field s, or false if it gave no usable value. extracted is
// the previously extracted field, or nil.
type valueLookup func(s doc.FieldSpec, extracted *doc.Field) (groundedValue, bool)

// scorer rates g, the value that an LLM gave for field s. extracted is the field that was found earlier, or nil.
// score is the confidence in g, before calibration. agrees reports whether the earlier value confirms g.
type scorer func(s doc.FieldSpec, g groundedValue, extracted *doc.Field) (score float64, agrees bool)

// providerSource returns the field source for values from p: a local or a cloud LLM.
func providerSource(p doc.Provider) doc.Source {
	if p.LAN {
		return doc.FromLLMLocal
	}
	return doc.FromLLMCloud
}

// mergeResponse merges the values from an LLM's response into the extraction result, and updates whether the
// document needs review. lookup returns the LLM's value for a field, and scoreValue rates it. cal turns that
// rating into a confidence.
//
// For each field in unverified, the LLM's value replaces the extracted value if it is more likely. Otherwise it
// becomes an alternative. A value is accepted if it meets the calibrated threshold. The fields in controls were
// requested only to measure the model's accuracy, so their values are just recorded.
func (c *fillSession) mergeResponse(p doc.Provider, model string, cal calibrator, unverified, controls []doc.FieldSpec, lookup valueLookup, scoreValue scorer) {
	source := providerSource(p)
	for _, s := range controls {
		extracted := c.out.Field(s.Name)
		if v, ok := lookup(s, extracted); ok {
			score, _ := scoreValue(s, v, extracted)
			c.out.Asked = append(c.out.Asked, doc.LLMValue{Field: s.Name, Model: model, Value: v.value, Score: score})
		}
	}
	var merged []mergedValue
	changed := false
	for _, s := range unverified {
		extracted := c.out.Field(s.Name)
		g, ok := lookup(s, extracted)
		if !ok {
			continue
		}
		score, agrees := scoreValue(s, g, extracted)
		asked := doc.LLMValue{Field: s.Name, Model: model, Value: g.value, Score: score}
		confidence, _ := cal.calibrate(s.Name, score)
		switch {
		case extracted != nil && sameValue(s, g.value, extracted.Value):
			extracted.Checks = append(slices.Clone(extracted.Checks), doc.CheckModelAgrees)
		case extracted != nil && extracted.Confidence >= confidence:
			extracted.Alternatives = append([]doc.Alternative{{Value: g.value, Confidence: confidence}}, extracted.Alternatives...)
			c.out.Asked = append(c.out.Asked, asked)
			continue // the extracted value keeps its status
		default:
			changed = true
			asked.Read = c.replaceField(s, extracted, g, doc.Field{Confidence: confidence, Source: source, Model: model})
		}
		c.out.Asked = append(c.out.Asked, asked)
		merged = append(merged, mergedValue{s, score, agrees})
	}
	if changed {
		check.ResetSumChecks(c.out.Fields)
	}
	c.out.Fields = check.Fields(c.document.Type, c.out.Fields)
	c.acceptValues(cal, model, merged)
	c.out.Models = append(slices.Clone(c.out.Models), model)
	c.out.Route = doc.RouteLLMCloud
	if p.LAN {
		c.out.Route = doc.RouteLLMLocal
	}
	if c.document.Type.Open(c.out.Fields, reviewLabels(c.document.Record, c.document.Type)) {
		c.out.Route = doc.RouteReview
		c.warnReviewsNeeded(p, cal, unverified)
	}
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
		c.out.Warnings = append(c.out.Warnings, fmt.Sprintf("%s returned the same values; they will be accepted without review once documents from %d more suppliers have been reviewed", p.Model, missing))
	}
}

// resolveCitation looks up an LLM's answer for field s and returns the matching value from the document. citations
// holds the answers by field name; each is a line number and a text in the excerpt e. It returns false if there is
// no answer or its text is not on that line. The exception is an answer that confirms a currency or country which
// local extraction inferred; extracted is that field, or nil.
func (c *fillSession) resolveCitation(s doc.FieldSpec, citations map[string]citation, e excerpt, extracted *doc.Field) (groundedValue, bool) {
	cited, ok := citations[s.Name]
	if !ok {
		return groundedValue{}, false
	}
	g, ok := e.ground(c.finder, s, cited)
	if !ok && e.confirmsInferred(s, cited, extracted) {
		return groundedValue{value: extracted.Value}, true
	}
	if !ok {
		c.cfg.Logger.Info("LLM value not found on the cited line", "id", c.document.Record.ID, "field", s.Name)
	}
	return g, ok
}

// replaceField stores the LLM's value g as the value of field s in the result. f supplies the confidence, source
// and model name for the new field. extracted is the existing field, which is overwritten; its old value is
// returned. If extracted is nil, a new field is added and nil is returned.
func (c *fillSession) replaceField(s doc.FieldSpec, extracted *doc.Field, g groundedValue, f doc.Field) *doc.Pick {
	f.Name, f.Value, f.Raw, f.Type, f.Method = s.Name, g.value, g.raw, s.Type, methodAsked
	if !g.notOnPage {
		f.Page, f.Box = g.page, &g.box
	}
	switch {
	case g.notOnPage:
		f.FailedChecks = []string{page.FoundOnPage}
	case !g.fromImage:
		f.Checks = []string{page.FoundOnPage}
	}
	if s.Type == doc.Money {
		f.Currency = c.finder.Hints().Currency
	}
	if extracted == nil {
		c.insertField(f)
		return nil
	}
	previous := doc.Pick{Field: s.Name, Value: extracted.Value, Confidence: extracted.Confidence, Known: slices.Contains(extracted.Checks, "vendor"), Model: extracted.Model}
	if extracted.Before > 0 {
		previous.Confidence = extracted.Before
	}
	f.Alternatives = append([]doc.Alternative{{Value: extracted.Value, Confidence: extracted.Confidence}}, slices.DeleteFunc(slices.Clone(extracted.Alternatives), func(a doc.Alternative) bool { return a.Value == g.value })...)
	*extracted = f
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

// acceptValues decides which of the LLM values in merged need no review, and marks them as accepted. A value must
// reach the confidence threshold in cal and fail no check. It must also be confirmed by a second source or by
// check digits. Any field in the result that fails a check loses its acceptance.
func (c *fillSession) acceptValues(cal calibrator, model string, merged []mergedValue) {
	for i := range c.out.Fields {
		f := &c.out.Fields[i]
		if len(f.FailedChecks) > 0 {
			f.Accepted = false
		}
	}
	for _, x := range merged {
		f := c.out.Field(x.spec.Name)
		confidence, meetsThreshold := cal.calibrate(x.spec.Name, x.score)
		if meetsThreshold && len(f.FailedChecks) == 0 && (x.confirmed || hasValidCheckDigits(*f) && c.isOnlyValidCandidate(x.spec, *f)) {
			if f.Before == 0 && f.Model != model {
				f.Before = f.Confidence // calibration of local extraction must not include the model's effect
			}
			f.Accepted, f.Confidence = true, max(f.Confidence, confidence)
		}
	}
	c.acceptTables()
}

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
// local extraction learns the layout, and a random sample of the rest, so that calibration stays accurate.
func (c *fillSession) sampleForReview() {
	if c.out.Route != doc.RouteLLMLocal && c.out.Route != doc.RouteLLMCloud {
		return
	}
	if n := c.cfg.Reviews.ReviewedCount(c.document.Type, c.words); n < c.settings.TeachPerVendor {
		c.out.Route = doc.RouteReview
		c.out.Warnings = append(c.out.Warnings, fmt.Sprintf("a model completed this document; %d of %d documents from its supplier have been confirmed, and the values that you confirm will be extracted without a model next time", n, c.settings.TeachPerVendor))
		return
	}
	sum := sha256.Sum256([]byte("audit " + c.document.Record.ID))
	if float64(binary.BigEndian.Uint32(sum[:]))/(1<<32) < c.cfg.Audit {
		c.out.Route = doc.RouteReview
	}
}
