package connect

import (
	"context"
	"flag"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// Action is a subcommand without arguments that only one kind of integration has, such as "recto connect scanner find".
type Action struct {
	Name, Summary string
	Run           func(ctx context.Context, s Shell, c *client.Client) error
}

// command returns the CLI command that manages this kind of integration, such as "recto connect syslog".
func (n Named[S]) command() Command {
	c := Command{
		Args: "[SUBCOMMAND]", Summary: n.Summary, Run: n.runCommand,
		Subcommands: []Subcommand{
			{Usage: "ls", Summary: "list the connections and their status (default)"},
			{Usage: "add NAME ADDRESS", Summary: "add or replace a connection and test it; ADDRESS is the " + n.Fields[0].About + ", such as " + n.Fields[0].Example},
			{Usage: "test NAME", Summary: "test a connection"},
			{Usage: "pause NAME", Summary: "pause a connection"},
			{Usage: "resume NAME", Summary: "resume a paused connection"},
			{Usage: "rm NAME", Summary: "remove a connection"},
		},
	}
	for _, action := range n.Actions {
		c.Subcommands = append(c.Subcommands, Subcommand{Usage: action.Name, Summary: action.Summary})
	}
	return c
}

// runCommand implements the kind's CLI command with its add, ls, test, pause, resume and rm subcommands.
func (n Named[S]) runCommand(ctx context.Context, s Shell, args []string) error {
	values, files := map[string]*string{}, map[string]*string{}
	c, rest, err := s.Talk(args, 0, 3, func(fs *flag.FlagSet) {
		for _, f := range n.Fields[1:] {
			flagName := strings.ReplaceAll(f.Name, "_", "-")
			if f.Form == File || f.Form == Secret {
				files[f.Name] = fs.String(flagName, "", "add: `file` that contains the "+f.About)
				continue
			}
			values[f.Name] = fs.String(flagName, "", "add: "+f.About)
		}
	})
	if err != nil {
		return err
	}
	defer c.Close()
	if len(rest) == 0 {
		rest = []string{"ls"}
	}
	for _, action := range n.Actions {
		if rest[0] == action.Name {
			return action.Run(ctx, s, c)
		}
	}
	call := func(method, suffix string) error { return c.Call(ctx, method, n.apiPath(rest[1])+suffix, nil, nil) }
	switch subcommand := rest[0]; {
	case subcommand == "ls" && len(rest) == 1:
		return n.printSystems(ctx, s, c, s.WantsJSON())
	case subcommand == "add" && len(rest) == 3:
		in := url.Values{n.Fields[0].Name: {rest[2]}}
		for name, v := range values {
			in.Set(name, *v)
		}
		for name, file := range files {
			if *file == "" {
				continue
			}
			text, err := s.ReadFile(*file)
			if err != nil {
				return err
			}
			in.Set(name, strings.TrimRight(string(text), "\r\n")) // strip the trailing newline that editors and echo add
		}
		return n.addSystem(ctx, s, c, rest[1], in)
	case len(rest) != 2:
	case subcommand == "test":
		return s.PrintIfOK(n.requestTest(ctx, c, rest[1]), Result{"name": rest[1], "works": true}, "it works")
	case subcommand == "pause":
		return s.PrintIfOK(call(http.MethodPost, "/pause"), Result{"name": rest[1], "paused": true}, rest[1]+" is paused; to resume, run: recto "+CommandName(n.Name)+" resume "+rest[1])
	case subcommand == "resume":
		return s.PrintIfOK(call(http.MethodPost, "/resume"), Result{"name": rest[1], "paused": false}, rest[1]+" was resumed")
	case subcommand == "rm":
		return s.PrintIfOK(call(http.MethodDelete, ""), Result{"name": rest[1], "removed": true}, rest[1]+" was removed")
	}
	return s.UnknownSubcommand()
}

// apiPath returns the path of the named system in the API.
func (n Named[S]) apiPath(name string) string {
	return "/api/v1/" + n.Name + "/" + url.PathEscape(name)
}

// addSystem saves the named system with the settings in form, and tests it. A failed test is reported but is not an
// error, because the settings were saved.
func (n Named[S]) addSystem(ctx context.Context, s Shell, c *client.Client, name string, form url.Values) error {
	setting, err := n.parseSettings(form)
	if err == nil {
		err = c.Call(ctx, http.MethodPut, n.apiPath(name), setting, nil)
	}
	if err != nil {
		return NameFlag(err, "trust")
	}
	if !s.WantsJSON() {
		_, _ = fmt.Fprintln(s.Out, name, "is set")
	}
	if err = n.requestTest(ctx, c, name); err == nil {
		return s.PrintIfOK(nil, Result{"name": name, "works": true}, "it works")
	}
	_, _ = fmt.Fprintln(s.Err, "the settings were saved, but the connection test failed:", err)
	if s.WantsJSON() {
		return s.JSON(Result{"name": name, "works": false, "error": err.Error()})
	}
	return nil
}

// requestTest runs the connection test of the named system through the API, and returns its failure as an error.
func (n Named[S]) requestTest(ctx context.Context, c *client.Client, name string) error {
	var t Trial
	if err := c.Call(ctx, http.MethodPost, n.apiPath(name)+"/test", nil, &t); err != nil || t.Trouble == "" {
		return err
	}
	return NameFlag(&doc.Cause{Code: t.Cause, Why: t.Trouble}, "trust")
}

// printSystems lists the configured external systems of this kind on the command line. It prints their status as a
// table or, if asJSON is set, their settings as JSON.
func (n Named[S]) printSystems(ctx context.Context, s Shell, c *client.Client, asJSON bool) error {
	var list []Setup
	err := c.Call(ctx, http.MethodGet, "/api/v1/"+n.Name, nil, &list)
	if asJSON {
		if err != nil {
			return err
		}
		return s.JSON(list)
	}
	all, err := c.Connections(ctx) // available even without permission to see settings
	if err != nil {
		return err
	}
	w := tabwriter.NewWriter(s.Out, 0, 0, 2, ' ', 0)
	heading := "NAME\tADDRESS\tSTATE\t"
	if n.LastRuns != nil {
		heading += "LAST RUN\t"
	}
	_, _ = fmt.Fprintln(w, heading)
	for _, x := range all {
		if x.Kind != n.Name {
			continue
		}
		_, _ = terminal.Fprintf(w, "%s\t%s\t%s\t", x.Name, x.At, x.Text)
		if i := slices.IndexFunc(list, func(set Setup) bool { return set.Name == x.Name }); i >= 0 {
			if n.LastRuns != nil {
				_, _ = fmt.Fprint(w, describeLastRun(list[i]), "\t")
			}
			list = slices.Delete(list, i, i+1)
		}
		_, _ = fmt.Fprintln(w)
	}
	for _, set := range list { // just added; no status yet
		terminal.Fprintf(w, "%s\t\tstarting\t\n", set.Name)
	}
	return w.Flush()
}

// describeLastRun returns the time and outcome of a system's latest scheduled run.
func describeLastRun(system Setup) string {
	switch success, failure := system.LastSuccess, system.LastFailure; {
	case failure != nil && (success == nil || failure.At.After(success.At)):
		return failure.At.Local().Format(time.DateTime) + ", failed"
	case success != nil:
		return fmt.Sprintf("%s, %.1f MB", success.At.Local().Format(time.DateTime), float64(success.Bytes)/1e6)
	}
	return "none"
}
