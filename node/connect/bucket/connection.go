package bucket

import (
	"context"
	"embed"
	"encoding/json"
	"io"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
)

// Kind is the connection kind for the buckets from which documents are imported.
var Kind = definition().Kind()

// definition describes buckets. It is a function because the routes and the command refer to it.
func definition() connect.Named[formSetting] {
	return connect.Named[formSetting]{
		Name: settingKind, Summary: "import documents from buckets on S3, MinIO or Azure", Texts: pageFiles, Template: templateName,
		Listing: connect.Listing{Group: connect.Inputs, Icon: "bucket", Manual: "inputs.md#buckets"},
		APIPath: "/api/v1/buckets/:name", PagePath: connect.Base + "/buckets/:bucket", NoUnderscores: true,
		Fields: fields, Actions: actions(), Stage: connect.BeforeLog, Open: openConnection,
		Figures: map[string]string{
			"waiting":        "Objects in the bucket that are waiting to be imported.",
			"taken":          "Objects in the bucket that have been imported.",
			"refused":        "Objects in the bucket that cannot be imported.",
			"listed_seconds": "Seconds since the bucket was last listed.",
		},
	}
}

// formSetting is a bucket's setting as the form and the flags describe it.
type formSetting struct {
	doc.BucketSetting
	NoResults bool `json:"no_results,omitempty"` // write neither results nor tags
}

// fields describes the settings of a bucket.
var fields = []connect.Field{
	{Name: "url", Label: "address", Example: "minio.example:9000/inbox/scans/", Form: connect.Text, Control: connect.WebAddress},
	{
		Name: "key", Flag: "access-key", Form: connect.Text,
		About: "access key ID; you are prompted for its secret unless --secret is set. Azure needs only --secret",
	},
	{Name: "secret", Flag: connect.NoFlag, Form: connect.Secret}, // the subcommand add reads it, and can prompt for it
	{Name: "type", Control: connect.TypeChoice, Fold: "more", About: "document type of the imported files (default: detected)"},
	{
		Name: "after", Control: connect.Choice, Choices: []string{doc.ObjectStays, doc.ObjectMoves, doc.ObjectDeleted}, Fold: "more",
		About: "what to do with an object after processing: keep (default), move or delete",
	},
	{Name: "move_to", Example: "done/", Form: connect.Text, Fold: "more", About: "prefix to which --after move moves objects"},
	{Name: "result_pdf", Form: connect.Switch, Fold: "more", About: "also write a searchable PDF of each document, as FILE.recto.pdf"},
	{Name: "no_results", Flag: connect.NoFlag, Form: connect.Switch, Fold: "more"},
	{
		Name: "only", Example: "*.pdf, *.tif", Form: connect.Text, Fold: "more",
		About: "import only objects whose names match these patterns, such as '*.pdf, *.tif' (default: all)",
	},
	{Name: "batch", Form: connect.Switch, Fold: "more", About: "process these documents after all others"},
	{
		Name: "ca", Flag: "trust", Label: "trust", Form: connect.File, Fold: "more",
		About: "PEM `file` with the certificate of the server or of its certificate authority",
	},
	{Name: "kms_key", Form: connect.Text, Fold: "more", About: "KMS key with which an S3 server encrypts results and moved objects (SSE-KMS)"},
	{Name: "kind", Control: connect.NoControl, About: "s3 or azure (default: detected from the URL)"},
	{Name: "region", Control: connect.NoControl, About: "region of the bucket (default: requested from the server)"},
	{Name: "results", Control: connect.NoControl, About: "where to write results: beside (default; as FILE.recto.json), none, or a prefix such as results/"},
	{Name: "no_tags", Form: connect.Switch, Control: connect.NoControl, About: "do not tag objects with their document ID, state and type"},
	{Name: "anyway", Form: connect.Switch, Control: connect.NoControl, About: "save the bucket even if the connection test fails"},
}

//go:embed *.json *.html
var pageFiles embed.FS

// These names must not change: nodes of other versions use them too.
const (
	peerPath       = "/buckets" // cluster-internal route for a PeerMessage
	localStoreName = "buckets"
)

