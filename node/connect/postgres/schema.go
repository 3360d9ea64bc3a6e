package postgres

import (
	"context"
	"embed"
	"fmt"
	"strings"

	"github.com/jackc/pgx/v5"
)

//go:embed schema
var schema embed.FS

const (
	// schemaVersion is the schema version that this program writes: the number of the last file in schema. Files
	// are only ever added, and a release adds what a later release needs, because old and new nodes both write
	// during an upgrade.
	schemaVersion    = 2
	minServerVersion = 140000       // the first Postgres version with lz4 compression
	schemaLock       = 0x726563746f // advisory lock that serialises migrations
	recordVersionSQL = "INSERT INTO recto.versions (version) VALUES (%d);\n"
	createSchemaSQL  = `CREATE SCHEMA IF NOT EXISTS recto;
CREATE TABLE IF NOT EXISTS recto.versions (version int PRIMARY KEY, made_at timestamptz NOT NULL DEFAULT now());
`
)

// schemaFile returns the contents of the embedded file schema/name.sql.
func schemaFile(name string) string {
	b, err := schema.ReadFile("schema/" + name + ".sql")
	if err != nil {
		panic("postgres: " + err.Error()) // the file is embedded
	}
	return string(b)
}

// SQL returns a psql script that creates the roles and tables, for a DBA who does not allow Recto to create them.
// The script is idempotent and can be run again after an upgrade.
func (s *Sink) SQL() string {
	var b strings.Builder
	b.WriteString("\\set ON_ERROR_STOP on\nBEGIN;\n" + schemaFile("roles") + createSchemaSQL)
	for v := 1; v <= schemaVersion; v++ {
		fmt.Fprintf(&b, "SELECT NOT EXISTS (SELECT FROM recto.versions WHERE version = %d) AS missing \\gset\n\\if :missing\n", v)
		b.WriteString(schemaFile(fmt.Sprint(v)))
		fmt.Fprintf(&b, recordVersionSQL, v)
		b.WriteString("\\endif\n")
	}
	views := commonViewsSQL()
	if types, err := s.cfg.Types(context.Background()); err == nil { // otherwise the document type views are created later
		if all, _, err := typeViewsSQL(types); err == nil {
			views = all
		}
	}
	b.WriteString(views + "COMMIT;\n")
	return b.String()
}

// ensureSchema checks the server's version and encoding, creates or migrates the tables, and claims them for this
// cluster.
func (p *targetDB) ensureSchema(ctx context.Context, tx pgx.Tx) error {
	var serverVersion int
	var encoding string
	err := tx.QueryRow(ctx, "SELECT current_setting('server_version_num')::int, current_setting('server_encoding')").Scan(&serverVersion, &encoding)
	if err != nil {
		return fmt.Errorf("query server version: %w", err)
	}
	if serverVersion < minServerVersion {
		return &dbError{kindConfig, fmt.Sprintf("Postgres at %s has version %d: use 14 or newer", p.name, serverVersion/10000)}
	}
	installed, err := installedSchemaVersion(ctx, tx)
	if err != nil {
		return err
	}
	if installed == 0 && encoding != "UTF8" { // existing tables stay in use: the server converts what it can
		return p.encodingError(encoding)
	}
	if installed < schemaVersion {
		if _, err := tx.Exec(ctx, "SELECT pg_advisory_xact_lock($1::bigint)", int64(schemaLock)); err != nil {
			return fmt.Errorf("lock the tables: %w", err)
		}
		if installed, err = installedSchemaVersion(ctx, tx); err != nil { // another node may have migrated in the meantime
			return err
		}
	}
	if installed < schemaVersion {
		if err := migrateSchema(ctx, tx, installed); err != nil {
			return err
		}
	}
	if installed > schemaVersion {
		return &dbError{kindConfig, fmt.Sprintf("the tables at %s were created by a newer Recto (schema version %d; this node supports %d): upgrade this node", p.name, installed, schemaVersion)}
	}
	return p.claimTables(ctx, tx)
}

// installedSchemaVersion returns the schema version in the database, or 0 if there are no tables. It queries the
// catalogue directly, because to_regclass may return a result cached before another node created the tables.
func installedSchemaVersion(ctx context.Context, tx pgx.Tx) (version int, err error) {
	var exists bool
	err = tx.QueryRow(ctx, "SELECT EXISTS (SELECT FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace WHERE n.nspname = 'recto' AND c.relname = 'versions')").Scan(&exists)
	if err == nil && exists {
		err = tx.QueryRow(ctx, "SELECT coalesce(max(version), 0) FROM recto.versions").Scan(&version)
	}
	if err != nil {
		return 0, fmt.Errorf("query schema version: %w", err)
	}
	return version, nil
}

// encodingError returns the error for a database whose encoding is not UTF-8. Its message includes a statement
// that creates a UTF-8 database on any server, whatever its locale.
func (p *targetDB) encodingError(encoding string) error {
	c := p.pool.Config().ConnConfig
	return &dbError{kindConfig, fmt.Sprintf("the database %s has the encoding %s, which cannot hold every name: create another one with CREATE DATABASE %s OWNER %s TEMPLATE template0 ENCODING 'UTF8' LOCALE 'C', and use its address",
		quoteIdentifier(c.Database), encoding, quoteIdentifier(c.Database+"_utf8"), quoteIdentifier(c.User))}
}

// migrateSchema upgrades the tables from version from to the latest version.
func migrateSchema(ctx context.Context, tx pgx.Tx, from int) error {
	var b strings.Builder
	b.WriteString(createSchemaSQL)
	for v := from + 1; v <= schemaVersion; v++ {
		b.WriteString(schemaFile(fmt.Sprint(v)))
		fmt.Fprintf(&b, recordVersionSQL, v)
	}
	b.WriteString(commonViewsSQL())
	if _, err := tx.Exec(ctx, b.String(), pgx.QueryExecModeSimpleProtocol); err != nil {
		return fmt.Errorf("create tables: %w", err)
	}
	return nil
}

// claimTables marks new tables as owned by this cluster. It returns an error if another cluster owns them.
func (p *targetDB) claimTables(ctx context.Context, tx pgx.Tx) error {
	var owner string
	_, err := tx.Exec(ctx, "INSERT INTO recto.position (cluster) VALUES ($1::text) ON CONFLICT DO NOTHING", p.cluster)
	if err == nil {
		err = tx.QueryRow(ctx, "SELECT cluster FROM recto.position").Scan(&owner)
	}
	if err != nil {
		return fmt.Errorf("query the owner of the tables: %w", err)
	}
	if owner != p.cluster {
		return p.foreignClusterError(owner)
	}
	return nil
}

// foreignClusterError returns the error for a database whose Recto tables belong to another cluster. owner is the
// ID of that cluster.
func (p *targetDB) foreignClusterError(owner string) error {
	return &dbError{kindConfig, fmt.Sprintf("the tables at %s belong to another cluster, %s: choose another database. If this cluster was restored from a backup of that one, and that one no longer exists, ask a DBA to run: UPDATE recto.position SET cluster = '%s', log = ''", p.name, owner, strings.ReplaceAll(p.cluster, "'", "''"))}
}
