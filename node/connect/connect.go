package connect

import (
	"context"
	"encoding/json"
	"io"
	"io/fs"
	"log/slog"
	"time"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/compliance/audit"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/selector"
	"github.com/recto-edge/recto/node/health"
	"github.com/recto-edge/recto/node/store/record"
	"github.com/recto-edge/recto/node/store/setting"
	"github.com/recto-edge/recto/ui"
)

// Kind describes one type of connection to external systems, such as webhooks: its name, pages, command and
// constructor. Each connection package declares a Kind.
type Kind struct {
	Name         string             // such as webhook; names its command, shared state entries, audit actions and metrics
	Path         string             // path of its forms: /destinations/webhooks
	Files        fs.FS              // translations (en.json, de.json, fr.json) and a template for each of its pages
	Command      Command            // its subcommand: recto connect webhook
	Figures      map[string]string  // help texts of its metrics, such as recto_webhook_waiting{webhook="erp"}
	Label        string             // label of its metrics; empty: Name
	MoreCommands map[string]Command // further commands, by name: recto connect postgres reconcile
	Listing      Listing            // its place in the settings
	Open         func(Site) Connection
	Stage        Stage  // when it starts
	Adds         string // path of a page on which users add documents through it; empty: none
}

// Listing describes where a kind of connection appears in the settings.
type Listing = ui.Listing

// The values of Listing.Group. Each group has one page.
const (
	Inputs  = "inputs"
	Outputs = "outputs"
	SignIn  = "sign_on"
)

// Stage is the point in a node's start-up at which a connection starts. Connections stop in the reverse order.
type Stage int

// The stages.
const (
	AfterLog     Stage = iota // the document log is up; the default
	BeforeLog                 // it must run for as long as the document log does, like a Replica or a Follower
	BeforeBroker              // it receives documents as soon as the API does, and stops with the API
)

// Section returns the UI section that the kind adds to the web pages.
func (k Kind) Section() ui.Section {
	return ui.Section{Name: k.Name, Path: k.Path, Listing: k.Listing, Adds: k.Adds, Files: k.Files}
}

// Connection is the running instance of a Kind on a node.
type Connection interface {
	Routes() []api.Route // API routes and pages
	Start()              // called at the Stage of its Kind; does not wait for the remote system
	Stop()
	Statuses(ctx context.Context) []doc.Connection // last known status of each system; contacts none of them
	Metrics() map[string]map[string]float64        // metrics by name and system, for the systems that this node serves
}

// Replica is implemented by a Connection that keeps a copy of all documents in an external system, such as
// PostgreSQL. The document log passes every new revision to the Replica, and retries the revisions that it
// refuses.
type Replica interface {
	record.Sink
	// CopiedPosition returns the copy's log position and when it was written. If no copy is configured, on is false.
	CopiedPosition(ctx context.Context) (at record.Position, since time.Time, on bool)
}

// Follower is implemented by a Connection that needs every revision on every node, not only on the leader.
type Follower interface {
	// Changed is called for each revision in log order, and must not block.
	Changed(now doc.Record)
}

// Operation is work for a caller that adds no revision to the document log, such as writing a rendition.
type Operation struct {
	Name        string
	Start, End  time.Time
	Traceparent string        // the caller's trace context, or ""
	Document    *doc.Record   // the stored document that it concerns, or nil
	Result      *doc.Result   // what it extracted, or nil
	LLMTime     time.Duration // spent on LLM requests, which come last
	Err         error
}

// OperationObserver is implemented by a Connection that reports the operations of its node.
type OperationObserver interface {
	// ObserveOperation is called when an operation has ended, and must not block.
	ObserveOperation(Operation)
}

// Destination is implemented by a Connection that delivers documents and is no Replica. Automatic erasure after a
// period in days waits for every Destination. One that is also a Follower is queried on every node.
type Destination interface {
	// Undelivered returns the name of a system that has yet to receive the revision r, or "" if there is none. at is the
	// position of r in the document log.
	Undelivered(ctx context.Context, r doc.Record, at record.Position) (system string, err error)
}

// Retainer is implemented by a Connection whose system may keep data that Recto wrote and that an erasure leaves.
type Retainer interface {
	// Retained returns what remains of an erased document and how to delete it, or nil if nothing remains.
	Retained(ctx context.Context, tombstone doc.Record) *doc.Error
}

// ErasureTracker is implemented by a Retainer that deletes what remains as soon as its system allows that.
type ErasureTracker interface {
	// IncompleteErasures returns the erased documents of which something remains, and until when. The time is zero if it
	// is unknown.
	IncompleteErasures(ctx context.Context) (map[doc.ID]time.Time, error)
	// PendingReason returns what was last known to remain of an erased document, or nil. It does not block.
	PendingReason(id doc.ID) *doc.Error
}

// FieldUser is implemented by a Connection whose settings name the fields of document types.
type FieldUser interface {
	// CheckTypeChange returns Invalid if the connection would stop working once the type before is replaced by after.
	CheckTypeChange(before, after doc.Type) error
}

