package connect

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"slices"
	"strings"
	"text/tabwriter"

	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// command returns the CLI command that manages this kind of integration, such as "recto syslog".
func (n Named[S]) command() Command {
	return Command{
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
}

// runCommand implements the kind's CLI command with its add, ls, test, pause, resume and rm subcommands.
func (n Named[S]) runCommand(ctx context.Context, s Shell, args []string) error {
	values, files, asJSON := map[string]*string{}, map[string]*string{}, false
	c, rest, err := s.Talk(args, 0, 3, func(fs *flag.FlagSet) {
		for _, f := range n.Fields[1:] {
			flagName := strings.ReplaceAll(f.Name, "_", "-")
			if f.Form == File || f.Form == Secret {
				files[f.Name] = fs.String(flagName, "", "add: file that contains the "+f.About)
				continue
			}
			values[f.Name] = fs.String(flagName, "", "add: "+f.About)
		}
		fs.BoolVar(&asJSON, "json", false, "print the result as JSON")
	})
	if err != nil {
		return err
	}
	defer c.Close()
	if len(rest) == 0 {
		rest = []string{"ls"}
	}
	path := "/api/v1/" + n.Name
	act := func(method, suffix, text string) error {
		if err := c.Call(ctx, method, path+"/"+url.PathEscape(rest[1])+suffix, nil, nil); err != nil {
			return err
		}
		_, err := fmt.Fprintln(s.Out, text)
		return err
	}
	switch subcommand := rest[0]; {
	case subcommand == "ls" && len(rest) == 1:
		return n.printSystems(ctx, s, c, asJSON)
	case subcommand == "add" && len(rest) == 3:
		in := url.Values{n.Fields[0].Name: {rest[2]}}
		for name, v := range values {
			in.Set(name, *v)
		}
		for name, file := range files {
			if *file == "" {
				continue
			}
			text, err := os.ReadFile(*file)
			if err != nil {
				return err
			}
			in.Set(name, strings.TrimRight(string(text), "\r\n")) // strip the trailing newline that editors and echo add
		}
		setting, err := n.parseSettings(in)
		if err != nil {
			return err
		}
		if err := c.Call(ctx, http.MethodPut, path+"/"+url.PathEscape(rest[1]), setting, nil); err != nil {
			return err
		}
		fmt.Fprintln(s.Out, rest[1], "is set")
		if err := n.runTestCommand(ctx, s, c, rest[1]); err != nil {
			fmt.Fprintln(s.Err, "the settings were saved, but the connection test failed:", err)
		}
		return nil
	case len(rest) != 2:
	case subcommand == "test":
		return n.runTestCommand(ctx, s, c, rest[1])
	case subcommand == "pause":
		return act(http.MethodPost, "/pause", rest[1]+" is paused; to resume, run: recto "+n.Name+" resume "+rest[1])
	case subcommand == "resume":
		return act(http.MethodPost, "/resume", rest[1]+" was resumed")
	case subcommand == "rm":
		return act(http.MethodDelete, "", rest[1]+" was removed")
	}
	return s.UnknownSubcommand()
}

// runTestCommand runs the connection test of the named system through the API. It prints a confirmation, or
// returns the failure as an error.
func (n Named[S]) runTestCommand(ctx context.Context, s Shell, c *client.Client, name string) error {
	var t Trial
	if err := c.Call(ctx, http.MethodPost, "/api/v1/"+n.Name+"/"+url.PathEscape(name)+"/test", nil, &t); err != nil {
		return err
	}
	if t.Trouble != "" {
		return errors.New(t.Trouble)
	}
	_, err := fmt.Fprintln(s.Out, "it works")
	return err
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
	fmt.Fprintln(w, "NAME\tADDRESS\tSTATE\t")
	for _, x := range all {
		if x.Kind == n.Name {
			terminal.Fprintf(w, "%s\t%s\t%s\t\n", x.Name, x.At, x.Text)
			list = slices.DeleteFunc(list, func(set Setup) bool { return set.Name == x.Name })
		}
	}
	for _, set := range list { // just added; no status yet
		terminal.Fprintf(w, "%s\t\tstarting\t\n", set.Name)
	}
	return w.Flush()
}
