// Package joinzip packs the files of a joined upload into one ZIP archive while they arrive.
//
// The files are stored unchanged, each in a folder that is named after its position, and the archive's comment names the
// order of the join. The bytes depend on nothing else. The IDs of documents derive from them, so they must not change.
package joinzip

import (
	"archive/zip"
	"bytes"
	"fmt"
	"io"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// chunkSize is how much of a file is buffered.
const chunkSize = 64 << 10

// NextFunc returns the next file of an upload, or io.EOF after the last one. name must not contain a slash.
type NextFunc func() (name string, content io.Reader, err error)

type reader struct {
	next    NextFunc
	out     bytes.Buffer
	archive *zip.Writer
	err     error // returned once out is empty

	count   int       // of files so far
	name    string    // of the current file
	content io.Reader // of the current file; nil between files
	entry   io.Writer
	size    int64
}

// NewReader returns the archive of the files that next provides. Read returns their errors unchanged, so that the
// archive never ends unless all files have. An empty file is an error.
func NewReader(order doc.JoinOrder, next NextFunc) io.Reader {
	r := &reader{next: next}
	r.archive = zip.NewWriter(&r.out)
	r.err = r.archive.SetComment("Recto: join=" + string(order))
	return r
}

// Read implements io.Reader.
func (r *reader) Read(p []byte) (int, error) {
	for r.out.Len() == 0 && r.err == nil {
		if r.content == nil {
			r.err = r.beginFile()
		} else {
			r.err = r.copyChunk()
		}
	}
	if r.out.Len() > 0 {
		return r.out.Read(p)
	}
	return 0, r.err
}

// beginFile starts the entry of the next file. After the last file, it ends the archive and returns io.EOF.
func (r *reader) beginFile() (err error) {
	r.name, r.content, err = r.next()
	if err == io.EOF { //nolint:errorlint // an error that only wraps io.EOF reports a truncated upload
		if err := r.archive.Close(); err != nil {
			return err
		}
	}
	if err != nil {
		return err
	}
	r.count, r.size = r.count+1, 0
	r.entry, err = r.archive.CreateHeader(&zip.FileHeader{
		Name: fmt.Sprintf("%03d/%s", r.count, r.name), Method: zip.Store, Modified: time.Date(1980, 1, 1, 0, 0, 0, 0, time.UTC),
	})
	return err
}

func (r *reader) copyChunk() error {
	n, err := io.CopyN(r.entry, r.content, chunkSize)
	if r.size += n; err != io.EOF { //nolint:errorlint // as in beginFile
		return err
	}
	if r.content = nil; r.size == 0 {
		return doc.Unreadable(doc.DetailEmpty, r.name+" cannot be joined: the file is empty", nil)
	}
	return nil
}
