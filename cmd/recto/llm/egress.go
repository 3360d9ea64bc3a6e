package llm

import (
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

// runEgress implements "recto egress": it lists, shows and verifies the ledger of outbound LLM requests, and
// previews what would be sent for a document.
func runEgress(ctx context.Context, s cli.Session, args []string) error {
	var limit int
	var asJSON bool
	var pictures string
	c, rest, err := s.Connect(args, 0, 2, func(fs *flag.FlagSet) {
		fs.IntVar(&limit, "limit", 50, "how many at most")
		fs.BoolVar(&asJSON, "json", false, "print JSON")
		fs.StringVar(&pictures, "pictures", "", "folder for the pictures that the bytes of preview and show hold, to look at them")
	})
	if err != nil {
		return err
	}
	defer c.Close()
	rest = append(rest, "", "")
	what, id := rest[0], rest[1]
	switch {
	case what == "" || what == "ls":
		all, err := c.Departures(ctx, doc.ID(id), limit)
		if err != nil {
			return err
		}
		return printLedgerEntries(s, all, asJSON)
	case what == "show" && id != "":
		d, err := c.Departure(ctx, id)
		if err != nil {
			return err
		}
		if asJSON {
			return cli.PrintJSON(s.Out, d)
		}
		printLedgerEntry(s, d)
		return saveRequestImages(s, pictures, d.BodySHA256, d.Body)
	case what == "check" && id == "":
		r, err := c.CheckLedger(ctx)
		if err != nil {
			return err
		}
		if asJSON {
			return cli.PrintJSON(s.Out, r)
		}
		fmt.Fprintf(s.Out, "%d entries of %d members: %d sent, %d of them without an outcome; %d bodies kept\n", r.Entries, r.Members, r.Sent, r.Open, r.Bodies)
		if len(r.Problems) > 0 {
			return fmt.Errorf("the ledger is not whole:\n  %s", strings.Join(r.Problems, "\n  "))
		}
		fmt.Fprintln(s.Out, "the ledger is whole")
		return nil
	case what == "preview" && id != "":
		p, err := c.PreviewEgress(ctx, doc.ID(id))
		if err != nil {
			return err
		}
		if asJSON {
			return cli.PrintJSON(s.Out, p)
		}
		if len(p.Sendings) == 0 {
			terminal.Fprintf(s.Out, "nothing would leave: %s\n", p.Why)
		}
		for _, b := range p.Sendings {
			printOutboundRequest(s, b.Sent)
			if b.Refused != "" {
				terminal.Fprintf(s.Out, "  refused: %s\n", b.Refused)
			}
			fmt.Fprintf(s.Out, "%s\n", b.Body)
			if err := saveRequestImages(s, pictures, b.BodySHA256, b.Body); err != nil {
				return err
			}
		}
		return nil
	}
	fmt.Fprintln(s.Err, "recto egress: use ls [DOCUMENT], show ENTRY, check or preview DOCUMENT")
	return cli.ErrUsage
}

var jpegDataURL = regexp.MustCompile(`data:image/jpeg;base64,([A-Za-z0-9+/=]+)`)

// saveRequestImages writes the JPEG images embedded in an LLM request body to dir, in files named after name. If
// dir is empty, it only prints their sizes.
func saveRequestImages(s cli.Session, dir, name string, body []byte) error {
	for i, m := range jpegDataURL.FindAllSubmatch(body, -1) {
		if dir == "" {
			fmt.Fprintf(s.Out, "picture %d is %d bytes of these: look at it with --pictures FOLDER\n", i+1, len(m[1]))
			continue
		}
		raw, err := base64.StdEncoding.DecodeString(string(m[1]))
		if err != nil {
			return fmt.Errorf("picture %d: %w", i+1, err)
		}
		path := filepath.Join(dir, fmt.Sprintf("%.12s-%d.jpg", name, i+1))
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

// printLedgerEntries prints egress ledger entries, one per line or as JSON.
func printLedgerEntries(s cli.Session, all []doc.Departure, asJSON bool) error {
	if asJSON {
		return cli.PrintJSON(s.Out, all)
	}
	if len(all) == 0 {
		fmt.Fprintln(s.Out, "nothing left")
	}
	for _, d := range all {
		terminal.Fprintf(s.Out, "%s  %-16s %s  %s to %s, %d bytes of %s for %s: %s\n", d.At.Local().Format("2006-01-02 15:04:05"), d.ID,
			orNoDocument(string(d.Document)), d.Model, d.To, d.Bytes, d.Form, orNoDocument(strings.Join(d.Fields, ", ")), describeOutcome(d))
	}
	return nil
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
func describeOutcome(d doc.Departure) string {
	o := d.Outcome
	switch {
	case o == nil:
		return "no outcome yet"
	case o.Error != "":
		return o.Error
	}
	return fmt.Sprintf("status %d, %.6f", o.Status, float64(o.Cost.Micros)/1e6)
}

// printOutboundRequest prints the destination, purpose, size, maximum cost and redactions of an outbound LLM
// request.
func printOutboundRequest(s cli.Session, d doc.Sent) {
	terminal.Fprintf(s.Out, "to        %s (%s, %s)\nfor       %s of %s, %s from %s\nwhy       %s\nform      %s, %d bytes, SHA-256 %s\nat most   %.6f\n",
		d.To, d.Provider, d.Model, orNoDocument(strings.Join(d.Fields, ", ")), orNoDocument(string(d.Document)), d.Type, d.Source, d.Why, d.Form, d.Bytes, d.BodySHA256, float64(d.Most.Micros)/1e6)
	for kind, n := range d.Redacted {
		terminal.Fprintf(s.Out, "replaced  %d × %s\n", n, kind)
	}
}

// printLedgerEntry prints one egress ledger entry, with the request body if it is still retained.
func printLedgerEntry(s cli.Session, d doc.DepartureBody) {
	terminal.Fprintf(s.Out, "entry     %s of %s\n", d.ID, d.At.Local().Format("2006-01-02 15:04:05 MST"))
	printOutboundRequest(s, d.Sent)
	fmt.Fprintln(s.Out, "outcome  ", describeOutcome(d.Departure))
	if len(d.Body) == 0 {
		fmt.Fprintln(s.Out, "its bytes are not kept any more")
		return
	}
	fmt.Fprintf(s.Out, "%s\n", d.Body)
}
