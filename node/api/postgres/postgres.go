// Package postgres serves the page and API routes for replicating documents to the organisation's Postgres
// database. No response contains the database password.
package postgres

import (
	"context"
	"net/http"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
)

// Replica manages the replication of documents to Postgres.
type Replica interface {
	Status(ctx context.Context) doc.Postgres
	// Set tests the connection and makes all nodes replicate to the database. Errors: Invalid if dsn is malformed;
	// Unavailable, with the reason, if the test fails and anyway is false.
	Set(ctx context.Context, dsn string, anyway bool, by string) (doc.Postgres, error)
	// Test only tests the connection. An empty dsn means the configured database.
	Test(ctx context.Context, dsn string) (doc.Postgres, error)
	// Off stops replication. It deletes no data.
	Off(ctx context.Context) error
	// SQL returns the statements that create the roles and tables, for databases in which Recto may not create
	// them.
	SQL() string
	// Reconcile starts comparing the replica with the documents. Errors: Invalid if no database is configured;
	// Conflict if a reconciliation is already running.
	Reconcile(ctx context.Context, how doc.ReconcileSetting) (doc.Reconciled, error)
	// Reconciled returns this node's running or most recent reconciliation. Errors: NotFound.
	Reconciled() (doc.Reconciled, error)
}

// Routes returns the API routes and the page for the Postgres replica.
func Routes(c Replica) []api.Route {
	const base = "/api/v1/postgres"
	h := handlers{c}
	return append([]api.Route{
		{Method: "GET", Path: base, Perm: auth.StatusRead, Handle: h.getStatus, Summary: "Get the status of the Postgres replica", Answer: doc.Postgres{}},
		{Method: "PUT", Path: base, Perm: auth.Maintain, Action: "postgres.set", Handle: h.setDatabase, Summary: "Configure the Postgres replica", Body: doc.PostgresSetting{}, Answer: doc.Postgres{}},
		{Method: "DELETE", Path: base, Perm: auth.Maintain, Action: "postgres.off", Handle: h.stopReplication, Status: http.StatusNoContent, Summary: "Stop replicating to Postgres"},
		{Method: "POST", Path: base + "/test", Perm: auth.Maintain, Action: "postgres.test", Handle: h.testConnection, Summary: "Test a Postgres connection", Body: doc.PostgresSetting{}, NoBody: true, Answer: doc.Postgres{}},
		{Method: "GET", Path: base + "/sql", Perm: auth.StatusRead, Handle: h.getSetupSQL, Summary: "Get the SQL that sets up the Postgres replica", Media: "application/sql"},
		{Method: "POST", Path: base + "/reconcile", Perm: auth.Maintain, Action: "postgres.reconcile", Handle: h.startReconciliation, Status: http.StatusAccepted, Summary: "Start reconciling the Postgres replica", Body: doc.ReconcileSetting{}, NoBody: true, Answer: doc.Reconciled{}},
		{Method: "GET", Path: base + "/reconcile", Perm: auth.StatusRead, Of: "*", Handle: h.getReconciliation, Summary: "Get the progress of the Postgres reconciliation", Answer: doc.Reconciled{}},
	}, h.pageRoutes()...)
}

// handlers implements the routes for the Postgres replica.
type handlers struct{ replica Replica }

// getStatus responds with the replica's status as JSON.
func (h handlers) getStatus(r *api.Request) error { return r.JSON(h.replica.Status(r.Context())) }

// setDatabase tests and configures the database in the JSON body and responds with the replica's status.
func (h handlers) setDatabase(r *api.Request) error {
	in := r.Input().(*doc.PostgresSetting)
	if in.DSN == "" {
		return doc.Errorf(doc.Invalid, "name a database: {\"dsn\": \"postgres://user:password@host:5432/database\"}")
	}
	out, err := h.replica.Set(r.Context(), in.DSN, in.Anyway, r.Who().String())
	if err != nil {
		return err
	}
	return r.JSON(out)
}

// testConnection tests the database in the JSON body, or else the configured one, and changes nothing.
func (h handlers) testConnection(r *api.Request) error {
	out, err := h.replica.Test(r.Context(), r.Input().(*doc.PostgresSetting).DSN)
	if err != nil {
		return err
	}
	return r.JSON(out)
}

// stopReplication stops copying documents to Postgres.
func (h handlers) stopReplication(r *api.Request) error { return h.replica.Off(r.Context()) }

// getSetupSQL responds with the SQL that creates the roles and tables.
func (h handlers) getSetupSQL(r *api.Request) error {
	return r.Send("application/sql", []byte(h.replica.SQL()))
}

// startReconciliation starts comparing the replica with the documents and responds with the initial state.
func (h handlers) startReconciliation(r *api.Request) error {
	out, err := h.replica.Reconcile(r.Context(), *r.Input().(*doc.ReconcileSetting))
	if err != nil {
		return err
	}
	return r.JSON(out)
}

// getReconciliation responds with the progress or result of the latest reconciliation.
func (h handlers) getReconciliation(r *api.Request) error {
	out, err := h.replica.Reconciled()
	if err != nil {
		return err
	}
	return r.JSON(out)
}
