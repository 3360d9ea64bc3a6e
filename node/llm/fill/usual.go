package fill

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/learned/trust"
)

// acceptUsualValues accepts an unverified currency or country if reviews show that the organisation's documents
// reliably have that value. This avoids a request or review merely to confirm that a local shop uses the local
// currency.
func (c *session) acceptUsualValues() {
	accepted := false
	for _, s := range c.openFields() {
		f := c.out.Field(s.Name)
		if s.Type != doc.Currency && s.Type != doc.Country || f == nil || len(f.FailedChecks) > 0 {
			continue
		}
		_, targets := c.cfg.Reviews.ReviewSamples(c.document.Type.Name, "")
		if isUsual(c.cfg.Reviews.Said(c.document.Type.Name, s.Name), *f, targets) {
			accept.Record(f, accept.UsualValue)
			accepted = true
		}
	}
	if accepted {
		c.decide()
		c.deriveRoute(doc.RouteLocal)
	}
}

// isUsual reports whether the value of f, such as a currency, is so common on the organisation's documents that it
// needs no review. reviewed holds the extracted and the correct value from past reviews. It measures how common a
// value is by the share of suppliers that use it. A value qualifies if past values that were at least as common met the
// accuracy target. A supplier's own documents are left out when its values are rated.
func isUsual(reviewed []doc.FieldFeedback, f doc.Field, targets doc.Targets) bool {
	vendors := map[string]map[string]bool{} // suppliers by value
	all := map[string]bool{}
	for _, x := range reviewed {
		if vendors[x.Right] == nil {
			vendors[x.Right] = map[string]bool{}
		}
		vendors[x.Right][x.Vendor], all[x.Vendor] = true, true
	}
	share := func(v, excluded string) float64 {
		with, total := len(vendors[v]), len(all)
		if vendors[v][excluded] {
			with--
		}
		if all[excluded] {
			total--
		}
		return value.RoundConfidence(float64(with) / float64(max(1, total)))
	}
	var samples []trust.Sample
	for _, x := range reviewed {
		if x.Read != "" {
			samples = append(samples, trust.Sample{Group: x.Vendor, Score: share(x.Read, x.Vendor), Right: x.Read == x.Right})
		}
	}
	p := precisionBound(samples, targets, f.Name)
	return p.Holds && share(f.Value, "") >= p.Threshold
}
