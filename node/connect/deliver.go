package connect

import (
	"context"
	"crypto/tls"
	"io"

	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
)

// Deliver is what a node lends to connections by which documents arrive.
type Deliver struct {
	Listen doc.Listen
	Member string // what people call this machine
	// Submit answers when the bytes are durable. When r ends with an error, nothing is kept.
	Submit func(ctx context.Context, r io.Reader, d doc.Delivery) (doc.Receipt, error)
	// Unfinished says what of a file is missing, as far as its format tells; "" when it is whole.
	Unfinished func(r io.ReaderAt, size int64) string
	// Foreign says why a file is of no format that is read; nil where it may be.
	Foreign func(r io.ReaderAt, size int64) error
	// Temporary says whether a name is one that programs give to what is not finished.
	Temporary func(name string) bool
	Auth      *auth.Auth
	TLS       func() (*tls.Config, error) // with the certificate of the node
	MaxBytes  int64                       // of one file
	Spool     func() (Spool, error)
	Room      func() (int64, error) // bytes that may still be written
}

// Spool is a file that is arriving. It is gone when it is closed, or the process ends.
type Spool interface {
	io.ReaderAt
	io.WriterAt
	io.Closer
}

// Take brings in a document that the system has.
func (t *Task) Take(ctx context.Context, r io.Reader, d doc.Delivery) (doc.Receipt, error) {
	d.Sender = t.kind + ":" + t.name
	return t.site.Deliver.Submit(ctx, r, d)
}

// Document gives a document as it was at the revision that Next gave last, or later. Next reads the log itself, and this
// member's index follows it: Unavailable says that it is not that far yet.
func (t *Task) Document(ctx context.Context, id doc.ID) (doc.Record, error) {
	wait, cancel := context.WithTimeout(ctx, savePeriod)
	defer cancel()
	if err := t.site.Log.Wait(wait, t.read.Seq); err != nil {
		return doc.Record{}, &doc.Error{Code: doc.Unavailable, Message: "this member's index of documents is behind", Err: err}
	}
	return t.site.Document(ctx, id)
}

// Original gives the bytes that were delivered. Whoever asks closes them.
func (t *Task) Original(ctx context.Context, id doc.ID) (io.ReadCloser, error) {
	return t.site.Original(ctx, id)
}

// Skipped notes that something in a system cannot be taken, and stays there.
func (t *Task) Skipped(where string, err error) {
	t.site.Logger.Warn("a document was not taken", "kind", t.kind, "name", t.name, "where", where, "error", err)
}
