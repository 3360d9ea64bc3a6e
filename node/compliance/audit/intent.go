package audit

import (
	"net/http"
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// isIntent reports whether an audit event announces a change whose outcome is not yet known.
//
// A change is logged twice: as an intent before it is made, and with its outcome afterwards. Readers get one
// event. An intent remains only while the change is in progress, if the node stopped before the outcome was
// written, or if the outcome is unknown.

// isIntent reports whether an audit event only announces a change, rather than recording its outcome.
func isIntent(event doc.AuditEvent) bool { return event.Status == http.StatusProcessing }

// actionUnchanged is the action of the event that cancels an intent.
const actionUnchanged = "unchanged"

// CancelIntent returns the event that completes the intent for event if the request has neither changed anything nor
// been refused. Readers get neither of the two. It has an action of its own, so that readers that do not pair
// events, such as syslog receivers, do not take it for the change.
func CancelIntent(event doc.AuditEvent) doc.AuditEvent {
	event.Action, event.About, event.Detail, event.Status = actionUnchanged, event.Action, "", http.StatusNotModified
	return event
}

// Deferred is the error of a request that was accepted, but whose change has to wait, for example for a second person.
// The audit log records Action as done, in place of the change.
type Deferred struct {
	Action  string
	Message string
}

// Error implements error.
func (d *Deferred) Error() string { return d.Message }

// changeKey identifies one change. It is the same in the audit event written before the change (the intent) and in
// the one written afterwards (the outcome).
type changeKey struct {
	// at is the time of the event, in Unix nanoseconds.
	at       int64
	from     string
	document doc.ID
}

// changeKeyOf returns the key that pairs the audit events written before and after one change.
func changeKeyOf(event doc.AuditEvent) changeKey {
	return changeKey{event.At.UnixNano(), event.From, event.Document}
}

// dropCompletedIntents removes each audit event that announces a change (an intent) if events also contains the
// outcome of that change. An event that cancels an intent is removed together with it.
func dropCompletedIntents(events []doc.AuditEvent) []doc.AuditEvent {
	intended, completed := map[changeKey]bool{}, map[changeKey]bool{}
	for _, d := range events {
		if isIntent(d) {
			intended[changeKeyOf(d)] = true
		} else {
			completed[changeKeyOf(d)] = true
		}
	}
	return slices.DeleteFunc(events, func(d doc.AuditEvent) bool {
		return isIntent(d) && completed[changeKeyOf(d)] || d.Action == actionUnchanged && intended[changeKeyOf(d)]
	})
}

// countOutcomes returns the number of audit events, not counting those that only announce a change (intents) or
// cancel an intent.
func countOutcomes(events []doc.AuditEvent) (n int) {
	for _, d := range events {
		if !isIntent(d) && d.Action != actionUnchanged {
			n++
		}
	}
	return n
}
