package smb

import (
	"context"
	"crypto/rand"
	_ "embed"
	"fmt"
	"net"
	"regexp"
	"strings"
	"text/template"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/sys/terminal"
)

//go:embed smb.sh
var shareText string

var shareScript = template.Must(template.New("smb").Parse(shareText))

// sambaShare holds the template values for the script that sets up a Samba share beside Recto.
type sambaShare struct {
	// Folder is the shared folder, and Home holds Samba's configuration and state. Devices sign in with User and
	// Password.
	Folder, Home, User, Password string
	// Host and Port are the address on which Samba listens.
	Host, Port string
	// Old also admits devices that support only the insecure SMB 1 or NTLMv1.
	Old bool
}

// Paths and user names that need no escaping for the shell, Samba or systemd.
var (
	plainPath = regexp.MustCompile(`^(/[\p{L}\p{N}._-]+)+$`)
	plainUser = regexp.MustCompile(`^[a-z_][a-z0-9_-]{0,30}$`)
)

// runSetup implements "recto connect smb": it prints a shell script that sets up a Samba share for scanners.
func runSetup(_ context.Context, s cli.Session, args []string) error {
	fs := s.Flags()
	share := sambaShare{Password: strings.ToLower(rand.Text()[:12])}
	fs.StringVar(&share.Folder, "folder", "/srv/scans", "shared `folder` that devices write to and that Recto imports from")
	fs.StringVar(&share.User, "user", "scans", "user name for the devices; the account is created if it does not exist")
	fs.StringVar(&share.Home, "home", "/etc/recto-smb", "`folder` for Samba's configuration and state")
	fs.BoolVar(&share.Old, "legacy", false, "also accept devices that support only the insecure SMB 1 or NTLMv1")
	listen := fs.String("listen", ":445", "address on which Samba listens; most devices support only port 445")
	rest, err := s.Parse(fs, args, 1, 1)
	if err != nil {
		return err
	}
	if share.Host, share.Port, err = net.SplitHostPort(*listen); err != nil || rest[0] != "setup" || !plainPath.MatchString(share.Folder) || !plainPath.MatchString(share.Home) || !plainUser.MatchString(share.User) ||
		share.Host != "" && net.ParseIP(share.Host) == nil || !regexp.MustCompile(`^\d+$`).MatchString(share.Port) {
		fmt.Fprintln(s.Err, "recto connect smb: invalid arguments: use the subcommand setup, absolute paths of letters, digits, dots, hyphens and underscores, a lower-case user name, and an address such as 10.0.0.5:445")
		return cli.ErrUsage
	}
	if terminal.IsTerminal(s.Out) {
		fmt.Fprintln(s.Err, "# The script is only printed. To run it: recto connect smb setup | sudo sh")
	}
	return shareScript.Execute(s.Out, share)
}
