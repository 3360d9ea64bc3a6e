package memory

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"io"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"github.com/recto-edge/recto/internal/extract/learned/lesson"
	"github.com/recto-edge/recto/node/cache"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doctypes/jsonschema"
	"github.com/recto-edge/recto/node/export"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/learn"
	"github.com/recto-edge/recto/node/reader"
	"github.com/recto-edge/recto/node/review/suppliers"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/store/index"
)

// author is an API key, like the client of a real node in a test. Its approvals acknowledge no finding implicitly.
const author = "key:test"

// Node processes files that hold one document each. Its methods correspond to those of client.Client, but return
// records as they are stored, without what the API adds for display.
type Node struct {
	*Services
	reader *reader.Reader
	files  sync.Map // of extract.Input with its words, by doc.ID
}

// sharedReader holds the engines for all nodes of the process.
var sharedReader = sync.OnceValues(func() (*reader.Reader, error) { return reader.Open(reader.Config{Parallel: reader.Workers(0)}) })

// Start returns an empty node of the given companies, which ends with the test.
func Start(t testing.TB, companies ...doc.Company) *Node {
	t.Helper()
	must := func(err error) {
		if t.Helper(); err != nil {
			t.Fatal(err)
		}
	}
	r, err := sharedReader()
	must(err)
	objects, err := blob.OpenFiles(t.TempDir())
	must(err)
	db, err := index.Open(filepath.Join(t.TempDir(), "cache.db"), cache.Options{},
		index.Digester{Name: suppliers.DigestName, Digest: suppliers.Digest}, index.Digester{Name: learn.DigestName, Digest: learn.Digest})
	must(err)
	t.Cleanup(func() { must(db.Close()) })
	n, log := &Node{reader: r}, NewLog()
	log.index = db.Index()
	n.Services, err = connect(t.Context(), n, companies, log, blob.ByteStore{Store: objects})
	must(err)
	log.indexed, n.Decider.Templates = n.Learner.Changed, n.Learner
	n.Learner.Start()
	t.Cleanup(func() { must(n.Learner.Close()) })
	return n
}

// Process submits a file, and returns its record after extraction. Of the options, it uses Type and Reference.
func (n *Node) Process(ctx context.Context, name string, file []byte, o client.SubmitOptions) (doc.Record, error) {
	digest := sha256.Sum256(file)
	arrival := doc.Arrival{
		ID: doc.IDFromDigest(digest), SHA256: hex.EncodeToString(digest[:]), Size: int64(len(file)), Name: name,
		Channel: "http", Sender: author, Type: o.Type, Reference: o.Reference, ReceivedAt: time.Now().UTC(),
	}
	if r, err := n.Get(ctx, arrival.ID); doc.CodeOf(err) != doc.NotFound {
		return r, err
	}
	if err := errors.Join(n.Suppliers.Reload(ctx), n.Learner.WaitCurrent(ctx)); err != nil {
		return doc.Record{}, err
	}
	in := extract.Input{Name: name, R: bytes.NewReader(file), Size: arrival.Size}
	out, err := n.extract(ctx, in, o.Type)
	if err != nil {
		return doc.Record{}, err
	}
	in.Reading = &out.Reading
	n.files.Store(arrival.ID, in)
	r, err := n.Decide(ctx, arrival, out.Result)
	if err == nil {
		_, err = n.Log.Append(ctx, r)
	}
	if err != nil {
		return r, err
	}
	return n.Get(ctx, r.ID)
}

func (n *Node) extract(ctx context.Context, in extract.Input, typeName string) (out extract.Output, err error) {
	if in.Question, err = n.Question(ctx, typeName); err != nil {
		return out, err
	}
	if out, err = n.reader.Read(ctx, in); err == nil && len(out.Parts) > 0 {
		err = errors.New(in.Name + " holds several documents, which needs a real node")
	}
	return out, err
}

// Get returns a document's latest revision.
func (n *Node) Get(ctx context.Context, id doc.ID) (doc.Record, error) { return n.Log.Get(ctx, id) }

// PutType stores a document type.
func (n *Node) PutType(ctx context.Context, t doc.Type) error {
	before, _ := n.Types.Get(ctx, t.Name) // a new type has no earlier version
	t, err := jsonschema.Adapt(before, t)
	if err != nil {
		return err
	}
	return n.Types.Put(ctx, t, author)
}

// Review corrects or approves a document.
func (n *Node) Review(ctx context.Context, id doc.ID, c doc.Correction) (doc.Record, error) {
	return n.Reviews.Review(ctx, id, c, author)
}

// ResolveBankAccount answers the question about a document's bank account.
func (n *Node) ResolveBankAccount(ctx context.Context, id doc.ID, answer doc.AccountResolution) (doc.Record, error) {
	return n.Suppliers.ResolveAccount(ctx, id, answer, author)
}

// Export returns a machine-readable export.
func (n *Node) Export(ctx context.Context, request doc.Export) (io.ReadCloser, error) {
	file, err := export.Open(ctx, n.Log, n.Types, request)
	if err != nil {
		return nil, err
	}
	var content bytes.Buffer
	return io.NopCloser(&content), file.Write(ctx, &content)
}

// inputOf returns the file of a processed document.
func (n *Node) inputOf(r doc.Record) extract.Input {
	stored, _ := n.files.Load(r.ID)
	in, _ := stored.(extract.Input)
	return in
}

// PageText implements review.Reader.
func (n *Node) PageText(_ context.Context, r doc.Record) (doc.Reading, error) {
	return *n.inputOf(r).Reading, nil
}

// Answer implements review.Reader.
func (n *Node) Answer(ctx context.Context, r doc.Record) (doc.Result, error) {
	out, err := n.extract(ctx, n.inputOf(r), r.Type)
	return out.Result, err
}

// Answers implements review.Reader.
func (n *Node) Answers(context.Context, doc.Record, doc.Reading, []lesson.Knowledge) ([]doc.Result, error) {
	return nil, errors.New("comparing models needs a real node")
}
