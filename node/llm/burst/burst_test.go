package burst

import (
	"context"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
)

const (
	invoice = "Tarnwick Chandlery Quay Street Whitby Invoice Number Date Description Quantity Amount Subtotal Total "
	ticket  = "Weighbridge ticket Vehicle Haulier Material Gross Tare Net weight Signature Date "
)

// claimAs starts a document with the given supplier and words, and reports whether it may be sent.
func claimAs(t *testing.T, c *Coordinator, id doc.ID, supplier, text string) (*Turn, bool) {
	turn := c.NewTurn(doc.Record{Arrival: doc.Arrival{ID: id}, Revision: 2})
	return turn, claimAgain(t, turn, supplier, text)
}

func claimAgain(t *testing.T, turn *Turn, supplier, text string) bool {
	page := doc.Page{Width: 600}
	for _, word := range strings.Fields(text) {
		page.Words = append(page.Words, doc.Word{Text: word})
	}
	extracted := doc.Result{Type: "invoice", Fields: []doc.Field{{Name: "seller_name", Value: supplier}}}
	return turn.Claim(t.Context(), extracted, doc.Reading{Pages: []doc.Page{page}}, 2)
}

func newCoordinator() (*Coordinator, *settingtest.Memory) {
	state := settingtest.New()
	return New(state, func(context.Context, doc.ID) (doc.Record, error) {
		return doc.Record{Revision: 2, State: doc.StateReading}, nil
	}), state
}

func TestOnlySameSupplierAndLayoutWait(t *testing.T) {
	c, state := newCoordinator()
	for _, d := range []struct {
		id             doc.ID
		supplier, text string
		want           bool
	}{
		{"first", "Tarnwick", invoice + "4711 rope", true}, {"same layout", "Tarnwick", invoice + "4712 anchor chain", false},
		{"other supplier", "Oxbow", invoice, true}, {"other layout", "Tarnwick", ticket, true},
		{"first", "Tarnwick", invoice, true}, // redelivered after its node died
	} {
		if _, got := claimAs(t, c, d.id, d.supplier, d.text); got != d.want {
			t.Errorf("%s: may be sent is %t", d.id, got)
		}
	}
	state.FailWrites(doc.Errorf(doc.Unavailable, "no leader"))
	if _, got := claimAs(t, c, "without a leader", "Millgate", invoice); !got {
		t.Error("a document waits because its claim cannot be stored")
	}
}

func TestWaitEnds(t *testing.T) {
	agreed := doc.Record{Arrival: doc.Arrival{ID: "first"}, Revision: 3, State: doc.StateDone, Result: &doc.Result{Agreement: &doc.Agreement{}}}
	unread, erased := agreed, agreed
	unread.State, erased.State = doc.StateReview, doc.StateErased
	for name, outcome := range map[string]doc.Record{"agreement": agreed, "no agreement": unread, "erasure": erased, "no outcome": {}} {
		synctest.Test(t, func(t *testing.T) {
			var first doc.Record
			c := New(settingtest.New(), func(_ context.Context, id doc.ID) (doc.Record, error) {
				if id == "first" {
					return first, nil
				}
				return doc.Record{Revision: 2, State: doc.StateReading}, nil
			})
			claimAs(t, c, "first", "", invoice)
			var turns []*Turn
			for _, id := range []doc.ID{"a", "b", "c"} {
				turn, _ := claimAs(t, c, id, "", invoice)
				if turns = append(turns, turn); !turn.IsBlocked(t.Context()) {
					t.Fatalf("%s: a document does not wait", name)
				}
			}
			if first = outcome; turns[0].IsBlocked(t.Context()) != (name == "no outcome") {
				t.Errorf("%s: the wait does not end with the outcome", name)
			}
			if name == "no outcome" {
				time.Sleep(claimLifetime + time.Second)
			}
			// After an agreement that is not enough, one document is read next. Otherwise all are read at once.
			got, want := 0, 3
			for _, turn := range turns {
				if turn.IsBlocked(t.Context()) || turn.Advance(t.Context()) != (name == "agreement") {
					t.Errorf("%s: the wrong outcome is reported", name)
				}
				if claimAgain(t, turn, "", invoice) {
					got++
				}
			}
			if name == "agreement" {
				want = 1
			}
			if got != want {
				t.Errorf("%s: %d documents are sent, want %d", name, got, want)
			}
		})
	}
}
