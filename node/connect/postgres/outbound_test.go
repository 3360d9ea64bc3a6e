package postgres

import (
	"context"
	"net"
	"slices"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/recto-edge/recto/node/sys/outbound"
)

// remoteConn makes a connection to the test server's socket report a private address.
type remoteConn struct{ net.Conn }

func (remoteConn) RemoteAddr() net.Addr { return &net.TCPAddr{IP: net.IPv4(10, 0, 0, 8), Port: 5432} }

// The test sets the policy of the process, so it is not parallel.
func TestFallbackToPlainText(t *testing.T) {
	server := db(t)
	t.Cleanup(func() { outbound.Configure(outbound.Config{Proxy: "none"}) })
	ping := func(options string) error {
		target, err := newTargetDB("host=127.0.0.1 user=postgres "+options, "cluster")
		if err != nil {
			t.Fatal(err)
		}
		defer target.close()
		cfg := target.pool.Config()
		cfg.ConnConfig.DialFunc = func(context.Context, string, string) (net.Conn, error) {
			c, err := net.Dial("unix", server.Socket())
			return remoteConn{c}, err
		}
		pool, err := pgxpool.NewWithConfig(t.Context(), cfg)
		if err != nil {
			t.Fatal(err)
		}
		defer pool.Close()
		return target.classifyError(pool.Ping(t.Context()))
	}
	want := []outbound.Warning{{Code: outbound.WarnTLSFallback, Server: "10.0.0.8:5432"}}
	if err := ping(""); err != nil || !slices.Equal(outbound.Warnings(), want) {
		t.Errorf("by default, got %v and the warnings %v", err, outbound.Warnings())
	}
	if err := ping("sslmode=disable"); err != nil || len(outbound.Warnings()) > 0 {
		t.Errorf("with sslmode=disable, got %v and the warnings %v", err, outbound.Warnings())
	}
	outbound.Configure(outbound.Config{Proxy: "none", RequireTLS: true})
	if err := ping(""); err == nil || !strings.Contains(err.Error(), "outbound.require_tls") {
		t.Errorf("with TLS required, got %v", err)
	}
}
