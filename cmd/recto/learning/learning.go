package learning

import (
	"context"
	"flag"
	"fmt"
	"io"
	"strconv"
	"strings"
	"text/tabwriter"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// runModels implements "recto learning models": it lists a document type's extraction models, starts training a new model,
// or activates one.
func runModels(ctx context.Context, s cli.Session, args []string) error {
	var asJSON bool
	c, rest, err := s.Connect(args, 1, 3, func(fs *flag.FlagSet) {
		fs.BoolVar(&asJSON, "json", false, "print the result as JSON")
	})
	if err != nil {
		return err
	}
	defer c.Close()
	var l doc.ModelList
	switch {
	case len(rest) == 1:
		l, err = c.Models(ctx, rest[0])
	case len(rest) == 2 && rest[1] == "train":
		l, err = c.Train(ctx, rest[0])
	case len(rest) == 3 && rest[1] == "activate":
		l, err = c.Activate(ctx, rest[0], rest[2])
	default:
		return s.UnknownSubcommand()
	}
	if err != nil {
		return err
	}
	if asJSON {
		return cli.PrintJSON(s.Out, l)
	}
	return printModels(s.Out, l)
}

// printModels prints a document type's extraction models, the statistics of its field labels, and the state of
// training.
func printModels(out io.Writer, l doc.ModelList) error {
	w := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	fmt.Fprintln(w, "MODEL\tSTATE\tDOCUMENTS\tVENDORS\tCREATED\tREASON\t")
	for _, m := range l.Models {
		made := ""
		if !m.MadeAt.IsZero() {
			made = m.MadeAt.Local().Format("2006-01-02 15:04")
		}
		terminal.Fprintf(w, "%s\t%s\t%d\t%d\t%s\t%s\t\n", shortDigest(m.Digest), m.State, m.Documents, m.Vendors, made, m.Why)
	}
	if err := w.Flush(); err != nil {
		return err
	}
	if len(l.Labels) > 0 {
		fmt.Fprintln(w, "\nFIELD\tLABEL\tCORRECT\t\t")
		for _, x := range l.Labels {
			learned := ""
			if x.Learned {
				learned = "learned"
			}
			terminal.Fprintf(w, "%s\t%s\t%d of %d\t%s\t\n", x.Field, x.Label, x.Right, x.Of, learned)
		}
		if err := w.Flush(); err != nil {
			return err
		}
	}
	t := l.Training
	terminal.Fprintf(out, "%s to learn from, %d since the last training; training: %s", cli.Plural(l.Reviewed, "reviewed document"), t.Reviews, t.State)
	if t.Stage != "" {
		terminal.Fprintf(out, ", %s %d/%d", t.Stage, t.Done, t.Of)
	}
	fmt.Fprintln(out)
	if t.Error != "" {
		terminal.Fprintf(out, "note: the last training produced no model: %s\n", t.Error)
	}
	if t.LeftOut > 0 {
		fmt.Fprintln(out, "note:", cli.Plural(t.LeftOut, "reviewed document"), "without a readable page left out")
	}
	if l.Warning != "" {
		terminal.Fprintf(out, "note: %s\n", l.Warning)
	}
	return nil
}

// shortDigest abbreviates a model's digest to the first 12 hex digits of its SHA-256 hash. A string of any other
// form is returned unchanged.
func shortDigest(d string) string {
	if _, hex, ok := strings.Cut(d, "@sha256:"); ok && len(hex) > 12 {
		return hex[:12]
	}
	return d
}

// runTargets implements "recto learning targets": it shows or sets a document type's review mode and accuracy targets.
func runTargets(ctx context.Context, s cli.Session, args []string) error {
	var asJSON bool
	var mode string
	c, rest, err := s.Connect(args, 1, -1, func(fs *flag.FlagSet) {
		fs.StringVar(&mode, "review", "", "the review `setting`: all, uncertain (the default) or, for your own types, afterwards or never")
		fs.BoolVar(&asJSON, "json", false, "print the result as JSON, including the data for reliability plots")
	})
	if err != nil {
		return err
	}
	defer c.Close()
	r, err := c.Targets(ctx, rest[0])
	switch {
	case err == nil && len(rest) > 1:
		r.Targets.Review = doc.ReviewMode(mode)
		r, err = setTargets(ctx, s, c, r, rest[1:])
	case err == nil && mode != "":
		r, err = c.SetReviewMode(ctx, rest[0], doc.ReviewMode(mode))
	}
	if err != nil {
		return err
	}
	if asJSON {
		return cli.PrintJSON(s.Out, r)
	}
	for _, p := range r.Promises {
		name := p.Field
		if name == "" {
			name = "all other fields"
			if len(r.Promises) == 1 {
				name = "all fields"
			}
		}
		terminal.Fprintf(s.Out, "%s: at most %.4g wrong in 100 accepted\n", name, 100*(1-p.Target.Precision))
		printPromise(s.Out, "new vendors", p.New.Promise)
		printPromise(s.Out, "known vendors", p.Known.Promise)
	}
	return printReviewMode(ctx, s.Out, c, r)
}

// printPromise prints the confidence threshold from which values are accepted without review, if there is one, and
// the explanation in p. vendorGroup names the vendors to which p applies, such as "known vendors".
func printPromise(w io.Writer, vendorGroup string, p doc.PrecisionBound) {
	from := ""
	if p.Threshold <= 1 {
		from = fmt.Sprintf("Values are accepted at a confidence of %.1f %% or more. ", 100*p.Threshold)
	}
	terminal.Fprintf(w, "  %s: %s%s\n", vendorGroup, from, p.Why)
}

// setTargets changes the accuracy targets in r according to args, saves them on the node and returns the new
// report. An argument such as 0.99 sets the default target. FIELD=0.99 sets one field's target. FIELD= makes that
// field use the default again.
func setTargets(ctx context.Context, s cli.Session, c *client.Client, r doc.TargetReport, args []string) (doc.TargetReport, error) {
	t := r.Targets
	if t.Fields == nil {
		t.Fields = map[string]doc.Target{}
	}
	for _, a := range args {
		name, value, own := strings.Cut(a, "=")
		if !own {
			name, value = "", a
		}
		if own && value == "" {
			delete(t.Fields, name)
			continue
		}
		p, err := strconv.ParseFloat(value, 64)
		if err != nil {
			fmt.Fprintf(s.Err, "recto learning targets: invalid target %q: use PRECISION or FIELD=PRECISION, such as 0.99\n", a)
			return r, cli.ErrUsage
		}
		target := t.Default
		if own {
			if old, ok := t.Fields[name]; ok {
				target = old
			}
			target.Precision = p
			t.Fields[name] = target
			continue
		}
		t.Default.Precision = p
	}
	return c.PutTargets(ctx, r.Type, t)
}
