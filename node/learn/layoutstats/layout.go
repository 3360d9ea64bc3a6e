package layoutstats

import (
	"cmp"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
)

// Layout holds the statistics of one learned layout.
type Layout struct {
	// Newest is the latest document that taught the layout. If the access scope hides all of those, it is the
	// latest document that the layout read.
	Newest               doc.ID
	Examples, Reviewed   int
	Processed, ReadAlone int
	Audits, AuditsAgreed int
	// LastSent is the latest document that the layout did not read alone, apart from audits.
	LastSent        doc.ID
	LastFailedAudit doc.ID
	// Suspects lists the unchecked documents that the layout read between a failed audit and the audit before it,
	// newest first.
	Suspects []doc.ID
	// Areas lists the areas whose text has caused requests or reviews, the most first. Each is located in the latest
	// document that offers it.
	Areas []doc.ChangingArea
	// Teachers lists the documents that taught the layout, including those outside the access scope.
	Teachers []doc.ID

	areaIndex map[string]int // positions in Areas, by ID
}

// summarise returns a Layout for each group of examples, without counting the examples.
// entries is ordered newest first.
func summarise(groups [][]doc.ID, entries []*entry, scope accessscope.Scope) []Layout {
	layouts, layoutOf := make([]Layout, len(groups)), map[doc.ID]*Layout{}
	for i, group := range groups {
		layouts[i].Teachers = group
		for _, id := range group {
			layoutOf[id] = &layouts[i]
		}
	}
	// A result names its layout by the oldest example, which may since have been erased or have expired. The later
	// examples that name the same document lead to the layout.
	for _, e := range entries {
		if e.layout != "" && layoutOf[e.layout] == nil {
			layoutOf[e.layout] = layoutOf[e.id]
		}
	}
	nextAuditFailed := map[*Layout]bool{}
	for _, e := range entries {
		l := cmp.Or(layoutOf[e.id], layoutOf[e.layout])
		if l != nil && scope.At(e.receivedAt).Allows(e.typeName, e.sender) {
			l.countAreas(e)
		}
		if l == nil || e.outcome == "" {
			continue
		}
		if e.isAudit() {
			nextAuditFailed[l] = e.isFailedAudit()
		}
		if !scope.At(e.receivedAt).Allows(e.typeName, e.sender) {
			continue
		}
		l.count(e)
		if nextAuditFailed[l] && e.reliesOnLayout() {
			l.Suspects = append(l.Suspects, e.id)
		}
	}
	for i := range layouts {
		layouts[i].sortAreas()
	}
	return layouts
}

// count adds a document that is older than those counted so far.
func (l *Layout) count(e *entry) {
	l.Newest = cmp.Or(l.Newest, e.id)
	l.Processed++
	switch e.outcome {
	case doc.LayoutReadAlone:
		l.ReadAlone++
	case doc.LayoutAuditAgreed:
		l.Audits++
		l.AuditsAgreed++
	case doc.LayoutAuditDisagreed:
		l.Audits++
		l.LastFailedAudit = cmp.Or(l.LastFailedAudit, e.id)
	default:
		l.LastSent = cmp.Or(l.LastSent, e.id)
	}
}

// countExample adds an example that is newer than those counted so far.
func (l *Layout) countExample(e *entry) {
	l.Newest = e.id
	l.Examples++
	if e.isReviewed {
		l.Reviewed++
	}
}
