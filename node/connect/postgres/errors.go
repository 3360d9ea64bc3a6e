package postgres

import (
	"context"
	"errors"
	"fmt"
	"net"
	"strings"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/record"
)

// errorKind classifies a database error by its cause, which determines how it is handled.
type errorKind int

const (
	kindUnavailable errorKind = iota // the server is unreachable or busy: retry
	kindReadOnly                     // the server rejects writes: another server may now be the primary
	kindDiskFull                     // the server's disk is full
	kindConfig                       // an admin must change the database or the setting
	kindBadData                      // the data was rejected; other writes can succeed
)

// dbError is a classified database error. Its text never contains document content, which the server's own
// messages may quote.
type dbError struct {
	kind errorKind
	text string
}

// Error implements error.
func (t *dbError) Error() string { return t.text }

// Is makes errors.Is(err, record.ErrAway) true for an error that leaves the whole database unusable. That is every
// error except one caused by the data being written (kindBadData).
func (t *dbError) Is(target error) bool { return target == record.ErrAway && t.kind != kindBadData }

// rejectionReasons maps an SQLSTATE to a description of the value that the database rejected.
var rejectionReasons = map[string]string{
	"22P05": "a character that it cannot store",
	"22P02": "a value in an invalid format",
	"22007": "a value that is not a date",
	"22008": "a date that does not exist",
	"22003": "a number that is too large",
	"22021": "bytes that are invalid in its encoding",
	"23505": "a duplicate row",
	"54000": "a value that is too long",
	"21000": "a duplicate document",
}

// classifyError converts a PostgreSQL error to a *dbError, whose kind is derived from the SQLSTATE code and whose
// message includes the remedy. It returns these unchanged: nil, a context cancellation, record.ErrMoved and any
// *doc.Error.
func (p *targetDB) classifyError(err error) error {
	if err == nil || errors.Is(err, context.Canceled) || errors.Is(err, record.ErrMoved) {
		return err
	}
	var docErr *doc.Error // from the log, for example
	var dbErr *dbError
	if errors.As(err, &docErr) {
		return err
	}
	if errors.As(err, &dbErr) {
		return dbErr
	}
	if refusal, ok := errors.AsType[*doc.Cause](err); ok { // from the outbound policy
		return &dbError{kindConfig, refusal.Error()}
	}
	var pg *pgconn.PgError
	if text := p.networkErrorText(err); !errors.As(err, &pg) && (strings.Contains(text, "x509:") || strings.Contains(text, "refused TLS")) {
		return &dbError{kindUnavailable, fmt.Sprintf("Postgres at %s cannot be verified (%s): enable TLS there and add sslrootcert=FILE "+
			"for your own authority, or add sslmode=disable to accept plain text", p.name, text)}
	}
	if !errors.As(err, &pg) {
		return &dbError{kindUnavailable, fmt.Sprintf("Postgres at %s cannot be reached: %s", p.name, p.networkErrorText(err))}
	}
	classified := func(k errorKind, format string, args ...any) error {
		return &dbError{k, fmt.Sprintf(format, args...) + " (SQLSTATE " + pg.Code + ")"}
	}
	var connecting *pgconn.ConnectError
	user, database := quoteIdentifier(p.pool.Config().ConnConfig.User), quoteIdentifier(p.pool.Config().ConnConfig.Database)
	switch {
	case pg.Code == "25006":
		return classified(kindReadOnly, "Postgres at %s is read-only (a standby, or configured that way): list all servers in the address, with target_session_attrs=read-write", p.name)
	case strings.Contains(pg.Message, "statement pooling mode"):
		return classified(kindConfig, "the pooler at %s allows no transactions: set pool_mode = transaction there", p.name)
	case pg.Code == "53100":
		return classified(kindDiskFull, "the disk of Postgres at %s is full: free some space there", p.name)
	case pg.Code == "28P01" || pg.Code == "28000":
		return classified(kindConfig, "Postgres at %s rejected the login of %s: correct the password with recto connect postgres set, or the server's pg_hba.conf", p.name, user)
	case pg.Code == "3D000":
		return classified(kindConfig, "there is no database %s at %s: ask a DBA to run CREATE DATABASE %s", database, p.name, database)
	case pg.Code == "42501":
		return classified(kindConfig, "%s: ask a DBA to run, in database %s: GRANT recto_writer TO %s; if there are no tables yet or Recto was upgraded, first run: recto connect postgres sql | psql", pg.Message, database, user)
	case errors.As(err, &connecting) && (strings.HasPrefix(pg.Code, "42") || strings.HasPrefix(pg.Code, "22")):
		return classified(kindConfig, "Postgres at %s refuses an option of the address: %s; set the address without it", p.name, pg.Message)
	case strings.HasPrefix(pg.Code, "42"), strings.HasPrefix(pg.Code, "3F"), strings.HasPrefix(pg.Code, "0A"):
		return classified(kindConfig, "the tables differ from those that Recto created (%s): ask a DBA to restore them, or to drop the schema recto so that everything is copied again", pg.Message)
	case strings.HasPrefix(pg.Code, "22"), strings.HasPrefix(pg.Code, "23"), strings.HasPrefix(pg.Code, "54"), strings.HasPrefix(pg.Code, "21"):
		cause, ok := rejectionReasons[pg.Code]
		if !ok {
			cause = "a value"
		}
		switch where := strings.Trim("recto."+pg.TableName+"."+pg.ColumnName, "."); {
		case pg.ConstraintName != "":
			cause += fmt.Sprintf(": constraint %s of %s forbids it", quoteIdentifier(pg.ConstraintName), where)
		case pg.TableName != "":
			cause += " in " + where
		}
		return classified(kindBadData, "Postgres refuses %s", cause)
	}
	return classified(kindUnavailable, "Postgres at %s is not accepting writes: %s", p.name, pg.Message)
}

// networkErrorText returns the root message of a network error, with the database password redacted.
func (p *targetDB) networkErrorText(err error) string {
	var connect *pgconn.ConnectError
	if errors.As(err, &connect) && connect.Unwrap() != nil {
		err = connect.Unwrap()
	}
	text, _, _ := strings.Cut(err.Error(), "\n") // the error has one line per address tried
	var dial *net.OpError
	if errors.As(err, &dial) && dial.Err != nil {
		text = dial.Err.Error()
	}
	if secret := p.pool.Config().ConnConfig.Password; secret != "" {
		text = strings.ReplaceAll(text, secret, "…")
	}
	return text
}

// errorKindOf returns the kind of the dbError in err's chain, and whether there is one.
func errorKindOf(err error) (errorKind, bool) {
	var t *dbError
	if !errors.As(err, &t) {
		return kindUnavailable, false
	}
	return t.kind, true
}

func quoteIdentifier(name string) string { return pgx.Identifier{name}.Sanitize() }

// unavailableError converts err to a doc.Unavailable error for the API.
func unavailableError(err error) error {
	return &doc.Error{Code: doc.Unavailable, Message: err.Error()}
}
