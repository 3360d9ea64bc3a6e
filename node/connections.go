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
	exportsapi "github.com/recto-edge/recto/node/api/exports"
	"github.com/recto-edge/recto/node/compliance/audit"
	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/connect/all"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/detect/split"
	"github.com/recto-edge/recto/node/extract/read/decode"
	"github.com/recto-edge/recto/node/intake"
	"github.com/recto-edge/recto/node/membership"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/store/record"
	"github.com/recto-edge/recto/node/sys/telemetry"
	"github.com/recto-edge/recto/ui"
)

// openConnector is a running integration with external systems, such as webhooks. Kind describes the integration,
// and Connection is its running instance on this node.
type openConnector struct {
	connect.Kind
	connect.Connection
}

// openConnectors opens every connector (integration with an external system) that the packages under node/connect
// provide.
func (n *Node) openConnectors() {
	for _, k := range all.Kinds() {
		services := n.connectorServices()
		services.Logger = n.log.With("component", k.Name)
		c := k.Open(services)
		if replica, ok := c.(connect.Replica); ok {
			n.record.AddSink(replica)
		}
		n.kinds = append(n.kinds, openConnector{k, c})
	}
}

// replica returns the connector that keeps a copy of all documents in an external system, such as PostgreSQL. It
// returns nil if there is no such connector.
func (n *Node) replica() connect.Replica {
	for _, k := range n.kinds {
		if replica, ok := k.Connection.(connect.Replica); ok {
			return replica
		}
	}
	return nil
}

// replicaPosition reports how far the external copy of all documents has got. at is the position in the document
// log up to which documents have been copied, and since is when that position was written. on is false if no copy
// is configured. It implements connect.Site.Copied.
func (n *Node) replicaPosition(ctx context.Context) (at record.Position, since time.Time, on bool) {
	if replica := n.replica(); replica != nil {
		return replica.CopiedPosition(ctx)
	}
	return at, since, false
}

// notifyFollowers passes a document's new revision to each connector that implements connect.Follower. Those
// connectors need to see every revision on every node, not only on the leader.
func (n *Node) notifyFollowers(revision doc.Record) {
	for _, k := range n.kinds {
		if follower, ok := k.Connection.(connect.Follower); ok {
			follower.Changed(revision)
		}
	}
}

// checkTypeChange implements doctypes.Catalogue.MayChange.
func (n *Node) checkTypeChange(before, after doc.Type) error {
	for _, k := range n.kinds {
		if user, ok := k.Connection.(connect.FieldUser); ok {
			if err := user.CheckTypeChange(before, after); err != nil {
				return err
			}
		}
	}
	return nil
}

// observeOperation passes an operation that ends now to each connector that implements connect.OperationObserver.
func (n *Node) observeOperation(ctx context.Context, op connect.Operation) {
	op.End, op.Traceparent = time.Now(), telemetry.Traceparent(ctx)
	for _, k := range n.kinds {
		if observer, ok := k.Connection.(connect.OperationObserver); ok {
			observer.ObserveOperation(op)
		}
	}
}

