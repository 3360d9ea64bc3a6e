// Package backups implements the commands that create and restore backups.
package backups

import "github.com/recto-edge/recto/cmd/recto/cli"

// Backup is the command "recto backup".
var Backup = cli.Command{
	Name:    "backup",
	Args:    "FILE",
	Summary: "save one backup to a file or standard output (-); to schedule backups, use recto backups",
	Run:     runBackup,
}

// Restore is the command "recto restore".
var Restore = cli.Command{
	Name:    "restore",
	Args:    "FILE…",
	Summary: "restore backups from files or standard input (-) to a running node",
	Run:     runRestore,
}
