package connect

import (
	"cmp"
	"context"
	"flag"
	"fmt"
	"net/http"
	"net/url"
	"path"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// Action is a subcommand of a Named kind's command, such as "recto connect scanner find". An action with the name of a standard
// subcommand (ls, add, test, pause, resume or rm) changes that subcommand: its empty members keep their defaults.
type Action struct {
	Name, Summary string
	Args          string              // in the usage line, such as "NAME URL"; [NAME] is optional
	Flags         func(*flag.FlagSet) // defines further flags; may be nil
	Run           func(ctx context.Context, c Call) error
	// Then, if set, is called after Run has succeeded, and adds to the output of a standard subcommand.
	Then func(ctx context.Context, c Call) error
	// Done is the text that pause, resume or rm prints, in which NAME stands for the name of the system.
	Done string
}

// Call is one invocation of an Action.
type Call struct {
	Shell
	Client *client.Client
	Args   []string // after the subcommand
	flags  *flag.FlagSet
	done   string
}

// Flag returns the value of a flag of the command.
func (c Call) Flag(name string) string { return c.flags.Lookup(name).Value.String() }

// HasFlag reports whether the command line has a flag.
func (c Call) HasFlag(name string) (found bool) {
	c.flags.Visit(func(f *flag.Flag) { found = found || f.Name == name })
	return found
}

// command returns the CLI command that manages this kind of integration, such as "recto connect syslog".
func (n Named[S]) command() Command {
	c := Command{Args: "[SUBCOMMAND]", Summary: n.Summary, Run: n.runCommand}
	for _, a := range n.actions() {
		c.Subcommands = append(c.Subcommands, Subcommand{Usage: strings.TrimSpace(a.Name + " " + a.Args), Summary: a.Summary})
	}
	return c
}

// actions returns the standard subcommands that the kind leaves unchanged, followed by Named.Actions.
func (n Named[S]) actions() []Action {
	address := n.Fields[0].About + ", such as " + n.Fields[0].Example
	all := []Action{
		{Name: "ls", Summary: "list the connections and their status (default)", Run: n.printSystems},
		{Name: "add", Args: "NAME ADDRESS", Summary: "add or replace a connection and test it; ADDRESS is the " + address, Run: n.addSystem},
		{Name: "test", Args: "NAME", Summary: "test a connection", Run: func(ctx context.Context, c Call) error {
			return c.PrintIfOK(n.requestTest(ctx, c.Client, c.Args[0]), Result{"name": c.Args[0], "works": true}, "it works")
		}},
		{
			Name: "pause", Args: "NAME", Summary: "pause a connection", Run: n.request(http.MethodPost, "/pause", "paused", true),
			Done: "NAME is paused; to resume, run: recto " + CommandName(n.Name) + " resume NAME",
		},
		{Name: "resume", Args: "NAME", Summary: "resume a paused connection", Run: n.request(http.MethodPost, "/resume", "paused", false), Done: "NAME was resumed"},
		{Name: "rm", Args: "NAME", Summary: "remove a connection", Run: n.request(http.MethodDelete, "", "removed", true), Done: "NAME was removed"},
	}
	for _, a := range n.Actions {
		if i := slices.IndexFunc(all, func(standard Action) bool { return standard.Name == a.Name }); i >= 0 {
			a.Args, a.Summary, a.Done = cmp.Or(a.Args, all[i].Args), cmp.Or(a.Summary, all[i].Summary), cmp.Or(a.Done, all[i].Done)
			if a.Run == nil {
				a.Run = all[i].Run
			}
			all = slices.Delete(all, i, i+1)
		}
		all = append(all, a)
	}
	return all
}

// request returns the Run of an action that calls the API for one system. The JSON result has value under key.
func (n Named[S]) request(method, suffix, key string, value bool) func(context.Context, Call) error {
	return func(ctx context.Context, c Call) error {
		name := c.Args[0]
		err := c.Client.Call(ctx, method, n.apiPath(name)+suffix, nil, nil)
		return c.PrintIfOK(err, Result{"name": name, key: value}, strings.ReplaceAll(c.done, "NAME", name))
	}
}

// runCommand implements the kind's CLI command.
func (n Named[S]) runCommand(ctx context.Context, s Shell, args []string) error {
	call := Call{Shell: s}
	c, rest, err := s.Talk(args, 0, 3, func(fs *flag.FlagSet) {
		call.flags = fs
		n.defineFlags(fs)
	})
	if err != nil {
		return err
	}
	defer c.Close()
	if len(rest) == 0 {
		rest = []string{"ls"}
	}
	call.Client, call.Args = c, rest[1:]
	for _, a := range n.actions() {
		omitted := len(strings.Fields(a.Args)) - len(call.Args)
		if a.Name == rest[0] && omitted >= 0 && omitted <= strings.Count(a.Args, "[") {
			call.done = a.Done
			if err := a.Run(ctx, call); err != nil || a.Then == nil {
				return err
			}
			return a.Then(ctx, call)
		}
	}
	return s.UnknownSubcommand()
}

// flagName returns the name of the field's flag, or NoFlag.
func (f Field) flagName() string { return cmp.Or(f.Flag, strings.ReplaceAll(f.Name, "_", "-")) }

// defineFlags defines the flags of the kind's fields and actions.
func (n Named[S]) defineFlags(fs *flag.FlagSet) {
	for _, f := range n.Fields[1:] {
		switch {
		case f.Flag == NoFlag:
		case f.Form == Switch:
			fs.Bool(f.flagName(), f.IsOn, "add: "+f.About)
		case (f.Form == File || f.Form == Secret) && !strings.Contains(f.About, "`file`"):
			fs.String(f.flagName(), "", "add: `file` that contains the "+f.About)
		default:
			fs.String(f.flagName(), "", "add: "+f.About)
		}
	}
	for _, a := range n.Actions {
		if a.Flags != nil {
			a.Flags(fs)
		}
	}
}

// ReadSettings returns the settings that the arguments and flags of the subcommand add describe.
func (n Named[S]) ReadSettings(c Call) (out S, err error) {
	in := url.Values{n.Fields[0].Name: {c.Args[1]}}
	for _, f := range n.Fields[1:] {
		if f.Flag == NoFlag {
			continue
		}
		value := c.Flag(f.flagName())
		if value != "" && (f.Form == File || f.Form == Secret) {
			text, err := c.ReadFile(value)
			if err != nil {
				return out, err
			}
			value = strings.TrimRight(string(text), "\r\n") // strip the trailing newline that editors and echo add
		}
		in.Set(f.Name, value)
	}
	return n.parseSettings(in)
}

// apiPath returns the path of the named system in the API.
func (n Named[S]) apiPath(name string) string {
	return path.Dir(n.apiPattern()) + "/" + url.PathEscape(name)
}

// addSystem saves the named system and tests it. A failed test is reported but is not an error, because
// the settings were saved.
func (n Named[S]) addSystem(ctx context.Context, call Call) error {
	s, c, name := call.Shell, call.Client, call.Args[0]
	setting, err := n.ReadSettings(call)
	if err == nil {
		err = c.Call(ctx, http.MethodPut, n.apiPath(name), setting, nil)
	}
	if err != nil {
		return NameFlag(err, "trust")
	}
	if n.Warning != nil && n.Warning(setting) != "" {
		_, _ = fmt.Fprintln(s.Err, "warning:", n.Warning(setting))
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
// table or, with --json, their settings as JSON.
func (n Named[S]) printSystems(ctx context.Context, call Call) error {
	s, c := call.Shell, call.Client
	var list []Setup
	err := c.Call(ctx, http.MethodGet, path.Dir(n.apiPattern()), nil, &list)
	if s.WantsJSON() {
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
