package webhook

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"text/tabwriter"
	"time"

	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/terminal"
)

var command = connect.Command{
	Args: "[SUBCOMMAND]", Summary: "send document events to other systems as signed webhooks", Run: runCommand,
	Subcommands: []connect.Subcommand{
		{Usage: "ls", Summary: "list the webhooks and their delivery status (default)"},
		{Usage: "add NAME URL", Summary: "add a webhook, print its signing secret and send a test message"},
		{Usage: "test NAME", Summary: "send a test message"},
		{Usage: "send NAME DOCUMENT", Summary: "send the current state of a document"},
		{Usage: "pause NAME", Summary: "pause delivery; events are queued"},
		{Usage: "resume NAME", Summary: "resume delivery, starting with the queued events"},
		{Usage: "replay NAME", Summary: "continue after the webhook was disabled, or resend events with --since"},
		{Usage: "secret NAME", Summary: "rotate the signing secret"},
		{Usage: "rm NAME", Summary: "remove a webhook"},
	},
	FlagAliases: map[string]string{"only-sure": "accepted-only"},
}

// commandFlags holds the flags of "recto connect webhook".
type commandFlags struct {
	states, types, private, ca, since string
	acceptedOnly, asJSON              bool
}

// runCommand implements "recto connect webhook" and its subcommands.
func runCommand(ctx context.Context, s connect.Shell, args []string) error {
	var f commandFlags
	c, rest, err := s.Talk(args, 0, 3, func(fs *flag.FlagSet) {
		fs.StringVar(&f.states, "state", "", "add: only documents in these comma-separated states (default: review,done,failed,held,erased)")
		fs.StringVar(&f.types, "type", "", "add: only documents of these comma-separated types")
		fs.StringVar(&f.private, "private", "", "add: comma-separated private IP addresses or ranges that Recto may connect to, such as 10.0.0.5,10.1.0.0/16")
		fs.StringVar(&f.ca, "receiver-ca", "", "add: PEM `file` with the certificate authority of the receiver")
		fs.StringVar(&f.since, "since", "", "replay: resend the events since this date, time or duration ago: 2026-11-23, 2026-11-23T15:04:05Z or 48h")
		fs.BoolVar(&f.acceptedOnly, "accepted-only", false, "add: omit values that were neither accepted by Recto nor confirmed by a reviewer")
		fs.BoolVar(&f.asJSON, "json", false, "print the result as JSON")
	})
	if err != nil {
		return err
	}
	defer c.Close()
	if len(rest) == 0 {
		rest = []string{"ls"}
	}
	switch subcommand := rest[0]; {
	case subcommand == "ls" && len(rest) == 1:
		return runList(ctx, s, c, f.asJSON)
	case subcommand == "add" && len(rest) == 3:
		return runAdd(ctx, s, c, rest[1], rest[2], f)
	case subcommand == "send" && len(rest) == 3:
		d, err := c.SendWebhook(ctx, rest[1], doc.ID(rest[2]))
		if err == nil && d.Trouble != "" {
			err = errors.New("the receiver did not accept the message: " + d.Trouble)
		}
		return s.PrintIfOK(err, d, fmt.Sprintf("the receiver accepted the message: %d after %d ms", d.Status, d.TookMS))
	case len(rest) != 2:
	case subcommand == "test":
		return runTest(ctx, s, c, rest[1])
	case subcommand == "pause":
		return s.PrintIfOK(c.PauseWebhook(ctx, rest[1], true), connect.Result{"name": rest[1], "paused": true}, "delivery is paused; to resume, run: recto connect webhook resume "+rest[1])
	case subcommand == "resume":
		return s.PrintIfOK(c.PauseWebhook(ctx, rest[1], false), connect.Result{"name": rest[1], "paused": false}, "delivery was resumed, starting with the queued events")
	case subcommand == "replay":
		since, err := parseSince(f.since, time.Now())
		if err == nil {
			err = c.ReplayWebhook(ctx, rest[1], doc.WebhookReplay{Since: since})
		}
		return s.PrintIfOK(err, connect.Result{"name": rest[1], "replaying": true}, "the events are being sent; see recto connect webhook ls")
	case subcommand == "secret":
		w, err := c.RotateWebhook(ctx, rest[1])
		return s.PrintIfOK(err, w, "new secret: "+w.Secret+"\nfor one day, messages are also signed with the old secret")
	case subcommand == "rm":
		return s.PrintIfOK(c.RemoveWebhook(ctx, rest[1]), connect.Result{"name": rest[1], "removed": true}, rest[1]+" was removed")
	}
	return s.UnknownSubcommand()
}

// runAdd creates a webhook, prints its secret and, unless JSON output is requested, sends a test message.
func runAdd(ctx context.Context, s connect.Shell, c *client.Client, name, url string, f commandFlags) error {
	in := doc.WebhookSetting{Name: name, URL: url, Types: connect.SplitList(f.types), Private: connect.SplitList(f.private), OnlySure: f.acceptedOnly}
	for _, state := range connect.SplitList(f.states) {
		in.States = append(in.States, doc.State(state))
	}
	if f.ca != "" {
		pem, err := s.ReadFile(f.ca)
		if err != nil {
			return err
		}
		in.CA = string(pem)
	}
	w, err := c.AddWebhook(ctx, in)
	if err != nil {
		return connect.NameFlag(err, "receiver-ca")
	}
	if f.asJSON {
		return s.JSON(w)
	}
	terminal.Fprintf(s.Out, "%s receives document events from now on.\nsecret, shown this once: %s\n", name, w.Secret)
	if err := runTest(ctx, s, c, name); err != nil {
		fmt.Fprintln(s.Err, "the webhook was saved, and events are queued until it works:", err)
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
		return connect.NameFlag(&doc.Cause{Code: t.Cause, Why: "the receiver did not accept the test message: " + t.Trouble}, "receiver-ca")
	}
	return s.PrintIfOK(nil, t, fmt.Sprintf("the receiver accepted the test message: %d after %d ms", t.Status, t.TookMS))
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
	return nil, fmt.Errorf("invalid time %q: use the form 2026-11-23, 2026-11-23T15:04:05Z or 48h", s)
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
	fmt.Fprintln(w, "NAME\tADDRESS\tSTATE\tBEHIND\tWAITING\tLAST DELIVERED\t")
	for _, hook := range list {
		state, delivered := "ok", "never"
		switch {
		case hook.Paused:
			state = "paused"
		case hook.Off != "":
			state = "off: " + hook.Off
		case hook.Trouble != "":
			state = hook.Trouble
		}
		if hook.GivenUp > 0 {
			state += fmt.Sprintf("; %d given up", hook.GivenUp)
		}
		if hook.TakenAt != nil {
			delivered = hook.TakenAt.Local().Format(time.DateTime)
		}
		terminal.Fprintf(w, "%s\t%s\t%s\t%d\t%d\t%s\t\n", hook.Name, hook.URL, state, hook.Behind, hook.Waiting, delivered)
	}
	return w.Flush()
}
