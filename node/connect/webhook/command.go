package webhook

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"text/tabwriter"
	"time"

	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/terminal"
)

var command = connect.Command{
	Args:    "[ls | add NAME URL | test | send | pause | resume | replay | secret | rm NAME]",
	Summary: "notify other systems with signed messages (webhooks)", Run: runCommand,
}

// commandFlags holds the flags of "recto webhook".
type commandFlags struct {
	states, types, private, ca, since string
	onlySure, asJSON                  bool
}

// runCommand implements "recto webhook" and its subcommands.
func runCommand(ctx context.Context, s connect.Shell, args []string) error {
	var f commandFlags
	c, rest, err := s.Talk(args, 0, 3, func(fs *flag.FlagSet) {
		fs.StringVar(&f.states, "state", "", "add: tell only of documents that are done, or of several states with commas between (default: review,done,failed,held,erased)")
		fs.StringVar(&f.types, "type", "", "add: only of documents of these types, with commas between")
		fs.StringVar(&f.private, "private", "", "add: addresses within the site that it may send to, with commas between: 10.0.0.5,10.1.0.0/16")
		fs.StringVar(&f.ca, "receiver-ca", "", "add: PEM file of the authority that signed the receiver's certificate")
		fs.StringVar(&f.since, "since", "", "replay: send again what happened since this day or time: 2026-11-23, 2026-11-23T15:04:05Z or 48h")
		fs.BoolVar(&f.onlySure, "only-sure", false, "add: leave out values that neither Recto accepted nor a person confirmed")
		fs.BoolVar(&f.asJSON, "json", false, "print JSON")
	})
	if err != nil {
		return err
	}
	defer c.Close()
	if len(rest) == 0 {
		rest = []string{"ls"}
	}
	switch what := rest[0]; {
	case what == "ls" && len(rest) == 1:
		return runList(ctx, s, c, f.asJSON)
	case what == "add" && len(rest) == 3:
		return runAdd(ctx, s, c, rest[1], rest[2], f)
	case what == "send" && len(rest) == 3:
		d, err := c.SendWebhook(ctx, rest[1], doc.ID(rest[2]))
		if err == nil && d.Trouble != "" {
			err = errors.New("it did not take the message: " + d.Trouble)
		}
		return printIfOK(s.Out, err, fmt.Sprintf("it took the message: %d after %d ms", d.Status, d.TookMS))
	case len(rest) != 2:
	case what == "test":
		return runTest(ctx, s, c, rest[1])
	case what == "pause":
		return printIfOK(s.Out, c.PauseWebhook(ctx, rest[1], true), "nothing is sent until: recto webhook resume "+rest[1])
	case what == "resume":
		return printIfOK(s.Out, c.PauseWebhook(ctx, rest[1], false), "it is being sent, beginning with what waits")
	case what == "replay":
		since, err := parseSince(f.since, time.Now())
		if err == nil {
			err = c.ReplayWebhook(ctx, rest[1], doc.WebhookReplay{Since: since})
		}
		return printIfOK(s.Out, err, "it is being sent; see recto webhook ls")
	case what == "secret":
		w, err := c.RotateWebhook(ctx, rest[1])
		return printIfOK(s.Out, err, "new secret: "+w.Secret+"\nfor a day messages are signed by the old one, too")
	case what == "rm":
		return printIfOK(s.Out, c.RemoveWebhook(ctx, rest[1]), rest[1]+" is told nothing more")
	}
	fmt.Fprintln(s.Err, "recto webhook: use add NAME URL, ls, test NAME, send NAME DOCUMENT, pause NAME, resume NAME, replay NAME [--since DAY], secret NAME or rm NAME")
	return connect.ErrUsage
}

// printIfOK prints text if err is nil, and returns err otherwise.
func printIfOK(w io.Writer, err error, text string) error {
	if err == nil {
		_, err = fmt.Fprintln(w, text)
	}
	return err
}

// runAdd creates a webhook, prints its secret and, unless JSON output is requested, sends a test message.
func runAdd(ctx context.Context, s connect.Shell, c *client.Client, name, url string, f commandFlags) error {
	in := doc.WebhookSetting{Name: name, URL: url, Types: connect.SplitList(f.types), Private: connect.SplitList(f.private), OnlySure: f.onlySure}
	for _, state := range connect.SplitList(f.states) {
		in.States = append(in.States, doc.State(state))
	}
	if f.ca != "" {
		pem, err := os.ReadFile(f.ca)
		if err != nil {
			return err
		}
		in.CA = string(pem)
	}
	w, err := c.AddWebhook(ctx, in)
	if err != nil {
		return err
	}
	if f.asJSON {
		return s.JSON(w)
	}
	terminal.Fprintf(s.Out, "%s is told of documents from now on.\nsecret, shown this once: %s\n", name, w.Secret)
	if err := runTest(ctx, s, c, name); err != nil {
		fmt.Fprintln(s.Err, "it stays set, and messages wait for it:", err)
	}
	return nil
}

// runTest sends a test message to a webhook and prints the outcome.
func runTest(ctx context.Context, s connect.Shell, c *client.Client, name string) error {
	t, err := c.TestWebhook(ctx, name)
	if err != nil {
		return err
	}
	if t.Trouble != "" {
		return errors.New("it did not take a test: " + t.Trouble)
	}
	_, err = fmt.Fprintf(s.Out, "it took a test: %d after %d ms\n", t.Status, t.TookMS)
	return err
}

// parseSince parses a date, an RFC 3339 time or a duration before now. It returns nil for an empty string.
func parseSince(s string, now time.Time) (*time.Time, error) {
	if s == "" {
		return nil, nil
	}
	if d, err := time.ParseDuration(s); err == nil && d > 0 {
		t := now.Add(-d)
		return &t, nil
	}
	for _, layout := range []string{time.RFC3339, time.DateOnly} {
		if t, err := time.Parse(layout, s); err == nil {
			return &t, nil
		}
	}
	return nil, fmt.Errorf("%q is no time: write 2026-11-23, 2026-11-23T15:04:05Z or 48h", s)
}

// runList prints all webhooks and their delivery status as a table or as JSON.
func runList(ctx context.Context, s connect.Shell, c *client.Client, asJSON bool) error {
	list, err := c.Webhooks(ctx)
	if err != nil {
		return err
	}
	if asJSON {
		return s.JSON(list)
	}
	w := tabwriter.NewWriter(s.Out, 0, 0, 2, ' ', 0)
	fmt.Fprintln(w, "NAME\tADDRESS\tSTATE\tBEHIND\tWAITING\tLAST TAKEN\t")
	for _, h := range list {
		state, taken := "ok", "never"
		switch {
		case h.Paused:
			state = "paused"
		case h.Off != "":
			state = "off: " + h.Off
		case h.Trouble != "":
			state = h.Trouble
		}
		if h.GivenUp > 0 {
			state += fmt.Sprintf("; %d given up", h.GivenUp)
		}
		if h.TakenAt != nil {
			taken = h.TakenAt.Local().Format(time.DateTime)
		}
		terminal.Fprintf(w, "%s\t%s\t%s\t%d\t%d\t%s\t\n", h.Name, h.URL, state, h.Behind, h.Waiting, taken)
	}
	return w.Flush()
}
