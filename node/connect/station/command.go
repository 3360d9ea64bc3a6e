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

var command = connect.Command{
	Args: "[SUBCOMMAND]", Summary: "manage scanners and copiers that send documents by email, SFTP or FTPS", Run: runCommand,
	Subcommands: []connect.Subcommand{
		{Usage: "ls", Summary: "list the devices (default); add one with: recto keys add NAME --role station"},
		{Usage: "password NAME", Summary: "replace a device's password and print the new one"},
	},
}

// runCommand implements "recto connect station", which lists stations or resets a station's password.
func runCommand(ctx context.Context, s connect.Shell, args []string) error {
	asJSON := false
	c, rest, err := s.Talk(args, 0, 2, func(fs *flag.FlagSet) { fs.BoolVar(&asJSON, "json", false, "print the result as JSON") })
	if err != nil {
		return err
	}
	defer c.Close()
	var view StationsView
	if err := c.Call(ctx, http.MethodGet, "/api/v1/stations", nil, &view); err != nil {
		return err
	}
	switch {
	case len(rest) == 2 && rest[0] == "password":
		return resetPassword(ctx, s, c, view, rest[1], asJSON)
	case len(rest) > 1 || len(rest) == 1 && rest[0] != "ls":
		return s.UnknownSubcommand()
	case asJSON:
		return s.JSON(view)
	}
	if len(view.Ways) == 0 {
		fmt.Fprintln(s.Err, "The node accepts no documents from devices: enable a protocol under Settings, Inputs, or start the node with --smtp, --sftp or --ftps")
	}
	for _, w := range view.Ways {
		terminal.Fprintf(s.Err, "%s: port %d\n", strings.ToUpper(w.Name), w.Port)
	}
	w := tabwriter.NewWriter(s.Out, 0, 0, 2, ' ', 0)
	fmt.Fprintln(w, "STATION\tUSER NAME\tWITHOUT PASSWORD FROM\tLAST USED\t")
	for _, station := range view.Stations {
		used := "never"
		if station.UsedAt != nil {
			used = station.UsedAt.Local().Format("2006-01-02 15:04")
		}
		terminal.Fprintf(w, "%s\t%s\t%s\t%s\t\n", station.Name, station.Login, strings.Join(station.From, ", "), used)
	}
	return w.Flush()
}

// resetPassword generates and prints a new password for a station (a scanner or copier). name is the station's
// name, login name or API key ID, and is looked up in view, the list of all stations.
func resetPassword(ctx context.Context, s connect.Shell, c *client.Client, view StationsView, name string, asJSON bool) error {
	for _, station := range view.Stations {
		if station.Name != name && station.Login != name && station.Key != name {
			continue
		}
		var out NewPassword
		if err := c.Call(ctx, http.MethodPost, "/api/v1/stations/"+url.PathEscape(station.Key)+"/password", nil, &out); err != nil {
			return err
		}
		if asJSON {
			return s.JSON(out)
		}
		terminal.Fprintf(s.Err, "User name %s. The old password no longer works; the new one is shown only now:\n\n", out.Login)
		_, err := fmt.Fprintln(s.Out, out.Password)
		return err
	}
	return fmt.Errorf("there is no station %q: list the stations with recto connect station ls", name)
}
