// Package admin implements the commands that manage users, API keys, retention and the audit log.
package admin

import "github.com/recto-edge/recto/cmd/recto/cli"

// Retention is "recto keep".
var Retention = cli.Command{Name: "keep", Args: "[ls | set TYPE YEARS | hold ID REASON | release ID]", Summary: "show or set how long documents must be kept", Run: runRetention}

// Audit is "recto audit".
var Audit = cli.Command{Name: "audit", Args: "[ls | check | procedure]", Summary: "show who did what, check that nothing of it is missing, or describe the procedure for auditors", Run: runAudit}

// Users is "recto users".
var Users = cli.Command{Name: "users", Args: "[add NAME | link NAME | role NAME ROLE | sees NAME | lost NAME | second WHO | delete NAME]", Summary: "list, add or delete users", Run: runUsers}

// Keys is "recto keys".
var Keys = cli.Command{Name: "keys", Args: "[create NAME | sees ID | delete ID]", Summary: "list, create or delete API keys", Run: runKeys}
