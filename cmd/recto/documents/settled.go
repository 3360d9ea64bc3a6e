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

// registerBillsFlag defines the flag that selects one of the files of a template such as xero.
func registerBillsFlag(flags *flag.FlagSet, bills *doc.Bills, prefix string) {
	flags.StringVar((*string)(bills), "bills", "", prefix+"for Xero and QuickBooks, only the bills that are open, settled (paid or debited) "+
		"or manual (another amount or account) (default: a file for each)")
}

// billFile describes a file of the bills that must stay out of payment runs.
type billFile struct {
	bills         doc.Bills
	reason        string // why the file of open bills omits them
	title, advice string
}

var otherFiles = []billFile{
	{doc.BillsSettled, accounting.ReasonSettled, "paid and debited bills", "Keep them out of your payment runs."},
	{doc.BillsManual, accounting.ReasonManual, "bills with another amount due or another account", "Keep them out of your payment runs, and pay them manually."},
}

// pathBeside returns the path of f that accompanies the file of open bills at path.
func (f billFile) pathBeside(path, suffix string) string {
	extension := filepath.Ext(path)
	return strings.TrimSuffix(path, extension) + "-" + string(f.bills) + suffix + extension
}

func (f billFile) printPath(w io.Writer, path string) {
	terminal.Fprintf(w, "The %s are in %s. %s\n", f.title, path, f.advice)
}

func (f billFile) contains(o accounting.Omission) bool { return o.Reason == f.reason }

func isInOtherFile(o accounting.Omission) bool {
	return slices.ContainsFunc(otherFiles, func(f billFile) bool { return f.contains(o) })
}

// createdBatches is the result of "recto export batches create". It embeds the first batch, which holds the open bills
// if there are any.
type createdBatches struct {
	accounting.BatchDetails
	SettledBatch *accounting.BatchDetails `json:"settled_batch,omitempty"`
	SettledFile  string                   `json:"settled_file,omitempty"`
	ManualBatch  *accounting.BatchDetails `json:"manual_batch,omitempty"`
	ManualFile   string                   `json:"manual_file,omitempty"`
}

// membersFor returns the members of c that describe the file f.
func (c *createdBatches) membersFor(f billFile) (batch **accounting.BatchDetails, path *string) {
	if f.bills == doc.BillsSettled {
		return &c.SettledBatch, &c.SettledFile
	}
	return &c.ManualBatch, &c.ManualFile
}

// wantsOtherFiles reports whether the command is to add batches for bills among omitted. Standard output has room for
// only one file.
func (b batchCommand) wantsOtherFiles(omitted []accounting.Omission, path string) bool {
	return b.request.Bills == "" && path != cli.Stdio && slices.ContainsFunc(omitted, isInOtherFile)
}

// createOtherFiles adds a batch to all for each file in which some of omitted belong. Unless path is empty, it saves the
// file beside path, under a name with the batch's number, so that a later run neither replaces nor repeats it.
func (b batchCommand) createOtherFiles(ctx context.Context, all *createdBatches, omitted []accounting.Omission, path string) error {
	for _, f := range otherFiles {
		if !slices.ContainsFunc(omitted, f.contains) {
			continue
		}
		b.request.Bills = f.bills
		details, err := b.client.CreateBatch(ctx, b.query, b.request)
		if err != nil {
			return fmt.Errorf("create the batch of %s (try again with --bills %s): %w", f.title, f.bills, err)
		}
		batch, savedAs := all.membersFor(f)
		if all.Number == 0 {
			all.BatchDetails = details
		} else {
			*batch = &details
		}
		if path == "" {
			continue
		}
		file := f.pathBeside(path, fmt.Sprintf("-%04d", details.Number))
		if err := b.saveCreated(ctx, details.Number, file); err != nil {
			return err
		}
		*savedAs = file
	}
	return nil
}

// createWithoutOpen creates the batches of the other files when there are no open bills, of which open is the preview. It
// fails if an older file is at path, which a script would import again.
func (b batchCommand) createWithoutOpen(ctx context.Context, open accounting.BatchPreview, path string) error {
	printOmissions(b.Err, slices.DeleteFunc(slices.Clone(open.Omitted), isInOtherFile))
	var all createdBatches
	err := b.createOtherFiles(ctx, &all, open.Omitted, path)
	if all.Number == 0 {
		return err
	}
	if err = errors.Join(err, b.printCreated(b.Out, all)); err != nil || path == "" {
		return err
	}
	if _, err := os.Stat(path); !errors.Is(err, fs.ErrNotExist) {
		files := strings.Join(slices.DeleteFunc([]string{all.SettledFile, all.ManualFile}, func(file string) bool { return file == "" }), " and ")
		return fmt.Errorf("%s was not replaced because there are no open bills: import only %s", path, files)
	}
	terminal.Fprintf(b.Err, "There are no open bills, so %s was not written.\n", path)
	return nil
}

// printCreated prints the batches that the command has created.
func (b batchCommand) printCreated(w io.Writer, created createdBatches) error {
	return b.print(w, created, func(w io.Writer) {
		printBatch(w, created.BatchDetails)
		for _, f := range otherFiles {
			batch, path := created.membersFor(f)
			if *batch != nil {
				printBatch(w, **batch)
			}
			if *path != "" {
				f.printPath(w, *path)
			}
		}
	})
}
