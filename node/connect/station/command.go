package station

import (
	"context"
	"flag"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"text/tabwriter"

	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/sys/terminal"
)

var command = connect.Command{Args: "[ls | password NAME]", Summary: "list scanners and copiers that deliver by themselves, or give one a new password", Run: runCommand}

// runCommand implements "recto station", which lists stations or resets a station's password.
func runCommand(ctx context.Context, s connect.Shell, args []string) error {
	asJSON := false
	c, rest, err := s.Talk(args, 0, 2, func(fs *flag.FlagSet) { fs.BoolVar(&asJSON, "json", false, "print JSON") })
	if err != nil {
		return err
	}
	defer c.Close()
	var v StationsView
	if err := c.Call(ctx, http.MethodGet, "/api/v1/stations", nil, &v); err != nil {
		return err
	}
	switch {
	case len(rest) == 2 && rest[0] == "password":
		return resetPassword(ctx, s, c, v, rest[1], asJSON)
	case len(rest) > 1 || len(rest) == 1 && rest[0] != "ls":
		fmt.Fprintln(s.Err, "recto station: use ls or password NAME; make one with: recto keys create NAME --role station")
		return connect.ErrUsage
	case asJSON:
		return s.JSON(v)
	}
	if len(v.Ways) == 0 {
		fmt.Fprintln(s.Err, "Devices cannot deliver by themselves yet: start the node with --smtp, --sftp or --ftps")
	}
	for _, w := range v.Ways {
		terminal.Fprintf(s.Err, "%s: port %d\n", strings.ToUpper(w.Name), w.Port)
	}
	w := tabwriter.NewWriter(s.Out, 0, 0, 2, ' ', 0)
	fmt.Fprintln(w, "STATION\tUSER NAME\tWITHOUT PASSWORD FROM\tLAST USED\t")
	for _, x := range v.Stations {
		used := "never"
		if x.UsedAt != nil {
			used = x.UsedAt.Local().Format("2006-01-02 15:04")
		}
		terminal.Fprintf(w, "%s\t%s\t%s\t%s\t\n", x.Name, x.Login, strings.Join(x.From, ", "), used)
	}
	return w.Flush()
}

// resetPassword generates and prints a new password for the station with the given name, login or key ID.
func resetPassword(ctx context.Context, s connect.Shell, c *client.Client, v StationsView, name string, asJSON bool) error {
	for _, x := range v.Stations {
		if x.Name != name && x.Login != name && x.Key != name {
			continue
		}
		var out NewPassword
		if err := c.Call(ctx, http.MethodPost, "/api/v1/stations/"+url.PathEscape(x.Key)+"/password", nil, &out); err != nil {
			return err
		}
		if asJSON {
			return s.JSON(out)
		}
		terminal.Fprintf(s.Err, "User name %s. The old password has ended; the new one is shown only now:\n\n", out.Login)
		_, err := fmt.Fprintln(s.Out, out.Password)
		return err
	}
	return fmt.Errorf("there is no station %q: recto station ls shows them", name)
}
