package api

import (
	"context"
	"net/http"
	"slices"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
)

func TestAliasPath(t *testing.T) {
	t.Parallel()
	for path, want := range map[string]string{
		"/api/v1/cloud":                            "/api/v1/llm",
		"/api/v1/cloud/providers/:name/key":        "/api/v1/llm/providers/:name/key",
		"/api/v1/cloud/providers/:name/trial/plan": "/api/v1/llm/providers/:name/evaluation/plan",
		"/api/v1/cloudy":                           "",
		"/api/v1/documents/:id":                    "",
		"/cloud":                                   "",
	} {
		if got := aliasPath(path); got != want {
			t.Errorf("aliasPath(%q) = %q, want %q", path, got, want)
		}
	}
}

func TestAliasIsServedAsItsOriginal(t *testing.T) {
	t.Parallel()
	labels, events := make(chan string, 16), make(chan doc.AuditEvent, 16)
	w := start(t, func(c *Config) {
		c.Observe = func(_, route string, _ int, _ time.Duration) { labels <- route }
		c.Deed = func(_ context.Context, event doc.AuditEvent) error {
			events <- event
			return nil
		}
	})
	// send returns the audit events of one request, without their times.
	send := func(role auth.Role, path string, wantCode int) (logged []doc.AuditEvent) {
		wantStatus(t, path, w.as(role, "DELETE", path, ""), wantCode)
		if got, want := <-labels, "/api/v1/users/:user/second"; got != want {
			t.Errorf("%s has the metrics label %q, want %q", path, got, want)
		}
		for len(events) > 0 {
			event := <-events
			event.At = time.Time{}
			logged = append(logged, event)
		}
		return logged
	}
	for role, status := range map[auth.Role]int{auth.Admin: http.StatusNotFound, auth.Reader: http.StatusForbidden} {
		original := send(role, "/api/v1/users/nobody/second", status)
		alias := send(role, "/api/v1/users/nobody/second-factor", status)
		if len(original) == 0 || !slices.Equal(alias, original) {
			t.Errorf("as %s the alias logs %+v, the original %+v", role, alias, original)
		}
	}

	spec := servedDocument(t, w)
	original := spec.Paths.Value("/api/v1/users/{user}/second").Delete
	alias := spec.Paths.Value("/api/v1/users/{user}/second-factor").Delete
	if !original.Deprecated || alias.Deprecated || original.OperationID != "delete_users_user_second" {
		t.Errorf("the OpenAPI document has %+v for the original and %+v for the alias", original, alias)
	}
}
