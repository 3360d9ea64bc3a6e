package main

import (
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"filippo.io/age"

	"github.com/recto-edge/recto/node/terminal"
)

// Encrypted backups are files as the program age makes them, so that they open also without Recto.

// newKey makes a key that opens backups, in a file of its own, and gives the part that encrypts them.
func newKey(path string) (string, error) {
	key, err := age.GenerateX25519Identity()
	if err != nil {
		return "", err
	}
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return "", err
	}
	_, err = terminal.Fprintf(f, "# opens backups that were made with --to %s\n%s\n", key.Recipient(), key)
	if err = errors.Join(err, f.Sync(), f.Close()); err != nil {
		return "", err
	}
	return key.Recipient().String(), nil
}

// encryptTo gives a writer that encrypts to keys: age1…, several with commas between, or a file that has them.
func encryptTo(w io.Writer, to string) (io.WriteCloser, error) {
	text := strings.ReplaceAll(to, ",", "\n")
	if !strings.HasPrefix(to, "age1") {
		raw, err := os.ReadFile(to)
		if err != nil {
			return nil, err
		}
		text = string(raw)
	}
	keys, err := age.ParseRecipients(strings.NewReader(text))
	if err != nil {
		return nil, fmt.Errorf("--to: %w", err)
	}
	return age.Encrypt(w, keys...)
}

// opened is a backup as it was before it was encrypted.
type opened struct {
	io.ReadSeeker
	io.Closer
	size int64
}

const encryptedMark = "age-encryption.org/"

// openBackup opens a backup, with the key in a file when it is encrypted.
func openBackup(path, keyFile string) (opened, error) {
	f, err := os.Open(path)
	if err != nil {
		return opened{}, err
	}
	size, plain, err := decrypted(f, keyFile)
	if err != nil {
		return opened{}, errors.Join(err, f.Close())
	}
	return opened{io.NewSectionReader(plain, 0, size), f, size}, nil
}

func decrypted(f *os.File, keyFile string) (size int64, plain io.ReaderAt, err error) {
	info, err := f.Stat()
	if err != nil {
		return 0, nil, err
	}
	head := make([]byte, len(encryptedMark))
	if _, err := f.ReadAt(head, 0); err != nil || string(head) != encryptedMark {
		return info.Size(), f, nil // what is too short or no backup is found by who reads it
	}
	if keyFile == "" {
		return 0, nil, errors.New("this backup is encrypted: name the file with its key, --identity FILE")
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
