package admin

import (
	"context"
	"flag"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// runRetention implements "recto retention": it shows and sets retention periods, and places and releases legal holds.
func runRetention(ctx context.Context, s cli.Session, args []string) error {
	var erase, yes, asJSON bool
	var at string
	c, rest, err := s.Connect(args, 0, -1, func(fs *flag.FlagSet) {
		fs.BoolVar(&erase, "erase", false, "set: erase documents of this type automatically, a month after a period in years, or after a period in days once they are delivered")
		fs.BoolVar(&yes, "yes", false, "set: do not ask before shortening a period or erasing automatically")
		fs.StringVar(&at, "at", "", "preview: the `date` up to whose end erasures are listed, such as 2035-02-01; the default is today")
		fs.BoolVar(&asJSON, "json", false, "print the result as JSON")
	})
	if err != nil {
		return err
	}
	defer c.Close()
	status, err := c.Retention(ctx)
	if err != nil {
		return err
	}
	switch words := append(rest, ""); {
	case len(rest) == 0 || len(rest) == 1 && words[0] == "ls":
		if asJSON {
			return cli.PrintJSON(s.Out, status)
		}
		printRetention(s.Out, status)
		return nil
	case len(rest) == 1 && words[0] == "preview":
		return previewRetention(ctx, s, c, at, asJSON)
	case len(rest) == 3 && words[0] == "set":
		rule, err := parseRetentionRule(words[1], words[2])
		if err != nil {
			return err
		}
		hasPeriod := rule.Years != 0 || rule.Days != 0
		rule.Erase = erase && hasPeriod
		status.Rules = slices.DeleteFunc(status.Rules, func(r doc.RetentionRule) bool { return r.Type == words[1] })
		if hasPeriod {
			status.Rules = append(status.Rules, rule)
		}
		if err := confirmRetention(ctx, s, c, status.Retention, yes); err != nil {
			return err
		}
		if err := c.SetRetention(ctx, status.Retention); err != nil {
			return err
		}
		if err := s.Report(rule, ""); err != nil || !hasPeriod || words[1] == "*" {
			return err
		}
		types, err := c.Types(ctx)
		if err == nil && !slices.ContainsFunc(types, func(t doc.Type) bool { return t.Name == words[1] }) {
			terminal.Fprintf(s.Err, "there is no document type %q, so this period applies to no document yet: list the types with recto types, or remove the period with recto retention set %[1]s 0\n", words[1])
		}
		return err
	case len(rest) >= 3 && words[0] == "hold":
		if err := c.Hold(ctx, doc.ID(words[1]), strings.Join(rest[2:], " ")); err != nil {
			return err
		}
		return s.Report(cli.Result{"id": words[1], "held": true}, "")
	case len(rest) == 2 && words[0] == "release":
		if err := c.Release(ctx, doc.ID(words[1])); err != nil {
			return err
		}
		return s.Report(cli.Result{"id": words[1], "held": false}, "")
	case len(rest) == 2 && words[0] == "withdraw":
		if err := c.WithdrawErasure(ctx, doc.ID(words[1])); err != nil {
			return err
		}
		return s.Report(cli.Result{"id": words[1], "withdrawn": true}, "")
	case len(rest) >= 2 && words[0] == "waive-holds":
		if err := c.WaiveHolds(ctx, strings.Join(rest[1:], " ")); err != nil {
			return err
		}
		return s.Report(cli.Result{"waived": true}, "erasure is resumed; only the legal holds and retention periods that recto retention lists apply\n")
	}
	return s.UnknownSubcommand()
}

// parseRetentionRule returns the rule for a document type and a period, which is in years ("8") or in days ("7d").
func parseRetentionRule(docType, period string) (doc.RetentionRule, error) {
	number, inDays := strings.CutSuffix(period, "d")
	n, err := strconv.Atoi(number)
	switch {
	case err != nil:
		return doc.RetentionRule{}, fmt.Errorf("invalid period %q: use a number of years, such as 8, or of days, such as 7d", period)
	case inDays:
		return doc.RetentionRule{Type: docType, Days: n}, nil
	}
	return doc.RetentionRule{Type: docType, Years: n}, nil
}

// describeDelay returns what the documents of d wait for.
func describeDelay(d doc.ErasureDelay) string {
	switch d.Reason {
	case doc.DelayDelivery:
		return "not delivered to " + d.Destination
	case doc.DelayFailed:
		return "failed; reprocess or erase them"
	}
	return "waiting for " + string(d.Reason)
}

// printRetention prints the retention periods with the numbers of documents due, the legal holds and the pending
// erasures.
func printRetention(out io.Writer, status client.RetentionStatus) {
	switch {
	case status.ErasureSuspended != "":
		terminal.Fprintf(out, "erasure is suspended (%s), because legal holds may be missing: recto health names the remedy\n", status.ErasureSuspended)
	case len(status.Rules) == 0:
		fmt.Fprintln(out, "no retention periods are set: documents can be erased at any time")
	}
	for _, outlook := range status.Outlook {
		erased := ""
		if outlook.Erase && outlook.ErasedAt.IsZero() {
			erased = "  erased automatically; no stored document will become due"
		} else if outlook.Erase {
			erased = "  next erased on " + outlook.ErasedAt.Format(time.DateOnly)
		}
		if outlook.Days > 0 {
			terminal.Fprintf(out, "%-16s %3d days   %6d expired  %6d more within a day%s\n", outlook.Type, outlook.Days, outlook.Over, outlook.Next, erased)
			continue
		}
		terminal.Fprintf(out, "%-16s %3d years  %6d expired  %6d more at the end of this year%s\n", outlook.Type, outlook.Years, outlook.Over, outlook.Next, erased)
	}
	for _, d := range status.Delayed {
		terminal.Fprintf(out, "expired but kept: %d, %s (oldest: %s)\n", d.Documents, describeDelay(d), d.Oldest)
	}
	if status.Two {
		fmt.Fprintln(out, "erasing a document requires two-person approval")
	}
	for _, h := range status.Holds {
		terminal.Fprintf(out, "on hold: %s  %s\n", h.Document, h.Reason)
	}
	for _, w := range status.Waiting {
		terminal.Fprintf(out, "erasure awaits a second approval: %s  %s\n", w.Document, cli.Clip(w.Name, 60))
	}
}
