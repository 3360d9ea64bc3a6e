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
	q := url.Values{}
	var asJSON bool
	var language string
	c, rest, err := s.Connect(args, 0, 1, func(fs *flag.FlagSet) {
		for _, f := range [][2]string{
			{"name", "only what this person did"}, {"document", "only what was done to this document"}, {"about", "only what was done to this, such as a type or a user"},
			{"action", "only this action, such as document.review, or all that begin so: document"}, {"from", "first day: 2026-12-01"}, {"to", "last day"},
		} {
			fs.Func(f[0], f[1], func(text string) error { q.Set(f[0], text); return nil })
		}
		fs.Func("limit", "how many at most (default 200)", func(text string) error { q.Set("limit", text); return nil })
		fs.StringVar(&language, "language", "de", "procedure: de or en")
		fs.BoolVar(&asJSON, "json", false, "print JSON")
	})
	if err != nil {
		return err
	}
	defer c.Close()
	switch strings.Join(rest, " ") {
	case "", "ls":
		deeds, more, err := c.Deeds(ctx, q)
		if err != nil {
			return err
		}
		if asJSON {
			return cli.PrintJSON(s.Out, deeds)
		}
		for _, d := range deeds {
			refused := ""
			if d.Status >= 400 {
				refused = "  refused: " + strconv.Itoa(d.Status)
			} else if d.Status == http.StatusProcessing {
				refused = "  started, outcome unknown"
			}
			terminal.Fprintf(s.Out, "%s  %-16s %-20s %s%s\n", d.At.Local().Format("2006-01-02 15:04:05"), cli.Clip(d.Name, 40), d.Action, strings.TrimSpace(cli.Clip(cmp.Or(string(d.Document), d.About), 60)+" "+cli.Clip(d.Detail, 80)), refused)
		}
		if more {
			fmt.Fprintln(s.Err, "there are older ones: use --limit, --from and --to")
		}
		return nil
	case "check":
		found, err := c.CheckJournal(ctx)
		if err != nil {
			return err
		}
		if asJSON {
			return cli.PrintJSON(s.Out, found)
		}
		return printAuditCheck(s, found)
	case "procedure":
		file, err := c.Procedure(ctx, language)
		if err != nil {
			return err
		}
		_, err = io.Copy(terminal.ForFile(s.Out), file)
		return errors.Join(err, file.Close())
	}
	fmt.Fprintln(s.Err, "recto audit: use ls, check or procedure")
	return cli.ErrUsage
}

// printAuditCheck prints the result of an audit log verification, and returns an error that lists any problems.
func printAuditCheck(s cli.Session, found doc.JournalCheck) error {
	fmt.Fprintf(s.Out, "%d entries of %d members checked\n", found.Deeds, found.Members)
	if found.Unchained > 0 {
		fmt.Fprintf(s.Out, "%d older ones, written by an earlier version, cannot be checked\n", found.Unchained)
	}
	if len(found.Problems) > 0 {
		return fmt.Errorf("the audit log is not whole:\n  %s", strings.Join(found.Problems, "\n  "))
	}
	fmt.Fprintln(s.Out, "the audit log is whole")
	return nil
}
