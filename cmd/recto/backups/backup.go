package backups

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/backup"
)

// runBackup implements "recto backup": it saves a full or incremental backup to a file, optionally encrypted, or
// creates an encryption key.
func runBackup(ctx context.Context, s cli.Session, args []string) error {
	var basePath, recipients, keyFile string
	var newKey bool
	connect, files, err := s.ParseRemote(args, 1, 1, func(fs *flag.FlagSet) {
		fs.StringVar(&recipients, "to", "", "encrypt the backup to these comma-separated public keys (age1…), or to the keys in this `file`")
		fs.StringVar(&keyFile, "identity", "", "with --after: `file` with the private key that decrypts the earlier backup")
		fs.BoolVar(&newKey, "new-key", false, "instead of a backup, write a new private key to FILE and print its public key for --to")
		fs.StringVar(&basePath, "after", "", "make an incremental backup, based on this earlier backup `file`; restoring needs both files")
	})
	if err != nil {
		return err
	}
	if newKey {
		return runNewKey(s, files[0])
	}
	c, err := connect()
	if err != nil {
		return err
	}
	defer c.Close()
	var stdout io.Writer
	if files[0] == cli.Stdio {
		if stdout, err = s.Stdout(cli.Binary); err != nil {
			return err
		}
	}
	if err := cmp.Or(s.InputPath(&keyFile, &recipients), s.LargeInputPath(&basePath)); err != nil {
		return err
	}
	var base backup.Manifest
	if basePath != "" {
		if base, err = readBase(s.Err, basePath, keyFile); err != nil {
			return err
		}
	}
	body, err := c.BackupAfter(ctx, base.At)
	if err != nil {
		return err
	}
	defer body.Close()
	var size int64
	var end backup.Manifest
	write := func(w io.Writer) (_ backup.Manifest, err error) {
		size, end, err = writeBackup(w, body, recipients, cli.NewProgressBar(s.Err))
		return end, err
	}
	if stdout != nil {
		if _, err := write(stdout); err != nil {
			return fmt.Errorf("the backup failed, so discard the output: %w", err)
		}
	} else if files[0], err = saveBackup(files[0], write); err != nil {
		return fmt.Errorf("the backup failed and was not saved: %w", err)
	}
	if recipients == "" {
		_, _ = fmt.Fprintln(s.Err, "warning: this backup is not encrypted, so whoever can read it can read all documents: "+
			"create a key with recto backup --new-key FILE, and pass it with --to")
	}
	result := cli.Result{"file": files[0], "bytes": size, "incremental": basePath != "", "encrypted": recipients != "", "incomplete": append([]string{}, end.Incomplete...)}
	if len(end.MissingOriginals) > 0 {
		result["missing_originals"] = end.MissingOriginals
	}
	if len(end.Incomplete) > 0 {
		return errors.Join(incompleteBackup(files[0], end.Incomplete), s.Report(result, ""))
	}
	return s.Report(result, "%s: %.1f MB\n", files[0], float64(size)/1e6)
}

// readBase returns the manifest of the backup at path, which an incremental backup is to continue.
func readBase(warnings io.Writer, path, keyFile string) (backup.Manifest, error) {
	base, err := readManifest(path, keyFile)
	switch {
	case err != nil:
		err = fmt.Errorf("%s: %w", path, err)
	case len(base.Incomplete) > 0:
		err = fmt.Errorf("%s is marked as incomplete, so a backup based on it could lack files too: make a full backup, without --after", path)
	case !base.Checked:
		_, err = fmt.Fprintf(warnings, "warning: %s was made by an earlier release, which did not check backups for missing originals: "+
			"make a full backup soon\n", path)
	}
	return base, err
}

// runNewKey implements "recto backup --new-key": it writes a private key to path and prints the public key.
func runNewKey(s cli.Session, path string) error {
	if path == cli.Stdio {
		out, err := s.Stdout(cli.Text)
		if err != nil {
			return err
		}
		key, err := writeBackupKey(out)
		if err != nil {
			return err
		}
		return s.Report(nil, "%s\n", key)
	}
	key, err := newBackupKey(path)
	if err != nil {
		return err
	}
	return s.Report(cli.Result{"file": path, "public_key": key}, "%s\n", key)
}

// writeBackup copies a backup from body to w, encrypted if there are recipients. It returns the size before
// encryption, and the backup's manifest.
func writeBackup(w io.Writer, body io.Reader, recipients string, bar *cli.Bar) (size int64, end backup.Manifest, err error) {
	defer bar.Done()
	out := io.WriteCloser(nopWriteCloser{w})
	if recipients != "" {
		if out, err = encryptTo(w, recipients); err != nil {
			return 0, end, err
		}
	}
	in := &counted{Reader: body, tell: func(n int64) { bar.Show(fmt.Sprintf("%.1f MB", float64(n)/1e6), 0, 0) }}
	if end, err = copyBackup(out, in); err != nil {
		return 0, end, err
	}
	return in.n, end, out.Close()
}

// nopWriteCloser adds a Close method that leaves the underlying writer open.
type nopWriteCloser struct{ io.Writer }

func (nopWriteCloser) Close() error { return nil }

// readManifest returns the manifest of a backup file.
func readManifest(path, keyFile string) (backup.Manifest, error) {
	f, err := openBackup(path, keyFile)
	if err != nil {
		return backup.Manifest{}, err
	}
	defer f.Close()
	return backup.ReadManifest(f)
}
