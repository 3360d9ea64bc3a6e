package postgres

import (
	"regexp"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/outbound"
)

var sslModeOption = regexp.MustCompile(`(^|[?&\s])sslmode\s*=`)

// withVerifiedTLS returns the connection string to use when an admin enters dsn. A server on another machine is
// verified, unless dsn asks for plain text. stored is the current connection string, or "". It stays as lenient as it
// is while its user, servers and database are unchanged, so that a new password does not end a working connection.
func withVerifiedTLS(dsn, stored string) (string, error) {
	dsn = strings.TrimSpace(dsn)
	cfg, ok := parseIfLenient(dsn)
	if !ok {
		return dsn, nil
	}
	if former, ok := parseIfLenient(stored); ok && stored != "" && displayAddress(former) == displayAddress(cfg) {
		return dsn, nil
	}
	if sslModeOption.MatchString(dsn) {
		return "", doc.Errorf(doc.Invalid, "this sslmode does not verify the server, or may fall back to plain text: "+
			"use sslmode=verify-full, with sslrootcert=FILE for your own authority, or sslmode=disable to accept plain text")
	}
	separator := " "
	if strings.HasPrefix(dsn, "postgres://") || strings.HasPrefix(dsn, "postgresql://") {
		if dsn, separator = strings.TrimRight(dsn, "?&"), "?"; strings.Contains(dsn, "?") {
			separator = "&"
		}
	}
	return dsn + separator + "sslmode=verify-full", nil
}

// parseIfLenient returns the parsed dsn if it is valid, and tries TLS to another machine without verifying the server.
// Every mode that falls back to plain text does so.
func parseIfLenient(dsn string) (*pgx.ConnConfig, bool) {
	cfg, err := pgx.ParseConfig(strings.TrimSpace(dsn))
	if err != nil {
		return nil, false // newTargetDB reports the error
	}
	attempts := append([]*pgconn.FallbackConfig{{Host: cfg.Host, TLSConfig: cfg.TLSConfig}}, cfg.Fallbacks...)
	return cfg, slices.ContainsFunc(attempts, func(a *pgconn.FallbackConfig) bool {
		return a.TLSConfig != nil && !outbound.VerifiesServer(a.TLSConfig) && !outbound.IsLoopbackHost(a.Host)
	})
}
