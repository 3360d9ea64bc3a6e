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

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// actions returns the subcommands of the bucket command.
func actions() []connect.Action {
	return []connect.Action{
		{Name: "ls", Args: "[NAME]", Summary: "list all buckets, or show the details of one (default)", Run: listBuckets},
		{Name: "add", Args: "NAME URL", Summary: "add or change a bucket", Run: addBucket, Flags: func(fs *flag.FlagSet) {
			fs.String("secret", "", "add: read the secret key from this `file`, or from standard input with -")
		}},
		{Name: "test", Summary: "test the connection and the permissions", Run: testBucket},
		{Name: "events", Args: "NAME", Summary: "print how to set up the server's event notifications", Run: setUpEvents, Flags: func(fs *flag.FlagSet) {
			fs.Bool("apply", false, "events: configure the server's notifications, if the access key permits it")
		}},
		{Name: "pause", Summary: "pause importing", Done: "importing is paused; to resume, run: recto connect bucket resume NAME"},
		{Name: "resume", Summary: "resume importing", Done: "importing was resumed"},
		{Name: "rm", Summary: "stop importing; no object or document is deleted", Done: "importing is stopped; no objects or documents were deleted"},
	}
}

// testBucket runs a bucket's connection test and prints the result.
func testBucket(ctx context.Context, c connect.Call) error {
	t, err := c.Client.TestBucket(ctx, c.Args[0])
	if err != nil {
		return err
	}
	return printBucketTest(c.Shell, t)
}

// setUpEvents prints how to set up a bucket's event notifications or, with --apply, sets them up.
func setUpEvents(ctx context.Context, c connect.Call) (err error) {
	var out doc.BucketEvents
	var result any = &out
	if c.Flag("apply") == "true" {
		out, err = c.Client.ApplyBucketEvents(ctx, c.Args[0])
	} else {
		out.Text, err = c.Client.BucketEvents(ctx, c.Args[0])
		result = connect.Result{"text": out.Text}
	}
	return c.PrintIfOK(err, result, strings.TrimSuffix(out.Text, "\n"))
}

// addBucket saves a bucket and prints the result of its connection test.
func addBucket(ctx context.Context, c connect.Call) error {
	in, err := definition().ReadSettings(c)
	if file := c.Flag("secret"); err == nil && (in.Key != "" || file != "") {
		in.Secret, err = readBucketSecret(c.Shell, in.Key, file)
	}
	if err != nil {
		return err
	}
	t, err := c.Client.SetBucket(ctx, c.Args[0], in.BucketSetting)
	if err != nil {
		return err
	}
	if err := printBucketTest(c.Shell, t); err != nil || c.WantsJSON() {
		return err
	}
	when := "from now on"
	if slices.ContainsFunc(t.Abilities, func(a doc.BucketCapability) bool { return a.Need && !a.OK }) {
		when = "as soon as the bucket is accessible"
	}
	_, err = terminal.Fprintf(c.Out, "\ndocuments are imported from this bucket %s; see recto connect bucket ls %s\n", when, c.Args[0])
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
func printBucketTest(s connect.Shell, t doc.BucketTestResult) error {
	if s.WantsJSON() {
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

// listBuckets prints all buckets or, if an argument names one, that bucket with its notes and unreadable objects.
func listBuckets(ctx context.Context, c connect.Call) error {
	s, names := c.Shell, c.Args
	buckets, err := c.Client.Buckets(ctx)
	if err != nil {
		return err
	}
	if len(names) == 1 {
		buckets = slices.DeleteFunc(buckets, func(b doc.Bucket) bool { return b.Name != names[0] })
		if len(buckets) == 0 {
			return connect.NotFoundError(settingKind, names[0])
		}
	}
	if s.WantsJSON() {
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
