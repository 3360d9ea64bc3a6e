package node

import (
	"context"
	"crypto/tls"
	"io"
	"net/http"
	"strings"
	"time"

	"github.com/recto-edge/recto/embedded/durable"
	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/audit"
	"github.com/recto-edge/recto/node/blob"
	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/connect/all"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/decode"
	"github.com/recto-edge/recto/node/intake"
	"github.com/recto-edge/recto/node/members"
	"github.com/recto-edge/recto/node/record"
)

// kind is one way to other systems, open on this node.
type kind struct {
	connect.Kind
	connect.Connection
}

// openKinds makes all that are folders below node/connect.
func (n *Node) openKinds() {
	for _, k := range all.Kinds() {
		site := n.site()
		site.Logger = n.log.With("component", k.Name)
		n.kinds = append(n.kinds, kind{k, k.Open(site)})
	}
}

func (n *Node) site() connect.Site {
	return connect.Site{
		State: n.secrets, Log: n.record, Document: documents{n}.Get, Documents: documents{n}.List, Types: n.types.List, OnDuty: n.members.OnDuty, How: func() []doc.Connection { return n.connections.All() },
		Original: func(ctx context.Context, id doc.ID) (io.ReadCloser, error) {
			o, err := n.content().Original(ctx, id)
			return o.Body, err
		},
		Unlock: func(ctx context.Context, id doc.ID, password, by string) error {
			_, err := documents{n}.Retry(ctx, id, api.RetryOptions{Password: password, By: by})
			return err
		},
		Journal: func() *audit.Journal { return n.journal }, Alarms: n.alarms, Backup: n.Backup, Copied: func(ctx context.Context) (record.Position, time.Time, bool) { return n.postgres.Copied(ctx) },
		Waiting: func(context.Context) (connect.Waiting, error) { return connect.WaitingIn(n.db.Index()) }, In: all.In, Deliver: connect.Deliver{
			Listen: n.cfg.Station, Member: n.cfg.Address().Called(), MaxBytes: n.cfg.Limits.MaxBytes, Auth: n.auth,
			Submit: documents{n}.Submit, Unfinished: intake.Unfinished, Foreign: decode.Foreign, Temporary: intake.Temporary,
			TLS:   func() (*tls.Config, error) { return n.server.TLS() },
			Spool: func() (connect.Spool, error) { return blob.NewSpoolFile(n.cfg.Data) },
			Room: func() (int64, error) {
				free, err := durable.Free(n.cfg.Data)
				return free - n.cfg.Limits.MinFree, err
			},
		},
	}
}

// alarms are those of nodes and disks, also on a node of its own.
func (n *Node) alarms() []doc.Alarm {
	out := n.members.Alarms()
	if len(out) == 0 && n.members.DiskLow() {
		out = []doc.Alarm{{Severity: "critical", Code: "disk", Text: "the disk is full: documents are not accepted until there is room"}}
	}
	return out
}

// startKinds begins to work for other systems: those by which documents arrive early. One that is away never
// keeps a node from being ready.
func (n *Node) startKinds(early bool) func(context.Context) error {
	return func(context.Context) error {
		for _, k := range n.kinds {
			if k.Early == early {
				k.Start()
				n.onStop(k.Name, func(context.Context) error { k.Stop(); return nil })
			}
		}
		return nil
	}
}

// kindRoutes are those of the API and of the pages.
func (n *Node) kindRoutes() (out []api.Route) {
	for _, k := range n.kinds {
		out = append(out, k.Routes()...)
	}
	return out
}

// startBoard begins to look how all connections are: before the log is up, which may take long.
func (n *Node) startBoard(context.Context) error {
	parts := []connect.Part{connect.Postgres(n.postgres.Status), connect.Buckets(n.buckets.List), n.gate.Now, n.lookFolders}
	for _, k := range n.kinds {
		parts = append(parts, k.Now)
	}
	n.connections = connect.NewBoard(n.members, parts...)
	n.members.Handle("GET "+connect.Path, http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { members.Answer(w, n.connections.Own()) }))
	n.connections.Start()
	n.onStop("state of connections", func(context.Context) error { n.connections.Stop(); return nil })
	return nil
}

// lookFolders gives the folders that this member watches, from what readiness says of them.
func (n *Node) lookFolders(context.Context) (out []doc.Connection) {
	for _, e := range n.parts.engines() {
		if path, ok := strings.CutPrefix(e.Name, partFolder); ok {
			out = append(out, connect.OfFolder(path, n.cfg.Address().Called(), e.State == partStarting, e.Detail))
		}
	}
	return out
}
