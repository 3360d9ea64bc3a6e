package api

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/lag"
)

// A response includes every change that was acknowledged before its request began, or has BehindHeader.
const (
	// BehindHeader is "true" in a response that may lack acknowledged changes.
	BehindHeader = "Recto-Behind"
	// RequireCurrentHeader is "true" in a request that is to fail with 503 rather than lack acknowledged changes.
	RequireCurrentHeader = "Recto-Require-Current"
)

// noQuorumWait limits how long the election of a leader can delay an upload.
const noQuorumWait = 500 * time.Millisecond

// readRule is how a route depends on the node being current.
type readRule int

const (
	readCurrent  readRule = iota // waits for the check; is marked, or refused on demand, if that fails
	readRepair                   // likewise, but ignores Config.RequireCurrent, because admins need it to repair the cluster
	readNoQuorum                 // waits at most noQuorumWait, and is never refused
	readNothing                  // shows no shared state
)

// chooseReadRule returns the rule for the route. A new route gets readCurrent.
func (r *route) chooseReadRule() readRule {
	path := strings.TrimPrefix(r.path, Prefix)
	switch {
	case slices.Contains([]string{"/healthz", "/readyz", "/static/*", "/openapi.json"}, path):
		return readNothing
	case path == "/health", path == "/metrics", r.action == "backup",
		r.upload != "" && (r.action == "document.submit" || r.action == "document.extract"):
		return readNoQuorum
	case path == "/status", strings.HasPrefix(path+"/", "/cluster/"), strings.HasPrefix(path+"/", "/login/"), r.action == "session.open":
		return readRepair
	}
	return readCurrent
}

// catchUp waits until this node has every acknowledged change, and otherwise marks or refuses the request. It precedes
// authentication, so that new and suspended credentials count on every node.
func (c *call) catchUp() error {
	rule, ctx := c.route.reads, c.s.open
	if c.s.ports.Member == nil || rule == readNothing {
		return nil
	}
	if rule == readNoQuorum {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, noQuorumWait)
		defer cancel()
	}
	if c.s.ports.Member.CatchUp(ctx) {
		return nil
	}
	c.isBehind = true
	c.Set(BehindHeader, "true")
	isDemanded := strings.EqualFold(c.Get(RequireCurrentHeader), "true")
	if isDemanded && rule != readNoQuorum || c.s.cfg.RequireCurrent && rule == readCurrent {
		return lag.ErrBehind
	}
	return nil
}

// namesDocument reports whether the route's path contains a document ID. The ID of an upload is a file name.
func (r *route) namesDocument() bool { return r.upload == "" && strings.Contains(r.path+"/", "/:id/") }

// resolveDocument ensures that a handler reports document id as missing only if no node has acknowledged it.
// Errors: Unavailable.
func (c *call) resolveDocument(id doc.ID) error {
	if c.s.ports.ResolveDocument == nil || !id.Valid() {
		return nil
	}
	ctx, cancel := context.WithCancel(c.ctx)
	defer cancel()
	if c.isBehind { // the request has already waited for the other nodes
		cancel()
	}
	return c.s.ports.ResolveDocument(ctx, id)
}

// ResolveDocuments ensures that this node has each of the documents that any node has acknowledged. A handler calls it
// for IDs from the request's body; the ID in the path is resolved before the handler runs. Errors: Unavailable.
func (r *Request) ResolveDocuments(ids ...doc.ID) error {
	for _, id := range ids {
		if err := r.c.resolveDocument(id); err != nil {
			return err
		}
	}
	return nil
}
