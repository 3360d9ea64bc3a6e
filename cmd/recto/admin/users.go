package admin

import (
	"context"
	"flag"
	"fmt"
	"io"
	"net"
	"net/url"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// runUsers implements "recto users": it lists, adds and removes users, and manages their roles, access scopes and
// second factors.
func runUsers(ctx context.Context, s cli.Session, args []string) error {
	var role string
	var asJSON bool
	var access scopeFlags
	var flags *flag.FlagSet
	c, rest, err := s.Connect(args, 0, 3, func(fs *flag.FlagSet) {
		fs.StringVar(&role, "role", "reviewer", "add: role of the user, one of station or device (upload, and extract with a schema), reader, auditor, integration (upload and read), reviewer, operator or admin")
		access.register(fs, "add, scope")
		registerPolicyFlags(fs)
		flags = fs
		fs.BoolVar(&asJSON, "json", false, "print the result as JSON")
	})
	if err != nil {
		return err
	}
	defer c.Close()
	report := func(result cli.Result, text string, err error) error {
		if err != nil {
			return err
		}
		return s.Report(result, "%s\n", text)
	}
	switch {
	case len(rest) == 0, len(rest) == 1 && rest[0] == "ls":
		return listUsers(ctx, s.Out, c, asJSON)
	case len(rest) == 2 && rest[0] == "add":
		if role, err = parseRole(role); err != nil {
			return err
		}
		u, err := c.AddUserWithScope(ctx, rest[1], role, access.scope())
		if err != nil {
			return err
		}
		return printPasswordLink(ctx, s, c, u.Name, asJSON)
	case len(rest) == 2 && rest[0] == "link":
		return printPasswordLink(ctx, s, c, rest[1], asJSON)
	case len(rest) == 3 && rest[0] == "role":
		if role, err = parseRole(rest[2]); err != nil {
			return err
		}
		err := reportStoppedKeys(ctx, s, c, func() error { return c.SetRole(ctx, rest[1], role) })
		return report(cli.Result{"name": rest[1], "role": role}, rest[1]+" is "+role+" now and has to sign in again", err)
	case len(rest) == 2 && rest[0] == "scope":
		return report(cli.Result{"name": rest[1], "scope": access.scope()}, rest[1]+" has access to "+describeScope(access.scope()), c.SetUserScope(ctx, rest[1], access.scope()))
	case len(rest) == 2 && rest[0] == "mfa":
		group := rest[1]
		if group == "nobody" {
			group = ""
		}
		return report(cli.Result{"mfa_required_for": rest[1]}, "two-step sign-in is required for "+rest[1], c.RequireMFA(ctx, group))
	case len(rest) == 2 && rest[0] == "reset-mfa":
		return report(cli.Result{"name": rest[1], "mfa_reset": true}, rest[1]+" has no second factor now", c.ResetMFA(ctx, rest[1]))
	case len(rest) == 2 && rest[0] == "suspend":
		err := reportStoppedKeys(ctx, s, c, func() error { return c.SuspendUser(ctx, rest[1]) })
		return report(cli.Result{"name": rest[1], "suspended": true}, rest[1]+" is suspended", err)
	case len(rest) == 2 && rest[0] == "reinstate":
		return report(cli.Result{"name": rest[1], "suspended": false}, rest[1]+" can sign in again", c.ReinstateUser(ctx, rest[1]))
	case len(rest) == 1 && rest[0] == "policy":
		return runPolicy(ctx, s, c, flags, asJSON)
	case len(rest) == 2 && rest[0] == "rm":
		return report(cli.Result{"name": rest[1], "removed": true}, rest[1]+" removed", removeUser(ctx, s, c, rest[1]))
	}
	return s.UnknownSubcommand()
}

// removeUser removes a user, and names the API keys that were revoked with the user.
func removeUser(ctx context.Context, s cli.Session, c *client.Client, name string) error {
	keys, err := c.Keys(ctx)
	if err == nil {
		err = c.DeleteUser(ctx, name)
	}
	for _, k := range keys {
		if err == nil && strings.EqualFold(k.Owner, name) {
			terminal.Fprintf(s.Err, "The API key %s (%s) was revoked.\n", k.ID, k.Name)
		}
	}
	if err == nil {
		printDeadRules(ctx, s, c, "user:"+strings.ToLower(name))
	}
	return err
}

// printPasswordLink creates a one-time link with which the user chooses a password. Only the link goes to standard
// output, so that a script can send it on.
func printPasswordLink(ctx context.Context, s cli.Session, c *client.Client, name string, asJSON bool) error {
	link, err := c.CreateUserLink(ctx, name)
	if err != nil {
		return err
	}
	if asJSON {
		return cli.PrintJSON(s.Out, link)
	}
	terminal.Fprintf(s.Err, "Send this link to %s to choose a password. It works once, until %s, and is shown only now:\n\n", name, link.Expires.Local().Format(time.DateTime))
	if _, err = fmt.Fprintln(s.Out, link.URL); err != nil {
		return err
	}
	if u, err := url.Parse(link.URL); err == nil && (u.Hostname() == "localhost" || net.ParseIP(u.Hostname()).IsLoopback()) {
		terminal.Fprintf(s.Err, "\nThe link works on this machine only. For another computer, replace %s://%s in the link with the address at which users open Recto.\n", u.Scheme, u.Host)
	}
	return nil
}

// listUsers prints all users as a table or as JSON.
func listUsers(ctx context.Context, out io.Writer, c *client.Client, asJSON bool) error {
	users, err := c.Users(ctx)
	if err != nil {
		return err
	}
	if asJSON {
		return cli.PrintJSON(out, users)
	}
	w := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	fmt.Fprintln(w, "NAME\tROLE\tSCOPE\tADDED\tLAST SEEN\t")
	for _, u := range users {
		seen := formatTimeOrNever(u.SeenAt)
		if u.Invited {
			seen = "has not chosen a password yet"
		}
		if u.Suspended {
			seen += " (suspended)"
		}
		terminal.Fprintf(w, "%s\t%s\t%s\t%s\t%s\t\n", u.Name, u.Role, describeOptionalScope(u.Sees), u.CreatedAt.Local().Format(time.DateTime), seen)
	}
	return w.Flush()
}

// formatTimeOrNever formats t in local time, or returns "never" if t is nil.
func formatTimeOrNever(t *time.Time) string {
	if t == nil {
		return "never"
	}
	return t.Local().Format(time.DateTime)
}
