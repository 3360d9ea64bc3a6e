package bucket

import (
	"context"
	"flag"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"text/tabwriter"

	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// bucketCommand is the command "recto connect bucket".
var bucketCommand = connect.Command{
	Args:    "[SUBCOMMAND]",
	Summary: "import documents from buckets on S3, MinIO or Azure",
	Subcommands: []connect.Subcommand{
		{Usage: "ls [NAME]", Summary: "list all buckets, or show the details of one (default)"},
		{Usage: "add NAME URL", Summary: "add or change a bucket"},
		{Usage: "test NAME", Summary: "test the connection and the permissions"},
		{Usage: "events NAME", Summary: "print how to set up the server's event notifications"},
		{Usage: "pause NAME", Summary: "pause importing"},
		{Usage: "resume NAME", Summary: "resume importing"},
		{Usage: "rm NAME", Summary: "stop importing; no object or document is deleted"},
	},
	Run: runBucket,
}

// bucketFlags holds the flags of "recto connect bucket".
type bucketFlags struct {
	doc.BucketSetting
	secret, trust string // file names
	apply, asJSON bool
}

// register defines the flags on fs.
func (f *bucketFlags) register(fs *flag.FlagSet) {
	fs.StringVar(&f.Key, "access-key", "", "add: access key ID; you are prompted for its secret unless --secret is set. Azure needs only --secret")
	fs.StringVar(&f.secret, "secret", "", "add: read the secret key from this `file`, or from standard input with -")
	fs.StringVar(&f.Kind, "kind", "", "add: s3 or azure (default: detected from the URL)")
	fs.StringVar(&f.Region, "region", "", "add: region of the bucket (default: requested from the server)")
	fs.StringVar(&f.trust, "trust", "", "add: PEM `file` with the certificate of the server or of its certificate authority")
	fs.StringVar(&f.Only, "only", "", "add: import only objects whose names match these patterns, such as '*.pdf, *.tif' (default: all)")
	fs.StringVar(&f.Type, "type", "", "add: document type of the imported files (default: detected)")
	fs.BoolVar(&f.Batch, "batch", false, "add: process these documents after all others")
	fs.StringVar(&f.Results, "results", "", "add: where to write results: beside (default; as FILE.recto.json), none, or a prefix such as results/")
	fs.BoolVar(&f.ResultPDF, "result-pdf", false, "add: also write a searchable PDF of each document, as FILE.recto.pdf")
	fs.StringVar(&f.After, "after", "", "add: what to do with an object after processing: keep (default), move or delete")
	fs.StringVar(&f.MoveTo, "move-to", "", "add: prefix to which --after move moves objects")
	fs.BoolVar(&f.NoTags, "no-tags", false, "add: do not tag objects with their document ID, state and type")
	fs.BoolVar(&f.Anyway, "anyway", false, "add: save the bucket even if the connection test fails")
	fs.BoolVar(&f.apply, "apply", false, "events: configure the server's notifications, if the access key permits it")
	fs.BoolVar(&f.asJSON, "json", false, "print the result as JSON")
}

// runBucket implements "recto connect bucket": it manages the buckets from which documents are imported.
func runBucket(ctx context.Context, s connect.Shell, args []string) error {
	var f bucketFlags
	c, rest, err := s.Talk(args, 0, 3, f.register)
	if err != nil {
		return err
	}
	defer c.Close()
	if len(rest) == 0 {
		rest = []string{"ls"}
	}
	switch subcommand, n := rest[0], len(rest); {
	case subcommand == "add" && n == 3:
		f.URL = rest[2]
		return addBucket(ctx, s, c, rest[1], f)
	case subcommand == "ls" && n <= 2:
		return listBuckets(ctx, s, c, rest[1:], f.asJSON)
	case subcommand == "test" && n == 2:
		t, err := c.TestBucket(ctx, rest[1])
		if err != nil {
			return err
		}
		return printBucketTest(s, t, f.asJSON)
	case subcommand == "events" && n == 2 && f.apply:
		out, err := c.ApplyBucketEvents(ctx, rest[1])
		if err != nil {
			return err
		}
		if f.asJSON {
			return s.JSON(out)
		}
		_, err = fmt.Fprint(s.Out, out.Text)
		return err
	case subcommand == "pause" && n == 2:
		return s.PrintIfOK(c.PauseBucket(ctx, rest[1], true), connect.Result{"name": rest[1], "paused": true}, "importing is paused; to resume, run: recto connect bucket resume "+rest[1])
	case subcommand == "resume" && n == 2:
		return s.PrintIfOK(c.PauseBucket(ctx, rest[1], false), connect.Result{"name": rest[1], "paused": false}, "importing was resumed")
	case subcommand == "events" && n == 2:
		text, err := c.BucketEvents(ctx, rest[1])
		if err != nil {
			return err
		}
		if f.asJSON {
			return s.JSON(connect.Result{"text": text})
		}
		_, err = fmt.Fprint(s.Out, text)
		return err
	case subcommand == "rm" && n == 2:
		return s.PrintIfOK(c.RemoveBucket(ctx, rest[1]), connect.Result{"name": rest[1], "removed": true}, "importing is stopped; no objects or documents were deleted")
	}
	return s.UnknownSubcommand()
}

// addBucket reads the secret and CA certificate that f names, saves the bucket and prints the result of its
// connection test.
func addBucket(ctx context.Context, s connect.Shell, c *client.Client, name string, f bucketFlags) error {
	var err error
	if f.Key != "" || f.secret != "" {
		if f.Secret, err = readBucketSecret(s, f.Key, f.secret); err != nil {
			return err
		}
	}
	if f.trust != "" {
		pem, err := s.ReadFile(f.trust)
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
	if slices.ContainsFunc(t.Abilities, func(a doc.BucketCapability) bool { return a.Need && !a.OK }) {
		when = "as soon as the bucket is accessible"
	}
	_, err = terminal.Fprintf(s.Out, "\ndocuments are imported from this bucket %s; see recto connect bucket ls %s\n", when, name)
	return err
}

// readBucketSecret reads the secret of a bucket's access key from a file or standard input, which keeps the secret
// out of the process list. file is the path to read; "-" means standard input, and "" means standard input with a
// prompt. key is the access key's ID, which the prompt shows.
func readBucketSecret(s connect.Shell, key, file string) (string, error) {
	const maxSecretBytes = 1 << 12
	in := s.In
	switch file {
	case "":
		terminal.Fprintf(s.Err, "Enter the secret of access key %s (empty keeps the stored secret), then press Enter and Ctrl-D: ", key)
	case "-":
	default:
		f, err := os.Open(file)
		if err != nil {
			return "", err
		}
		defer f.Close()
		in = f
	}
	raw, err := io.ReadAll(io.LimitReader(in, maxSecretBytes))
	if err != nil {
		return "", fmt.Errorf("read the secret: %w", err)
	}
	return strings.TrimSpace(string(raw)), nil
}

// printBucketTest prints the features that a bucket's connection test found, as a table or as JSON.
func printBucketTest(s connect.Shell, t doc.BucketTestResult, asJSON bool) error {
	if asJSON {
		return s.JSON(t)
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

// listBuckets prints all buckets or, if names holds one, that bucket with its notes and unreadable objects.
func listBuckets(ctx context.Context, s connect.Shell, c *client.Client, names []string, asJSON bool) error {
	buckets, err := c.Buckets(ctx)
	if err != nil {
		return err
	}
	if len(names) == 1 {
		buckets = slices.DeleteFunc(buckets, func(b doc.Bucket) bool { return b.Name != names[0] })
		if len(buckets) == 0 {
			return fmt.Errorf("there is no bucket named %q: see recto connect bucket ls", names[0])
		}
	}
	if asJSON {
		return s.JSON(buckets)
	}
	if len(buckets) == 0 {
		_, err := fmt.Fprintln(s.Out, "no bucket is configured: see recto connect bucket --help")
		return err
	}
	w := tabwriter.NewWriter(s.Out, 0, 0, 2, ' ', 0)
	for _, b := range buckets {
		terminal.Fprintf(w, "%s\t%s\t%s\n", b.Name, b.Setting.URL, b)
		if len(names) == 0 {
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
