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
)

// built is the time of this program's source revision, and maker is the public key of the publisher that signs its
// bundles. The linker sets both; empty means unknown.
var built, maker string

// bundleCommand is the command "recto tools bundle".
var bundleCommand = cli.Command{
	Name:    "tools bundle",
	Args:    "SUBCOMMAND",
	Summary: "verify or create a signed bundle for offline installation",
	Subcommands: []cli.Subcommand{
		{Usage: "verify FILE", Summary: "verify the signature and contents of a bundle"},
		{Usage: "create FOLDER FILE", Summary: "pack a folder into a signed bundle"},
		{Usage: "new-key FILE", Summary: "create a signing key in FILE and its public key in FILE.pub"},
	},
	Run: runBundle,
}

// runBundle implements "recto tools bundle": it verifies or creates a signed release bundle, or creates a signing key.
func runBundle(_ context.Context, s cli.Session, args []string) error {
	fs := s.Flags()
	key := fs.String("key", "", "verify: the publisher's public key, or a `file` that contains it (default: the key built into this program); create: the file with the secret key")
	allowOlder := fs.Bool("older", false, "verify: accept a bundle that is older than this program")
	bundleVersion := fs.String("version", version, "create: the version of Recto in the bundle")
	rest, err := s.Parse(fs, args, 2, 3)
	if err != nil {
		return err
	}
	switch {
	case rest[0] == "verify" && len(rest) == 2:
		return verifyBundle(s, rest[1], *key, *allowOlder)
	case rest[0] == "create" && len(rest) == 3:
		return createBundle(s, rest[1], rest[2], *key, *bundleVersion)
	case rest[0] == "new-key" && len(rest) == 2:
		return createSigningKey(s, rest[1])
	}
	return s.UnknownSubcommand()
}

// createSigningKey writes a new secret key to path, and its public key to path.pub.
func createSigningKey(s cli.Session, path string) error {
	if path == cli.Stdio {
		return s.UsageError("a key pair is two files, so it cannot be written to standard output: name a file")
	}
	secret, public, err := bundle.NewKey()
	if err == nil {
		err = errors.Join(writeNewKeyFile(path, secret), writeNewKeyFile(path+".pub", public))
	}
	if err != nil {
		return err
	}
	return s.Report(cli.Result{"file": path, "public_key_file": path + ".pub"}, "%s is the signing key: keep it secret. %s.pub is the public key that verifies bundles.\n", path, path)
}

// verifyBundle checks the signature and content of the bundle at path. key is a public key or a `file` that holds
// one, and defaults to the built-in key. A bundle older than this program is rejected unless allowOlder is set.
func verifyBundle(s cli.Session, path, key string, allowOlder bool) error {
	if key == "" {
		key = maker
	}
	if key == "" {
		return errors.New("this program has no built-in public key: pass the publisher's key with --key")
	}
	if raw, err := s.ReadFile(key); err == nil {
		key = string(raw)
	} else if key == cli.Stdio {
		return err
	}
	f, err := s.Open(path)
	if err != nil {
		return err
	}
	defer f.Close()
	release, err := bundle.Verify(f, key)
	if err != nil {
		return err
	}
	if ownBuildTime, err := time.Parse(time.RFC3339, built); err == nil && release.Built.Before(ownBuildTime) && !allowOlder {
		return fmt.Errorf("this bundle (version %s of %s) is older than the Recto that runs here (%s of %s): use a newer bundle, or pass --older to downgrade", release.Version, release.Built.Format(time.DateOnly), version, ownBuildTime.Format(time.DateOnly))
	}
	return s.Report(cli.Result{"file": path, "version": release.Version, "built": release.Built, "files": release.Files},
		"%s is whole, and signed by its maker: Recto %s of %s, %s\n", path, release.Version, release.Built.Format(time.DateOnly), cli.Plural(len(release.Files), "file"))
}

// createBundle packs dir into a bundle at path, signed with the secret key in the file key.
func createBundle(s cli.Session, dir, path, key, bundleVersion string) error {
	secret, err := s.ReadFile(key)
	if err != nil {
		return fmt.Errorf("cannot read the secret key: %w; create one with recto tools bundle new-key FILE", err)
	}
	buildTime, err := time.Parse(time.RFC3339, built)
	if err != nil {
		buildTime = time.Now()
	}
	release := bundle.Release{Version: strings.ReplaceAll(bundleVersion, " ", "-"), Built: buildTime}
	if path == cli.Stdio {
		out, err := s.Stdout(cli.Binary)
		if err != nil {
			return err
		}
		return bundle.Write(out, dir, release, secret)
	}
	f, err := os.Create(path)
	if err != nil {
		return err
	}
	err = errors.Join(bundle.Write(f, dir, release, secret), f.Sync(), f.Close())
	if err != nil {
		return errors.Join(err, os.Remove(path))
	}
	return s.Report(cli.Result{"file": path, "version": release.Version, "built": release.Built}, "%s\n", path)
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
