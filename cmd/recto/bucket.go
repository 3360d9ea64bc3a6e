package main

import (
	"context"
	"flag"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"text/tabwriter"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// bucketFlags holds the flags of "recto bucket".
type bucketFlags struct {
	doc.BucketSetting
	secret, trust string // file names
	apply, asJSON bool
}

// register defines the flags on fs.
func (f *bucketFlags) register(fs *flag.FlagSet) {
	fs.StringVar(&f.Key, "access-key", "", "ID of the key that may use the bucket; its secret is asked for. Azure needs only --secret")
	fs.StringVar(&f.secret, "secret", "", "file with the key's secret; - reads it from the standard input")
	fs.StringVar(&f.Kind, "kind", "", "s3 or azure (default: told by the address)")
	fs.StringVar(&f.Region, "region", "", "region of the bucket (default: asked from the server)")
	fs.StringVar(&f.trust, "trust", "", "PEM file of the server's certificate or its authority")
	fs.StringVar(&f.Only, "only", "", "take only objects whose names match one of these patterns, like '*.pdf, *.tif' (default: all)")
	fs.StringVar(&f.Type, "type", "", "document type of what is taken (default: recognised)")
	fs.BoolVar(&f.Batch, "batch", false, "read these documents after all others")
	fs.StringVar(&f.Results, "results", "", "where results go: beside (the default: FILE.recto.json), none, or a prefix like results/")
	fs.StringVar(&f.After, "after", "", "what becomes of an object that was read: keep (the default), move or delete")
	fs.StringVar(&f.MoveTo, "move-to", "", "prefix that objects are moved to with --after move")
	fs.BoolVar(&f.NoTags, "no-tags", false, "do not tag objects with document, state and type")
	fs.BoolVar(&f.Anyway, "anyway", false, "add a bucket although it cannot be used now")
	fs.BoolVar(&f.apply, "apply", false, "events: set the server's notifications, where the key may")
	fs.BoolVar(&f.asJSON, "json", false, "print JSON")
}

// runBucket implements "recto bucket": it manages the buckets from which documents are imported.
func runBucket(ctx context.Context, s cli.Session, args []string) error {
	var f bucketFlags
	c, rest, err := s.Connect(args, 0, 3, f.register)
	if err != nil {
		return err
	}
	defer c.Close()
	if len(rest) == 0 {
		rest = []string{"ls"}
	}
	switch what, n := rest[0], len(rest); {
	case what == "add" && n == 3:
		f.URL = rest[2]
		return addBucket(ctx, s, c, rest[1], f)
	case what == "ls" && n <= 2:
		return listBuckets(ctx, s, c, rest[1:], f.asJSON)
	case what == "test" && n == 2:
		t, err := c.TestBucket(ctx, rest[1])
		if err != nil {
			return err
		}
		return printBucketTest(s, t, f.asJSON)
	case what == "events" && n == 2 && f.apply:
		out, err := c.ApplyBucketEvents(ctx, rest[1])
		if err != nil {
			return err
		}
		if f.asJSON {
			return cli.PrintJSON(s.Out, out)
		}
		_, err = fmt.Fprint(s.Out, out.Text)
		return err
	case what == "pause" && n == 2:
		return cli.PrintIfOK(s.Out, c.PauseBucket(ctx, rest[1], true), "nothing is taken from there until: recto bucket resume "+rest[1])
	case what == "resume" && n == 2:
		return cli.PrintIfOK(s.Out, c.PauseBucket(ctx, rest[1], false), "documents are taken from there again")
	case what == "events" && n == 2:
		text, err := c.BucketEvents(ctx, rest[1])
		if err != nil {
			return err
		}
		_, err = fmt.Fprint(s.Out, text)
		return err
	case what == "rm" && n == 2:
		if err := c.RemoveBucket(ctx, rest[1]); err != nil {
			return err
		}
		_, err := fmt.Fprintln(s.Out, "no more documents are taken from there; what is in the bucket stays, and so do the documents")
		return err
	}
	fmt.Fprintln(s.Err, "recto bucket: use add NAME URL, ls [NAME], test NAME, events NAME [--apply], pause NAME, resume NAME or rm NAME")
	return cli.ErrUsage
}

// addBucket reads the secret and CA certificate that f names, saves the bucket and prints the result of its
// connection test.
func addBucket(ctx context.Context, s cli.Session, c *client.Client, name string, f bucketFlags) error {
	var err error
	if f.Key != "" || f.secret != "" {
		if f.Secret, err = readBucketSecret(s, f.Key, f.secret); err != nil {
			return err
		}
	}
	if f.trust != "" {
		pem, err := os.ReadFile(f.trust)
		if err != nil {
			return err
		}
		f.CA = string(pem)
	}
	t, err := c.SetBucket(ctx, name, f.BucketSetting)
	if err != nil {
		return err
	}
	if err := printBucketTest(s, t, f.asJSON); err != nil || f.asJSON {
		return err
	}
	when := "from now on"
	if slices.ContainsFunc(t.Abilities, func(a doc.Ability) bool { return a.Need && !a.OK }) {
		when = "as soon as that is possible"
	}
	_, err = terminal.Fprintf(s.Out, "\ndocuments are taken from there %s; see recto bucket ls %s\n", when, name)
	return err
}

// readBucketSecret reads an access key's secret from file, or from standard input if file is "" (with a prompt) or
// "-". This keeps the secret out of the process list.
func readBucketSecret(s cli.Session, key, file string) (string, error) {
	const longest = 1 << 12
	in := s.In
	switch file {
	case "":
		terminal.Fprintf(s.Err, "secret of %s, then Enter and Ctrl-D (nothing: as before): ", key)
	case "-":
	default:
		f, err := os.Open(file)
		if err != nil {
			return "", err
		}
		defer f.Close()
		in = f
	}
	raw, err := io.ReadAll(io.LimitReader(in, longest))
	if err != nil {
		return "", fmt.Errorf("read the secret: %w", err)
	}
	return strings.TrimSpace(string(raw)), nil
}

// printBucketTest prints the features that a bucket's connection test found, as a table or as JSON.
func printBucketTest(s cli.Session, t doc.BucketTrial, asJSON bool) error {
	if asJSON {
		return cli.PrintJSON(s.Out, t)
	}
	w := tabwriter.NewWriter(s.Out, 0, 0, 2, ' ', 0)
	for _, a := range t.Abilities {
		mark := "yes"
		if !a.OK {
			mark = "no"
		}
		terminal.Fprintf(w, "%s\t%s\t%s\n", a.Name, mark, a.Text)
	}
	return w.Flush()
}

// listBuckets prints all buckets or, if only holds a name, that bucket with its notes and unreadable objects.
func listBuckets(ctx context.Context, s cli.Session, c *client.Client, only []string, asJSON bool) error {
	all, err := c.Buckets(ctx)
	if err != nil {
		return err
	}
	if len(only) == 1 {
		all = slices.DeleteFunc(all, func(b doc.Bucket) bool { return b.Name != only[0] })
		if len(all) == 0 {
			return fmt.Errorf("no bucket is called %q", only[0])
		}
	}
	if asJSON {
		return cli.PrintJSON(s.Out, all)
	}
	if len(all) == 0 {
		_, err := fmt.Fprintln(s.Out, "documents are taken from no bucket: see recto bucket --help")
		return err
	}
	w := tabwriter.NewWriter(s.Out, 0, 0, 2, ' ', 0)
	for _, b := range all {
		terminal.Fprintf(w, "%s\t%s\t%s\n", b.Name, b.Setting.URL, b)
		if len(only) == 0 {
			continue
		}
		for _, n := range b.Notes {
			terminal.Fprintf(w, "\t%s\n", n)
		}
		for _, u := range b.Unread {
			terminal.Fprintf(w, "\t%s\t%s\n", u.Key, u.Why)
		}
	}
	return w.Flush()
}
