//go:build linux

package chaos

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/lab/chaos/history"
	"github.com/recto-edge/recto/node/doc"
)

// Administered is a System whose settings an admin can change.
type Administered interface {
	// ChangeSetting makes an admin's change on m, and undoes it.
	ChangeSetting(ctx context.Context, m *Member) error
}

// checkAdminChanges returns a violation for each node of a healed cluster that does not
// accept an admin's change.
func checkAdminChanges(ctx context.Context, c *Cluster) []history.Violation {
	s, ok := c.cfg.System.(Administered)
	if !ok {
		return nil
	}
	var out []history.Violation
	for _, m := range c.Members() {
		if m.GivenUp() != "" || !m.Runs() {
			continue // Judge reports it
		}
		if err := retry(ctx, c.patience(), func() error { return s.ChangeSetting(ctx, m) }); err != nil {
			out = append(out, history.Violation{Kind: history.Refused, Member: m.Name, Text: "the node rejects an admin's change after healing: " + err.Error()})
		}
	}
	return out
}

// retry calls try once a second until it succeeds or timeout has passed, and returns its last error.
func retry(ctx context.Context, timeout time.Duration, try func() error) error {
	for deadline := time.Now().Add(timeout); ; {
		if err := try(); err == nil || time.Now().After(deadline) || !pause(ctx, time.Second) {
			return err
		}
	}
}

// ChangeSetting implements Administered. It creates and deletes an API key, and requires
// the creation in the audit log: a node may accept one change that it cannot log.
func (r *Recto) ChangeSetting(ctx context.Context, m *Member) error {
	x := r.client(m)
	if x == nil {
		return errors.New("the node never joined the cluster")
	}
	ctx, cancel := context.WithTimeout(ctx, 10*askTimeout)
	defer cancel()
	name := "probe-" + strings.ToLower(rand.Text()[:8])
	key, _, err := x.CreateKey(ctx, name, "station", time.Time{})
	if err != nil {
		return fmt.Errorf("create an API key: %w", err)
	}
	if err := x.DeleteKey(ctx, key.ID); err != nil {
		return fmt.Errorf("delete an API key: %w", err)
	}
	return r.findAuditEvent(ctx, m, "key.create", func(d doc.AuditEvent) bool { return d.About == name })
}

// findAuditEvent returns an error unless the audit log, read on m, has a successful event of
// the given action that satisfies match.
func (r *Recto) findAuditEvent(ctx context.Context, m *Member, action string, match func(doc.AuditEvent) bool) error {
	events, _, err := r.client(m).AuditEvents(ctx, url.Values{"action": {action}, "limit": {"500"}})
	if err != nil {
		return fmt.Errorf("read the audit log: %w", err)
	}
	if !slices.ContainsFunc(events, func(d doc.AuditEvent) bool { return d.Status/100 == 2 && match(d) }) {
		return fmt.Errorf("the audit log lacks the event %s", action)
	}
	return nil
}
