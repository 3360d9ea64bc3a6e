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
	Folder, Home, User, Password string
	Host, Port                   string
	Old                          bool
}

// Paths and user names that need no escaping for the shell, Samba or systemd.
var (
	plainPath = regexp.MustCompile(`^(/[\p{L}\p{N}._-]+)+$`)
	plainUser = regexp.MustCompile(`^[a-z_][a-z0-9_-]{0,30}$`)
)

// runShare implements "recto smb": it prints a shell script that sets up a Samba share for scanners.
func runShare(_ context.Context, s cli.Session, args []string) error {
	fs := s.Flags()
	x := sambaShare{Password: strings.ToLower(rand.Text()[:12])}
	fs.StringVar(&x.Folder, "folder", "/srv/scans", "folder that devices write to, and that Recto empties")
	fs.StringVar(&x.User, "user", "scans", "user name for the devices; made when the machine has none of that name")
	fs.StringVar(&x.Home, "home", "/etc/recto-smb", "folder for Samba's own files")
	fs.BoolVar(&x.Old, "old", false, "also take devices that know only SMB 1 or NTLM 1, which are easy to break")
	listen := fs.String("listen", ":445", "address for the devices; most of them know no other port than 445")
	rest, err := cli.Parse(fs, args, 1, 1)
	if err != nil {
		return err
	}
	if x.Host, x.Port, err = net.SplitHostPort(*listen); err != nil || rest[0] != "setup" || !plainPath.MatchString(x.Folder) || !plainPath.MatchString(x.Home) || !plainUser.MatchString(x.User) ||
		x.Host != "" && net.ParseIP(x.Host) == nil || !regexp.MustCompile(`^\d+$`).MatchString(x.Port) {
		fmt.Fprintln(s.Err, "recto smb: use setup; folders are whole paths of letters, digits, dots and hyphens, and the address has the form 10.0.0.5:445")
		return cli.ErrUsage
	}
	if terminal.Is(s.Out) {
		fmt.Fprintln(s.Err, "# This is what it does. To do it: recto smb setup | sudo sh")
	}
	return shareScript.Execute(s.Out, x)
}
