package admin

import (
	"context"
	"flag"
	"fmt"
	"io"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/egress"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// runKeys implements "recto keys": it lists, creates and deletes API keys, and sets their access scopes. Scanners
// and programs on other machines use these keys to authenticate to the nodes.
func runKeys(ctx context.Context, s cli.Session, args []string) error {
	var role string
	var ttl time.Duration
	var asJSON, isService bool
	var from string
	var see scopeFlags
	c, rest, err := s.Connect(args, 0, 2, func(fs *flag.FlagSet) {
		fs.StringVar(&role, "role", "", "add: role of the key, required; one of station or device (upload, and extract with a schema), reader, auditor, integration (upload and read), reviewer, operator or admin")
		fs.DurationVar(&ttl, "ttl", 0, "add: lifetime of the key, such as 720h (default: no expiry)")
		fs.StringVar(&from, "from", "", "add, with --role station: comma-separated IP addresses from which the device may send email without a password")
		fs.BoolVar(&isService, "service", false, "add: the key has no owner, so it keeps its rights whatever happens to the user who created it")
		see.register(fs, "add, scope")
		fs.BoolVar(&asJSON, "json", false, "print the result as JSON")
	})
	if err != nil {
		return err
	}
	defer c.Close()
	switch {
	case len(rest) == 0, len(rest) == 1 && rest[0] == "ls":
		return listKeys(ctx, s.Out, c, asJSON)
	case len(rest) == 2 && rest[0] == "add":
		if role == "" {
			return s.UsageError("the key has no role: add one, such as --role integration for a program that uploads and reads documents")
		}
		if role, err = parseRole(role); err != nil {
			return err
		}
		return createKey(ctx, s, c, client.KeyRequest{Name: rest[1], Role: role, From: connect.SplitList(from), Sees: see.scope(), Service: isService}, ttl, asJSON)
	case len(rest) == 2 && rest[0] == "scope":
		if err := c.SetKeyScope(ctx, rest[1], see.scope()); err != nil {
			return err
		}
		return s.Report(cli.Result{"id": rest[1], "scope": see.scope()}, "%s has access to %s\n", rest[1], describeScope(see.scope()))
	case rest[0] == "station-extract":
		return runStationExtract(ctx, s, c, rest[1:])
	case len(rest) == 2 && rest[0] == "rm":
		if err := c.DeleteKey(ctx, rest[1]); err != nil {
			return err
		}
		printDeadRules(ctx, s, c, "key:"+rest[1])
		return s.Report(cli.Result{"id": rest[1], "removed": true}, "%s removed\n", rest[1])
	}
	return s.UnknownSubcommand()
}

// printDeadRules warns of the rules of language models that name source, a user or key that has just been removed. No rule
// may prevent the removal of an account.
func printDeadRules(ctx context.Context, s cli.Session, c *client.Client, source string) {
	status, _ := c.LLMStatus(ctx) // the caller may have removed its own key; the health checks report the rule too
	for _, rule := range egress.Selectors(status.Settings) {
		if doc.IsFromSource(rule.Source, source) {
			const format = "warning: the rule \"%s\" of the language models now restricts all documents and permits nothing: replace or remove it\n"
			_, _ = terminal.Fprintf(s.Err, format, rule.String())
		}
	}
}

// runStationExtract shows whether the role station may extract files with a schema. An argument changes that first.
func runStationExtract(ctx context.Context, s cli.Session, c *client.Client, args []string) error {
	policy, err := c.KeyPolicy(ctx)
	if err != nil {
		return err
	}
	if len(args) > 0 {
		if args[0] != "allow" && args[0] != "deny" {
			return s.UnknownSubcommand()
		}
		policy.StationExtract = args[0] == "allow"
		if err := c.SetKeyPolicy(ctx, policy); err != nil {
			return err
		}
	}
	verb := "may not"
	if policy.StationExtract {
		verb = "may"
	}
	return s.Report(cli.Result{"station_extract": policy.StationExtract}, "keys with the role station %s extract files with a schema\n", verb)
}

// createKey creates the API key that r describes and prints its secret. A positive ttl sets the key's lifetime.
// Unless asJSON is set, only the secret goes to standard output, so that a script can capture it.
func createKey(ctx context.Context, s cli.Session, c *client.Client, r client.KeyRequest, ttl time.Duration, asJSON bool) error {
	if ttl > 0 {
		r.Expires = time.Now().Add(ttl)
	}
	k, err := c.NewKey(ctx, r)
	if err != nil {
		return err
	}
	if asJSON {
		return cli.PrintJSON(s.Out, k)
	}
	if k.Key.ExpiresAt != nil {
		terminal.Fprintf(s.Err, "The key expires on %s.\n", formatTimeOrNever(k.Key.ExpiresAt))
	}
	if k.Password != "" {
		terminal.Fprintf(s.Err, "A scanner or copier signs in with\n\n  user name  %s\n  password   %s\n\n", k.Login, k.Password)
	}
	terminal.Fprintf(s.Err, "Key %s of %s, role %s. It is shown only now; pass it to programs in RECTO_KEY:\n\n", k.Key.ID, k.Key.Name, k.Key.Role)
	_, err = fmt.Fprintln(s.Out, k.Secret)
	return err
}

// listKeys prints all API keys as a table or as JSON.
func listKeys(ctx context.Context, out io.Writer, c *client.Client, asJSON bool) error {
	keys, err := c.Keys(ctx)
	if err != nil {
		return err
	}
	if asJSON {
		return cli.PrintJSON(out, keys)
	}
	w := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	fmt.Fprintln(w, "ID\tNAME\tROLE\tSCOPE\tCREATED\tBY\tEXPIRES\tLAST USED\t")
	for _, k := range keys {
		until := "never"
		if k.ExpiresAt != nil {
			until = k.ExpiresAt.Local().Format(time.DateTime)
		}
		if k.LimitedTo != "" {
			k.Role += " (limited to " + k.LimitedTo + ")"
		}
		if k.Service && k.Role != "station" {
			k.Role += " (service)"
		}
		if k.Suspended {
			until += " (suspended)"
		}
		terminal.Fprintf(w, "%s\t%s\t%s\t%s\t%s\t%s\t%s\t%s\t\n", k.ID, k.Name, k.Role, describeOptionalScope(k.Sees), k.CreatedAt.Local().Format(time.DateTime), strings.TrimPrefix(k.CreatedBy, "user:"), until, formatTimeOrNever(k.UsedAt))
	}
	return w.Flush()
}
