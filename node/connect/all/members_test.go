package all_test

import (
	"bytes"
	"context"
	"net/http"
	"net/http/httptest"
	"os"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest"
)

// One member sends, and all of them say that the receiver fails, since when, and that it is well again.
func TestSite_AllMembersSayWhatIsBroken(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	s := nodetest.Start(t, 3)
	var broken atomic.Bool
	receiver := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		if broken.Load() {
			w.WriteHeader(http.StatusServiceUnavailable)
		}
	}))
	t.Cleanup(receiver.Close)
	if _, err := s.Members[2].AddWebhook(t.Context(), doc.WebhookSetting{Name: "erp", URL: receiver.URL, Private: []string{"127.0.0.1"}}); err != nil {
		t.Fatal(err)
	}
	all := func(state doc.ConnectionState) (seen []doc.Connection, ok func(context.Context) bool) {
		seen = make([]doc.Connection, len(s.Members))
		return seen, func(ctx context.Context) bool {
			for i, m := range s.Members {
				list, err := m.Connections(ctx)
				if err != nil || len(list) != 1 || list[0].State != state {
					return false
				}
				seen[i] = list[0]
			}
			return true
		}
	}
	_, well := all(doc.ConnectionOK)
	s.Until("all members know the webhook", well)
	broken.Store(true)
	began := time.Now()
	invoice, err := os.ReadFile("../../../packaging/samples/e-invoice.pdf")
	if err != nil {
		t.Fatal(err)
	}
	if _, err := s.Members[1].Submit(t.Context(), "1.pdf", bytes.NewReader(invoice), int64(len(invoice)), client.SubmitOptions{}); err != nil {
		t.Fatal(err)
	}
	seen, trouble := all(doc.ConnectionTrouble)
	s.Until("all members say that it fails, why, and since when", func(ctx context.Context) bool {
		return trouble(ctx) && !slices.ContainsFunc(seen, func(c doc.Connection) bool {
			return c.Since == nil || !c.Since.Equal(*seen[0].Since) || c.Cause == nil || c.Cause.Code != "refused_message"
		})
	})
	t.Logf("after %v: %s", time.Since(began), seen[0].Text)
	broken.Store(false)
	if trial, err := s.Members[0].TestWebhook(t.Context(), "erp"); err != nil || trial.Trouble != "" {
		t.Fatalf("%+v, %v", trial, err)
	}
	s.Until("all members say that it is well", well)
}
