package fill

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/accept"
	"github.com/recto-edge/recto/node/extract/trust"
	"github.com/recto-edge/recto/node/extract/value"
)

// acceptUsualValues accepts an unverified currency or country if reviews show that the organisation's documents
// reliably have that value. This avoids a request or review merely to confirm that a local shop uses the local
// currency.
func (c *fillSession) acceptUsualValues() {
	accepted := false
	for _, s := range FieldsToRequest(c.document.Type, c.out, reviewLabels(c.document.Record, c.document.Type)) {
		f := c.out.Field(s.Name)
		if s.Type != doc.Currency && s.Type != doc.Country || f == nil || len(f.FailedChecks) > 0 {
			continue
		}
		_, targets := c.cfg.Reviews.ReviewSamples(c.document.Type.Name, "")
		target, own := targets.Fields[s.Name]
		if !own {
			target = targets.Default
		}
		if isUsual(c.cfg.Reviews.Said(c.document.Type.Name, s.Name), f.Value, target) {
			accept.Record(f, accept.UsualValue)
			accepted = true
		}
	}
	if !accepted {
		return
	}
	c.decide()
	c.deriveRoute(doc.RouteLocal)
}

// isUsual reports whether the value v, such as a currency, is so common on the organisation's documents that it
// needs no review. reviewed holds the extracted and the correct value from past reviews. It measures how common a
// value is by the share of suppliers that use it. v qualifies if past values that were at least as common met the
// accuracy target t. A supplier's own documents are left out when its values are rated.
func isUsual(reviewed []doc.FieldFeedback, v string, t doc.Target) bool {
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
	p := trust.Promised(samples, trust.Target{Precision: t.Precision, Delta: t.Delta, MinGroups: t.MinGroups, Apart: t.Apart})
	return p.Holds && share(v, "") >= p.Threshold
}
