package connect

import (
	"context"
	"errors"
	"flag"
	"io"
	"io/fs"
	"log/slog"
	"time"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/audit"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/record"
	"github.com/recto-edge/recto/ui"
)

// Kind is one way to other systems, as its folder describes it before any node runs.
type Kind struct {
	Name    string            // webhook: of its command, its entries in the shared state, its actions in the audit log, and its metrics
	Path    string            // of its page: /destinations/webhooks
	Files   fs.FS             // en.json, de.json and fr.json with texts, and a template for each page of its own
	Command Command           // recto webhook
	Figures map[string]string // what its metrics mean: recto_webhook_waiting{webhook="erp"}
	Open    func(Site) Connection
	Early   bool   // documents arrive by it: it starts before the document log is up, and stops as the API does
	Adds    string // address of a page on which people add documents in its way; empty: there is none
}

// Section is what the kind adds to the pages.
func (k Kind) Section() ui.Section {
	return ui.Section{Name: k.Name, Path: k.Path, Adds: k.Adds, Files: k.Files}
}

// Connection is a kind in a running node.
type Connection interface {
	Routes() []api.Route // of the API and of its pages
	Start()              // once the document log is up; it does not wait for the other side
	Stop()
	Now(ctx context.Context) []doc.Connection // how it is with each system; it asks none of them
	Values() map[string]map[string]float64    // of Figures, by name of the system; of those that this member works for
}

// Site is what a node lends to its connections.
type Site struct {
	State    State // that all members share; values are sealed
	Log      Log
	Document func(ctx context.Context, id doc.ID) (doc.Record, error) // its latest revision in this member's index
	// Documents lists those that match, as this member's index knows them.
	Documents func(ctx context.Context, q doc.Query) (doc.List, error)
	// Original gives the bytes that were delivered. Whoever asks closes them.
	Original func(ctx context.Context, id doc.ID) (io.ReadCloser, error)
	// Unlock has a document read that waits for its password; by is who gave it.
	Unlock func(ctx context.Context, id doc.ID, password, by string) error
	Types  func(ctx context.Context) ([]doc.Type, error)
	// OnDuty says whether this member works for all. The context it gives ends when that is over; done
	// ends it before.
	OnDuty func(ctx context.Context) (duty context.Context, done func(), yes bool)
	How    func() []doc.Connection // all connections, as Board knows them
	Alarms func() []doc.Alarm      // of nodes and disks
	// Waiting says what waits for people.
	Waiting func(ctx context.Context) (Waiting, error)
	// In gives the words of the pages in a language, for messages to people.
	In func(language string) Language
	// Backup writes everything that the site keeps, or what came after a time.
	Backup func(ctx context.Context, w io.Writer, after time.Time) error
	// Copied says how far the copy in Postgres is, and since when; on is false where there is none.
	Copied  func(ctx context.Context) (at record.Position, since time.Time, on bool)
	Deliver Deliver               // for kinds by which documents arrive
	Journal func() *audit.Journal // of who did what; nil: there is none
	Logger  *slog.Logger
}

// State is what all members agree on.
type State interface {
	Get(kind, key string) (value []byte, version uint64, ok bool)
	List(kind string) map[string][]byte
	Put(ctx context.Context, kind, key string, value []byte, expect uint64) error
	Delete(ctx context.Context, kind, key string) error
	// Watch tells of changes of a kind, until stop is called.
	Watch(kind string) (changed <-chan struct{}, stop func())
}

// Log is the document log.
type Log interface {
	// End is behind the last revision.
	End(ctx context.Context) (record.Position, error)
	// Behind gives the next revisions behind a place, none at the end. When the log is
	// another one by now, or was cut, they are its first, and so is the place from.
	Behind(ctx context.Context, at record.Position) (revs []record.Revision, from record.Position, err error)
	// Wait returns when this member's index has the revision at a place, or ctx ends.
	Wait(ctx context.Context, seq uint64) error
	Lag(ctx context.Context, at record.Position) (record.Lag, error)
}

// Command is what a person types.
type Command struct {
	Args, Summary string
	Run           func(ctx context.Context, s Shell, args []string) error
}

// Shell is where a command reads and writes.
type Shell struct {
	Out, Err io.Writer
	// Talk parses flags, and gives the way to the node and the arguments that are left.
	Talk func(args []string, least, most int, more func(*flag.FlagSet)) (*client.Client, []string, error)
	// JSON prints a value.
	JSON func(v any) error
}

// ErrUsage is given by a command whose arguments are wrong, and that has said so.
var ErrUsage = errors.New("usage")
