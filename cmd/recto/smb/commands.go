// Package smb implements the commands that set up an SMB share for scanners and copiers.
package smb

import "github.com/recto-edge/recto/cmd/recto/cli"

// Setup is the command "recto connect smb".
var Setup = cli.Command{
	Name:    "connect smb",
	Args:    "SUBCOMMAND",
	Summary: "set up a shared folder (SMB) for scanners and copiers",
	Subcommands: []cli.Subcommand{
		{Usage: "setup", Summary: "print a shell script that installs and configures Samba; run it with: recto connect smb setup | sudo sh"},
	},
	NoJSON: true,
	Run:    runSetup,
}
