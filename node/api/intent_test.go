package api

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"sync"
	"testing"

	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/outcome"
)

// auditLog records events as "action status", or fails as a full disk does.
type auditLog struct {
	mu     sync.Mutex
	full   bool
	events []string
}

func (l *auditLog) write(_ context.Context, d doc.AuditEvent) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.full {
		return errors.New("the disk is full")
	}
	l.events = append(l.events, fmt.Sprint(d.Action, " ", d.Status))
	return nil
}

// reset returns the events so far, and sets whether later writes fail.
func (l *auditLog) reset(full bool) []string {
	l.mu.Lock()
	defer l.mu.Unlock()
	events := l.events
	l.events, l.full = nil, full
	return events
}

func TestNoChangeWithoutAuditEvent(t *testing.T) {
	t.Parallel()
	log := &auditLog{full: true}
	w := start(t, func(c *Config) { c.Deed = log.write })
	const user = `{"name":"dora","role":"reader","password":"correct horse battery"}`
	for _, step := range []struct {
		status int
		events []string
	}{
		{http.StatusServiceUnavailable, nil},
		{http.StatusCreated, []string{"user.create 102", "user.create 201"}}, // so the first request created no user
		{http.StatusConflict, []string{"user.create 102", "user.create 409"}},
	} {
		status := w.as(auth.Admin, "POST", prefix+"/users", user).StatusCode
		if events := log.reset(false); status != step.status || !slices.Equal(events, step.events) {
			t.Errorf("status %d with events %q, want %d with %q", status, events, step.status, step.events)
		}
	}
}

func TestUnknownOutcomeIsNotAuditedAsRefused(t *testing.T) {
	t.Parallel()
	log := &auditLog{}
	w := start(t, func(c *Config) { c.Deed = log.write })
	for cause, want := range map[error][]string{
		outcome.ErrUnknown:            {"document.erase 102"},
		errors.New("the log is down"): {"document.erase 102", "document.erase 503"},
	} {
		w.node.mu.Lock()
		w.node.err = &doc.Error{Code: doc.Unavailable, Message: "try again", Err: cause}
		w.node.mu.Unlock()
		status := w.as(auth.Admin, "DELETE", docs+"/"+string(doc.IDFromDigest([32]byte{1})), "").StatusCode
		if events := log.reset(false); status != http.StatusServiceUnavailable || !slices.Equal(events, want) {
			t.Errorf("%v: status %d with events %q, want 503 with %q", cause, status, events, want)
		}
	}
}

func TestRequiredScopeFailsClosed(t *testing.T) {
	t.Parallel()
	for _, r := range []route{
		{method: "GET", path: "/api/v1/new-figures", perm: auth.StatusRead},
		{method: "POST", path: "/new-setting", perm: auth.Review},
		{method: "POST", path: "/documents/:id/new", perm: "new.permission"},
		{method: "PUT", path: "/api/v1/types/:type", perm: auth.TypesWrite},
	} {
		if got := r.requiredScope(); got != ScopeAll {
			t.Errorf("%s %s needs the scope %q, want an unlimited one", r.method, r.path, got)
		}
	}
}
