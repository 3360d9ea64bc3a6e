// Package backups implements the commands that create and restore backups.
package backups

import "github.com/recto-edge/recto/cmd/recto/cli"

// Backup is the command "recto backup".
var Backup = cli.Command{
	Name:     "backup",
	Args:     "FILE",
	Summary:  "save a backup to a file or standard output (-), restore backups, or schedule them",
	Children: []cli.Command{Restore},
	Run:      runBackup,
}

// Restore is the command "recto backup restore".
var Restore = cli.Command{
	Name:    "backup restore",
	Args:    "FILE…",
	Summary: "restore backups from files or standard input (-) to a running node",
	Run:     runRestore,
}