// Site holds the services that a node provides to its connectors, the integrations with external systems such as
// webhooks and mailboxes.
type Site struct {
	State   setting.Store // shared by all nodes; values are encrypted
	Log     Log
	Records *record.Log // the whole document store, with which a Replica compares its copy
	// Histories shows which documents a receiver may hold.
	Histories Histories
	Cluster   Cluster
	Pages     *Pages // the settings pages, to which Connection.Routes adds a panel
	// Local returns the store of that name in this node's cache.
	Local func(name string) LocalStore
	Ready func() bool   // reports whether the document log is up and this node's index has caught up
	URL   func() string // base URL of this node's API
	// CheckUpgraded, if not nil, returns Conflict while another node runs a release without filing.
	CheckUpgraded func() error
	// Selectors provides the types and sources that a filter or a scope may name.
	Selectors selector.Catalogue
	// CheckRemoval returns Conflict while a rule names the system. It may be nil.
	CheckRemoval func(kind, name string) error
	// KnownType reports whether a document type with the given name exists.
	KnownType func(name string) bool
	Document  func(ctx context.Context, id doc.ID) (doc.Record, error) // latest revision in this node's index
	// Documents lists the documents that match q, from this node's index.
	Documents func(ctx context.Context, q doc.Query) (doc.List, error)
	// Original opens the file as it was uploaded. The caller must close it.
	Original func(ctx context.Context, id doc.ID) (io.ReadCloser, error)
	// SearchablePDF returns a processed document as a searchable PDF. The caller must close it.
	SearchablePDF func(ctx context.Context, id doc.ID) (TempFile, error)
	// UntitledPDF is SearchablePDF without the document's name as its title. Another source may have chosen that name.
	UntitledPDF func(ctx context.Context, id doc.ID) (TempFile, error)
	// Unlock supplies the password for a held, encrypted document so that it is processed; by is the user who
	// supplied it.
	Unlock func(ctx context.Context, id doc.ID, password, by string) error
	Types  func(ctx context.Context) ([]doc.Type, error)
	// Payments withholds the amounts to pay where the organisation pays nothing.
	Payments doc.PaymentPolicy
	// ScopeSources lists the API keys, connections and users that an access scope can name.
	ScopeSources func() ([]ui.Option, error)
	// OnDuty reports whether this node runs the leader task. The returned context is cancelled when leadership
	// ends or done is called.
	OnDuty func(ctx context.Context) (leaderCtx context.Context, done func(), isLeader bool)
	How    func() []doc.Connection // status of all connections, from the Monitor
	Health func() health.Report    // results of the health checks
	// Waiting returns the numbers of documents that await review or have failed.
	Waiting func(ctx context.Context) (ReviewBacklog, error)
	// In returns the UI translations for a language, for use in notifications.
	In func(language string) Language
	// Backup writes a full backup to w, or an incremental backup if after is not zero.
	Backup func(ctx context.Context, w io.Writer, after time.Time) error
	// Copied returns the log position up to which documents have been copied to the Replica, and since when. If no
	// copy is configured, on is false.
	Copied  func(ctx context.Context) (at record.Position, since time.Time, on bool)
	Deliver Intake            // for kinds that receive documents
	Journal func() *audit.Log // the audit log; nil: none
	Logger  *slog.Logger
}

// Cluster lets a connector identify and send messages to the other nodes.
type Cluster interface {
	ID() string   // of the cluster
	Self() string // ID of this node
	// AcceptingNodes returns the IDs of the nodes that currently accept documents.
	AcceptingNodes() []string
	// Broadcast sends message as JSON to the handler of path on all other live nodes, on a best-effort basis.
	Broadcast(ctx context.Context, path string, message any)
	// Handle registers the handler for the messages that other nodes broadcast to path.
	Handle(path string, handle func(ctx context.Context, message json.RawMessage) error)
}

// TempFile is a temporary file, which Close discards.
type TempFile interface {
	io.ReaderAt
	io.Closer
	Size() int64
}

// LocalStore is a key-value store that belongs to one node. It is not replicated or backed up.
type LocalStore interface {
	Get(keys ...string) ([][]byte, error) // nil for missing keys
	Put(notes map[string][]byte) error    // atomic; a nil value deletes the key
	// KeysAfter returns, in order, up to limit keys that have the prefix and sort after key.
	KeysAfter(prefix, key string, limit int) ([]string, error)
}

// Histories reads the earlier revisions of documents. See the methods of record.Log.
type Histories interface {
	History(ctx context.Context, id doc.ID) ([]record.Outline, error)
	AddArchived(ctx context.Context, id doc.ID, history []record.Outline) ([]record.Outline, error)
}

// Log is the document log.
type Log interface {
	// End returns the position after the last revision.
	End(ctx context.Context) (record.Position, error)
	// Behind returns the next revisions after position at, or none at the end of the log. from is the position
	// from which they were read. It equals at, unless the log has been recreated or truncated; reading then
	// restarts at the beginning of the log.
	Behind(ctx context.Context, at record.Position) (revs []record.Revision, from record.Position, err error)
	// Wait blocks until this node's index contains the revision with sequence number seq, or ctx is done.
	Wait(ctx context.Context, seq uint64) error
	Lag(ctx context.Context, at record.Position) (record.Lag, error)
}
