package migrate

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestAuditEvent_HidesOnlyQueries(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		event doc.AuditEvent
		want  string
	}{
		{doc.AuditEvent{Action: "document.export", About: "q=Lee"}, "hidden"},
		{doc.AuditEvent{Action: "audit.export", About: "q=Lee"}, "hidden"},
		{doc.AuditEvent{Action: "document.read", Document: "a", About: "q=Lee.pdf"}, "q=Lee.pdf"},
		{doc.AuditEvent{Action: "user.add", About: "cn=Lee"}, "cn=Lee"},
	} {
		if got := AuditEvent(c.event, func(string) string { return "hidden" }).About; got != c.want {
			t.Errorf("%+v: got %q", c.event, got)
		}
	}
}
