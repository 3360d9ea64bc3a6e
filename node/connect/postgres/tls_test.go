package postgres

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestNewConnectionsVerifyTLS(t *testing.T) {
	t.Parallel()
	const remote, verify, refused = "postgres://recto:pw@db.example/site", "sslmode=verify-full", "refused"
	for _, c := range []struct{ dsn, stored, added string }{
		{remote, "", "?" + verify},
		{remote + "?connect_timeout=3", "", "&" + verify},
		{"host=10.0.0.8 user=recto", "", " " + verify},
		{"host=localhost,db.example user=recto", "", " " + verify},
		{remote + "?sslmode=disable", "", ""},
		{remote + "?sslmode=verify-ca", "", ""},
		{remote + "?sslmode=prefer", "", refused},
		{remote + "?sslmode=allow", "", refused},
		{"host=db.example sslmode=require", "", refused},
		{"postgres://recto@localhost/site", "", ""},
		{"postgres://recto@[::1]/site?sslmode=prefer", "", ""},
		{"host=/run/postgresql user=recto", "", ""},
		{remote, "postgres://recto:former@db.example/site", ""},
		{remote, "postgres://recto:pw@other.example/site", "?" + verify},
		{remote, remote + "?" + verify, "?" + verify},
		{remote, remote + "?sslmode=disable", "?" + verify},
	} {
		got, err := withVerifiedTLS(c.dsn, c.stored)
		if c.added == refused && doc.CodeOf(err) == doc.Invalid {
			continue
		}
		if _, isLenient := parseIfLenient(got); err != nil || got != c.dsn+c.added || isLenient && c.added != "" {
			t.Errorf("%q after %q: got %q, %v; want it to gain %q", c.dsn, c.stored, got, err, c.added)
		}
	}
}
