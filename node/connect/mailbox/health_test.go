//go:build !core

package mailbox_test

import (
	"context"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/connect/mailbox"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest"
)

func TestHealth_NamesTheMessageThatAlwaysFails(t *testing.T) {
	box := mailbox.NewDovecotWithUnreadableMessage(t)
	s := nodetest.New(t, nil)
	m := s.Add()
	if err := m.Call(t.Context(), http.MethodPut, "/api/v1/mailbox/in", box, nil); err != nil {
		t.Fatal(err)
	}
	s.Until("the two later messages have arrived", func(ctx context.Context) bool {
		list, err := m.List(ctx, doc.Query{})
		return err == nil && len(list.Documents) == 2
	})
	s.Until("health names the first message", func(ctx context.Context) bool {
		type problem struct{ Code, Message string }
		var report struct{ Problems []problem }
		err := m.Call(ctx, http.MethodGet, "/api/v1/health", nil, &report)
		return err == nil && slices.ContainsFunc(report.Problems, func(p problem) bool {
			return p.Code == "messages_failed" && strings.Contains(p.Message, "UID 1 (")
		})
	})
}

func TestUnknownTypeIsRefused(t *testing.T) {
	m := nodetest.New(t, nil).Add()
	box := mailbox.Mailbox{Address: "imaps://127.0.0.1:1", User: "anna", Password: "secret", Type: "invoce"}
	err := m.Call(t.Context(), http.MethodPut, "/api/v1/mailbox/in", box, nil)
	if doc.CodeOf(err) != doc.Invalid || !strings.Contains(err.Error(), `no document type "invoce"`) {
		t.Errorf("adding the mailbox: %v", err)
	}
}
