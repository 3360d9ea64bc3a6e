package documents

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accounting"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// registerBillsFlag defines the flag that selects one of the two files of a template such as xero.
func registerBillsFlag(flags *flag.FlagSet, bills *doc.Bills, prefix string) {
	flags.StringVar((*string)(bills), "bills", "", prefix+"for Xero and QuickBooks, only the open bills, or only those that are settled, "+
		"which means paid or debited (default: a file for each)")
}

// settledPath returns the path of the file of settled bills that accompanies the file at path.
func settledPath(path, suffix string) string {
	extension := filepath.Ext(path)
	return strings.TrimSuffix(path, extension) + "-settled" + suffix + extension
}

func isSettled(o accounting.Omission) bool { return o.Reason == accounting.ReasonSettled }

// printSettledFile names the file that holds the settled bills.
func printSettledFile(w io.Writer, path string) {
	terminal.Fprintf(w, "The paid and debited bills are in %s. Keep them out of your payment runs.\n", path)
}

// createdBatches is the result of "recto export batches create".
type createdBatches struct {
	accounting.BatchDetails
	// SettledBatch holds the settled bills, if there are open bills too.
	SettledBatch *accounting.BatchDetails `json:"settled_batch,omitempty"`
	SettledFile  string                   `json:"settled_file,omitempty"`
}

// wantsSettled reports whether the command is to add a batch of the settled bills among omitted. Standard output has
// room for only one file.
func (b batchCommand) wantsSettled(omitted []accounting.Omission, path string) bool {
	return b.request.Bills == "" && path != cli.Stdio && slices.ContainsFunc(omitted, isSettled)
}

// createSettled creates the batch of the settled bills. Unless path is empty, it saves the file beside path, under a name
// with the batch's number, so that a later run neither replaces nor repeats it.
func (b batchCommand) createSettled(ctx context.Context, path string) (created *accounting.BatchDetails, file string, err error) {
	b.request.Bills = doc.BillsSettled
	details, err := b.client.CreateBatch(ctx, b.query, b.request)
	if err != nil {
		return nil, "", fmt.Errorf("create the batch of paid and debited bills (try again with --bills settled): %w", err)
	}
	if path == "" {
		return &details, "", nil
	}
	file = settledPath(path, fmt.Sprintf("-%04d", details.Number))
	if err := b.saveCreated(ctx, details.Number, file); err != nil {
		return &details, "", err
	}
	return &details, file, nil
}

// createOnlySettled creates the batch of the settled bills when there are no open ones, of which open is the preview. It
// fails if an older file is at path, which a script would import again.
func (b batchCommand) createOnlySettled(ctx context.Context, open accounting.BatchPreview, path string) error {
	printOmissions(b.Err, slices.DeleteFunc(open.Omitted, isSettled))
	settled, file, err := b.createSettled(ctx, path)
	if settled == nil {
		return err
	}
	if err = errors.Join(err, b.printCreated(b.Out, createdBatches{BatchDetails: *settled, SettledFile: file})); err != nil || path == "" {
		return err
	}
	if _, err := os.Stat(path); !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("%s was not replaced because there are no open bills: import only %s", path, file)
	}
	terminal.Fprintf(b.Err, "There are no open bills, so %s was not written.\n", path)
	return nil
}

// printCreated prints the batches that the command has created.
func (b batchCommand) printCreated(w io.Writer, created createdBatches) error {
	return b.print(w, created, func(w io.Writer) {
		if printBatch(w, created.BatchDetails); created.SettledBatch != nil {
			printBatch(w, *created.SettledBatch)
		}
		if created.SettledFile != "" {
			printSettledFile(w, created.SettledFile)
		}
	})
}
