package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strings"
	"time"

	"github.com/recto-edge/recto/cmd/recto/bundle"
	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// built is the time of this program's source revision, and maker is the public key of the publisher that signs its
// bundles. The linker sets both; empty means unknown.
var built, maker string

// runBundle implements "recto bundle": it verifies or creates a signed release bundle, or creates a signing key.
func runBundle(_ context.Context, s cli.Session, args []string) error {
	fs := s.Flags()
	key := fs.String("key", "", "the maker's public key, or a file with it (default: that of the maker of this program); to create a bundle: the file with the secret one")
	older := fs.Bool("older", false, "accept a bundle that is older than this program")
	of := fs.String("version", version, "create: the version that the bundle brings")
	rest, err := cli.Parse(fs, args, 2, 3)
	if err != nil {
		return err
	}
	switch {
	case rest[0] == "verify" && len(rest) == 2:
		return verifyBundle(s, rest[1], *key, *older)
	case rest[0] == "create" && len(rest) == 3:
		return createBundle(s, rest[1], rest[2], *key, *of)
	case rest[0] == "new-key" && len(rest) == 2:
		secret, public, err := bundle.NewKey()
		if err == nil {
			err = errors.Join(writeNewKeyFile(rest[1], secret), writeNewKeyFile(rest[1]+".pub", public))
		}
		if err == nil {
			_, err = terminal.Fprintf(s.Out, "%s signs bundles: keep it secret. %s.pub verifies them.\n", rest[1], rest[1])
		}
		return err
	}
	fs.Usage()
	return cli.ErrUsage
}

// verifyBundle checks the signature and content of the bundle at path. key is a public key or a file that holds
// one, and defaults to the built-in key. A bundle older than this program is rejected unless older is set.
func verifyBundle(s cli.Session, path, key string, older bool) error {
	if key == "" {
		key = maker
	}
	if key == "" {
		return errors.New("this program was built without a maker's key: give the key of who made the bundle with --key")
	}
	if raw, err := os.ReadFile(key); err == nil {
		key = string(raw)
	}
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	defer f.Close()
	r, err := bundle.Verify(f, key)
	if err != nil {
		return err
	}
	if ours, err := time.Parse(time.RFC3339, built); err == nil && r.Built.Before(ours) && !older {
		return fmt.Errorf("this bundle (version %s of %s) is older than the Recto that runs here (%s of %s): use a newer one, or --older to go back", r.Version, r.Built.Format(time.DateOnly), version, ours.Format(time.DateOnly))
	}
	_, err = terminal.Fprintf(s.Out, "%s is whole, and signed by its maker: Recto %s of %s, %s\n", path, r.Version, r.Built.Format(time.DateOnly), cli.Plural(len(r.Files), "file"))
	return err
}

// createBundle packs dir into a bundle of version of at path, signed with the secret key in the file key.
func createBundle(s cli.Session, dir, path, key, of string) error {
	secret, err := os.ReadFile(key)
	if err != nil {
		return fmt.Errorf("the secret key: %w (recto bundle new-key FILE creates one)", err)
	}
	at, err := time.Parse(time.RFC3339, built)
	if err != nil {
		at = time.Now()
	}
	f, err := os.Create(path)
	if err != nil {
		return err
	}
	err = errors.Join(bundle.Write(f, dir, bundle.Release{Version: strings.ReplaceAll(of, " ", "-"), Built: at}, secret), f.Sync(), f.Close())
	if err != nil {
		return errors.Join(err, os.Remove(path))
	}
	_, err = fmt.Fprintln(s.Out, path)
	return err
}

// writeNewKeyFile writes text and a newline to a new file with mode 0600. It fails if the file exists.
func writeNewKeyFile(path string, text []byte) error {
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	_, err = f.Write(append(text, '\n'))
	return errors.Join(err, f.Sync(), f.Close())
}
