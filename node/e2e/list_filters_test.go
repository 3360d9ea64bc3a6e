package e2e_test

import (
	"bytes"
	"io"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest"
)

func TestClient_ListAppliesFilters(t *testing.T) {
	t.Parallel()
	m := nodetest.Start(t, 1).Members[0]
	submit := func(name, date, total string) time.Time {
		text := name + " Surveying Ltd\nMill Road 8, Harlow\n\nInvoice\nInvoice number: S-3310\nInvoice date: " + date + "\n\nTotal   EUR " + total
		receipt, err := m.Submit(t.Context(), name+".txt", strings.NewReader(text), -1, client.SubmitOptions{Type: "invoice"})
		if err != nil {
			t.Fatal(err)
		}
		r, err := m.Wait(t.Context(), receipt.ID, nil)
		if err != nil {
			t.Fatal(err)
		}
		return r.ReceivedAt
	}
	first, second := submit("Alder", "24 March 2026", "900.00"), submit("Birch", "24 May 2026", "40.00")
	const day = 24 * time.Hour
	midnight, west := first.Truncate(day), time.FixedZone("", -5*3600)
	for name, c := range map[string]struct {
		query doc.Query
		want  string
	}{
		"since a time": {doc.Query{Since: second.In(west)}, "Birch.txt"},
		"until a time": {doc.Query{Until: second}, "Alder.txt"},
		"whole days":   {doc.Query{Since: midnight, Until: second.Truncate(day).Add(day)}, "Birch.txt Alder.txt"},
		"earlier days": {doc.Query{Until: midnight.In(west)}, ""},
		"vendor":       {doc.Query{ByFacts: doc.ByFacts{Vendor: "alder"}}, "Alder.txt"},
		"issued from":  {doc.Query{ByFacts: doc.ByFacts{IssuedFrom: "2026-04-01"}}, "Birch.txt"},
		"issued to":    {doc.Query{ByFacts: doc.ByFacts{IssuedTo: "2026-04-01"}}, "Alder.txt"},
		"least":        {doc.Query{ByFacts: doc.ByFacts{Least: "100"}}, "Alder.txt"},
		"most":         {doc.Query{ByFacts: doc.ByFacts{Most: "100"}}, "Birch.txt"},
		"order":        {doc.Query{Order: doc.ByAmount}, "Alder.txt Birch.txt"},
	} {
		list, err := m.List(t.Context(), c.query)
		var got []string
		for _, d := range list.Documents {
			got = append(got, d.Name)
		}
		if err != nil || !slices.Equal(got, strings.Fields(c.want)) {
			t.Errorf("%s: got %q, %v; want %q", name, got, err, c.want)
		}
	}

	byID := doc.Export{Format: doc.ExportXLSX, IDs: []doc.ID{"q2xwrpqnbgcma2k8e3wkzcahsj"}}
	_, plainErr := m.Export(t.Context(), byID)
	_, templateErr := m.ExportWithTemplate(t.Context(), byID, "any", true)
	_, omissionsErr := m.TemplateOmissions(t.Context(), byID, "any")
	_, datevErr := m.Datev(t.Context(), byID, doc.Datev{})
	for _, err := range []error{plainErr, datevErr, templateErr, omissionsErr} {
		if doc.CodeOf(err) != doc.Invalid || !strings.Contains(err.Error(), "by their IDs") {
			t.Errorf("an export by IDs: got %v, want a refusal instead of all documents", err)
		}
	}
	file, err := m.Export(t.Context(), doc.Export{Format: doc.ExportCSV, Query: doc.Query{Type: "invoice", Since: midnight.Add(day - 1)}})
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = file.Close() }()
	if rows, err := io.ReadAll(file); err != nil || !bytes.Contains(rows, []byte("Alder.txt")) {
		t.Errorf("the export does not cover the whole day: %s, %v", rows, err)
	}
}
