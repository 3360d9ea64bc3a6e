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
// outcome of that change.
func dropCompletedIntents(events []doc.AuditEvent) []doc.AuditEvent {
	completed := map[changeKey]bool{}
	for _, d := range events {
		if !isIntent(d) {
			completed[changeKeyOf(d)] = true
		}
	}
	return slices.DeleteFunc(events, func(d doc.AuditEvent) bool { return isIntent(d) && completed[changeKeyOf(d)] })
}

// countOutcomes returns the number of audit events, not counting those that only announce a change (intents).
func countOutcomes(events []doc.AuditEvent) (n int) {
	for _, d := range events {
		if !isIntent(d) {
			n++
		}
	}
	return n
}
