package backups

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"io"
	"time"

	"filippo.io/age"

	"github.com/recto-edge/recto/node/backup"
	"github.com/recto-edge/recto/node/doc"
)

// backupWriter writes a backup to w. If after is zero, the backup is a full one. Otherwise it is incremental, and
// holds only what was added since that time.
type backupWriter func(ctx context.Context, w io.Writer, after time.Time) error

// createBackup makes one scheduled backup, full or incremental: it stores the backup at the destination, verifies
// it and deletes expired backups. write produces the backup's content. lastSuccess is the start time of the last
// successful backup. A backup that was stored but lacks objects yields an *incompleteError.
// partial names the earlier backups that are incomplete.
func (s Schedule) createBackup(
	ctx context.Context, write backupWriter, lastSuccess, now time.Time, partial ...string,
) error {
	dest, err := s.openDestination()
	if err != nil {
		return err
	}
	existing, err := s.backupNames(ctx, dest)
	if err != nil {
		return err
	}
	name, full := s.nextBackupName(existing, lastSuccess, now)
	after := lastSuccess
	if full {
		after = time.Time{}
	}
	var incomplete error
	checksum, err := s.storeBackup(ctx, dest, name, func(ctx context.Context, w io.Writer) error {
		err := write(ctx, w, after)
		if errors.Is(err, backup.ErrIncomplete) {
			incomplete, err = err, nil
		}
		return err
	})
	if err != nil {
		return err
	}
	if err := verifyChecksum(ctx, dest, name, checksum); err != nil {
		return errors.Join(err, dest.remove(context.WithoutCancel(ctx), name))
	}
	if incomplete != nil {
		return &incompleteError{name, incomplete}
	}
	for _, n := range s.expiredBackups(append(existing, name), partial...) {
		if err := dest.remove(ctx, n); err != nil {
			return err
		}
	}
	return nil
}

// storeBackup stores one backup in dest under the given file name, and returns the SHA-256 of the stored bytes.
// write produces the backup's content, which is encrypted if a key is configured. The content is checked with a
// dry-run restore while it is written. If the check fails, no file with that name appears.
func (s Schedule) storeBackup(ctx context.Context, dest destination, name string, write func(context.Context, io.Writer) error) (sum [sha256.Size]byte, err error) {
	keys, err := s.recipients()
	if err != nil {
		return sum, err
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	pr, pw := io.Pipe()
	h, written := sha256.New(), make(chan error, 1)
	go func() {
		err := writeVerified(ctx, io.MultiWriter(pw, h), keys, write)
		written <- err
		pw.CloseWithError(err) // nil signals EOF
	}()
	err = dest.put(ctx, name, pr)
	select {
	case writeErr := <-written: // the writer finished or failed on its own
		if writeErr != nil {
			err = writeErr
		}
	default: // the destination failed first
		cancel()
		pr.CloseWithError(err)
		err = cmp.Or(err, <-written)
	}
	return [sha256.Size]byte(h.Sum(nil)), err
}

// writeVerified writes a backup to w and checks it at the same time with a dry-run restore. write produces the
// backup's content. If keys is not empty, the output is encrypted to those public keys; the check runs on the
// unencrypted content.
func writeVerified(ctx context.Context, w io.Writer, keys []age.Recipient, write func(context.Context, io.Writer) error) error {
	if len(keys) > 0 {
		encrypter, err := age.Encrypt(w, keys...)
		if err != nil {
			return err
		}
		if err := writeVerified(ctx, encrypter, nil, write); err != nil {
			return err
		}
		return encrypter.Close()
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
	err := write(ctx, io.MultiWriter(w, copied))
	copied.CloseWithError(err)
	if checkErr := <-checked; err == nil {
		err = checkErr
	}
	return err
}

func checksumOf(text string) [sha256.Size]byte { return sha256.Sum256([]byte(text)) }

// verifyChecksum reads the named file back from dest and returns an error unless its SHA-256 equals want.
func verifyChecksum(ctx context.Context, dest destination, name string, want [sha256.Size]byte) error {
	f, err := dest.open(ctx, name)
	if err != nil {
		return err
	}
	defer f.Close()
	h := sha256.New()
	if _, err := io.Copy(h, f); err != nil {
		return dest.explain(err)
	}
	if [sha256.Size]byte(h.Sum(nil)) != want {
		return doc.NewCause("backup_damaged", "the data read back differs from what was written", "check that disk or server")
	}
	return nil
}
