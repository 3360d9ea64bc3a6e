package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/bundle"
	"github.com/recto-edge/recto/node/terminal"
)

// built is when the source of this program was finished, and maker the public key of who makes its bundles. Both are set
// by the linker; empty: not known.
var built, maker string

func runBundle(_ context.Context, s streams, args []string) error {
	fs := flags(s, "bundle")
	key := fs.String("key", "", "the maker's public key, or a file with it (default: that of the maker of this program); to create a bundle: the file with the secret one")
	older := fs.Bool("older", false, "accept a bundle that is older than this program")
	of := fs.String("version", version, "create: the version that the bundle brings")
	rest, err := parse(fs, args, 2, 3)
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
			err = errors.Join(writeNew(rest[1], secret), writeNew(rest[1]+".pub", public))
		}
		if err == nil {
			_, err = terminal.Fprintf(s.out, "%s signs bundles: keep it secret. %s.pub verifies them.\n", rest[1], rest[1])
		}
		return err
	}
	fs.Usage()
	return errUsage
}

func verifyBundle(s streams, path, key string, older bool) error {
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
	_, err = terminal.Fprintf(s.out, "%s is whole, and signed by its maker: Recto %s of %s, %s\n", path, r.Version, r.Built.Format(time.DateOnly), plural(len(r.Files), "file"))
	return err
}

func createBundle(s streams, dir, path, key, of string) error {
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
	_, err = fmt.Fprintln(s.out, path)
	return err
}

// writeNew writes a secret to a file that must not be there yet.
func writeNew(path string, text []byte) error {
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	_, err = f.Write(append(text, '\n'))
	return errors.Join(err, f.Sync(), f.Close())
}
