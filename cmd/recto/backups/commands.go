// Package backups implements the commands that create and restore backups.
package backups

import "github.com/recto-edge/recto/cmd/recto/cli"

// Backup is the command "recto backup".
var Backup = cli.Command{
	Name:    "backup",
	Args:    "FILE",
	Summary: "save a backup of a running node to a file",
	Run:     runBackup,
}

// Restore is the command "recto restore".
var Restore = cli.Command{
	Name:    "restore",
	Args:    "FILE…",
	Summary: "restore backups to a running node",
	Run:     runRestore,
}
