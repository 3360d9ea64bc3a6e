package llm

import (
	"cmp"
	"context"
	"encoding/base64"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// runEgress implements "recto llm egress": it lists, shows and verifies the log of outbound LLM requests, and
// previews what would be sent for a document.
func runEgress(ctx context.Context, s cli.Session, args []string) error {
	var limit int
	var asJSON bool
	var imageDir string
	c, rest, err := s.Connect(args, 0, 2, func(fs *flag.FlagSet) {
		fs.IntVar(&limit, "limit", 50, "ls: maximum number of entries")
		fs.BoolVar(&asJSON, "json", false, "print the result as JSON")
		fs.StringVar(&imageDir, "images", "", "show, preview: save the request's images to this `folder`")
	})
	if err != nil {
		return err
	}
	defer c.Close()
	rest = append(rest, "", "")
	subcommand, id := rest[0], rest[1]
	switch {
	case subcommand == "" || subcommand == "ls":
		entries, err := c.EgressEntries(ctx, doc.ID(id), limit)
		if err != nil {
			return err
		}
		return printLedgerEntries(s, entries, asJSON)
	case subcommand == "show" && id != "":
		entry, err := c.EgressEntry(ctx, id)
		if err != nil {
			return err
		}
		if asJSON {
			return cli.PrintJSON(s.Out, entry)
		}
		printLedgerEntry(s, entry)
		return saveRequestImages(s, imageDir, entry.BodySHA256, entry.Body)
	case subcommand == "check" && id == "":
		r, err := c.CheckEgressLog(ctx)
		if err != nil {
			return err
		}
		if asJSON {
			return cli.PrintJSON(s.Out, r)
		}
		fmt.Fprintf(s.Out, "%s of %s: %s sent, %d with no recorded outcome; %s retained\n",
			cli.Plural(r.Entries, "entry"), cli.Plural(r.Members, "node"), cli.Plural(r.Sent, "request"), r.Open, cli.Plural(r.Bodies, "request body"))
		if len(r.Problems) > 0 {
			return fmt.Errorf("the request log has missing or altered entries:\n  %s", strings.Join(r.Problems, "\n  "))
		}
		fmt.Fprintln(s.Out, "the ledger is whole") // scripts compare this line
		return nil
	case subcommand == "preview" && id != "":
		p, err := c.PreviewEgress(ctx, doc.ID(id))
		if err != nil {
			return err
		}
		if asJSON {
			return cli.PrintJSON(s.Out, p)
		}
		if len(p.Sendings) == 0 {
			terminal.Fprintf(s.Out, "nothing would be sent: %s\n", p.Why)
		}
		for _, request := range p.Sendings {
			printOutboundRequest(s, request.SentRequest)
			if request.Refused != "" {
				terminal.Fprintf(s.Out, "  refused: %s\n", request.Refused)
			}
			fmt.Fprintf(s.Out, "%s\n", request.Body)
			if err := saveRequestImages(s, imageDir, request.BodySHA256, request.Body); err != nil {
				return err
			}
		}
		return nil
	}
	return s.UnknownSubcommand()
}

var jpegDataURL = regexp.MustCompile(`data:image/jpeg;base64,([A-Za-z0-9+/=]+)`)

// saveRequestImages saves the JPEG images embedded in an LLM request body as numbered files in dir. The file names
// start with the first 12 characters of filePrefix. If dir is empty, it only prints the images' sizes.
func saveRequestImages(s cli.Session, dir, filePrefix string, body []byte) error {
	for i, m := range jpegDataURL.FindAllSubmatch(body, -1) {
		if dir == "" {
			fmt.Fprintf(s.Out, "image %d takes %d bytes of the request: save it with --images FOLDER\n", i+1, len(m[1]))
			continue
		}
		raw, err := base64.StdEncoding.DecodeString(string(m[1]))
		if err != nil {
			return fmt.Errorf("decode image %d: %w", i+1, err)
		}
		path := filepath.Join(dir, fmt.Sprintf("%.12s-%d.jpg", filePrefix, i+1))
		f, err := os.Create(path)
		if err != nil {
			return err
		}
		_, err = f.Write(raw)
		if err = errors.Join(err, f.Close()); err != nil {
			return err
		}
		fmt.Fprintln(s.Out, "picture", path)
	}
	return nil
}

// printLedgerEntries prints request log entries, one per line or as JSON.
func printLedgerEntries(s cli.Session, entries []doc.EgressEntry, asJSON bool) error {
	if asJSON {
		return cli.PrintJSON(s.Out, entries)
	}
	if len(entries) == 0 {
		fmt.Fprintln(s.Out, "no requests were sent")
	}
	for _, entry := range entries {
		terminal.Fprintf(s.Out, "%s  %-16s %s  %s to %s, %d bytes of %s for %s: %s\n", entry.At.Local().Format("2006-01-02 15:04:05"), entry.ID,
			orNoDocument(string(entry.Document)), entry.Model+describeStep(entry.Step), entry.To, entry.Bytes, entry.Form, orNoDocument(strings.Join(entry.Fields, ", ")), describeOutcome(entry))
	}
	return nil
}

// describeStep returns the suffix that gives the position of a request's model in its route, or "" outside a route.
func describeStep(step int) string {
	if step == 0 {
		return ""
	}
	return fmt.Sprintf(" at step %d", step)
}

// orNoDocument returns s, or "no document" if s is empty.
func orNoDocument(s string) string {
	if s == "" {
		return "no document"
	}
	return s
}

// describeOutcome returns the HTTP status and cost of an outbound request, its error, or a note that it has no
// outcome yet.
func describeOutcome(entry doc.EgressEntry) string {
	o := entry.Outcome
	_, possible := entry.Charge(o)
	switch {
	case o == nil:
		return "no outcome yet"
	case possible > 0:
		return fmt.Sprintf("%s, up to %.6f unconfirmed", cmp.Or(o.Error, "no usage reported"), float64(possible)/1e6)
	case o.Error != "":
		return o.Error
	}
	return fmt.Sprintf("status %d, %.6f", o.Status, float64(o.Cost.Micros)/1e6)
}

// printOutboundRequest prints the destination, purpose, size, maximum cost and redactions of an outbound LLM
// request.
func printOutboundRequest(s cli.Session, entry doc.SentRequest) {
	terminal.Fprintf(s.Out, "to        %s (%s, %s)\nfor       %s of %s, %s from %s\nwhy       %s\nform      %s, %d bytes, SHA-256 %s\nat most   %.6f\n",
		entry.To, entry.Provider, entry.Model+describeStep(entry.Step), orNoDocument(strings.Join(entry.Fields, ", ")), orNoDocument(string(entry.Document)), entry.Type, entry.Source, entry.Why, entry.Form, entry.Bytes, entry.BodySHA256, float64(entry.Most.Micros)/1e6)
	for kind, n := range entry.Redacted {
		terminal.Fprintf(s.Out, "replaced  %d × %s\n", n, kind)
	}
}

// printLedgerEntry prints one request log entry, with the request body if it is still retained.
func printLedgerEntry(s cli.Session, entry doc.EgressEntryBody) {
	terminal.Fprintf(s.Out, "entry     %s of %s\n", entry.ID, entry.At.Local().Format("2006-01-02 15:04:05 MST"))
	printOutboundRequest(s, entry.SentRequest)
	fmt.Fprintln(s.Out, "outcome  ", describeOutcome(entry.EgressEntry))
	if len(entry.Body) == 0 {
		fmt.Fprintln(s.Out, "the request body is no longer retained")
		return
	}
	fmt.Fprintf(s.Out, "%s\n", entry.Body)
}
