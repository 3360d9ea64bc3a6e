package audit

import (
	"net/http"
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// A change is logged twice: as an intent before it is made, and with its outcome afterwards. Readers get one event. An
// intent remains only while the change is in progress, or if the node stopped before the outcome was written.

func isIntent(d doc.Deed) bool { return d.Status == http.StatusProcessing }

// changeKey is what an intent and its outcome have in common.
type changeKey struct {
	at       int64
	from     string
	document doc.ID
}

func keyOf(d doc.Deed) changeKey { return changeKey{d.At.UnixNano(), d.From, d.Document} }

// dropCompletedIntents removes the intents whose outcome is among the events.
func dropCompletedIntents(events []doc.Deed) []doc.Deed {
	completed := map[changeKey]bool{}
	for _, d := range events {
		if !isIntent(d) {
			completed[keyOf(d)] = true
		}
	}
	return slices.DeleteFunc(events, func(d doc.Deed) bool { return isIntent(d) && completed[keyOf(d)] })
}

// countOutcomes returns the number of events that are not intents.
func countOutcomes(events []doc.Deed) (n int) {
	for _, d := range events {
		if !isIntent(d) {
			n++
		}
	}
	return n
}
