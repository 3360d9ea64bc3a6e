package migrate

import (
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// AuditEvent returns the stored event without the search terms that releases up to 0.13.0 recorded. The stored entry
// cannot change, because it is part of a hash chain. describe returns the query of a URL as it is recorded now.
func AuditEvent(event doc.AuditEvent, describe func(query string) string) doc.AuditEvent {
	kind, _, _ := strings.Cut(event.Action, ".")
	if (kind == "document" || kind == "audit") && event.Document == "" && strings.Contains(event.About, "=") {
		event.About = describe(event.About)
	}
	return event
}
