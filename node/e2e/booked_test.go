package e2e_test

import (
	"bytes"
	"context"
	"fmt"
	"sync"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest"
)

// TestAnInvoiceIsBookedOnce delivers each invoice twice at the same moment, in two files and to two members,
// while one of three goes away: of every pair one is done, and a person is asked about the other.
func TestAnInvoiceIsBookedOnce(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	const pairs = 40
	s := nodetest.Start(t, 3)
	members := s.Running()
	ids := make([][2]doc.ID, pairs)
	var all sync.WaitGroup
	for i := range pairs {
		for copied := range 2 {
			all.Go(func() {
				body := append(invoiceXML(fmt.Sprintf("P-%d", 1000+i)), bytes.Repeat([]byte("\n"), copied)...)
				m := members[(i+copied)%2] // the third one goes away
				r, err := m.Submit(t.Context(), fmt.Sprintf("%d-%d.xml", i, copied), bytes.NewReader(body), int64(len(body)), client.SubmitOptions{})
				if err != nil {
					t.Errorf("submit: %v", err)
				}
				ids[i][copied] = r.ID
			})
		}
	}
	members[2].Stop()
	all.Wait()
	for i, pair := range ids {
		var records [2]doc.Record
		s.Until(fmt.Sprintf("pair %d is read", i), func(ctx context.Context) bool {
			for k, id := range pair {
				var err error
				if records[k], err = members[0].Get(ctx, id); err != nil || !records[k].State.Settled() {
					return false
				}
			}
			return true
		})
		done := 0
		for k, r := range records {
			if r.State == doc.StateDone {
				done++
			} else if r.State != doc.StateReview || len(r.Twins) != 1 || r.Twins[0].ID != pair[1-k] {
				t.Errorf("pair %d: %s is %s, with %+v", i, r.Name, r.State, r.Twins)
			}
		}
		if done != 1 {
			t.Errorf("pair %d: %d are done, want one", i, done)
		}
	}
}
