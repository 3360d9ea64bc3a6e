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

// runCommand implements the kind's CLI command with its add, ls, test, pause, resume and rm subcommands.
func (n Named[S]) runCommand(ctx context.Context, s Shell, args []string) error {
	typed, files, asJSON := map[string]*string{}, map[string]*string{}, false
	c, rest, err := s.Talk(args, 0, 3, func(fs *flag.FlagSet) {
		for _, f := range n.Fields[1:] {
			called := strings.ReplaceAll(f.Name, "_", "-")
			if f.Form == File || f.Form == Secret {
				files[f.Name] = fs.String(called, "", "add: file with the "+f.About)
				continue
			}
			typed[f.Name] = fs.String(called, "", "add: "+f.About)
		}
		fs.BoolVar(&asJSON, "json", false, "print JSON")
	})
	if err != nil {
		return err
	}
	defer c.Close()
	if len(rest) == 0 {
		rest = []string{"ls"}
	}
	all := "/api/v1/" + n.Name
	act := func(method, end, text string) error {
		if err := c.Call(ctx, method, all+"/"+url.PathEscape(rest[1])+end, nil, nil); err != nil {
			return err
		}
		_, err := fmt.Fprintln(s.Out, text)
		return err
	}
	switch what := rest[0]; {
	case what == "ls" && len(rest) == 1:
		return n.printSystems(ctx, s, c, asJSON)
	case what == "add" && len(rest) == 3:
		in := url.Values{n.Fields[0].Name: {rest[2]}}
		for name, v := range typed {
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
		if err := c.Call(ctx, http.MethodPut, all+"/"+url.PathEscape(rest[1]), setting, nil); err != nil {
			return err
		}
		fmt.Fprintln(s.Out, rest[1], "is set")
		if err := n.runTestCommand(ctx, s, c, rest[1]); err != nil {
			fmt.Fprintln(s.Err, "the setting is saved, but does not work yet:", err)
		}
		return nil
	case len(rest) != 2:
	case what == "test":
		return n.runTestCommand(ctx, s, c, rest[1])
	case what == "pause":
		return act(http.MethodPost, "/pause", "it is told nothing until: recto "+n.Name+" resume "+rest[1])
	case what == "resume":
		return act(http.MethodPost, "/resume", "it goes on, beginning with what waits")
	case what == "rm":
		return act(http.MethodDelete, "", rest[1]+" is told nothing more")
	}
	terminal.Fprintf(s.Err, "recto %s: use add NAME ADDRESS, ls, test NAME, pause NAME, resume NAME or rm NAME\n", n.Name)
	return ErrUsage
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

// printSystems prints the kind's systems: their status as a table, or their settings as JSON.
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
