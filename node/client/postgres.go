package client

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

const (
	postgresPath  = prefix + "/postgres"
	reconcilePoll = 300 * time.Millisecond
)

// Postgres returns the status of the replication of documents to a PostgreSQL database.
func (c *Client) Postgres(ctx context.Context) (doc.Postgres, error) {
	var out doc.Postgres
	err := c.get(ctx, postgresPath, nil, &out)
	return out, err
}

// SetPostgres tests the connection to a PostgreSQL database and then starts copying documents to it.
func (c *Client) SetPostgres(ctx context.Context, in doc.PostgresSetting) (doc.Postgres, error) {
	var out doc.Postgres
	err := c.send(ctx, http.MethodPut, postgresPath, in, &out)
	return out, err
}

// TestPostgres runs a connection test on a database without changing anything. An empty dsn tests the configured
// database.
func (c *Client) TestPostgres(ctx context.Context, dsn string) (doc.Postgres, error) {
	var out doc.Postgres
	err := c.send(ctx, http.MethodPost, postgresPath+"/test", doc.PostgresSetting{DSN: dsn}, &out)
	return out, err
}

// DisablePostgres stops copying documents to the database. It deletes no copied data.
func (c *Client) DisablePostgres(ctx context.Context) error {
	return c.call(ctx, request{method: http.MethodDelete, path: postgresPath}, nil)
}

// Reconcile compares the PostgreSQL copy with the documents, calls progress periodically until the comparison
// ends, and returns the result.
func (c *Client) Reconcile(ctx context.Context, setting doc.ReconcileSetting, progress func(doc.ReconcileResult)) (doc.ReconcileResult, error) {
	var out doc.ReconcileResult
	if err := c.send(ctx, http.MethodPost, postgresPath+"/reconcile", setting, &out); err != nil {
		return out, err
	}
	for begun := out.At; out.Running; progress(out) {
		select {
		case <-ctx.Done():
			return out, context.Cause(ctx)
		case <-time.After(reconcilePoll):
		}
		out = doc.ReconcileResult{}
		if err := c.get(ctx, postgresPath+"/reconcile", nil, &out); err != nil {
			return out, err
		}
		if !out.At.Equal(begun) {
			return out, doc.Errorf(doc.Unavailable, "the node restarted during the reconciliation: start it again")
		}
	}
	return out, nil
}

// PostgresSQL returns a psql script that creates the roles and tables for the PostgreSQL copy.
func (c *Client) PostgresSQL(ctx context.Context) (string, error) {
	res, err := c.open(ctx, request{method: http.MethodGet, path: postgresPath + "/sql"})
	if err != nil {
		return "", err
	}
	defer res.Body.Close()
	b, err := io.ReadAll(res.Body)
	if err != nil {
		return "", fmt.Errorf("read the SQL: %w", err)
	}
	return string(b), nil
}
