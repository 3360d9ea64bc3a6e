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

// runRetention implements "recto keep": it shows and sets retention periods, and places and releases legal holds.
func runRetention(ctx context.Context, s cli.Session, args []string) error {
	var erase, asJSON bool
	c, rest, err := s.Connect(args, 0, -1, func(fs *flag.FlagSet) {
		fs.BoolVar(&erase, "erase", false, "set: erase documents of this type by themselves, a month after their time")
		fs.BoolVar(&asJSON, "json", false, "print JSON")
	})
	if err != nil {
		return err
	}
	defer c.Close()
	now, err := c.Keeping(ctx)
	if err != nil {
		return err
	}
	switch what := append(rest, ""); {
	case len(rest) == 0 || len(rest) == 1 && what[0] == "ls":
		if asJSON {
			return cli.PrintJSON(s.Out, now)
		}
		printRetention(s.Out, now)
		return nil
	case len(rest) == 3 && what[0] == "set":
		years, err := strconv.Atoi(what[2])
		if err != nil {
			return fmt.Errorf("%q is no number of years", what[2])
		}
		now.Rules = slices.DeleteFunc(now.Rules, func(r doc.KeepRule) bool { return r.Type == what[1] })
		if years != 0 {
			now.Rules = append(now.Rules, doc.KeepRule{Type: what[1], Years: years, Erase: erase})
		}
		if err := c.SetKeeping(ctx, now.Keeping); err != nil || years == 0 || what[1] == "*" {
			return err
		}
		types, err := c.Types(ctx)
		if err == nil && !slices.ContainsFunc(types, func(t doc.Type) bool { return t.Name == what[1] }) {
			terminal.Fprintf(s.Err, "there is no document type %q, so this keeps nothing yet: recto types lists them, and recto keep set %[1]s 0 takes it back\n", what[1])
		}
		return err
	case len(rest) >= 3 && what[0] == "hold":
		return c.Hold(ctx, doc.ID(what[1]), strings.Join(rest[2:], " "))
	case len(rest) == 2 && what[0] == "release":
		return c.Release(ctx, doc.ID(what[1]))
	}
	fmt.Fprintln(s.Err, "recto keep: use ls, set TYPE YEARS, hold ID REASON or release ID")
	return cli.ErrUsage
}

// printRetention prints the retention periods with the numbers of documents due, the legal holds and the pending
// erasures.
func printRetention(out io.Writer, now client.Keeping) {
	if len(now.Rules) == 0 {
		fmt.Fprintln(out, "no times are set: documents can be erased at any time")
	}
	for _, o := range now.Outlook {
		erased := ""
		if o.Erase {
			erased = "  next erased on " + o.ErasedAt.Format(time.DateOnly)
		}
		terminal.Fprintf(out, "%-16s %3d years  %6d over  %6d more at the end of this year%s\n", o.Type, o.Years, o.Over, o.Next, erased)
	}
	if now.Two {
		fmt.Fprintln(out, "it takes two people to erase a document")
	}
	for _, h := range now.Holds {
		terminal.Fprintf(out, "on hold: %s  %s\n", h.Document, h.Reason)
	}
	for _, w := range now.Waiting {
		terminal.Fprintf(out, "waits for a second person to erase it: %s  %s\n", w.Document, cli.Clip(w.Name, 60))
	}
}
