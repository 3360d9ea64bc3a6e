//go:build !core

package filing_test

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/connect/filing"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest"
)

// TestErasure_PassesFailedWrites has more failing documents than the filing lists, which is four in tests.
func TestErasure_PassesFailedWrites(t *testing.T) {
	t.Parallel()
	site, dir, ctx := nodetest.Start(t, 0), t.TempDir(), t.Context()
	node := site.Add()
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	must(node.PutType(ctx, doc.Type{Name: "referral", Title: "Referral", Kind: "general", Fields: []doc.FieldSpec{{Name: "patient", Type: doc.Identifier}}}))
	must(node.Call(ctx, http.MethodPut, "/api/v1/filing/dms", filing.Filing{Address: dir, Types: []string{"referral"}, Pattern: "{patient}/{id}"}, nil))
	finish := func(n int, patient string) doc.ID {
		text := fmt.Sprintf("Referral %d\n", n)
		receipt, err := node.Submit(ctx, "referral.txt", strings.NewReader(text), int64(len(text)), client.SubmitOptions{Type: "referral"})
		must(err)
		_, err = node.Wait(ctx, receipt.ID, nil)
		must(err)
		must(node.Call(ctx, http.MethodPost, "/api/v1/documents/"+string(receipt.ID)+"/review", map[string]any{"fields": map[string]string{"patient": patient}, "approve": true}, nil))
		return receipt.ID
	}
	await := func(patient string, count int) {
		t.Helper()
		site.Until(fmt.Sprintf("%d documents of %s are filed", count, patient), func(context.Context) bool {
			results, _ := filepath.Glob(filepath.Join(dir, patient, "*.json"))
			return len(results) == count
		})
	}
	id := finish(0, "P1")
	await("P1", 1)
	must(os.WriteFile(filepath.Join(dir, "P2"), nil, 0o600))
	const blocked = 10
	for n := range blocked {
		finish(n+1, "P2")
	}
	_, err := node.Erase(ctx, id)
	must(err)
	await("P1", 0)
	finish(blocked+1, "P3")
	await("P3", 1)
	must(os.Remove(filepath.Join(dir, "P2")))
	await("P2", blocked)
}
