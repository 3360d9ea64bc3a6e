package health

import (
	"maps"
	"slices"
)

// checkLayoutAudits reports each type that has documents to reprocess after a failed audit.
func (l *problemList) checkLayoutAudits(suspects map[string]int) {
	const format = "An audit disagreed with a layout of %s (documents to check: %d): reprocess them on the tab Layouts."
	for _, name := range slices.Sorted(maps.Keys(suspects)) {
		l.add(Queue, Warning, "layout_audit", nil, format, name, suspects[name]).ID += name
	}
}
