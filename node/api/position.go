package api

import (
	"context"
	"log/slog"
	"math"
	"strings"
	"time"

	"github.com/gofiber/fiber/v2"

	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/background"
)

// Every member answers, and whoever has written finds it on any other member: the
// answer to a write carries the position it left behind, requests carry it back,
// and a member that is not as far yet waits a moment.
const (
	// PositionHeader carries a doc.Position, in answers to writes and in requests.
	PositionHeader = "Recto-Position"
	// BehindHeader is "true" in an answer that may lack what the request's
	// position stands for, and in an export that may lack recent changes.
	BehindHeader = "Recto-Behind"

	positionCookie  = "recto-position"
	positionKeep    = 30 * time.Second // in a browser: longer than members are apart
	maxPositionWait = 2 * time.Second

	// exportWaitFactor multiplies Config.MaxBehind for exports, so that the wait outlasts a restart or an election.
	exportWaitFactor = 5
	exportRetryDelay = 100 * time.Millisecond
)

// position is what the request carries: in the header, or in the cookie when it
// comes from a browser.
func (c *call) position() (doc.Position, error) {
	if h := c.Get(PositionHeader); h != "" {
		return doc.ParsePosition(h)
	}
	p, err := doc.ParsePosition(c.Cookies(positionCookie))
	if err != nil {
		return doc.Position{}, nil // of another program on this host, or none
	}
	return p, nil
}

// catchUp waits until this member is where the request's sender has been. It
// comes before authentication: who signed in elsewhere is signed in here, too.
// What everybody may see does not depend on it, and documents are taken without
// waiting for anything.
func (c *call) catchUp() error {
	if c.s.ports.Member == nil || (c.route.perm == auth.Public && c.route.action == "") {
		return nil
	}
	p, err := c.position()
	if err != nil || c.s.ports.Member.Position().Holds(p) {
		return err
	}
	if c.route.upload == "" {
		ctx, cancel := context.WithTimeout(c.s.open, c.s.cfg.MaxBehind)
		defer cancel()
		if err = c.s.ports.Member.Reach(ctx, p); err == nil {
			return nil
		}
		c.s.log.Debug("responding before reaching the client's log position", slog.String("request_id", c.id), slog.String("position", p.String()), slog.Any("error", err))
	}
	c.behind = p
	c.Set(BehindHeader, "true")
	return nil
}

// catchUpForExport makes an export wait for every change that the cluster has acknowledged, because a file outlives
// the node's lag. A node that cannot catch up sets BehindHeader and still exports: it may be the only one left.
func (c *call) catchUpForExport() {
	if c.s.ports.Member == nil || c.route.sees != "document.export" {
		return
	}
	ctx, cancel := context.WithTimeout(c.s.open, exportWaitFactor*c.s.cfg.MaxBehind)
	defer cancel()
	for { // Reach fails at once while the broker starts
		err := c.s.ports.Member.Reach(ctx, doc.Position{Log: math.MaxUint64, Control: math.MaxUint64})
		if err == nil {
			return
		}
		if !background.Sleep(ctx, exportRetryDelay) {
			c.s.log.Warn("an export may lack recent changes", slog.String("request_id", c.id), slog.Any("error", err))
			c.Set(BehindHeader, "true")
			return
		}
	}
}

// namesDocument reports whether the route's path contains a document ID. The ID of an upload is a file name.
func (r *route) namesDocument() bool { return r.upload == "" && strings.Contains(r.path+"/", "/:id/") }

// resolveDocument ensures that a handler reports document id as missing only if no node has acknowledged it.
// Errors: Unavailable.
func (c *call) resolveDocument(id doc.ID) error {
	if c.s.ports.ResolveDocument == nil || !id.Valid() {
		return nil
	}
	return c.s.ports.ResolveDocument(c.ctx, id)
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

// leavePosition says with the answer to a write where it left this member.
func (c *call) leavePosition() {
	if c.s.ports.Member == nil || c.route.action == "" {
		return
	}
	p := c.s.ports.Member.Position().Max(c.behind)
	c.Set(PositionHeader, p.String())
	if c.session == nil {
		return // a program, which keeps the header if it cares
	}
	c.Cookie(&fiber.Cookie{
		Name: positionCookie, Value: p.String(), Path: "/", MaxAge: int(positionKeep.Seconds()),
		Secure: c.s.certs != nil, HTTPOnly: true, SameSite: fiber.CookieSameSiteStrictMode,
	})
}
