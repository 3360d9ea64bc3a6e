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
	var earlier, to, identity string
	var create bool
	c, files, err := s.Connect(args, 1, 1, func(fs *flag.FlagSet) {
		fs.StringVar(&to, "to", "", "encrypt it to this key (age1…), or to those in a file")
		fs.StringVar(&identity, "identity", "", "with --after: file with the key that opens an encrypted earlier backup")
		fs.BoolVar(&create, "new-key", false, "make no backup but FILE with a new key that opens backups, and print what to give to --to")
		fs.StringVar(&earlier, "after", "", "an earlier backup: save only what came since it; to restore, give both")
	})
	if err != nil {
		return err
	}
	defer c.Close()
	if create {
		key, err := newBackupKey(files[0])
		if err == nil {
			_, err = fmt.Fprintln(s.Out, key)
		}
		return err
	}
	var base backup.Manifest
	if earlier != "" {
		if base, err = readManifest(earlier, identity); err != nil {
			return fmt.Errorf("%s: %w", earlier, err)
		}
		if len(base.Incomplete) > 0 {
			return fmt.Errorf("%s is marked as incomplete, so a backup based on it could lack files too: make a full backup, without --after", earlier)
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
	if to != "" {
		if out, err = encryptTo(f, to); err != nil {
			return errors.Join(err, f.Close())
		}
	}
	p := cli.Progress(s.Err)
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
		return fmt.Errorf("the backup is not whole: %w", err)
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
func readManifest(path, identity string) (backup.Manifest, error) {
	f, err := openBackup(path, identity)
	if err != nil {
		return backup.Manifest{}, err
	}
	defer f.Close()
	return backup.ReadManifest(f)
}