// connectorServices returns the node's services that connectors use.
func (n *Node) connectorServices() connect.Site {
	return connect.Site{
		Pages: &n.connectionPages, Payments: n.payments(),
		State: n.secrets, Log: n.record, Document: documents{n}.Get, Documents: documents{n}.List, Types: n.types.List, OnDuty: n.members.LeaderContext, How: func() []doc.Connection { return n.connections.All() },
		ScopeSources: n.userServices().SourceOptions, CheckUpgraded: n.members.CheckRules,
		Selectors: n.selectors(), CheckRemoval: n.checkConnectionRemoval,
		Records: n.record, Histories: n.record, Cluster: peerAdapter{n}, KnownType: n.types.IsEnabled, Local: func(name string) connect.LocalStore { return n.db.Namespace(name) },
		Ready: func() bool { return n.parts.ok(partIndex) && n.parts.ok(partLog) }, URL: func() string { return n.server.URL() },
		Original: func(ctx context.Context, id doc.ID) (io.ReadCloser, error) {
			o, err := n.content().Original(ctx, id)
			return o.Body, err
		},
		SearchablePDF: func(ctx context.Context, id doc.ID) (connect.TempFile, error) {
			return n.files().OpenForStorage(ctx, id)
		},
		UntitledPDF: func(ctx context.Context, id doc.ID) (connect.TempFile, error) {
			return n.files().WithoutTitles().OpenForStorage(ctx, id)
		},
		Unlock: func(ctx context.Context, id doc.ID, password, by string) error {
			_, err := documents{n}.Retry(ctx, id, api.RetryOptions{Password: password, By: by})
			return err
		},
		Journal: func() *audit.Log { return n.journal }, Health: n.health.Report, Backup: n.writeBackup, Copied: n.replicaPosition,
		Waiting: func(context.Context) (connect.ReviewBacklog, error) { return connect.CountReviewBacklog(n.db.Index()) }, In: all.Translations, Deliver: connect.Intake{
			Listen: n.cfg.Station, Member: n.cfg.Address().DisplayName(), MaxBytes: n.cfg.Limits.MaxBytes, Auth: n.auth,
			Submit: documents{n}.Submit, Unfinished: intake.Unfinished, Foreign: decode.Foreign, Temporary: intake.Temporary,
			SeparatorSheet: split.Sheet, WatchFolder: n.watchFolder, DataFolder: n.cfg.Data, ProgramFolders: n.programFolders(),
			TLS:   func() (*tls.Config, error) { return n.server.TLS() },
			Spool: func() (connect.Spool, error) { return blob.NewSpoolFile(n.cfg.Data) },
			Room: func() (int64, error) {
				free, err := durable.FreeBytes(n.cfg.Data)
				return free - n.cfg.Limits.MinFree, err
			},
		},
	}
}

// providerSaved implements auth.Config.ProviderSaved.
func (n *Node) providerSaved(from string) time.Time {
	kind, name, _ := strings.Cut(from, ":")
	return connect.LastSaved(n.secrets, kind, name)
}

// startConnectors returns a function that starts connectors, the integrations with external systems. stage is a
// point in the node's start-up, and only the connectors assigned to that point are started. An unreachable
// external system never keeps the node from becoming ready.
func (n *Node) startConnectors(stage connect.Stage) func(context.Context) error {
	return func(context.Context) error {
		for _, k := range n.kinds {
			if k.Stage == stage {
				k.Start()
				n.onStop(k.Name, func(context.Context) error { k.Stop(); return nil })
			}
		}
		return nil
	}
}

// connectorRoutes returns the API and page routes of all connectors, and of the settings pages that show them.
func (n *Node) connectorRoutes() []api.Route {
	out := n.connectionPages.Routes()
	for _, k := range n.kinds {
		out = append(out, k.Routes()...)
	}
	templates := exportsapi.Templates{Service: n.templates, Types: n.types.List}
	listing := connect.Listing{Group: connect.Outputs, Icon: "download", Manual: "outputs.md#export-templates"}
	return append(out, n.connectionPages.Add(ui.PanelExportTemplates, "/export-templates", listing, templates.LoadPanel))
}

// startConnectionMonitor starts polling the status of all connections. It runs before the document log is opened,
// which can take a long time.
func (n *Node) startConnectionMonitor(context.Context) error {
	parts := []connect.StatusFunc{n.gate.Now, n.watchedFolderStatus}
	for _, k := range n.kinds {
		parts = append(parts, k.Statuses)
	}
	n.connections = connect.NewMonitor(n.members, parts...)
	n.members.Handle("GET "+connect.Path, http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { membership.Answer(w, n.connections.Local()) }))
	n.registerDeliveryHandler()
	n.connections.Start()
	n.onStop("state of connections", func(context.Context) error { n.connections.Stop(); return nil })
	return nil
}

// watchedFolderStatus returns the status of the folders that this node watches, derived from its readiness state.
func (n *Node) watchedFolderStatus(context.Context) (out []doc.Connection) {
	for _, e := range n.parts.engines() {
		if path, ok := strings.CutPrefix(e.Name, partFolder); ok {
			out = append(out, connect.FolderStatus(path, n.cfg.Address().DisplayName(), e.State == partStarting, e.Detail))
		}
	}
	return out
}
