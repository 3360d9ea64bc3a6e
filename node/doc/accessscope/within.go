package accessscope

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// Within returns a scope that allows only documents that both s and limit allow: their common types and their common
// sources. It leaves out a document that one scope allows only by its type, and the other only by its source.
func (s Scope) Within(limit Scope) Scope {
	if !s.IsRestricted() {
		return limit
	}
	if !limit.IsRestricted() {
		return s
	}
	both := Scope{Types: slices.DeleteFunc(slices.Clone(s.Types), func(name string) bool { return !slices.Contains(limit.Types, name) })}
	for _, own := range s.sourcePeriods() {
		for _, other := range limit.sourcePeriods() {
			switch common, ok := own.intersect(other); {
			case !ok:
			case common.isUnlimited():
				both.Sources = append(both.Sources, common.source)
			default:
				both = both.WithUploads(common.source, common.since, common.until)
			}
		}
	}
	if !both.IsRestricted() {
		return Nobody
	}
	return both
}

// sourcePeriods returns a period for each entry of s.Sources.
func (s Scope) sourcePeriods() []period {
	all, unlimited := slices.Clone(s.periods), slices.Clone(s.Sources)
	for _, p := range s.periods {
		i := slices.Index(unlimited, p.source) // each period has an entry of its own
		unlimited = slices.Delete(unlimited, i, i+1)
	}
	for _, source := range unlimited {
		all = append(all, period{source: source})
	}
	return all
}

func (p period) isUnlimited() bool { return p.since.IsZero() && p.until.IsZero() }

// intersect returns the period that covers the files of both p and o, and reports whether their sources overlap.
func (p period) intersect(o period) (period, bool) {
	if doc.IsFromSource(o.source, p.source) {
		p.source = o.source
	}
	if o.since.After(p.since) {
		p.since = o.since
	}
	if p.until.IsZero() || !o.until.IsZero() && o.until.Before(p.until) {
		p.until = o.until
	}
	return p, doc.IsFromSource(p.source, o.source)
}
