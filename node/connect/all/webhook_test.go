package all_test

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"os"
	"sync"
	"testing"
	"time"

	"github.com/recto-edge/recto/embedded/porttest"
	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest"
)

// ear is a receiver that may be killed and started again at the same address.
type ear struct {
	mu     sync.Mutex
	heard  map[doc.ID]doc.Facts
	server *http.Server
	addr   string
}

func (e *ear) start(t *testing.T) {
	t.Helper()
	if e.addr == "" {
		e.addr = porttest.Addr(t)
	}
	l, err := net.Listen("tcp", e.addr)
	if err != nil {
		t.Fatal(err)
	}
	e.server = &http.Server{ReadHeaderTimeout: time.Minute, Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var m struct {
			Type string
			Data struct {
				Document doc.ID
				Facts    doc.Facts
			}
		}
		if err := json.NewDecoder(r.Body).Decode(&m); err != nil {
			t.Error(err)
		}
		if m.Type == "document.withdrawn" { // heard has what was ever delivered
			return
		}
		e.mu.Lock()
		defer e.mu.Unlock()
		e.heard[m.Data.Document] = m.Data.Facts
	})}
	ended := make(chan struct{})
	go func() { defer close(ended); _ = e.server.Serve(l) }()
	t.Cleanup(func() { _ = e.server.Close(); <-ended })
}

func (e *ear) vendor(id doc.ID) string {
	e.mu.Lock()
	defer e.mu.Unlock()
	return e.heard[id].Vendor
}

// What is read while receiver and node are away is told when they are back.
func TestSite_TellsAReceiverThatWasKilled(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	s := nodetest.Start(t, 1)
	m := s.Members[0]
	invoice, err := os.ReadFile("../../../packaging/samples/e-invoice.pdf")
	if err != nil {
		t.Fatal(err)
	}
	submit := func(n int) doc.ID {
		t.Helper()
		b := append(bytes.Clone(invoice), fmt.Sprintf("\n%% %d\n", n)...) // other bytes, the same invoice
		r, err := m.Submit(t.Context(), fmt.Sprintf("%d.pdf", n), bytes.NewReader(b), int64(len(b)), client.SubmitOptions{})
		if err != nil {
			t.Fatal(err)
		}
		return r.ID
	}
	e := &ear{heard: map[doc.ID]doc.Facts{}}
	e.start(t)
	w, err := m.AddWebhook(t.Context(), doc.WebhookSetting{Name: "erp", URL: "http://" + e.addr, Private: []string{"127.0.0.1"}})
	if err != nil || w.Secret == "" {
		t.Fatalf("%+v, %v", w, err)
	}
	heard := func(id doc.ID) func(context.Context) bool {
		return func(context.Context) bool { return e.vendor(id) == "Farnwerk Garten GmbH" }
	}
	s.Until("the first document is told", heard(submit(1)))
	if err := e.server.Close(); err != nil {
		t.Fatal(err)
	}
	second := submit(2)
	s.Until("it is known that nobody listens", func(ctx context.Context) bool {
		list, err := m.Webhooks(ctx)
		return err == nil && len(list) == 1 && list[0].Trouble != "" && list[0].Secret == ""
	})
	m.Stop()
	e.start(t)
	m.Start()
	s.Until("the second document is told", heard(second))
}
