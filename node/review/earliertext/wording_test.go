package earliertext

import (
	"context"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

// An invoice that has waited since 0.15.0 has no stored wording.
func TestResolveRecord_QuotesTheEmailOfAnEarlierRelease(t *testing.T) {
	for _, isHidden := range []bool{false, true} {
		x := Resolver{
			UpdateWording: func(context.Context, doc.Record) *doc.Wording {
				return &doc.Wording{Status: doc.WordingUnread, EmailLines: 1}
			},
			QuoteEmail: func(_ context.Context, r doc.Record) *doc.Wording {
				w := *r.Result.Wording
				w.Lines = []doc.WordingLine{{Text: "Netted", Source: doc.WordingInEmail}}
				return &w
			},
			HidesEmail: func(context.Context, doc.Record) bool { return isHidden },
		}
		stored := doc.Record{State: doc.StateReview, Result: &doc.Result{Type: doc.TypeBooked}}
		w := x.ResolveRecord(t.Context(), stored).Result.Wording
		if !w.IsUnread() || len(w.Lines)+w.MoreLines != 1 || (w.MoreLines == 1) != isHidden {
			t.Errorf("hidden: %t: got %+v", isHidden, w)
		}
		if stored.Result.Wording != nil {
			t.Error("the stored record has changed")
		}
	}
}
