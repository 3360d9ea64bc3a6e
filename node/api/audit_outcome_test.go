package api

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"github.com/gofiber/fiber/v3"

	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/compliance/audit"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
)

// streamWith returns a handler that streams a file, and ends it with err.
func streamWith(err error) func(*Request) error {
	return func(r *Request) error {
		return r.Stream("text/plain", "file", func(context.Context, io.Writer) error { return err })
	}
}

func TestAuditOutcomeDoesNotDependOnTheStatus(t *testing.T) {
	t.Parallel()
	invalid := doc.Errorf(doc.Invalid, "not valid")
	for name, c := range map[string]struct {
		handle  func(r *Request) error
		outcome string // empty: only the intent is written
	}{
		"a refusal shown with 200": {func(r *Request) error { _ = r.Audit(invalid); return nil }, "thing.set 400"},
		"a returned refusal":       {func(*Request) error { return invalid }, "thing.set 400"},
		"a change shown with 403":  {func(r *Request) error { r.AuditDone(); r.ShowError(invalid); r.SetStatus(403); return nil }, "thing.set 200"},
		"an error after a change":  {func(r *Request) error { r.AuditDone(); return errors.New("cannot render") }, "thing.set 200"},
		"a question":               {func(r *Request) error { r.AuditUnchanged(); return nil }, "unchanged 304"},
		"a deferred change": {func(*Request) error {
			return &doc.Error{Code: doc.Conflict, Err: &audit.Deferred{Action: "thing.request"}}
		}, "thing.request 202"},
		"a complete stream": {streamWith(nil), "thing.set 200"},
		"a broken stream":   {streamWith(errors.New("the disk has failed")), "thing.set 500"},
		"no outcome":        {func(r *Request) error { return r.Redirect("/") }, ""},
	} {
		var nodeLog strings.Builder
		log, accounts := &auditLog{}, auth.New(auth.Config{}, settingtest.New())
		route := Route{Method: "POST", Path: "/thing", Perm: auth.Public, Page: true, Action: "thing.set", Handle: c.handle}
		s, err := New(Config{Deed: log.write, Logger: slog.New(slog.NewTextHandler(&nodeLog, nil))}, accounts, Ports{More: []Route{route}})
		if err != nil {
			t.Fatal(err)
		}
		res, err := s.app.Test(httptest.NewRequestWithContext(t.Context(), http.MethodPost, "/thing", nil), fiber.TestConfig{})
		if err == nil {
			err = res.Body.Close()
		}
		if (err != nil) != (name == "a broken stream") {
			t.Fatalf("%s: the request ends with %v", name, err)
		}
		want := slices.DeleteFunc([]string{"thing.set 102", c.outcome}, func(event string) bool { return event == "" })
		if events := log.reset(false); !slices.Equal(events, want) {
			t.Errorf("%s: the events are %q, want %q", name, events, want)
		}
		if isReported := strings.Contains(nodeLog.String(), MissingOutcomeMessage); isReported != (c.outcome == "") {
			t.Errorf("%s: the node's log reads %s", name, nodeLog.String())
		}
	}
}
