// Package worker reads documents on this member: those that wait in the log, pages of
// long ones for other members, and whatever a person looks at. It guarantees that a
// document which was begun ends in a state that says why, that a full disk or a store
// that is away costs no document, and that nothing but a job or a person's wish asks
// what a document means: showing one needs its words alone. Passwords, and what they
// opened, stay in memory.
package worker

import (
	"context"
	"io"
	"log/slog"
	"sync"
	"time"

	"github.com/recto-edge/recto/node/background"
	"github.com/recto-edge/recto/node/blob"
	"github.com/recto-edge/recto/node/cache"
	"github.com/recto-edge/recto/node/decision"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/lesson"
	"github.com/recto-edge/recto/node/extract/site"
	"github.com/recto-edge/recto/node/queue"
	"github.com/recto-edge/recto/node/reader"
)

// Log is the document log.
type Log interface {
	// Work gives documents that wait to be read to handle until ctx ends.
	Work(ctx context.Context, cfg queue.WorkConfig, handle func(context.Context, queue.Job) error) error
	// Append appends a document's next revision. Errors: Conflict, Full, Unavailable.
	Append(ctx context.Context, r doc.Record) (seq uint64, err error)
	// Submit takes in a document that was found in another.
	Submit(ctx context.Context, r io.Reader, d doc.Delivery) (doc.Receipt, error)
	// Progress tells watchers how far a document is.
	Progress(e doc.Event)
	// DropIfErased removes what reading left of a document that was erased meanwhile.
	DropIfErased(r doc.Record)
}

// Store has the bytes of documents.
type Store interface {
	// Open gives an object whose bytes are verified. Errors: NotFound, Unavailable.
	Open(ctx context.Context, key string) (blob.File, error)
}

// Types are the document types.
type Types interface {
	List(ctx context.Context) ([]doc.Type, error)
}

// Learner knows what documents are read with.
type Learner interface {
	// For gives what was learned, or the model that was asked for when the document
	// was to be read again.
	For(ctx context.Context, r doc.Record) (map[string]lesson.Knowledge, error)
}

// Reviews keeps what people said.
type Reviews interface {
	// KeepReview puts what a person said of a document over what was read again.
	KeepReview(ctx context.Context, before doc.Record, next *doc.Record)
}

// Decider decides whether a revision is done or waits for review.
type Decider interface {
	// Decide sets the state and the review reasons of next, the revision that follows prev.
	Decide(ctx context.Context, prev doc.Record, next *doc.Record, req decision.Request) error
}

// Books knows the organisation's companies and suppliers.
type Books interface {
	// Site gives what is known of the site and its suppliers.
	Site() *site.Site
}

// Asker completes documents by asking others than this reader.
type Asker interface {
	// Complete gives what was read of a document with what came of questions about it; as it
	// was where there was nobody to ask. words gives those of its pages; rest is called before
	// anything is waited for. An error says why and until when the document waits for answers.
	Complete(ctx context.Context, r doc.Record, read doc.Result, words func(context.Context) (doc.Reading, error), rest func()) (doc.Result, *doc.Error)
}

// Members is the way to the other members.
type Members interface {
	Up() []string   // IDs of those that answer
	Idle() []string // of those that have a worker free to read pages
	// Post asks a member with a JSON body for an answer of at most limit bytes.
	Post(ctx context.Context, id, path string, body any, limit int64, into any) error
	// Get asks a member for JSON of at most limit bytes.
	Get(ctx context.Context, id, path string, limit int64, into any) error
}

// Away are machines that only read pages, and have no part in the cluster.
type Away interface {
	// Slot waits until one of them has nothing to read, or ctx ends.
	Slot(ctx context.Context) (free func())
	// Read has one of them read a whole file, and calls begun when it has begun. None of the pages: it cannot read them.
	// Errors: Unavailable when nobody has begun or it gave the file back; others when it was lost over the file.
	Read(ctx context.Context, ask PagesRequest, begun func()) (doc.Reading, error)
}

// Metrics counts what was read.
type Metrics interface {
	Stage(stage string, d time.Duration)
	Settled(outcome, docType string, pages int)
}

// Config is what a Worker works with.
type Config struct {
	Reader   *reader.Reader
	Log      Log
	Store    Store
	Types    Types
	Learner  Learner
	Reviews  Reviews
	Books    Books
	Decider  Decider
	Asker    Asker // nil: nobody is asked
	Members  Members
	Away     Away // nil: there are none
	Metrics  Metrics
	Pictures *cache.Values         // keeps pictures of pages
	Full     func() bool           // says that nothing can be recorded: no document is taken then
	Before   func(context.Context) // called before each document is read: fault runs wait in it

	Slots       int           // documents that are read at the same time
	FileTimeout time.Duration // for reading one document
	Drain       time.Duration // for documents to end when this member takes no more
	Logger      *slog.Logger
}

// Worker reads documents. Its methods may be called from any goroutine.
type Worker struct {
	cfg     Config
	log     *slog.Logger
	sources *sources
	load    load
	files   files
	looked  *flights // documents that are read because somebody looks at them
	shown   shown
	tidying *background.Group

	resting   chan struct{} // one for each document that waits for an answer
	passwords sync.Map      // of encrypted documents, by ID

	taking struct {
		sync.Mutex
		open bool              // the log is up, and the node does not stop yet
		jobs *background.Group // nil while no documents are taken
	}
}

// New makes a worker that takes no documents yet. It can be asked for words.
func New(c Config) *Worker {
	w := &Worker{
		cfg: c, log: c.Logger, sources: newSources(), load: load{slots: c.Slots, documents: map[doc.ID]int{}},
		files: files{store: c.Store}, looked: newFlights(), tidying: background.New(), resting: make(chan struct{}, mostResting),
	}
	w.tidying.Every(keepOpen, func(context.Context) {
		w.files.expire(time.Now())
		w.shown.expire(time.Now().Add(-keepOpen))
	})
	return w
}

// Close gives back what is open. Nobody may ask for anything any more.
func (w *Worker) Close() error {
	w.tidying.Stop()
	return w.files.close()
}

// Heard takes in a revision of a document that the log has.
func (w *Worker) Heard(r doc.Record) {
	w.sources.hear(r)
	if r.State == doc.StateErased {
		w.Forget(r)
	}
}

// ManyWaiting says whether the source of r has many documents waiting already.
func (w *Worker) ManyWaiting(r doc.Record) bool { return w.sources.many(r) }

// Forget drops what memory holds of a document: its password, what that opened, and
// its open file.
func (w *Worker) Forget(r doc.Record) {
	w.passwords.Delete(r.ID)
	w.cfg.Reader.Forget(r.SHA256)
	w.files.forget(r.SHA256)
	w.shown.forget(r.SHA256)
}
