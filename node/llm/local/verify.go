package local

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"hash"
	"io"
	"os"
)

// Progress receives the state of a long step, such as "downloading config.json", in bytes. It is called often.
type Progress func(step string, done, total int64)

// errWrongDigest is wrapped by errors about a file that differs from its pinned content.
var errWrongDigest = errors.New("wrong SHA-256 digest")

// meter is a writer that discards its input and reports the amount. It fails once its context is cancelled.
type meter struct {
	ctx         context.Context
	progress    Progress
	step        string
	done, total int64
}

func (m *meter) Write(p []byte) (int, error) {
	if err := m.ctx.Err(); err != nil {
		return 0, err
	}
	m.done += int64(len(p))
	m.progress(m.step, m.done, m.total)
	return len(p), nil
}

// checkDigest returns an error that wraps errWrongDigest unless sum is the digest of f.
func (f File) checkDigest(sum hash.Hash) error {
	if got := hex.EncodeToString(sum.Sum(nil)); got != f.SHA256 {
		return fmt.Errorf("%w %s, expected %s", errWrongDigest, got, f.SHA256)
	}
	return nil
}

// verify checks that the file at path has the content of f.
func (f File) verify(ctx context.Context, path string, progress Progress) error {
	file, err := os.Open(path)
	if err != nil {
		return err
	}
	defer file.Close()
	info, err := file.Stat()
	if err != nil {
		return err
	}
	sum := sha256.New()
	if _, err := io.Copy(io.MultiWriter(sum, &meter{ctx: ctx, progress: progress, step: "verifying " + f.Name, total: info.Size()}), file); err != nil {
		return err
	}
	if err := f.checkDigest(sum); err != nil {
		return fmt.Errorf("%s has the %w", path, err)
	}
	return nil
}
