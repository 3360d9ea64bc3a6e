package postgres

import (
	"context"
	"crypto/tls"
	"net"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/recto-edge/recto/node/sys/outbound"
)

// applyOutboundPolicy makes a pool check each connection before the password is sent, and again before each use, so
// that a warning lasts for as long as the connection is used.
func applyOutboundPolicy(cfg *pgxpool.Config) {
	attempts := []*tls.Config{cfg.ConnConfig.TLSConfig}
	for _, fallback := range cfg.ConnConfig.Fallbacks {
		attempts = append(attempts, fallback.TLSConfig)
	}
	policy := outbound.NewDatabase(attempts)
	cfg.ConnConfig.AfterNetConnect = func(_ context.Context, _ *pgconn.Config, c net.Conn) (net.Conn, error) {
		return c, policy.Check(c) // the driver closes c after an error
	}
	cfg.PrepareConn = func(_ context.Context, c *pgx.Conn) (bool, error) {
		err := policy.Check(c.PgConn().Conn())
		return err == nil, err
	}
}
