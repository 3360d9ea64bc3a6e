// Package admin implements the commands that manage users, API keys, retention and the audit log.
package admin

import "github.com/recto-edge/recto/cmd/recto/cli"

// Users is the command "recto users".
var Users = cli.Command{
	Name:    "users",
	Args:    "[SUBCOMMAND]",
	Summary: "manage users, their roles, access scopes and second factors",
	Subcommands: []cli.Subcommand{
		{Usage: "ls", Summary: "list all users (default)"},
		{Usage: "add NAME", Summary: "add a user and print a one-time link for choosing a password"},
		{Usage: "link NAME", Summary: "print a new one-time link, to reset the password"},
		{Usage: "role NAME ROLE", Summary: "change a user's role"},
		{Usage: "scope NAME", Summary: "limit a user to the documents of --types or --sources; without these flags, allow all documents"},
		{Usage: "mfa admins|all|nobody", Summary: "set who must sign in with a second factor"},
		{Usage: "reset-mfa NAME", Summary: "remove a user's second factors, for example after the loss of a phone"},
		{Usage: "suspend NAME", Summary: "block a user's sign-in, sessions and API keys"},
		{Usage: "reinstate NAME", Summary: "end a user's suspension"},
		{Usage: "policy", Summary: "show or set the limits for sessions, API keys and passwords"},
		{Usage: "rm NAME", Summary: "delete a user"},
	},
	Run: runUsers,
}

// Keys is the command "recto keys".
var Keys = cli.Command{
	Name:    "keys",
	Args:    "[SUBCOMMAND]",
	Summary: "list, add or delete API keys",
	Subcommands: []cli.Subcommand{
		{Usage: "ls", Summary: "list all API keys (default)"},
		{Usage: "add NAME", Summary: "create an API key and print its secret once"},
		{Usage: "scope ID", Summary: "limit a key to the documents of --types or --sources; without these flags, allow all documents"},
		{Usage: "station-extract [allow|deny]", Summary: "show or set whether the role station may extract files with a schema, which can send paid LLM requests"},
		{Usage: "rm ID", Summary: "delete an API key"},
	},
	Run: runKeys,
}

// Audit is the command "recto audit".
var Audit = cli.Command{
	Name:    "audit",
	Args:    "[SUBCOMMAND]",
	Summary: "show or verify the audit log",
	Subcommands: []cli.Subcommand{
		{Usage: "ls", Summary: "list audit events, newest first (default)"},
		{Usage: "check", Summary: "verify that no event is missing or altered"},
		{Usage: "procedure", Summary: "print the procedural documentation for auditors, as HTML", NoJSON: true},
	},
	Run: runAudit,
}

// Retention is the command "recto retention".
var Retention = cli.Command{
	Name:    "retention",
	Args:    "[SUBCOMMAND]",
	Summary: "show or set retention periods and legal holds",
	Subcommands: []cli.Subcommand{
		{Usage: "ls", Summary: "show the retention periods, legal holds and pending erasures (default)"},
		{Usage: "set TYPE PERIOD", Summary: "keep documents of a type for years after the year of their arrival (8), or for days (7d); 0 removes the period"},
		{Usage: "preview", Summary: "list the documents that automatic erasure would erase by the date --at"},
		{Usage: "hold ID REASON…", Summary: "place a legal hold on a document"},
		{Usage: "release ID", Summary: "release a legal hold"},
		{Usage: "withdraw ID", Summary: "withdraw an erasure that awaits a second person"},
		{Usage: "waive-holds REASON…", Summary: "resume erasure without the legal holds that a takeover or a copied data folder may lack"},
	},
	Run: runRetention,
}
