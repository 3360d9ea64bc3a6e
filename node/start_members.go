package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/recto-edge/recto/cluster"
	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/auth/local"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/health"
	"github.com/recto-edge/recto/node/membership"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/store/blob/copies"
	"github.com/recto-edge/recto/node/store/location"
	"github.com/recto-edge/recto/node/sys/background"
)

// membersConfig returns the cluster membership configuration: this node's identity and the address at which peers
// reach it.
func (n *Node) membersConfig() membership.Config {
	c := n.cfg.Cluster
	return membership.Config{
		Dir: n.cfg.Data, Node: n.id.Node, Cluster: n.id.Cluster, Version: n.build.String(), Address: n.cfg.Address(),
		Join: c.Join, Token: c.Token, Workers: n.cfg.WorkersOrCores(), HolderPatience: cmp.Or(c.HolderPatience, holderPatience),
		End: n.requestExit, Removed: n.onRemoved, Changed: n.syncWorkerState, Logger: n.log,
	}
}

// requestExit asks the process to exit after an error that only a restart can fix. It does not block.
func (n *Node) requestExit(cause error) {
	select {
	case n.hopeless <- cause:
	default: // an exit is already pending
	}
}

// onRemoved is called when this node has been removed from the cluster. It marks the control plane as down and
// aborts start-up, which would otherwise wait forever for peers.
func (n *Node) onRemoved(cause error) {
	n.parts.set(partControl, partDown, cause.Error())
	n.endStart(cause)
}

// exitWhenDisplaced ends the start, or else the process, once the leader reaches another process under this node's
// identity, or a node with an unsupported version takes part in the cluster.
func (n *Node) exitWhenDisplaced(context.Context) error {
	watch := background.New()
	watch.Go(func(ctx context.Context) {
		select {
		case <-ctx.Done():
		case cause := <-n.members.Control().Displaced():
			n.parts.set(partControl, partDown, cause.Error())
			n.endStart(cause)
			n.requestExit(cause)
		}
	})
	n.onStop("identity", func(context.Context) error { watch.Stop(); return nil })
	return nil
}

// startPeers registers the handlers for requests from other nodes and starts polling their status.
func (n *Node) startPeers(context.Context) error {
	n.registerWorkerHandlers()
	n.members.Handle("POST /train", membership.Answering(n.models.HandleTrainerRequest))
	a := membership.Appliance{Copies: n.copies, Log: n.record, Work: n.worker, Ready: readiness{n.parts}, Workers: n.farm.Workers}
	a.Health, a.Facts = n.health.Report, func() health.NodeFacts { return *n.localFacts.Load() }
	a.Refresh = n.books.ReloadIfEdited
	if b, ok := n.store.(*copies.Standby); ok {
		a.Bucket = func() (int, string) { s := b.Status(); return int(s.Waiting), s.Why }
	}
	stop := n.members.StartStatusExchange(a)
	n.onStop("other members", func(context.Context) error { stop(); return nil })
	return nil
}

// startBroker starts the embedded message broker and marks it as ready.
func (n *Node) startBroker(ctx context.Context) error {
	stop, err := n.members.StartBroker(ctx)
	if err != nil {
		return err
	}
	n.onStop(partBroker, func(context.Context) error { return stop() })
	n.parts.set(partBroker, partOK, "")
	return nil
}

// startMembers starts reconciling cluster membership with its desired state. It runs before the document log is
// open, because opening the log may depend on it.
func (n *Node) startMembers(context.Context) error {
	keys := background.New()
	keys.Go(n.renewLocalKey)
	keys.Every(time.Second, n.revokeRemovedNodeKeys)
	stop := n.members.Start()
	n.onStop("members", func(context.Context) error { stop(); keys.Stop(); return nil })
	n.members.AcceptJoinSecret(n.auditMembership)
	return nil
}

// auditMembership records a membership change that no user requested. A failure is only logged, because the audit
// log may be unavailable until the lost node has been replaced.
func (n *Node) auditMembership(ctx context.Context, actor, action, node string) {
	n.auditAutomatic(ctx, doc.AuditEvent{By: actor, Action: action, About: node})
}

// auditAutomatic records a completed change that no user requested. A failure is only logged.
func (n *Node) auditAutomatic(ctx context.Context, event doc.AuditEvent) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), checkPeriod)
	defer cancel()
	event.At, event.Name, event.Status = time.Now().UTC(), event.By, http.StatusOK
	if err := n.journal.Write(ctx, event); err != nil {
		n.log.Error("writing to the audit log failed", "action", event.Action, "about", event.About, "error", err)
	}
}

