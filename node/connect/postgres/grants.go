package postgres

import (
	"strings"

	"github.com/recto-edge/recto/node/extract/core/types"
)

// SQL conditions on the current role. Each subquery runs once for a statement.
const (
	readsAllSQL      = `(SELECT has_table_privilege('recto.records'::regclass, 'SELECT'))`
	typeIsGrantedSQL = `type IN (SELECT c.relname::text FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
      WHERE n.nspname = 'recto_types' AND has_table_privilege(c.oid, 'SELECT'))`
)

// expandGrantConditions replaces the placeholders in sql that decide which rows a role sees. A view reads its tables as
// their owner, so row-level security does not apply to it, and each of the readers' views needs the condition too.
func expandGrantConditions(sql string) string {
	var builtIn []string
	for _, t := range types.Shipped() {
		builtIn = append(builtIn, "'"+t.Name+"'")
	}
	readable := []string{"type IS NULL", "type IN (" + strings.Join(builtIn, ", ") + ")", readsAllSQL, typeIsGrantedSQL}
	return strings.NewReplacer(
		"{{type is readable}}", "("+strings.Join(readable, "\n      OR ")+")",
		"{{type is granted}}", typeIsGrantedSQL,
		"{{reads all}}", readsAllSQL,
	).Replace(sql)
}
