package api

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
)

func TestCancelledRequestIsNoServerError(t *testing.T) {
	t.Parallel()
	log, ports := &logged{}, newNode().ports()
	ports.More = []Route{{Method: "GET", Path: "/slow", Perm: auth.Public, Page: true, Summary: "wait", Handle: func(r *Request) error {
		ctx, cancel := r.WhileConnected(r.Context())
		defer cancel()
		if r.Header("X-Case") != "fault" {
			<-ctx.Done()
		}
		if r.Header("X-Case") == "queued" {
			r.ShowError(doc.Errorf(doc.Unavailable, "too busy"))
			return nil
		}
		return doc.Errorf(doc.Internal, "cannot read the file")
	}}}
	users := auth.New(auth.Config{Cost: auth.Cost{MemoryKiB: 64, Passes: 1, Threads: 1}}, settingtest.New())
	srv, err := NewServer(Config{Addr: "127.0.0.1:0", Logger: slog.New(slog.NewTextHandler(log, nil))}, users, ports)
	if err != nil {
		t.Fatal(err)
	}
	if err := srv.Listen(); err != nil {
		t.Fatal(err)
	}
	served := make(chan error, 1)
	go func() { served <- srv.Serve() }()
	t.Cleanup(func() {
		if err := errors.Join(srv.Shutdown(context.Background()), <-served); err != nil {
			t.Error(err)
		}
	})
	for name, want := range map[string]int{"reading": 499, "queued": 499, "fault": 500} {
		conn, responses := (&world{t: t, srv: srv}).raw()
		fmt.Fprintf(conn, "GET /slow HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nX-Case: %s\r\n\r\n", name)
		if name != "fault" {
			if err := conn.(*net.TCPConn).CloseWrite(); err != nil {
				t.Fatal(err)
			}
		}
		wantStatus(t, name, readAnswer(t, responses), want)
	}
	if strings.Count(log.String(), "level=ERROR") != 1 {
		t.Errorf("want an error only for the fault, but the log is:\n%s", log)
	}
}