// connection runs Buckets as a connection of a node.
type connection struct {
	*Buckets
	site connect.Site
}

var _ connect.Follower = connection{}

// openConnection returns the connection of a node, and registers its handler for messages from other nodes.
func openConnection(s connect.Site) connect.Connection {
	b := New(Config{
		Self: s.Cluster.Self(), Documents: siteAdapter{s}, State: s.State, Notes: s.Local(localStoreName), Members: siteAdapter{s},
		KnownType: s.KnownType, MaxBytes: s.Deliver.MaxBytes, Ready: s.Ready, URL: s.URL, Logger: s.Logger,
		SearchablePDF: s.UntitledPDF,
	})
	s.Cluster.Handle(peerPath, func(ctx context.Context, raw json.RawMessage) error {
		var message PeerMessage
		if err := json.Unmarshal(raw, &message); err != nil {
			return doc.Errorf(doc.Invalid, "decode the bucket message of another node: %w", err)
		}
		return b.HandlePeerMessage(ctx, message)
	})
	return connection{b, s}
}

// Statuses implements connect.Connection.
func (c connection) Statuses(ctx context.Context) (out []doc.Connection) {
	for _, b := range c.List(ctx) {
		out = append(out, ConnectionStatus(b))
	}
	return out
}

// ConnectionStatus converts the detailed status of an import bucket to a connection status.
func ConnectionStatus(b doc.Bucket) doc.Connection {
	c := doc.Connection{Kind: doc.KindBucket, Name: b.Name, At: b.Setting.URL, State: doc.ConnectionOK}
	switch {
	case b.Setting.Paused:
		c.State = doc.ConnectionPaused
	case b.Away != "":
		c.State, c.Cause = doc.ConnectionTrouble, connect.CauseFromText(b.Away)
	case b.ListedAt == nil:
		c.State = doc.ConnectionStarting
	case b.Stuck > 0:
		c.State, c.Cause = doc.ConnectionTrouble, describeUnread(b)
	case len(b.Notes) > 0:
		c.Cause = connect.CauseFromText(b.Notes[0])
		for _, n := range b.Notes {
			if strings.HasPrefix(n, doc.ResultsWait) { // undelivered results are an error; other notes are only warnings
				c.State, c.Cause = doc.ConnectionTrouble, connect.CauseFromText(n)
			}
		}
	case b.Refused > 0: // only a note: no retry can import these files
		c.Cause = describeUnread(b)
	}
	if b.Waiting > 0 {
		c.Waits = &doc.Backlog{Count: int64(b.Waiting), Of: "files"}
	}
	return c
}

// describeUnread counts the objects of b that are not imported, and names the first few.
func describeUnread(b doc.Bucket) *doc.Cause {
	const maxNamed = 3
	var keys []string
	for _, o := range b.Unread[:min(len(b.Unread), maxNamed)] {
		keys = append(keys, o.Key)
	}
	count := b.Refused + b.Stuck
	if count > len(keys) {
		keys = append(keys, "…")
	}
	return doc.NewCause("files_skipped", "files that cannot be read: %[1]s (%[3]s)",
		"recto connect bucket ls %[2]s lists them with the reasons", strconv.Itoa(count), b.Name, strings.Join(keys, ", "))
}

// siteAdapter implements Documents and Members with the services of a node.
type siteAdapter struct{ site connect.Site }

// Submit implements Documents.
func (a siteAdapter) Submit(ctx context.Context, r io.Reader, d doc.Delivery) (doc.Receipt, error) {
	return a.site.Deliver.Submit(ctx, r, d)
}

// Get implements Documents.
func (a siteAdapter) Get(ctx context.Context, id doc.ID) (doc.Record, error) {
	r, err := a.site.Document(ctx, id)
	return a.site.WithData(ctx, r, false), err
}

// AcceptingNodes implements Members.
func (a siteAdapter) AcceptingNodes() []string { return a.site.Cluster.AcceptingNodes() }

// Broadcast implements Members.
func (a siteAdapter) Broadcast(ctx context.Context, message PeerMessage) {
	a.site.Cluster.Broadcast(ctx, peerPath, message)
}
