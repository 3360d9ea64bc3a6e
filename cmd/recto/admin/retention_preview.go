package admin

import (
	"context"
	"errors"
	"io"
	"strings"
	"time"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// previewRetention implements "recto retention preview": it lists what automatic erasure would erase by the end of day.
func previewRetention(ctx context.Context, s cli.Session, c *client.Client, day string, asJSON bool) error {
	preview, err := c.PreviewRetention(ctx, day)
	if err != nil {
		return err
	}
	if asJSON {
		return cli.PrintJSON(s.Out, preview)
	}
	for _, d := range preview.Documents {
		_, _ = terminal.Fprintf(s.Out, "%s  %s  %-9s  %s\n", d.ID, d.ReceivedAt.UTC().Format(time.DateOnly), d.Role, d.Type)
	}
	printPreviewCounts(s.Out, preview)
	return nil
}

// printPreviewCounts prints how many documents a preview erases and keeps.
func printPreviewCounts(out io.Writer, p doc.RetentionPreview) {
	count := cli.Plural(p.Count, "document")
	if p.Incomplete {
		count = "at least " + count
	}
	_, _ = terminal.Fprintf(out, "%s would be erased automatically by %s\n", count, p.At.UTC().Format(time.DateOnly))
	if p.Protected > 0 {
		_, _ = terminal.Fprintf(out, "expired but kept: %d, under a legal hold or the period of an earlier type\n", p.Protected)
	}
	for _, d := range p.Delayed {
		_, _ = terminal.Fprintf(out, "expired but kept: %d, %s\n", d.Documents, describeDelay(d))
	}
}

// confirmRetention prints the effect of settings if they shorten a period or erase more documents. On a terminal it then
// asks whether to save them, unless yes is set.
func confirmRetention(ctx context.Context, s cli.Session, c *client.Client, settings doc.Retention, yes bool) error {
	preview, err := c.PreviewRetentionChange(ctx, settings)
	if err != nil || !preview.NeedsConfirmation {
		return err
	}
	if preview.Shortened > 0 {
		_, _ = terminal.Fprintf(s.Err, "this shortens the retention period of %s\n", cli.Plural(preview.Shortened, "stored document"))
	}
	printPreviewCounts(s.Err, preview)
	prompter := s.Prompter()
	if yes || !prompter.Interactive() {
		return nil
	}
	answer, err := prompter.Ask(ctx, "Save the period? (yes or no)", "no")
	if err == nil && !strings.EqualFold(answer, "yes") && !strings.EqualFold(answer, "y") {
		err = errors.New("the period was not saved")
	}
	return err
}
