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
var Kind = connect.Kind{
	Name: doc.KindBucket, Path: pagePath, Files: pageFiles, Command: bucketCommand, Stage: connect.BeforeLog, Open: openConnection,
	Listing: connect.Listing{Group: connect.Inputs, Icon: "bucket", Manual: "inputs.md#buckets"},
	Figures: map[string]string{
		"waiting":        "Objects in the bucket that are waiting to be imported.",
		"taken":          "Objects in the bucket that have been imported.",
		"refused":        "Objects in the bucket that cannot be imported.",
		"listed_seconds": "Seconds since the bucket was last listed.",
	},
}

//go:embed *.json *.html
var pageFiles embed.FS

// These names must not change: nodes of earlier releases use them too.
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
		SearchablePDF: s.SearchablePDF, Upgrading: s.Upgrading,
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
	case len(b.Notes) > 0:
		c.Cause = connect.CauseFromText(b.Notes[0])
		for _, n := range b.Notes {
			if strings.HasPrefix(n, doc.ResultsWait) { // undelivered results are an error; other notes are only warnings
				c.State, c.Cause = doc.ConnectionTrouble, connect.CauseFromText(n)
			}
		}
	case b.Refused+b.Stuck > 0: // only a warning: the other files are still imported
		c.Cause = doc.NewCause("files_skipped", "files that cannot be read: %[1]s", "recto connect bucket ls %[2]s lists them with the reasons", strconv.Itoa(b.Refused+b.Stuck), b.Name)
	}
	if b.Waiting > 0 {
		c.Waits = &doc.Backlog{Count: int64(b.Waiting), Of: "files"}
	}
	return c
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
