package audit

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/migrate"
)

func TestSearchTermsAreNeitherRecordedNorShown(t *testing.T) {
	for query, want := range map[string]string{
		"type=invoice&format=csv&q=Ann+Lee":  "type=invoice&format=csv&q=hidden",
		"vendor=Lee&q=&reference=7&tag=Lee":  "vendor=hidden&reference=hidden&tag=hidden",
		"%71=Lee&Lee&find=Lee&to=2026-01-31": "to=2026-01-31",
	} {
		stored := doc.AuditEvent{Action: "document.export", About: query}
		if recorded, shown := DescribeFilters(query), migrate.AuditEvent(stored, DescribeFilters).About; recorded != want || shown != want {
			t.Errorf("%s is recorded as %q and shown as %q, want %q", query, recorded, shown, want)
		}
	}
}
