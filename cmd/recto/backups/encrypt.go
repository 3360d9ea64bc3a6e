package backups

import (
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"filippo.io/age"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// newBackupKey writes a new private key for backups to the new file path and returns its public key. Encrypted
// backups use the age format, so they can be decrypted without Recto.
func newBackupKey(path string) (string, error) {
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return "", err
	}
	public, err := writeBackupKey(f)
	return public, errors.Join(err, f.Sync(), f.Close())
}

// writeBackupKey writes a new private key to w and returns its public key.
func writeBackupKey(w io.Writer) (string, error) {
	key, err := age.GenerateX25519Identity()
	if err != nil {
		return "", err
	}
	_, err = terminal.Fprintf(w, "# opens backups that were made with --to %s\n%s\n", key.Recipient(), key)
	return key.Recipient().String(), err
}

// encryptTo returns a writer that encrypts to w for the age recipients: one or more comma-separated public
// keys (age1…), or the name of a file that lists them.
func encryptTo(w io.Writer, recipients string) (io.WriteCloser, error) {
	text := strings.ReplaceAll(recipients, ",", "\n")
	if !strings.HasPrefix(recipients, "age1") {
		raw, err := os.ReadFile(recipients)
		if err != nil {
			return nil, err
		}
		text = string(raw)
	}
	keys, err := age.ParseRecipients(strings.NewReader(text))
	if err != nil {
		return nil, fmt.Errorf("invalid public key in --to: %w", err)
	}
	return age.Encrypt(w, keys...)
}

// plaintextBackup is an open backup file that reads as plaintext, whether or not it is encrypted.
type plaintextBackup struct {
	io.ReadSeeker
	io.Closer
	size int64
}

const ageHeaderPrefix = "age-encryption.org/"

// openBackup opens a backup file. If the backup is encrypted, it is decrypted with the key in keyFile.
func openBackup(path, keyFile string) (plaintextBackup, error) {
	f, err := cli.OpenRegularFile(path)
	if err != nil {
		return plaintextBackup{}, err
	}
	size, plain, err := plaintextReader(f, keyFile)
	if err != nil {
		return plaintextBackup{}, errors.Join(err, f.Close())
	}
	return plaintextBackup{io.NewSectionReader(plain, 0, size), f, size}, nil
}

// plaintextReader returns the size of f's plaintext and a reader for it, decrypting with the key in keyFile if f
// is encrypted.
func plaintextReader(f *os.File, keyFile string) (size int64, plain io.ReaderAt, err error) {
	info, err := f.Stat()
	if err != nil {
		return 0, nil, err
	}
	head := make([]byte, len(ageHeaderPrefix))
	if _, err := f.ReadAt(head, 0); err != nil || string(head) != ageHeaderPrefix {
		return info.Size(), f, nil // the backup reader rejects short or invalid files
	}
	if keyFile == "" {
		return 0, nil, errors.New("this backup is encrypted: pass the file with its private key as --identity FILE")
	}
	k, err := os.Open(keyFile)
	if err != nil {
		return 0, nil, err
	}
	defer k.Close()
	keys, err := age.ParseIdentities(k)
	if err != nil {
		return 0, nil, fmt.Errorf("%s: %w", keyFile, err)
	}
	plain, size, err = age.DecryptReaderAt(f, info.Size(), keys...)
	if err != nil {
		return 0, nil, fmt.Errorf("the key in %s does not open this backup: %w", keyFile, err)
	}
	return size, plain, nil
}
