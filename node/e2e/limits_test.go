package e2e_test

import (
	"archive/zip"
	"bytes"
	"context"
	"crypto/rand"
	"regexp"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/config"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest"
)

func TestSizeLimitsFailAtOnceWithTheCause(t *testing.T) {
	t.Parallel()
	const maxBytes = 10 << 20
	s := nodetest.New(t, func(c *config.Config) { c.Limits.MaxBytes = maxBytes })
	m := s.Add()

	var archive bytes.Buffer
	z := zip.NewWriter(&archive)
	for _, entry := range [][2]string{{"large.pdf", "%PDF-1.4" + strings.Repeat(" ", maxBytes-7)}, {"small.xml", string(nodetest.Invoice("1"))}} {
		w, _ := z.Create(entry[0])
		w.Write([]byte(entry[1]))
	}
	z.Close()

	for _, tc := range []struct {
		name, cause string
		file        []byte
		children    int
	}{
		{"archive.zip", "large.pdf was not imported", archive.Bytes(), 1},
		{"long.xml", "exceeds the limit for one document", incompressibleInvoice(), 0},
	} {
		receipt, err := m.Submit(t.Context(), tc.name, bytes.NewReader(tc.file), int64(len(tc.file)), client.SubmitOptions{})
		if err != nil {
			t.Fatal(err)
		}
		var r doc.Record
		s.Until(tc.name+" is processed", func(ctx context.Context) bool {
			r, err = m.Get(ctx, receipt.ID)
			return err == nil && r.State.Settled()
		})
		if r.State != doc.StateFailed || r.Reason.Code != doc.TooLarge || !strings.Contains(r.Reason.Message, tc.cause) || r.Attempts != 1 || len(r.Children) != tc.children {
			t.Errorf("%s: %s after %d attempts, reason %v, %d children", tc.name, r.State, r.Attempts, r.Reason, len(r.Children))
		}
	}
}

// longInvoice returns an e-invoice with the given number of line items.
func longInvoice(items int) []byte {
	line := "<InvoiceLine><ID>1</ID><InvoicedQuantity>1</InvoicedQuantity><LineExtensionAmount>1.00</LineExtensionAmount><Item><Name>Screw</Name></Item></InvoiceLine>"
	long := `<Invoice xmlns="urn:oasis:names:specification:ubl:schema:xsd:Invoice-2"><ID>2</ID>` + strings.Repeat(line, items) + "</Invoice>"
	return []byte(long)
}

// incompressibleInvoice returns an e-invoice whose random item names exceed one message even when compressed.
func incompressibleInvoice() []byte {
	return regexp.MustCompile("Screw").ReplaceAllFunc(longInvoice(10_000), func([]byte) (name []byte) {
		for len(name) < 600 {
			name = append(name, rand.Text()...)
		}
		return name
	})
}

func TestTenThousandRowsAreStoredOnEveryNode(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	const rows = 10_000
	s := nodetest.New(t, func(*config.Config) {})
	first, second, file := s.Add(), s.Add(), longInvoice(rows)
	s.Settle()
	receipt, err := first.Submit(t.Context(), "long.xml", bytes.NewReader(file), int64(len(file)), client.SubmitOptions{})
	if err != nil {
		t.Fatal(err)
	}
	for _, m := range []*nodetest.Member{first, second} {
		var r doc.Record
		s.Until("the invoice is processed", func(ctx context.Context) bool {
			r, err = m.Get(ctx, receipt.ID)
			return err == nil && r.State.Settled()
		})
		if r.Result == nil || len(r.Result.Field("line_items").Rows) != rows {
			t.Fatalf("the invoice is %s and lacks rows: %v", r.State, r.Reason)
		}
	}
}
