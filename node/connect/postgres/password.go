package postgres

import (
	"context"
	"errors"
	"sync"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"github.com/recto-edge/recto/node/connect"
)

// passwordGuard stops a pool from connecting for connect.RefusalDelay after the server has refused its password.
// PostgreSQL may check passwords with LDAP or PAM, which lock the account after repeated failures.
type passwordGuard struct {
	mu      sync.Mutex
	refusal error
	until   time.Time
}

// beforeConnect returns the server's refusal while the delay lasts.
func (g *passwordGuard) beforeConnect(context.Context, *pgx.ConnConfig) error {
	g.mu.Lock()
	defer g.mu.Unlock()
	if time.Now().Before(g.until) {
		return g.refusal
	}
	return nil
}

// reset ends the delay.
func (g *passwordGuard) reset() {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.refusal, g.until = nil, time.Time{}
}

// TraceConnectEnd starts the delay if the server refused the password. It implements pgx.ConnectTracer.
func (g *passwordGuard) TraceConnectEnd(_ context.Context, data pgx.TraceConnectEndData) {
	// LDAP and PAM failures share their SQLSTATE with a missing line in pg_hba.conf; only the routine differs.
	var pg *pgconn.PgError
	if errors.As(data.Err, &pg) && (pg.Code == "28P01" || pg.Routine == "auth_failed") {
		g.mu.Lock()
		defer g.mu.Unlock()
		g.refusal, g.until = data.Err, time.Now().Add(connect.RefusalDelay)
	}
}

// TraceConnectStart implements pgx.ConnectTracer.
func (*passwordGuard) TraceConnectStart(ctx context.Context, _ pgx.TraceConnectStartData) context.Context {
	return ctx
}

// TraceQueryStart implements pgx.QueryTracer, which pgx requires of every tracer.
func (*passwordGuard) TraceQueryStart(ctx context.Context, _ *pgx.Conn, _ pgx.TraceQueryStartData) context.Context {
	return ctx
}

// TraceQueryEnd implements pgx.QueryTracer.
func (*passwordGuard) TraceQueryEnd(context.Context, *pgx.Conn, pgx.TraceQueryEndData) {}
