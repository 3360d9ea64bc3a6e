// Package record owns the records of documents: the document log and what follows
// from it on this member, which are the index, the archive, and who is told of
// changes. It guarantees that a revision is appended once and behind its
// predecessor, that every revision is archived, that whoever watches a document sees
// its last revision, and that what the log lost comes back from the archive. It knows
// neither how documents are read nor who the other members are: what it needs of
// them it declares here.
package record

import (
	"context"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/recto-edge/recto/node/background"
	"github.com/recto-edge/recto/node/blob"
	"github.com/recto-edge/recto/node/blob/copies"
	"github.com/recto-edge/recto/node/cache"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/intake"
	"github.com/recto-edge/recto/node/queue"
)

// Members is what the log needs to know of the cluster.
type Members interface {
	// Alone says that this member has no others.
	Alone() bool
	// OnDuty says whether this member does now what one member does for all. The
	// context it gives ends when that is over; done ends it before.
	OnDuty(ctx context.Context) (duty context.Context, done func(), yes bool)
	// Reading gives a function that says whether some member reads a document now.
	Reading() func(doc.ID) bool
}

// Listener follows the documents on this member. Its methods are called one after
// the other, in the order of the log.
type Listener interface {
	// Waiting tells, before the log is up, of a document that waits or is being read.
	Waiting(r doc.Record)
	// Changed tells of a revision that has reached the index. What stood there before
	// is the zero record for a new document.
	Changed(before, now doc.Record)
	// Erased tells of a document that was erased here, when the index says so.
	Erased(before doc.Record)
}

// Part is what the log tells the state of: itself, the index, or a sink by its name.
type Part string

// The parts that there always are.
const (
	PartLog   Part = "document log"
	PartIndex Part = "index"
)

// State is how a part is.
type State string

// The states.
const (
	Works    State = "ok"
	Starting State = "starting"
	Down     State = "down"
	Behind   State = "behind" // works, and what it holds is not all up to date
)

// Config is what a Log works with.
type Config struct {
	Dir      string // data folder of the node
	Cache    *cache.DB
	Store    blob.Store     // of everything that must last
	Copies   *copies.Copies // of this and the other members; nil: Store is one that all share
	Intake   intake.Config  // its limits; New adds the rest
	Sinks    []Sink         // beside the archive
	Members  Members
	Listener Listener
	// Applying, if set, receives each new revision just before the index shows it. It may receive one twice.
	Applying func(doc.Record)
	Report   func(part Part, s State, detail string) // tells how log and index are
	Logger   *slog.Logger
	// OpenAside serves the files of an old log, in a folder that was put aside, until done.
	OpenAside func(ctx context.Context, dir string) (b queue.Broker, done func() error, err error)
}

// Log is the document log as the rest of Recto sees it. It is there from the start:
// what needs the broker answers Unavailable until that is up.
type Log struct {
	cfg     Config
	log     *slog.Logger
	queue   atomic.Pointer[queue.Queue] // nil until the broker is up and the log is whole
	readers *background.Group

	archive  archive
	archived *feed   // of the archive
	feeds    []*feed // of all sinks, the archive's first
	refused  *refused
	intake   *intake.Intake
	accepted sync.Map // records of documents the index does not have yet, by ID; emptied as it catches up
	watchers *watchers

	completeAt  atomic.Uint64 // the place in the log where an index that was begun anew is complete
	indexPaused chan func()   // jobs that run while nobody writes to the index
	waiting     *waiting

	made       time.Time // keeps its monotonic part
	clock      clockWatch
	redelivery redelivery // the goroutine's that looks for it

	erasing sync.Mutex
}

// New makes a log that is not up yet. Documents can be taken in already.
func New(cfg Config) *Log {
	l := &Log{
		cfg: cfg, log: cfg.Logger, archive: archive{cfg.Store}, watchers: newWatchers(), readers: background.New(), made: time.Now(),
		indexPaused: make(chan func()), waiting: newWaiting(),
	}
	l.intake = intake.New(l.intakeConfig())
	var err error
	if l.refused, err = openRefused(cfg.Dir); err != nil {
		l.log.Warn("the list of refused revisions is damaged; comparing finds them again", "error", err)
	}
	for _, s := range append([]Sink{l.archive}, cfg.Sinks...) {
		l.feeds = append(l.feeds, &feed{l: l, sink: s, recent: newRecent()})
	}
	l.archived = l.feeds[0]
	if l.index().Applied() == 0 && l.Known() {
		l.completeAt.Store(unknown) // the index was lost
	}
	return l
}

// errNotUp is the answer of a log that is not up yet.
var errNotUp = doc.Errorf(doc.Unavailable, "the document log is not up yet; try again in a moment")

// Append appends a document's next revision and gives its place in the log when it
// is durable. Conflict means that the document has moved on: look again. Unavailable
// leaves open whether it was appended, and repeating is safe.
func (l *Log) Append(ctx context.Context, r doc.Record) (seq uint64, err error) {
	q, err := l.open()
	if err != nil {
		return 0, err
	}
	r = l.unmask(r)
	if seq, err = q.Append(ctx, r); doc.CodeOf(err) == doc.Conflict && l.bringBefore(ctx, q, r) {
		seq, err = q.Append(ctx, r)
	}
	return seq, err
}

// Latest gives the newest revision of a document and its place in the log, as the
// log itself knows them: for decisions that must not rest on an index that lags.
func (l *Log) Latest(ctx context.Context, id doc.ID) (doc.Record, uint64, error) {
	q, err := l.open()
	if err != nil {
		return doc.Record{}, 0, err
	}
	return q.Latest(ctx, id)
}

// Applied is how far this member knows the log.
func (l *Log) Applied() uint64 { return l.index().Applied() }

// Wait returns when this member knows the log up to seq: for reading what was just
// appended.
func (l *Log) Wait(ctx context.Context, seq uint64) error { return l.index().Wait(ctx, seq) }

func (l *Log) index() *cache.Index { return l.cfg.Cache.Index() }
