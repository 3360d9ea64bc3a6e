// Package smb implements the commands that set up an SMB share for scanners and copiers.
package smb

import "github.com/recto-edge/recto/cmd/recto/cli"

// Setup is "recto smb".
var Setup = cli.Command{Name: "smb", Args: "setup", Summary: "print a script that sets up a shared folder (SMB) for scanners and copiers", Run: runShare}
