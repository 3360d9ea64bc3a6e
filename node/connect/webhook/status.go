package webhook

import (
	"context"
	"fmt"
	"net/url"
	"strconv"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// Statuses returns the status of all webhooks from the shared state, without contacting any receiver.
func (h *Hooks) Statuses(ctx context.Context) []doc.Connection {
	out := []doc.Connection{}
	for _, e := range h.settings().List("") {
		name, s := e.Key, e.Value
		if e.Err != nil {
			out = append(out, doc.Connection{
				Kind: settingKind, Name: name, State: doc.ConnectionTrouble,
				Cause: doc.NewCause("setting_unreadable", "its settings cannot be read on this node", "remove the webhook, and add it again"),
			})
			continue
		}
		state := readDeliveryState(h.site.State, s)
		c := connectionStatus(s, state)
		if s.Paused || state.Off != "" {
			c.Waits = h.stoppedBacklog(ctx, state, c.Waits)
		}
		out = append(out, c)
	}
	return out
}

// stoppedBacklog returns what a paused or disabled webhook has yet to handle: its queued messages, which may be nil, and
// the changes that it has not read. It returns nil if there is neither.
func (h *Hooks) stoppedBacklog(ctx context.Context, state deliveryState, queued *doc.Backlog) *doc.Backlog {
	lag, err := h.site.Log.Lag(ctx, state.At)
	switch {
	case err != nil:
		return &doc.Backlog{Count: -1, Of: "changes"}
	case lag.Revisions == 0:
		return queued
	}
	backlog := &doc.Backlog{Count: int64(lag.Revisions), Of: "changes", Oldest: &lag.Oldest}
	if queued != nil {
		backlog.Count, backlog.Oldest = backlog.Count+queued.Count, queued.Oldest
	}
	return backlog
}

// slowThreshold is how long a message may be in flight before its receiver is reported as slow.
const slowThreshold = 6 * time.Second

// connectionStatus derives a webhook's connection status and backlog from its settings and delivery state.
func connectionStatus(s storedSetting, state deliveryState) doc.Connection {
	c := doc.Connection{Kind: settingKind, Name: s.Name, At: urlOrigin(s.URL), State: doc.ConnectionOK}
	switch {
	case s.Paused:
		c.State = doc.ConnectionPaused
	case state.Off != "":
		c.State, c.Cause = doc.ConnectionOff, doc.NewCause("given_up", "%[1]s", "", state.Off)
	case state.Cause != nil:
		c.State, c.Cause = doc.ConnectionTrouble, nameFailedDocument(state)
	case state.GivenUp > 0:
		c.State = doc.ConnectionTrouble
		c.Cause = doc.NewCause("messages_given_up", "messages abandoned after three days of failures: %[1]s", "send them again with recto connect webhook replay %[2]s --since DAY", describeAbandoned(state), s.Name)
	}
	backlog := doc.Backlog{Of: "messages"}
	for _, w := range state.Waiting {
		if w.Tries == 0 && !s.Paused && time.Since(w.Since) < slowThreshold {
			continue // still in flight
		}
		if backlog.Count++; backlog.Oldest == nil || w.Since.Before(*backlog.Oldest) {
			backlog.Oldest = &w.Since
		}
	}
	if backlog.Count > 0 {
		c.Waits = &backlog
		if c.State == doc.ConnectionOK {
			c.State, c.Cause = doc.ConnectionTrouble, doc.NewCause("slow", "the receiver is slow to respond", "check the receiver and the network")
		}
		if c.State == doc.ConnectionTrouble {
			c.Since = backlog.Oldest
		}
	}
	return c
}

// nameFailedDocument returns the cause of the last failure, together with the document of that message.
func nameFailedDocument(state deliveryState) *doc.Cause {
	cause := *state.Cause
	if state.Failed != "" {
		cause.Why = fmt.Sprintf("message about document %s: %s", state.Failed, cause.Why)
	}
	return &cause
}

// describeAbandoned returns the number of abandoned messages, followed by the documents of the first few.
func describeAbandoned(state deliveryState) string {
	const maxNamed = 3
	if len(state.Abandoned) == 0 {
		return strconv.Itoa(state.GivenUp)
	}
	return fmt.Sprint(state.GivenUp, state.Abandoned[:min(len(state.Abandoned), maxNamed)])
}

// urlOrigin returns the scheme and host of a URL, without the path and query, which may contain a token.
func urlOrigin(address string) string {
	u, err := url.Parse(address)
	if err != nil {
		return ""
	}
	return u.Scheme + "://" + u.Host
}
