package webhook

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestMessage_MarksADeferredReviewWhateverItsSize(t *testing.T) {
	t.Parallel()
	r := doc.Record{State: doc.StateDone, Result: &doc.Result{Type: "ticket"}}
	r.Result.Fields = []doc.Field{{Name: "note", Value: strings.Repeat("x", maxMessageBytes)}}
	r.Result.AddHolds(doc.ReviewHold{Code: doc.HoldNewText, Deferred: true})
	if got := told(t, r, false).Data; !got.ReviewDeferred || got.Complete {
		t.Errorf("got %+v, want a shortened message with the mark", got)
	}
	r.Review = &doc.Review{Type: "ticket"}
	if told(t, r, false).Data.ReviewDeferred {
		t.Error("the approved document still has the mark")
	}
}
