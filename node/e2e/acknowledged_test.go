package e2e_test

import (
	"bytes"
	"context"
	"fmt"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest"
)

// Each node's client carries only its own position, so the reading node has no hint that it lags.
func TestAcknowledgedDocumentIsFoundOnEveryNode(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	s := nodetest.Start(t, 3)
	get := func(m *nodetest.Member, id doc.ID) (err error) {
		s.Until("the node responds", func(ctx context.Context) bool {
			_, err = m.Get(ctx, id)
			return ctx.Err() == nil && doc.CodeOf(err) != doc.Unavailable
		})
		return err
	}
	for i := range 12 {
		invoice := nodetest.Invoice(fmt.Sprint("A-", i))
		receipt, err := s.Members[i%3].Submit(t.Context(), "a.xml", bytes.NewReader(invoice), int64(len(invoice)), client.SubmitOptions{})
		if err != nil {
			t.Fatal(err)
		}
		if err := get(s.Members[(i+1)%3], receipt.ID); err != nil {
			t.Errorf("upload %d on another node: %v", i, err)
		}
	}
	unknown := doc.IDFromDigest([32]byte{1})
	for _, m := range s.Members {
		if err := get(m, unknown); doc.CodeOf(err) != doc.NotFound {
			t.Errorf("an unknown document: got %v, want NotFound", err)
		}
	}
	s.Members[2].Stop()
	if err := get(s.Members[0], unknown); doc.CodeOf(err) != doc.NotFound {
		t.Errorf("an unknown document while one node is down: got %v, want NotFound", err)
	}
}
