// Package backups implements the commands that create and restore backups.
package backups

import "github.com/recto-edge/recto/cmd/recto/cli"

// Backup is "recto backup".
var Backup = cli.Command{Name: "backup", Args: "FILE", Summary: "back up a running node", Run: runBackup}

// Restore is "recto restore".
var Restore = cli.Command{Name: "restore", Args: "FILE ...", Summary: "restore backups to a running node", Run: runRestore}
