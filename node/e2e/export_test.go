package e2e_test

import (
	"context"
	"encoding/csv"
	"io"
	"os"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest"
)

// What a node has read leaves it as a table and as an e-invoice.
func TestSite_GivesWhatWasRead(t *testing.T) {
	t.Parallel()
	s := nodetest.StartWithDefaults(t, 1)
	m := s.Members[0]
	f, err := os.Open("../../packaging/samples/e-invoice.pdf")
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	r, err := m.Submit(t.Context(), "=1+1.pdf", f, -1, client.SubmitOptions{})
	if err != nil {
		t.Fatal(err)
	}
	s.Until("it is read", func(ctx context.Context) bool {
		now, err := m.Get(ctx, r.ID)
		return err == nil && now.Result != nil && nodetest.ApproveFirstInvoice(t, m, now).State.Settled()
	})
	whole := func(in io.ReadCloser, err error) string {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		defer in.Close()
		raw, err := io.ReadAll(in)
		if err != nil {
			t.Fatal(err)
		}
		return string(raw)
	}
	ask := doc.Export{Format: doc.ExportCSV, Query: doc.Query{Type: "invoice", ByFacts: doc.ByFacts{Vendor: "farnwerk garten"}}}
	rows, err := csv.NewReader(strings.NewReader(whole(m.Export(t.Context(), ask)))).ReadAll()
	if err != nil || len(rows) != 2 || rows[1][0] != string(r.ID) || rows[1][1] != "'=1+1.pdf" {
		t.Errorf("%v: %q", err, rows)
	}
	ask.Query.Vendor = "somebody else"
	if text := whole(m.Export(t.Context(), ask)); strings.Count(text, "\n") != 1 {
		t.Errorf("other vendors have %s", text)
	}
	ask.Query.Type = "nothing"
	if _, err := m.Export(t.Context(), ask); doc.CodeOf(err) != doc.NotFound {
		t.Errorf("an unknown type: %v", err)
	}
	if text := whole(m.UBL(t.Context(), r.ID)); !strings.Contains(text, "<cbc:RegistrationName>Farnwerk Garten GmbH<") {
		t.Errorf("e-invoice:\n%s", text)
	}
}
