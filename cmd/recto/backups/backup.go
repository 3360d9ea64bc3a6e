package backups

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/store/backup"
)

// runBackup implements "recto backup": it saves a full or incremental backup to a file, optionally encrypted, or
// creates an encryption key.
func runBackup(ctx context.Context, s cli.Session, args []string) error {
	var basePath, recipients, keyFile string
	var newKey bool
	c, files, err := s.Connect(args, 1, 1, func(fs *flag.FlagSet) {
		fs.StringVar(&recipients, "to", "", "encrypt the backup to these comma-separated public keys (age1…), or to the keys in this file")
		fs.StringVar(&keyFile, "identity", "", "with --after: file with the private key that decrypts the earlier backup")
		fs.BoolVar(&newKey, "new-key", false, "instead of a backup, write a new private key to FILE and print its public key for --to")
		fs.StringVar(&basePath, "after", "", "make an incremental backup, based on this earlier backup file; restoring needs both files")
	})
	if err != nil {
		return err
	}
	defer c.Close()
	if newKey {
		key, err := newBackupKey(files[0])
		if err == nil {
			_, err = fmt.Fprintln(s.Out, key)
		}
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
	// Write to a temporary file and rename it, so that a truncated backup never has the final name.
	f, err := os.CreateTemp(filepath.Dir(files[0]), filepath.Base(files[0])+".part-*")
	if err != nil {
		return err
	}
	defer os.Remove(f.Name())
	out := io.WriteCloser(nopWriteCloser{f})
	if recipients != "" {
		if out, err = encryptTo(f, recipients); err != nil {
			return errors.Join(err, f.Close())
		}
	}
	p := cli.NewProgressBar(s.Err)
	var n int64
	gaps, err := copyBackup(out, &counted{body, func(read int64) { n = read; p.Show(fmt.Sprintf("%.1f MB", float64(n)/1e6), 0, 0) }, 0})
	p.Done()
	if err == nil {
		err = out.Close()
	}
	if err == nil {
		err = f.Sync()
	}
	if cerr := f.Close(); err == nil {
		err = cerr
	}
	if err == nil {
		err = os.Rename(f.Name(), files[0])
	}
	if err != nil {
		return fmt.Errorf("the backup failed and was not saved: %w", err)
	}
	if len(gaps) > 0 {
		return incompleteBackup(files[0], gaps)
	}
	_, err = fmt.Fprintf(s.Out, "%s: %.1f MB\n", files[0], float64(n)/1e6)
	return err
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