// renewLocalKey watches the API keys until ctx ends, and creates a new key for local programs when theirs is no
// longer valid. That happens when a backup restored on another node replaces the keys.
func (n *Node) renewLocalKey(ctx context.Context) {
	changed, cancel := n.members.State().Watch(auth.KindKey)
	defer cancel()
	for {
		select {
		case <-ctx.Done():
			return
		case <-changed:
		}
		a, err := LocalAccess(n.cfg.Data)
		if err == nil {
			_, err = n.auth.CheckKey(a.Key)
		}
		if err == nil || n.members.Leader() == "" {
			continue
		}
		if err := n.grantAccess(ctx, n.server.URL(), n.server.Fingerprint()); err != nil {
			n.log.Warn("renewing the local API key failed; local programs have no key until the next start", "error", err)
		}
	}
}

// revokeRemovedNodeKeys makes the leader delete the command line keys of the nodes that have left the cluster.
func (n *Node) revokeRemovedNodeKeys(ctx context.Context) {
	if !n.members.Control().Leads() {
		return
	}
	var removed, present []string
	for _, m := range n.members.Control().Members() {
		if m.State == cluster.Removed {
			removed = append(removed, m.Name)
		} else {
			present = append(present, m.Name)
		}
	}
	revoked, err := local.RevokeRemoved(ctx, n.auth, removed, present)
	if err != nil {
		n.log.Debug("cannot revoke the API key of a removed node; retrying", "error", err)
	}
	for _, key := range revoked {
		n.auditAutomatic(ctx, doc.AuditEvent{By: "recto", Action: "key.delete", About: key.ID, Detail: key.Name})
	}
}

// checkPeriod is the interval between the node's health checks.
const checkPeriod = 5 * time.Second

// checkHealth checks the components that can fail at run time: blob storage and cluster membership.
func (n *Node) checkHealth(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, checkPeriod)
	defer cancel()
	err := n.checkBlobs(ctx)
	if errors.Is(context.Cause(ctx), context.Canceled) {
		return // the node is stopping
	}
	switch changed := n.parts.check(partBlobs, err); {
	case changed && err == nil:
		n.log.Info("node component is healthy", "part", partBlobs)
	case changed:
		n.log.Warn("component health changed", "part", partBlobs, "error", err)
	}
	n.members.Check(ctx)
}

// checkBlobs returns an error if the blob store cannot store an object now.
func (n *Node) checkBlobs(ctx context.Context) error {
	if s, ok := n.store.(interface{ Check(context.Context) error }); ok {
		return s.Check(ctx)
	}
	return blob.Check(ctx, n.store)
}

// readiness exposes the health of the node's components to package members.
type readiness struct{ p *parts }

// Set records the health of one component of the node, and reports whether that changed anything. part is the
// component's name, state is its new state, and detail explains the state to a person. It implements
// membership.Readiness.
func (r readiness) Set(part, state, detail string) bool { return r.p.set(part, state, detail) }

// Works reports whether the named component is healthy. It implements membership.Readiness.
func (r readiness) Works(part string) bool { return r.p.ok(part) }

// Missing returns the components that are not ready. It implements membership.Readiness.
func (r readiness) Missing() []string { return r.p.missing() }

// clusterAdmin adapts cluster membership to api.Cluster.
type clusterAdmin struct {
	*membership.Members
	store *location.Guard
}

// Token creates a join token, with a note if the new node needs storage settings. It implements api.Cluster.
func (c clusterAdmin) Token(ctx context.Context, ttl time.Duration, by string) (doc.JoinToken, error) {
	token, err := c.Members.Token(ctx, ttl, by)
	if store := c.store.Cluster(c.State()); err == nil && store.IsBucket() {
		note := fmt.Sprintf("This cluster stores originals in %s. The new node is refused unless its configuration (--config) "+
			"has the same [blob] settings: %s.", store.Location, store.Settings())
		token.Note = strings.TrimSpace(note + " " + token.Note)
	}
	return token, err
}

// Remove starts removing the node with the given ID from the cluster. It implements api.Cluster.
func (c clusterAdmin) Remove(ctx context.Context, id string, o api.RemoveOptions) error {
	return c.Leave(ctx, id, o.Force, o.By)
}

var (
	_ api.Cluster = clusterAdmin{}
	_ api.Member  = (*membership.Members)(nil)
)
