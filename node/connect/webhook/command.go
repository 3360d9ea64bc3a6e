package webhook

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// actions returns the subcommands of the webhook command.
func actions() []connect.Action {
	return []connect.Action{
		{Name: "ls", Summary: "list the webhooks and their delivery status (default)", Run: runList},
		{Name: "add", Args: "NAME URL", Summary: "add a webhook, print its signing secret and send a test message", Run: runAdd},
		{Name: "set", Args: "NAME", Summary: "enable withdrawals with --withdrawals, or disable them with --withdrawals=false", Flags: shareFlag, Run: runSet},
		{Name: "test", Summary: "send a test message", Run: runTest},
		{Name: "send", Args: "NAME DOCUMENT", Summary: "send the current state of a document", Run: runSend},
		{Name: "pause", Summary: "pause delivery; events are queued", Done: "delivery is paused; to resume, run: recto connect webhook resume NAME"},
		{Name: "resume", Summary: "resume delivery, starting with the queued events", Done: "delivery was resumed, starting with the queued events"},
		{
			Name: "replay", Args: "NAME", Summary: "continue after the webhook was disabled, or resend events with --since", Run: runReplay,
			Flags: func(fs *flag.FlagSet) {
				fs.String("since", "", "replay: resend the events since this date, time or duration ago: 2026-11-23, 2026-11-23T15:04:05Z or 48h")
			},
		},
		{Name: "secret", Args: "NAME", Summary: "rotate the signing secret", Run: runRotate},
		{Name: "rm", Summary: "remove a webhook"},
	}
}

// runAdd creates a webhook, prints its secret and, unless JSON output is requested, sends a test message.
func runAdd(ctx context.Context, c connect.Call) error {
	in, err := definition().ReadSettings(c)
	if err != nil {
		return err
	}
	if in.Name = c.Args[0]; !c.HasFlag("withdrawals") {
		in.Withdrawals = nil // the node's default applies
	}
	w, err := c.Client.AddWebhook(ctx, in)
	if err != nil {
		return connect.NameFlag(err, "receiver-ca")
	}
	if c.WantsJSON() {
		return c.JSON(w)
	}
	terminal.Fprintf(c.Out, "%s receives document events from now on.\nsecret, shown this once: %s\n", in.Name, w.Secret)
	if err := runTest(ctx, c); err != nil {
		fmt.Fprintln(c.Err, "the webhook was saved, and events are queued until it works:", err)
	}
	return nil
}

// shareFlag lists the flag --withdrawals of the subcommand add also in the help of set.
func shareFlag(fs *flag.FlagSet) {
	f := fs.Lookup("withdrawals")
	f.Usage = "add, set: " + strings.TrimPrefix(f.Usage, "add: ")
}

// runSet enables or disables a webhook's withdrawals.
func runSet(ctx context.Context, c connect.Call) error {
	for _, f := range fields[1:] {
		if c.HasFlag(cmp.Or(f.Flag, f.Name)) != (f.Name == "withdrawals") {
			return errors.New("set takes only --withdrawals or --withdrawals=false: change the other settings on the page Outputs")
		}
	}
	enabled, method, text := true, http.MethodPut, " receives withdrawals, also of the documents that have left its filter already"
	if c.Flag("withdrawals") == "false" {
		enabled, method, text = false, http.MethodDelete, " receives no withdrawals"
	}
	err := c.Client.Call(ctx, method, "/api/v1/webhooks/"+url.PathEscape(c.Args[0])+"/withdrawals", nil, nil)
	return c.PrintIfOK(err, connect.Result{"name": c.Args[0], "withdrawals": enabled}, c.Args[0]+text)
}

// runTest sends a test message to a webhook and prints the outcome.
func runTest(ctx context.Context, c connect.Call) error {
	t, err := c.Client.TestWebhook(ctx, c.Args[0])
	if err == nil && t.Trouble != "" {
		err = connect.NameFlag(&doc.Cause{Code: t.Cause, Why: "the receiver did not accept the test message: " + t.Trouble}, "receiver-ca")
	}
	return c.PrintIfOK(err, t, fmt.Sprintf("the receiver accepted the test message: %d after %d ms", t.Status, t.TookMS))
}

// runSend sends the current state of a document to a webhook and prints the outcome.
func runSend(ctx context.Context, c connect.Call) error {
	d, err := c.Client.SendWebhook(ctx, c.Args[0], doc.ID(c.Args[1]))
	if err == nil && d.Trouble != "" {
		err = errors.New("the receiver did not accept the message: " + d.Trouble)
	}
	what := "message"
	if d.Withdrawn {
		what = "withdrawal of a document outside the filter"
	}
	return c.PrintIfOK(err, d, fmt.Sprintf("the receiver accepted the %s: %d after %d ms", what, d.Status, d.TookMS))
}

// runReplay makes a webhook continue, or resend the events since the time in the flag --since.
func runReplay(ctx context.Context, c connect.Call) error {
	since, err := parseSince(c.Flag("since"), time.Now())
	if err == nil {
		err = c.Client.ReplayWebhook(ctx, c.Args[0], doc.WebhookReplay{Since: since})
	}
	return c.PrintIfOK(err, connect.Result{"name": c.Args[0], "replaying": true}, "the events are being sent; see recto connect webhook ls")
}

// runRotate rotates a webhook's signing secret and prints the new secret.
func runRotate(ctx context.Context, c connect.Call) error {
	w, err := c.Client.RotateWebhook(ctx, c.Args[0])
	return c.PrintIfOK(err, w, "new secret: "+w.Secret+"\nfor one day, messages are also signed with the old secret")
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
func runList(ctx context.Context, c connect.Call) error {
	list, err := c.Client.Webhooks(ctx)
	if err != nil {
		return err
	}
	if c.WantsJSON() {
		return c.JSON(list)
	}
	w := tabwriter.NewWriter(c.Out, 0, 0, 2, ' ', 0)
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
