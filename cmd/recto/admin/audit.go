package admin

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// runAudit implements "recto audit": it lists audit events, verifies the audit log or prints the procedure
// documentation.
func runAudit(ctx context.Context, s cli.Session, args []string) error {
	filters := url.Values{}
	var asJSON bool
	var language string
	c, rest, err := s.Connect(args, 0, 1, func(fs *flag.FlagSet) {
		for _, f := range [][2]string{
			{"name", "ls: only events of this user or API key"}, {"document", "ls: only events about the document with this ID"}, {"about", "ls: only events about this object, such as a document type or a user"},
			{"action", "ls: only this action, such as document.review, or this group of actions, such as document"}, {"from", "ls: only events on or after this date (YYYY-MM-DD)"}, {"to", "ls: only events on or before this date"},
		} {
			fs.Func(f[0], f[1], func(text string) error { filters.Set(f[0], text); return nil })
		}
		fs.Func("limit", "ls: maximum number of events (default: 200)", func(text string) error { filters.Set("limit", text); return nil })
		fs.StringVar(&language, "language", "de", "procedure: language of the documentation, de or en")
		fs.BoolVar(&asJSON, "json", false, "print the result as JSON")
	})
	if err != nil {
		return err
	}
	defer c.Close()
	switch strings.Join(rest, " ") {
	case "", "ls":
		events, more, err := c.AuditEvents(ctx, filters)
		if err != nil {
			return err
		}
		if asJSON {
			return cli.PrintJSON(s.Out, events)
		}
		for _, event := range events {
			outcome := ""
			if event.Status >= 400 {
				outcome = "  refused: " + strconv.Itoa(event.Status)
			} else if event.Status == http.StatusProcessing {
				outcome = "  started, outcome unknown"
			}
			terminal.Fprintf(s.Out, "%s  %-16s %-20s %s%s\n", event.At.Local().Format("2006-01-02 15:04:05"), cli.Clip(event.Name, 40), event.Action, strings.TrimSpace(cli.Clip(cmp.Or(string(event.Document), event.About), 60)+" "+cli.Clip(event.Detail, 80)), outcome)
		}
		if more {
			fmt.Fprintln(s.Err, "there are older events: list them with --limit, --from or --to")
		}
		return nil
	case "check":
		result, err := c.CheckAuditLog(ctx)
		if err != nil {
			return err
		}
		if asJSON {
			return cli.PrintJSON(s.Out, result)
		}
		return printAuditCheck(s, result)
	case "procedure":
		file, err := c.ProcedureDocumentation(ctx, language)
		if err != nil {
			return err
		}
		_, err = io.Copy(terminal.ForFile(s.Out), file)
		return errors.Join(err, file.Close())
	}
	return s.UnknownSubcommand()
}

// printAuditCheck prints the result of an audit log verification, and returns an error that lists any problems.
func printAuditCheck(s cli.Session, result doc.AuditLogCheck) error {
	fmt.Fprintf(s.Out, "%s of %s checked\n", cli.Plural(result.Deeds, "entry"), cli.Plural(result.Members, "node"))
	if result.Unchained > 0 {
		fmt.Fprintf(s.Out, "%d older entries were written by an earlier version and cannot be verified\n", result.Unchained)
	}
	if len(result.Problems) > 0 {
		return fmt.Errorf("the audit log has missing or altered entries:\n  %s", strings.Join(result.Problems, "\n  "))
	}
	fmt.Fprintln(s.Out, "the audit log is whole") // scripts compare this line
	return nil
}
