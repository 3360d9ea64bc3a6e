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
	spec      doc.FieldSpec
	score     float64
	confirmed bool // a second source, usually local extraction, agrees
}

// valueLookup returns the value that a model gave for field s, or false if it gave no usable value. The argument
// before is the previously extracted field, or nil.
type valueLookup func(s doc.FieldSpec, before *doc.Field) (groundedValue, bool)

// scorer returns the raw score of LLM value g and whether g confirms the previously extracted field before, which
// may be nil.
type scorer func(s doc.FieldSpec, g groundedValue, before *doc.Field) (score float64, agrees bool)

// providerSource returns the field source for values from p: a local or a cloud LLM.
func providerSource(p doc.Provider) doc.Source {
	if p.LAN {
		return doc.FromLLMLocal
	}
	return doc.FromLLMCloud
}

// mergeResponse merges a model's values for the fields in open into the result and updates its route. A value
// replaces the extracted value if it is more likely and otherwise becomes an alternative; it is accepted if it
// meets the calibrated threshold. Values for the fields in controls are only recorded.
func (c *fillSession) mergeResponse(p doc.Provider, model string, j calibrator, open, controls []doc.FieldSpec, said valueLookup, scored scorer) {
	source := providerSource(p)
	for _, s := range controls {
		before := c.out.Field(s.Name)
		if v, ok := said(s, before); ok {
			score, _ := scored(s, v, before)
			c.out.Asked = append(c.out.Asked, doc.Asked{Field: s.Name, Model: model, Value: v.value, Score: score})
		}
	}
	var got []mergedValue
	changed := false
	for _, s := range open {
		before := c.out.Field(s.Name)
		g, ok := said(s, before)
		if !ok {
			continue
		}
		score, agrees := scored(s, g, before)
		asked := doc.Asked{Field: s.Name, Model: model, Value: g.value, Score: score}
		likely, _ := j.calibrate(s.Name, score)
		switch {
		case before != nil && sameValue(s, g.value, before.Value):
			before.Checks = append(slices.Clone(before.Checks), doc.CheckModelAgrees)
		case before != nil && before.Confidence >= likely:
			before.Alternatives = append([]doc.Alternative{{Value: g.value, Confidence: likely}}, before.Alternatives...)
			c.out.Asked = append(c.out.Asked, asked)
			continue // the extracted value keeps its status
		default:
			changed = true
			asked.Read = c.replaceField(s, before, g, doc.Field{Confidence: likely, Source: source, Model: model})
		}
		c.out.Asked = append(c.out.Asked, asked)
		got = append(got, mergedValue{s, score, agrees})
	}
	if changed {
		check.ResetSumChecks(c.out.Fields)
	}
	c.out.Fields = check.Fields(c.document.Type, c.out.Fields)
	c.acceptValues(j, model, got)
	c.out.Models = append(slices.Clone(c.out.Models), model)
	c.out.Route = doc.RouteLLMCloud
	if p.LAN {
		c.out.Route = doc.RouteLLMLocal
	}
	if c.document.Type.Open(c.out.Fields, reviewLabels(c.document.Record, c.document.Type)) {
		c.out.Route = doc.RouteReview
		c.warnReviewsNeeded(p, j, open)
	}
}

// warnReviewsNeeded adds a warning with the number of further reviews that calibration needs, if the model agrees
// with all unverified fields and only missing reviews prevent their acceptance.
func (c *fillSession) warnReviewsNeeded(p doc.Provider, j calibrator, open []doc.FieldSpec) {
	missing := 0
	for _, s := range open {
		f := c.out.Field(s.Name)
		if f == nil || !f.Accepted && !slices.Contains(f.Checks, doc.CheckModelAgrees) {
			return // the document needs review for another reason
		}
		if !f.Accepted {
			missing = max(missing, j.threshold(s.Name).Missing)
		}
	}
	if missing > 0 {
		c.out.Warnings = append(c.out.Warnings, fmt.Sprintf("%s reads the same; it counts without review once documents of %d more suppliers are reviewed", p.Model, missing))
	}
}

