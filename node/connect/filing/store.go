package filing

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// store is an open folder or bucket. Names are relative, and have slashes. Every change is durable when its method returns.
// No method overwrites a file.
type store interface {
	// open returns the content of a file. Errors: fs.ErrNotExist, also for anything but a regular file.
	open(ctx context.Context, name string) (io.ReadCloser, error)
	// exists reports whether anything has the name.
	exists(ctx context.Context, name string) (bool, error)
	// list returns the names of the files and folders in dir, which may be missing.
	list(ctx context.Context, dir string) ([]string, error)
	// listVersioned is like list, but includes the files of which only hidden versions remain. Errors: errors.ErrUnsupported.
	listVersioned(ctx context.Context, dir string) ([]string, error)
	// create writes a file of the ledger atomically. Errors: fs.ErrExist.
	create(ctx context.Context, name string, content []byte) error
	// remove deletes a file and its hidden versions, as far as they have the checksum of f. An empty checksum matches all.
	remove(ctx context.Context, f file) (removal, error)
	// respell returns name with the spelling of the folders that exist and differ only in case.
	respell(ctx context.Context, name string) (string, error)
	// prune deletes the empty folders above name.
	prune(name string)
	// removeTemporary deletes what interrupted calls of create have left.
	removeTemporary() error
	// work returns the means by which the leader of a term changes the visible files of a document.
	work(id doc.ID, term uint64) workArea
	// test performs every kind of operation that filing needs.
	test(ctx context.Context) error
	Close() error
}

// workArea publishes and recalls the files of one document. In a folder, files pass through a work folder of the term, which
// has two effects. After an interruption, the work folder shows which files were moved. And once it is deleted, a former
// leader can move no file. A bucket cannot rename, and has neither.
type workArea interface {
	// isExact reports whether the results of isPending and recall also hold after an interruption.
	isExact() bool
	// prepare must precede stage and recall.
	prepare() error
	// stage makes a file ready to be published.
	stage(ctx context.Context, u upload) error
	// publish makes a staged file visible. Errors: fs.ErrExist.
	publish(ctx context.Context, u upload) error
	// isPending reports whether a staged file is not known to have been published.
	isPending(ctx context.Context, f file) (bool, error)
	// recall takes a staged or published file back, and uploads nothing.
	recall(ctx context.Context, f file) (removal, error)
	// tidy deletes the work folders of this and all earlier terms.
	tidy() error
}

// file identifies a file that Recto has written. A file with another checksum is not Recto's, and is never touched.
type file struct {
	Name     string `json:"name"`
	Checksum string `json:"sha256,omitempty"`
}

// upload is a file with its content.
type upload struct {
	file
	content *io.SectionReader
}

func newUpload(name string, content []byte) upload {
	return upload{file{name, digest(content)}, contentOf(content)}
}

// removal is the outcome of deleting a file.
type removal struct {
	wasThere bool       // the receiver had not taken the file
	kept     *remainder // nil if no version remains
}

// remainder describes hidden versions that a bucket has refused to delete.
type remainder struct {
	Until time.Time `json:"until,omitzero"` // the end of their lock; zero if it is unknown, or if a permission is missing
}

// longer returns the remainder that lasts longer. Either may be nil.
func longer(a, b *remainder) *remainder {
	if a == nil || b != nil && !a.Until.IsZero() && (b.Until.IsZero() || b.Until.After(a.Until)) {
		return b
	}
	return a
}

func digest(content []byte) string { return fmt.Sprintf("%x", sha256.Sum256(content)) }

func contentOf(b []byte) *io.SectionReader {
	return io.NewSectionReader(bytes.NewReader(b), 0, int64(len(b)))
}

// rewind returns a new reader for all of content.
func rewind(content *io.SectionReader) *io.SectionReader {
	return io.NewSectionReader(content, 0, content.Size())
}

func checksumOf(r io.Reader) (string, error) {
	hash := sha256.New()
	_, err := io.Copy(hash, r)
	return hex.EncodeToString(hash.Sum(nil)), err
}

// holds reports whether s has the file f.
func holds(ctx context.Context, s store, f file) (bool, error) {
	if f.Checksum == "" {
		return s.exists(ctx, f.Name)
	}
	content, err := s.open(ctx, f.Name)
	if errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	defer func() { _ = content.Close() }()
	found, err := checksumOf(content)
	return found == f.Checksum, err
}

// ignore returns nil if err is the expected error, and otherwise err.
func ignore(err, expected error) error {
	if errors.Is(err, expected) {
		return nil
	}
	return err
}

// inOrder runs steps until one fails.
func inOrder(steps ...func() error) error {
	for _, step := range steps {
		if err := step(); err != nil {
			return err
		}
	}
	return nil
}
