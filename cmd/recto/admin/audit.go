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
	"time"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// convertDates replaces the dates in the filters from and to by the times at which those days begin and end in zone.
func convertDates(filters url.Values, zone *time.Location) {
	for name, days := range map[string]int{"from": 0, "to": 1} {
		if day, err := time.ParseInLocation(time.DateOnly, filters.Get(name), zone); err == nil {
			filters.Set(name, day.AddDate(0, 0, days).Format(time.RFC3339))
		}
	}
}

// printAuditPage prints audit events, and says which events the page leaves out.
func printAuditPage(s cli.Session, page client.AuditPage, asJSON bool) error {
	if page.Limited {
		fmt.Fprintln(s.Err, "your access scope is limited, so events about other documents, erased documents and most settings are hidden")
	}
	if asJSON {
		return cli.PrintJSON(s.Out, page.Events)
	}
	for _, event := range page.Events {
		outcome := ""
		switch {
		case event.Status >= http.StatusInternalServerError:
			outcome = "  failed: " + strconv.Itoa(event.Status)
		case event.Status >= http.StatusBadRequest:
			outcome = "  refused: " + strconv.Itoa(event.Status)
		case event.Status == http.StatusProcessing:
			outcome = "  started, outcome unknown"
		}
		subject := strings.TrimSpace(cli.Clip(cmp.Or(string(event.Document), event.About), 60) + " " + cli.Clip(event.Detail, 80))
		at := event.At.Local().Format(time.DateTime)
		terminal.Fprintf(s.Out, "%s  %-16s %-20s %s%s\n", at, cli.Clip(event.Name, 40), event.Action, subject, outcome)
	}
	if page.More {
		fmt.Fprintln(s.Err, "there are older events: list them with --limit, --from or --to")
	}
	return nil
}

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
		if !asJSON { // the list shows local times, and JSON has UTC
			convertDates(filters, time.Local)
		}
		page, err := c.AuditPage(ctx, filters)
		if err != nil {
			return err
		}
		return printAuditPage(s, page, asJSON)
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
