package postgres

import (
	"strings"

	"github.com/recto-edge/recto/node/extract/core/types"
)

// SQL conditions on the current role. Each subquery runs once for a statement.
const (
	readsAllSQL     = `(SELECT has_table_privilege('recto.records'::regclass, 'SELECT'))`
	grantedTypesSQL = `ARRAY(SELECT c.relname::text FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
      WHERE n.nspname = 'recto_types' AND has_table_privilege(c.oid, 'SELECT'))`
	// typesSQL lists the types in a row's access type; see accessscope.TypeOf.
	typesSQL = `string_to_array(type, '+')`
)

// expandGrantConditions replaces the placeholders in sql that decide which rows a role sees. A view reads its tables as
// their owner, so row-level security does not apply to it, and each of the readers' views needs the condition too.
func expandGrantConditions(sql string) string {
	var builtIn []string
	for _, t := range types.Shipped() {
		builtIn = append(builtIn, "'"+t.Name+"'")
	}
	list := strings.Join(builtIn, ", ")
	readable := []string{"type IS NULL", "type IN (" + list + ")", readsAllSQL, typesSQL + " <@ (ARRAY[" + list + "] || " + grantedTypesSQL + ")"}
	return strings.NewReplacer(
		"{{type is readable}}", "("+strings.Join(readable, "\n      OR ")+")",
		"{{types of the row}}", typesSQL,
		"{{granted types}}", grantedTypesSQL,
		"{{reads all}}", readsAllSQL,
	).Replace(sql)
}
