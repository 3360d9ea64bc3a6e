package backups

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"io"
	"time"

	"filippo.io/age"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/backup"
)

// backupWriter writes a backup to w: a full one if after is zero, otherwise an incremental one with what was added
// after that time.
type backupWriter func(ctx context.Context, w io.Writer, after time.Time) error

// createBackup writes a full or incremental backup, verifies it and deletes expired backups. good is the start
// time of the last successful backup.
func (s Schedule) createBackup(ctx context.Context, all backupWriter, good, now time.Time) error {
	p, err := s.openDestination()
	if err != nil {
		return err
	}
	there, err := p.list(ctx)
	if err != nil {
		return err
	}
	name, full := s.nextBackupName(there, good, now)
	after := good
	if full {
		after = time.Time{}
	}
	sum, err := s.storeBackup(ctx, p, name, func(ctx context.Context, w io.Writer) error { return all(ctx, w, after) })
	if err != nil {
		return err
	}
	if err := verifyChecksum(ctx, p, name, sum); err != nil {
		return errors.Join(err, p.remove(context.WithoutCancel(ctx), name))
	}
	for _, n := range s.expiredBackups(append(there, name)) {
		if err := p.remove(ctx, n); err != nil {
			return err
		}
	}
	return nil
}

// storeBackup writes a backup to p under name, encrypted if a key is configured, and returns the SHA-256 of the
// stored bytes. The stream is checked with a dry-run restore while it is written; a backup that fails the check
// never appears under name.
func (s Schedule) storeBackup(ctx context.Context, p destination, name string, all func(context.Context, io.Writer) error) (sum [sha256.Size]byte, err error) {
	keys, err := s.recipients()
	if err != nil {
		return sum, err
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	kept, out := io.Pipe()
	h, made := sha256.New(), make(chan error, 1)
	go func() {
		err := writeVerified(ctx, io.MultiWriter(out, h), keys, all)
		made <- err
		out.CloseWithError(err) // nil signals EOF
	}()
	err = p.put(ctx, name, kept)
	select {
	case wrong := <-made: // the writer finished or failed on its own
		if wrong != nil {
			err = wrong
		}
	default: // the destination failed first
		cancel()
		kept.CloseWithError(err)
		err = cmp.Or(err, <-made)
	}
	return [sha256.Size]byte(h.Sum(nil)), err
}

// writeVerified writes a backup to w, encrypted for keys if there are any, and checks the plaintext with a
// concurrent dry-run restore.
func writeVerified(ctx context.Context, w io.Writer, keys []age.Recipient, all func(context.Context, io.Writer) error) error {
	if len(keys) > 0 {
		secret, err := age.Encrypt(w, keys...)
		if err != nil {
			return err
		}
		if err := writeVerified(ctx, secret, nil, all); err != nil {
			return err
		}
		return secret.Close()
	}
	read, copied := io.Pipe()
	checked := make(chan error, 1)
	go func() {
		err := backup.Check(ctx, read)
		checked <- err
		if err != nil {
			read.CloseWithError(err)
			return
		}
		_, _ = io.Copy(io.Discard, read) // drain the padding after the tar archive
	}()
	err := all(ctx, io.MultiWriter(w, copied))
	copied.CloseWithError(err)
	if wrong := <-checked; err == nil {
		err = wrong
	}
	return err
}

func checksumOf(text string) [sha256.Size]byte { return sha256.Sum256([]byte(text)) }

// verifyChecksum reads the named file back from p and returns an error unless its SHA-256 equals want.
func verifyChecksum(ctx context.Context, p destination, name string, want [sha256.Size]byte) error {
	f, err := p.open(ctx, name)
	if err != nil {
		return err
	}
	defer f.Close()
	h := sha256.New()
	if _, err := io.Copy(h, f); err != nil {
		return p.explain(err)
	}
	if [sha256.Size]byte(h.Sum(nil)) != want {
		return doc.NewCause("backup_damaged", "what was written there comes back changed", "check that disk or server")
	}
	return nil
}
