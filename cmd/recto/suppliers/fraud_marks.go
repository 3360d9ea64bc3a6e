package suppliers

import (
	"context"
	"time"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// listFraudMarks implements "recto suppliers fraud-marks".
func listFraudMarks(ctx context.Context, s cli.Session, c *client.Client, asJSON bool) error {
	marks, err := c.FraudMarks(ctx)
	if err != nil {
		return err
	}
	if asJSON {
		return cli.PrintJSON(s.Out, marks)
	}
	if len(marks) == 0 {
		_, err = terminal.Fprintf(s.Out, "No erased document was rejected as fraud.\n")
	}
	for _, m := range marks {
		_, err = terminal.Fprintf(s.Out, "%s  erased %s\n", m.Document, m.ErasedAt.Local().Format(time.DateTime))
	}
	return err
}

// removeFraudMark implements "recto suppliers unmark".
func removeFraudMark(ctx context.Context, s cli.Session, c *client.Client, document doc.ID) error {
	if err := c.RemoveFraudMark(ctx, document); err != nil {
		return err
	}
	return s.Report(cli.Result{"document": document, "removed": true}, "The fraud mark of document %s was removed.\n", document)
}
