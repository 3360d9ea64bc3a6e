package backups

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/store/backup"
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
		if base, err = readManifest(basePath, keyFile); err != nil {
			return fmt.Errorf("%s: %w", basePath, err)
		}
		if len(base.Incomplete) > 0 {
			return fmt.Errorf("%s is marked as incomplete, so a backup based on it could lack files too: make a full backup, without --after", basePath)
		}
	}
	body, err := c.BackupAfter(ctx, base.At)
	if err != nil {
		return err
	}
	defer body.Close()
	var size int64
	var gaps []string
	write := func(w io.Writer) (err error) {
		size, gaps, err = writeBackup(w, body, recipients, cli.NewProgressBar(s.Err))
		return err
	}
	if stdout != nil {
		if err := write(stdout); err != nil {
			return fmt.Errorf("the backup failed, so discard the output: %w", err)
		}
	} else if err := cli.SaveFile(files[0], 0o600, write); err != nil {
		return fmt.Errorf("the backup failed and was not saved: %w", err)
	}
	result := cli.Result{"file": files[0], "bytes": size, "incremental": basePath != "", "encrypted": recipients != "", "incomplete": append([]string{}, gaps...)}
	if len(gaps) > 0 {
		return errors.Join(incompleteBackup(files[0], gaps), s.Report(result, ""))
	}
	return s.Report(result, "%s: %.1f MB\n", files[0], float64(size)/1e6)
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
// encryption, and the reasons, if any, why the node marked the backup as incomplete.
func writeBackup(w io.Writer, body io.Reader, recipients string, bar *cli.Bar) (size int64, gaps []string, err error) {
	defer bar.Done()
	out := io.WriteCloser(nopWriteCloser{w})
	if recipients != "" {
		if out, err = encryptTo(w, recipients); err != nil {
			return 0, nil, err
		}
	}
	in := &counted{Reader: body, tell: func(n int64) { bar.Show(fmt.Sprintf("%.1f MB", float64(n)/1e6), 0, 0) }}
	if gaps, err = copyBackup(out, in); err != nil {
		return 0, nil, err
	}
	return in.n, gaps, out.Close()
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
