package connect

import (
	"context"
	"crypto/tls"
	"io"

	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
)

// Intake holds the services that a node provides to connections that receive documents.
type Intake struct {
	// Listen configures the SMTP, SFTP and FTPS servers to which scanners and copiers upload.
	Listen doc.Listen
	Member string // display name of this node
	// Submit stores a document and returns once it is durable. If reading r fails, nothing is stored.
	Submit func(ctx context.Context, r io.Reader, d doc.Delivery) (doc.Receipt, error)
	// Unfinished describes what is missing from a truncated file, as far as its format shows. It returns "" for a
	// complete file.
	Unfinished func(r io.ReaderAt, size int64) string
	// Foreign returns an error if a file is in an unsupported format, and nil if it may be supported.
	Foreign func(r io.ReaderAt, size int64) error
	// Temporary reports whether name is typical of a temporary or partially written file.
	Temporary func(name string) bool
	Auth      *auth.Auth
	TLS       func() (*tls.Config, error) // with the node's certificate
	MaxBytes  int64                       // per file
	// Spool creates a temporary file for an upload in progress.
	Spool func() (Spool, error)
	Room  func() (int64, error) // free storage in bytes
	// SeparatorSheet returns a printable PDF that separates scanned documents. typeName may be empty.
	SeparatorSheet func(typeName string) ([]byte, error)
	// WatchFolder imports the files of a folder until ctx is done. It fails if the folder does not exist.
	WatchFolder func(ctx context.Context, w FolderWatch) error
	// DataFolder is the node's data folder. ProgramFolders hold its executable, configuration file and TLS keys.
	DataFolder     string
	ProgramFolders []string
}

// FolderWatch describes a folder to import files from.
type FolderWatch struct {
	Path   string
	Type   string // document type; empty: detect it
	Delete bool   // delete imported files instead of moving them to done/
	// Allow is called before each import. After an error, the file stays where it is.
	Allow func() error
	// Report receives what keeps files from being imported, or "" once nothing does.
	Report func(problem string)
}

// WatchFolder imports the files of a folder until ctx is done. It fails if the folder does not exist.
func (t *Task) WatchFolder(ctx context.Context, w FolderWatch) error {
	return t.site.Deliver.WatchFolder(ctx, w)
}

// Spool is a temporary file for an upload in progress. It is deleted when it is closed or the process exits.
type Spool interface {
	io.ReaderAt
	io.WriterAt
	io.Closer
}

// Spool creates a temporary file in the data folder.
func (t *Task) Spool() (Spool, error) { return t.site.Deliver.Spool() }

// Submit stores a document that was fetched from the task's external system, such as a mailbox. r is the file's
// content, and d describes the delivery. The external system is recorded as the sender.
func (t *Task) Submit(ctx context.Context, r io.Reader, d doc.Delivery) (doc.Receipt, error) {
	d.Sender = t.kind + ":" + t.name
	return t.site.Deliver.Submit(ctx, r, d)
}

// Document returns the current record of a document from this node's index. The index can lag behind the document
// log that Task.Next reads, so Document first waits until the index has caught up with the last revision that Next
// returned. It returns Unavailable if that takes too long.
func (t *Task) Document(ctx context.Context, id doc.ID) (doc.Record, error) {
	wait, cancel := context.WithTimeout(ctx, savePeriod)
	defer cancel()
	if err := t.site.Log.Wait(wait, t.read.Seq); err != nil {
		return doc.Record{}, &doc.Error{Code: doc.Unavailable, Message: "this node's document index is lagging behind", Err: err}
	}
	return t.site.Document(ctx, id)
}

// Original opens a document's file as it was uploaded. The caller must close it.
func (t *Task) Original(ctx context.Context, id doc.ID) (io.ReadCloser, error) {
	return t.site.Original(ctx, id)
}

// LogSkipped logs that the item at location, such as a file or a message, could not be imported and remains in the
// external system.
func (t *Task) LogSkipped(location string, err error) {
	t.site.Logger.Warn("document not imported", "kind", t.kind, "name", t.name, "where", location, "error", err)
}

// CheckType returns Invalid unless name, the document type of an input, is empty or known.
func (s Site) CheckType(name string) error {
	if name != "" && !s.KnownType(name) {
		return doc.Errorf(doc.Invalid, "there is no document type %q", name)
	}
	return nil
}
