package backups

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/backup"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc/recovery"
)

// runRestore implements "recto backup restore": it uploads backup files to a node, oldest first.
func runRestore(ctx context.Context, s cli.Session, args []string) error {
	var keyFile string
	var opts recovery.RestoreOptions
	c, paths, err := s.Connect(args, 1, -1, func(fs *flag.FlagSet) {
		fs.StringVar(&keyFile, "identity", "", "`file` with the private key that decrypts the backups")
		fs.BoolVar(&opts.WithoutBase, "without-base", false, "restore incremental backups even if earlier backups are lost; the documents of those will be missing")
	})
	if err != nil {
		return err
	}
	defer c.Close()
	if err := s.InputPath(&keyFile); err != nil {
		return err
	}
	files := make([]backupFile, len(paths))
	for i, path := range paths {
		if err := s.LargeInputPath(&path); err != nil {
			return err
		}
		files[i].path = path
		if files[i].Manifest, err = readManifest(path, keyFile); err != nil {
			return fmt.Errorf("%s: %w", path, err)
		}
	}
	slices.SortStableFunc(files, func(a, b backupFile) int { return a.At.Compare(b.At) })
	if !opts.WithoutBase {
		if files, err = checkChain(s.Err, files); err != nil {
			return err
		}
	}
	return restoreFiles(ctx, s, c, files, keyFile, opts)
}

// restoreFiles restores a chain of backups and prints the results. Unless opts.WithoutBase is set, it returns an error
// if documents are left without their originals.
func restoreFiles(ctx context.Context, s cli.Session, c *client.Client, files []backupFile, keyFile string, opts recovery.RestoreOptions) error {
	before, err := c.Overview(ctx) // the node counts new documents per file, and may find some between two files
	if err != nil {
		return err
	}
	results := []restoreResult{}
	var missing []string
	for i, file := range files {
		opts.More = i < len(files)-1
		r, err := restoreFile(ctx, s, c, file.path, keyFile, opts)
		if err == nil {
			_, err = io.WriteString(s.ForText().Out, formatRestored(r, opts.More, before.Total))
		}
		if err != nil {
			return errors.Join(fmt.Errorf("%s: %w", file.path, err), s.Report(results, ""))
		}
		results = append(results, restoreResult{s.RestoreStdinName(file.path), r})
		if r.Report != nil {
			missing = r.Report.MissingOriginals
		}
	}
	if len(missing) > 0 && !opts.WithoutBase {
		err := fmt.Errorf("the backup was restored, but it is INCOMPLETE: %s. Restore an earlier backup too, or upload the files again",
			backup.DescribeMissing(len(missing), missing))
		return errors.Join(err, s.Report(results, ""))
	}
	return s.Report(results, "")
}

// restoreResult is the JSON result of restoring one backup file.
type restoreResult struct {
	File string `json:"file"`
	client.Restored
}

// backupFile is the path and manifest of a backup to restore.
type backupFile struct {
	path string
	backup.Manifest
}

// checkChain checks that backups can be restored in sequence, and returns the ones to restore. files must be
// sorted oldest first. An incremental backup needs its base, the earlier backup that it builds on, and a missing
// base is an error. There are two exceptions. If a full backup follows, the incremental backup is skipped with a
// warning. Otherwise, the first file is accepted, because only the node can check its base.
func checkChain(warnings io.Writer, files []backupFile) ([]backupFile, error) {
	var chain []backupFile
	var until time.Time
	for i, file := range files {
		err := file.CheckBase(until)
		superseded := slices.ContainsFunc(files[i+1:], func(later backupFile) bool { return !later.Incremental() })
		switch {
		case err != nil && superseded:
			if _, err := fmt.Fprintf(warnings, "%s: skipped, because its base is missing and a newer full backup follows\n", file.path); err != nil {
				return nil, err
			}
		case err != nil && i > 0:
			return nil, fmt.Errorf("%s: %w", file.path, err)
		default:
			chain, until = append(chain, file), file.At
		}
	}
	return chain, nil
}

// restoreFile uploads one backup, decrypted with the key in keyFile if necessary.
func restoreFile(ctx context.Context, s cli.Session, c *client.Client, path, keyFile string, opts recovery.RestoreOptions) (r client.Restored, err error) {
	f, err := openBackup(path, keyFile)
	if err != nil {
		return r, err
	}
	defer f.Close()
	p := cli.NewProgressBar(s.Err)
	r, err = c.RestoreWith(ctx, &counted{f, func(n int64) { p.Show(filepath.Base(s.RestoreStdinName(path)), int(n>>20), int(f.size>>20)) }, 0}, f.size, opts)
	p.Done()
	return r, err
}

// formatRestored formats the result of restoring one file. more is true if another file follows, and before is the
// number of documents that the node had before the first file.
func formatRestored(r client.Restored, more bool, before int) string {
	text := fmt.Sprintf("%d objects read\n", r.Objects)
	if !more {
		text = fmt.Sprintf("%d objects read, %d documents now stored, %d of them new to this node\n",
			r.Objects, r.Documents, max(0, r.Documents-before))
	}
	if r.Report != nil {
		text += formatRestoreReport(*r.Report)
	}
	return text
}

// keptReasons maps the reasons why a restore kept the node's version of an item to their messages.
var keptReasons = map[string]string{
	recovery.Added:   "not in the backup",
	recovery.Changed: "differs from the backup",
	recovery.Deleted: "stays deleted",
	recovery.Erased:  "stays erased",
	recovery.Held:    "erased in the backup, but under legal hold here",
}

// formatRestoreReport formats the outcome of a restore as text for the terminal. The text lists any warnings that
// the backup is incomplete, the node's existing items that were kept, and the settings that the user must enter
// again.
func formatRestoreReport(report recovery.RestoreReport) string {
	var lines []string
	for _, reason := range report.Incomplete {
		lines = append(lines, "warning: this backup may be incomplete: "+reason+"\n")
	}
	if len(report.MissingOriginals) > 0 {
		lines = append(lines, "\nDocuments without their original:\n  "+strings.Join(report.MissingOriginals, "\n  ")+"\n")
	}
	if len(report.Kept) > 0 {
		lines = append(lines, "\nKept from this node:\n")
	}
	for _, item := range report.Kept {
		lines = append(lines, fmt.Sprintf("  %s: %s\n", strings.TrimSpace(item.Kind+" "+item.Name), keptReasons[item.Reason]))
	}
	if len(report.SetUpAgain) > 0 {
		lines = append(lines, "\nSet up again (encrypted with a key that is in no backup):\n")
	}
	for _, item := range report.SetUpAgain {
		lines = append(lines, fmt.Sprintf("  %s: %s\n", strings.TrimSpace(item.Kind+" "+item.Name), item.Action))
	}
	if since := report.ExportsUnknownSince; !since.IsZero() {
		lines = append(lines, "\nExport batches made after "+since.UTC().Format("2006-01-02 15:04 UTC")+
			" are not in this backup. The next batch may repeat their documents, so it needs --after-restore.\n")
	}
	return strings.Join(lines, "")
}
