package e2e_test

import (
	"archive/zip"
	"bytes"
	"cmp"
	"context"
	"fmt"
	"io"
	"maps"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/api/openapi/openapitest"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/changes"
	"github.com/recto-edge/recto/node/e2e/nodetest"
)

// zipOfInvoices returns an archive of e-invoices with the given numbers.
func zipOfInvoices(t *testing.T, numbers ...string) []byte {
	t.Helper()
	var archive bytes.Buffer
	files := zip.NewWriter(&archive)
	for _, number := range numbers {
		w, err := files.Create(number + ".xml")
		if err == nil {
			_, err = w.Write(nodetest.Invoice(number))
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	if err := files.Close(); err != nil {
		t.Fatal(err)
	}
	return archive.Bytes()
}

// uploadAndWait uploads content to m and returns the processed document.
func uploadAndWait(t *testing.T, m *nodetest.Member, name string, content []byte, o client.SubmitOptions) doc.Record {
	t.Helper()
	receipt, err := m.Submit(t.Context(), name, bytes.NewReader(content), int64(len(content)), o)
	if err != nil {
		t.Fatal(err)
	}
	return awaitProcessed(t, m, receipt.ID)
}

func awaitProcessed(t *testing.T, m *nodetest.Member, id doc.ID) doc.Record {
	t.Helper()
	r, err := m.GetWait(t.Context(), id, nodetest.Patience)
	if err != nil || !r.State.Settled() {
		t.Fatalf("document %s is %s: %v", id, r.State, err)
	}
	return r
}

func TestReference_LastsFromUploadToErasure(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	ctx := t.Context()
	m, restored := nodetest.Start(t, 1).Members[0], nodetest.Start(t, 1).Members[0]
	openapitest.ValidateResponses(t, m.Node())
	openapitest.ValidateResponses(t, restored.Node())
	own := client.SubmitOptions{Reference: "CANARY-4711", Metadata: doc.NewMetadata(map[string]string{"team": "R&D"})}
	parts := uploadAndWait(t, m, "two.zip", zipOfInvoices(t, "R-1", "R-2"), own).Children
	uploadAndWait(t, m, "other.xml", nodetest.Invoice("R-3"), client.SubmitOptions{})
	if len(parts) != 2 {
		t.Fatalf("the archive has the parts %v", parts)
	}
	awaitProcessed(t, m, parts[1])
	awaitProcessed(t, m, parts[0])
	if _, err := m.Retry(ctx, parts[0], "", ""); err != nil {
		t.Fatal(err)
	}
	if r := awaitProcessed(t, m, parts[0]); r.Reference != own.Reference || r.Metadata != own.Metadata {
		t.Errorf("the reprocessed part has %q and %s", r.Reference, r.Metadata)
	}
	export, err := m.Export(ctx, doc.Export{Format: doc.ExportLines, Query: doc.Query{Reference: own.Reference, Type: "invoice"}})
	if err != nil {
		t.Fatal(err)
	}
	lines, err := io.ReadAll(export)
	if err := cmp.Or(err, export.Close()); err != nil || strings.Count(string(lines), `"reference":"CANARY-4711","metadata":{"team":"R&D"}`) != 2 {
		t.Errorf("export %s, error %v", lines, err)
	}
	if erased, err := m.EraseWithChoice(ctx, parts[1], doc.KeepRelated); err != nil || erased.Reference != "" || erased.Metadata != "" {
		t.Errorf("tombstone %+v, error %v", erased, err)
	}
	backup, err := m.Backup(ctx)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := restored.Restore(ctx, backup, -1); cmp.Or(err, backup.Close()) != nil {
		t.Fatalf("restore: %v", err)
	}
	for _, node := range []*nodetest.Member{m, restored} {
		list, err := node.List(ctx, doc.Query{Reference: own.Reference})
		if err != nil || len(list.Documents) != 2 || list.Documents[0].Metadata != own.Metadata {
			t.Errorf("want the archive and one part, got %+v, error %v", list, err)
		}
	}
	page, err := m.Changes(ctx, changes.Query{})
	if _, foreign := restored.Changes(ctx, changes.Query{Since: page.Next}); err != nil || doc.CodeOf(foreign) != doc.Conflict {
		t.Errorf("a position of another log: got %v (%v), want Conflict", foreign, err)
	}
	tooLong := client.SubmitOptions{Metadata: doc.NewMetadata(map[string]string{"k": strings.Repeat("v", doc.MaxMetadataValueLength+1)})}
	if _, err := m.Submit(ctx, "x.xml", strings.NewReader("x"), 1, tooLong); doc.CodeOf(err) != doc.Invalid {
		t.Errorf("metadata over the limit: got %v, want Invalid", err)
	}
}

func TestChanges_ContinueOnAnyNode(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	s := nodetest.Start(t, 3)
	want, mirror, since := map[doc.ID]string{}, map[doc.ID]string{}, ""
	catchUp := func(m *nodetest.Member) {
		t.Helper()
		s.Until("the feed is read to its end", func(ctx context.Context) bool {
			page, err := m.Changes(ctx, changes.Query{Since: since, Limit: 2, Wait: time.Millisecond})
			if err != nil {
				if doc.CodeOf(err) != doc.Unavailable {
					t.Fatal(err)
				}
				return false
			}
			for _, c := range page.Changes {
				mirror[c.ID] = c.Reference
			}
			since = page.Next
			return !page.More
		})
		if !maps.Equal(mirror, want) {
			t.Fatalf("%s listed %v, want %v", m.Name, mirror, want)
		}
	}
	var last doc.ID
	for i := range 4 {
		reference := fmt.Sprint("PO-", i)
		last = uploadAndWait(t, s.Members[i%3], "invoice.xml", nodetest.Invoice(reference), client.SubmitOptions{Reference: reference}).ID
		want[last] = reference
		catchUp(s.Members[(i+1)%3])
	}
	if _, err := s.Members[0].EraseWithChoice(t.Context(), last, doc.KeepRelated); err != nil {
		t.Fatal(err)
	}
	want[last] = ""
	s.Members[0].Stop()
	catchUp(s.Members[2])
}
