// Package bundle packs the files for an offline installation into one signed file, and verifies the integrity,
// origin and build time of such a file.
//
// A bundle is a tar archive. Its first two entries are SHA256SUMS, which lists every other file, and
// SHA256SUMS.minisig, the publisher's signature of that list with the version and build time, so minisign and
// sha256sum can verify it too. The package guarantees that any changed, added or missing byte is detected.
package bundle

import (
	"archive/tar"
	"bytes"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"aead.dev/minisign"

	"github.com/recto-edge/recto/node/doc"
)

const (
	sumsName        = "SHA256SUMS"
	signName        = sumsName + ".minisig"
	maxMetadataSize = 1 << 20 // bytes
	timeLayout      = time.RFC3339
)

// Release describes the contents of a bundle.
type Release struct {
	Version string
	Built   time.Time // time of the source revision
	Files   []string
}

// trustedComment returns the signed minisign comment that carries the version and build time of r.
func (r Release) trustedComment() string {
	return "recto " + r.Version + " " + r.Built.UTC().Format(timeLayout)
}

// NewKey generates a key pair for signing bundles, in minisign's text format.
func NewKey() (secret, public []byte, err error) {
	p, s, err := minisign.GenerateKey(rand.Reader)
	if err != nil {
		return nil, nil, err
	}
	if secret, err = s.MarshalText(); err == nil {
		public, err = p.MarshalText()
	}
	return secret, public, err
}

// Write packs all files below dir into a signed bundle and writes it to w. The key is an unencrypted minisign
// private key.
func Write(w io.Writer, dir string, r Release, key []byte) error {
	var secret minisign.PrivateKey
	if err := secret.UnmarshalText(key); err != nil {
		return fmt.Errorf("invalid secret key: %w", err)
	}
	var names []string
	var sums bytes.Buffer
	err := filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		f, err := os.Open(path)
		if err != nil {
			return err
		}
		defer f.Close()
		h := sha256.New()
		if _, err := io.Copy(h, f); err != nil {
			return err
		}
		name, err := filepath.Rel(dir, path)
		names = append(names, name)
		fmt.Fprintf(&sums, "%x  %s\n", h.Sum(nil), filepath.ToSlash(name))
		return err
	})
	if err != nil {
		return fmt.Errorf("pack the bundle: %w", err)
	}
	tw := tar.NewWriter(w)
	entry := func(name string, size int64, body io.Reader) error {
		if err := tw.WriteHeader(&tar.Header{Name: name, Size: size, Mode: 0o644, ModTime: r.Built}); err != nil {
			return err
		}
		_, err := io.Copy(tw, body)
		return err
	}
	signature := minisign.SignWithComments(secret, sums.Bytes(), r.trustedComment(), "signature of a Recto bundle")
	err = errors.Join(entry(sumsName, int64(sums.Len()), bytes.NewReader(sums.Bytes())), entry(signName, int64(len(signature)), bytes.NewReader(signature)))
	for _, name := range names {
		if err != nil {
			break
		}
		err = func() error {
			f, err := os.Open(filepath.Join(dir, name))
			if err != nil {
				return err
			}
			defer f.Close()
			info, err := f.Stat()
			if err != nil {
				return err
			}
			return entry(filepath.ToSlash(name), info.Size(), f)
		}()
	}
	if err != nil {
		return fmt.Errorf("pack the bundle: %w", err)
	}
	return tw.Close()
}

// Verify reads a bundle to its end and checks its signature and all checksums. Any deviation from what was signed
// is an Invalid error. The key is the publisher's minisign public key, with or without its comment line.
func Verify(r io.Reader, key string) (Release, error) {
	var public minisign.PublicKey
	if err := public.UnmarshalText([]byte(strings.TrimSpace(key))); err != nil {
		return Release{}, doc.Errorf(doc.Invalid, "invalid public key: %w", err)
	}
	tr := tar.NewReader(r)
	sums, err := readMetadataEntry(tr, sumsName)
	if err != nil {
		return Release{}, err
	}
	signature, err := readMetadataEntry(tr, signName)
	if err != nil {
		return Release{}, err
	}
	if !minisign.Verify(public, sums, signature) {
		return Release{}, doc.Errorf(doc.Invalid, "the signature does not match the public key: do not install this bundle")
	}
	out, err := parseRelease(signature)
	if err != nil {
		return out, err
	}
	want := map[string]string{}
	for line := range strings.Lines(string(sums)) {
		sum, name, _ := strings.Cut(strings.TrimSpace(line), "  ")
		want[name] = sum
	}
	for {
		h, err := tr.Next()
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			return out, doc.Errorf(doc.Invalid, "the bundle is truncated or damaged: %w", err)
		}
		sum := sha256.New()
		if _, err := io.Copy(sum, tr); err != nil {
			return out, doc.Errorf(doc.Invalid, "the bundle is truncated or damaged: %w", err)
		}
		if h.Typeflag != tar.TypeReg || want[h.Name] != hex.EncodeToString(sum.Sum(nil)) {
			return out, doc.Errorf(doc.Invalid, "%s does not match its signed checksum: do not install this bundle", h.Name)
		}
		delete(want, h.Name)
		out.Files = append(out.Files, h.Name)
	}
	if len(want) > 0 {
		return out, doc.Errorf(doc.Invalid, "the bundle lacks %s", strings.Join(slices.Sorted(maps.Keys(want)), ", "))
	}
	return out, nil
}

// readMetadataEntry returns the content of the next tar entry, which must have the given name and at most
// maxMetadataSize bytes.
func readMetadataEntry(tr *tar.Reader, name string) ([]byte, error) {
	h, err := tr.Next()
	if err != nil || h.Name != name || h.Size > maxMetadataSize {
		return nil, doc.Errorf(doc.Invalid, "the file is not a Recto bundle, or it is truncated")
	}
	return io.ReadAll(tr)
}

// parseRelease returns the version and build time from the trusted comment of a minisign signature.
func parseRelease(signature []byte) (r Release, err error) {
	var s minisign.Signature
	if err := s.UnmarshalText(signature); err != nil {
		return r, doc.Errorf(doc.Invalid, "the signature cannot be read: %w", err)
	}
	words := strings.Fields(s.TrustedComment)
	if len(words) != 3 || words[0] != "recto" {
		return r, doc.Errorf(doc.Invalid, "the signature is valid, but it is not the signature of a Recto bundle")
	}
	r.Version = words[1]
	if r.Built, err = time.Parse(timeLayout, words[2]); err != nil {
		return r, doc.Errorf(doc.Invalid, "the signature is valid, but it is not the signature of a Recto bundle")
	}
	return r, nil
}