// resolveCitation returns the value that the model's citation for field s refers to. It reports false if there is
// no citation, or if the citation neither matches the page nor confirms an inferred value.
func (c *fillSession) resolveCitation(s doc.FieldSpec, said map[string]citation, e excerpt, before *doc.Field) (groundedValue, bool) {
	at, ok := said[s.Name]
	if !ok {
		return groundedValue{}, false
	}
	g, ok := e.ground(c.finder, s, at)
	if !ok && e.confirmsInferred(s, at, before) {
		return groundedValue{value: before.Value}, true
	}
	if !ok {
		c.cfg.Logger.Info("a model named what does not stand there", "id", c.document.Record.ID, "field", s.Name)
	}
	return g, ok
}

// replaceField replaces the extracted field before with LLM value g, using f as the template, and returns the
// replaced value. If before is nil, it inserts a new field and returns nil.
func (c *fillSession) replaceField(s doc.FieldSpec, before *doc.Field, g groundedValue, f doc.Field) *doc.Pick {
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
	if before == nil {
		c.insertField(f)
		return nil
	}
	read := doc.Pick{Field: s.Name, Value: before.Value, Confidence: before.Confidence, Known: slices.Contains(before.Checks, "vendor"), Model: before.Model}
	if before.Before > 0 {
		read.Confidence = before.Before
	}
	f.Alternatives = append([]doc.Alternative{{Value: before.Value, Confidence: before.Confidence}}, slices.DeleteFunc(slices.Clone(before.Alternatives), func(a doc.Alternative) bool { return a.Value == g.value })...)
	*before = f
	return &read
}

// insertField adds f to the result, keeping the field order of the document type.
func (c *fillSession) insertField(f doc.Field) {
	c.out.Fields = append(c.out.Fields, f)
	order := func(x doc.Field) int {
		return slices.IndexFunc(c.document.Type.Fields, func(s doc.FieldSpec) bool { return s.Name == x.Name })
	}
	slices.SortStableFunc(c.out.Fields, func(a, b doc.Field) int { return order(a) - order(b) })
}

// acceptValues marks the merged values that need no review as accepted: they must meet the calibrated threshold,
// fail no check, and be confirmed by a second source or by check digits. Any field with a failed check loses its
// acceptance.
func (c *fillSession) acceptValues(j calibrator, model string, got []mergedValue) {
	for i := range c.out.Fields {
		f := &c.out.Fields[i]
		if len(f.FailedChecks) > 0 {
			f.Accepted = false
		}
	}
	for _, x := range got {
		f := c.out.Field(x.spec.Name)
		confidence, enough := j.calibrate(x.spec.Name, x.score)
		if enough && len(f.FailedChecks) == 0 && (x.confirmed || hasValidCheckDigits(*f) && c.isOnlyValidCandidate(x.spec, *f)) {
			if f.Before == 0 && f.Model != model {
				f.Before = f.Confidence // calibration of local extraction must not include the model's effect
			}
			f.Accepted, f.Confidence = true, max(f.Confidence, confidence)
		}
	}
	c.acceptTables()
}

// isOnlyValidCandidate reports whether no other candidate for field s has valid check digits. Check digits show
// that a value was read correctly, not that it is the requested value.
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
	if n := c.cfg.Reviews.Confirmed(c.document.Type, c.words); n < c.settings.TeachPerVendor {
		c.out.Route = doc.RouteReview
		c.out.Warnings = append(c.out.Warnings, fmt.Sprintf("a model completed this document; of its vendor %d of %d documents were confirmed, and what you confirm is read without a model next time", n, c.settings.TeachPerVendor))
		return
	}
	sum := sha256.Sum256([]byte("audit " + c.document.Record.ID))
	if float64(binary.BigEndian.Uint32(sum[:]))/(1<<32) < c.cfg.Audit {
		c.out.Route = doc.RouteReview
	}
}
