package postgres

import (
	"net/http"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
)

// Routes implements connect.Connection. No response contains the database password.
func (c connection) Routes() []api.Route {
	const base = "/api/v1/postgres"
	return append([]api.Route{
		{Method: "GET", Path: base, Perm: auth.StatusRead, Handle: c.getStatus, Summary: "Get the status of the Postgres replica", Answer: doc.Postgres{}},
		{Method: "PUT", Path: base, Perm: auth.Maintain, Action: "postgres.set", Handle: c.setDatabase, Summary: "Configure the Postgres replica", Body: doc.PostgresSetting{}, Answer: doc.Postgres{}},
		{Method: "DELETE", Path: base, Perm: auth.Maintain, Action: "postgres.off", Handle: c.stopReplication, Status: http.StatusNoContent, Summary: "Stop replicating to Postgres"},
		{Method: "POST", Path: base + "/test", Perm: auth.Maintain, Action: "postgres.test", Handle: c.testConnection, Summary: "Test a Postgres connection", Body: doc.PostgresSetting{}, NoBody: true, Answer: doc.Postgres{}},
		{Method: "GET", Path: base + "/sql", Perm: auth.StatusRead, Handle: c.getSetupSQL, Summary: "Get the SQL that sets up the Postgres replica", Media: "application/sql"},
		{Method: "POST", Path: base + "/reconcile", Perm: auth.Maintain, Action: "postgres.reconcile", Handle: c.startReconciliation, Status: http.StatusAccepted, Summary: "Start reconciling the Postgres replica", Body: doc.ReconcileSetting{}, NoBody: true, Answer: doc.ReconcileResult{}},
		{Method: "GET", Path: base + "/reconcile", Perm: auth.StatusRead, Of: "*", Handle: c.getReconciliation, Summary: "Get the progress of the Postgres reconciliation", Answer: doc.ReconcileResult{}},
	}, c.pageRoutes()...)
}

// getStatus responds with the replica's status as JSON.
func (c connection) getStatus(r *api.Request) error { return r.JSON(c.Status(r.Context())) }

// setDatabase tests and configures the database in the JSON body and responds with the replica's status.
func (c connection) setDatabase(r *api.Request) error {
	in := r.Input().(*doc.PostgresSetting)
	if in.DSN == "" {
		return doc.Errorf(doc.Invalid, "specify a database: {\"dsn\": \"postgres://user:password@host:5432/database\"}")
	}
	out, err := c.Set(r.Context(), in.DSN, in.Anyway, r.Principal().String())
	if err != nil {
		return err
	}
	return r.JSON(out)
}

// testConnection tests the database in the JSON body, or else the configured one, and changes nothing.
func (c connection) testConnection(r *api.Request) error {
	out, err := c.Test(r.Context(), r.Input().(*doc.PostgresSetting).DSN)
	if err != nil {
		return err
	}
	return r.JSON(out)
}

// stopReplication stops copying documents to Postgres.
func (c connection) stopReplication(r *api.Request) error { return c.Disable(r.Context()) }

// getSetupSQL responds with the SQL that creates the roles and tables.
func (c connection) getSetupSQL(r *api.Request) error {
	return r.Send("application/sql", []byte(c.SQL()))
}

// startReconciliation starts comparing the replica with the documents and responds with the initial state.
func (c connection) startReconciliation(r *api.Request) error {
	out, err := c.Reconcile(r.Context(), *r.Input().(*doc.ReconcileSetting))
	if err != nil {
		return err
	}
	return r.JSON(out)
}

// getReconciliation responds with the progress or result of the latest reconciliation.
func (c connection) getReconciliation(r *api.Request) error {
	out, err := c.ReconcileStatus()
	if err != nil {
		return err
	}
	return r.JSON(out)
}
