package health

import (
	"maps"
	"slices"
)

// checkOverdue reports each type that has documents whose review is overdue.
func (l *problemList) checkOverdue(overdue map[string]int) {
	const format = "Reviews of the type %s are overdue (documents: %d): open the inbox, and select Overdue."
	for _, name := range slices.Sorted(maps.Keys(overdue)) {
		if overdue[name] > 0 {
			l.add(Queue, Warning, "review_overdue", nil, format, name, overdue[name]).ID += name
		}
	}
}
