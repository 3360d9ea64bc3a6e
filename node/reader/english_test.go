package reader

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/outcomes"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
)

const englishFiles = "testdata/english/"

// englishCase is a line of cases.jsonl, rows.jsonl or first.jsonl.
type englishCase struct {
	File  string
	Right map[string]string
	Rows  [][]any
	// Proposed lists the pages before which a split must be proposed. The file is then split there.
	Proposed []int

	Type       string
	Values     map[string][]string // the spellings that count as right
	IfAccepted map[string]string   `json:"if_accepted"` // another value must stay unverified
	Accepted   []string
	Finishes   bool
}

// runEnglishCases extracts the file of each case in a subtest, and calls check with the file's documents.
func runEnglishCases(t *testing.T, cases []englishCase, check func(*testing.T, englishCase, []FileResult)) {
	testenv.Slow(t)
	t.Parallel()
	r := openReader(t)
	known, err := LoadKnowledge("")
	if err != nil {
		t.Fatal(err)
	}
	in := extract.Input{Question: extract.Question{Types: types.Shipped(), Knowledge: known}}
	for _, c := range cases {
		t.Run(filepath.Base(c.File), func(t *testing.T) {
			path := c.File
			if !filepath.IsAbs(path) {
				path = englishFiles + path
			}
			documents := r.File(t.Context(), in, path, FileOptions{})
			if len(c.Proposed) > 0 {
				cut := in
				cut.Cut = cutAsProposed(t, documents, c.Proposed)
				documents = r.File(t.Context(), cut, path, FileOptions{})
			}
			for _, d := range documents {
				if d.Error != nil {
					t.Fatal(d.Error)
				}
			}
			check(t, c, documents)
		})
	}
}

// cutAsProposed returns the parts of a file that has stayed whole, and for which a split is proposed before the given pages.
func cutAsProposed(t *testing.T, documents []FileResult, pages []int) (parts []doc.SplitDocument) {
	t.Helper()
	res := documents[0].Result
	if len(documents) != 1 || res == nil || res.Split == nil ||
		!slices.EqualFunc(res.Split.Proposed, pages, func(b doc.Boundary, page int) bool { return b.Page == page }) {
		t.Fatalf("want a proposal to split before the pages %v, got %+v", pages, documents)
	}
	for page := 1; page <= res.Pages; page++ {
		if page == 1 || slices.Contains(pages, page) {
			parts = append(parts, doc.SplitDocument{Confidence: 1})
		}
		part := &parts[len(parts)-1]
		part.Pages = append(part.Pages, page)
	}
	return parts
}

func loadEnglishCases(t *testing.T, name string) (cases []englishCase) {
	t.Helper()
	raw, err := os.ReadFile(englishFiles + name)
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(raw)) {
		var c englishCase
		if err := json.Unmarshal([]byte(line), &c); err != nil {
			t.Fatal(err)
		}
		cases = append(cases, c)
	}
	return cases
}

func TestEnglishValues(t *testing.T) {
	runEnglishCases(t, loadEnglishCases(t, "cases.jsonl"), func(t *testing.T, c englishCase, documents []FileResult) {
		var missing [][]string
		for _, d := range documents {
			var own []string
			for name, want := range c.Right {
				if !slices.Contains(describe(d.Result), name+"="+want) {
					own = append(own, name+"="+want)
				}
			}
			if len(own) == 0 {
				return
			}
			missing = append(missing, own)
			t.Log(describe(d.Result))
		}
		t.Errorf("each document lacks a value: %q", missing)
	})
}

func TestEnglishInvoicesFinish(t *testing.T) {
	cases := []englishCase{{File: "t11-shipping-after-tax.pdf"}, {File: "t04-cgst-sgst.pdf"}}
	runEnglishCases(t, cases, func(t *testing.T, _ englishCase, documents []FileResult) {
		if res := documents[0].Result; len(documents) != 1 || res.Type != doc.TypeBooked || res.Route != doc.RouteLocal {
			t.Errorf("want one invoice that needs no review, got %d: %q", len(documents), describe(res))
		}
	})
}

func TestFirstInvoices(t *testing.T) {
	record := outcomes.Open(t, englishFiles+"first-outcomes.txt")
	runEnglishCases(t, loadEnglishCases(t, "first.jsonl"), func(t *testing.T, c englishCase, documents []FileResult) {
		res := documents[0].Result
		if len(documents) != 1 || c.Type != "" && (res.Type != c.Type || len(res.Holds) > 0) {
			t.Fatalf("want one document that is certainly of the type %q, got %d: %s, %+v", c.Type, len(documents), res.Type, res.Holds)
		}
		for name, want := range c.Values {
			f := res.Field(name)
			if f == nil || !slices.ContainsFunc(want, func(w string) bool { return value.Equal(f.Type, f.Value, w) }) {
				t.Errorf("%s is not %q: %q", name, want, describe(res))
			}
		}
		for name, want := range c.IfAccepted {
			if f := res.Field(name); f != nil && f.Accepted && f.Value != want {
				t.Errorf("%s is accepted as %s, want %s", name, f.Value, want)
			}
		}
		for _, name := range c.Accepted {
			if f := res.Field(name); f == nil || !f.Accepted {
				t.Errorf("%s is not accepted: %q", name, describe(res))
			}
		}
		record.Check(t, c.File, outcomes.Route(res.Route != doc.RouteLocal))
		if c.Finishes && res.Route != doc.RouteLocal {
			t.Errorf("waits for %q and %+v", res.UnverifiedFields(), res.Holds)
		}
		if c.Rows != nil {
			checkEnglishRows(t, c, documents)
		}
	})
}

func TestEnglishLineItems(t *testing.T) {
	runEnglishCases(t, loadEnglishCases(t, "rows.jsonl"), checkEnglishRows)
}

func TestLineItemWithoutPriceOnRealScan(t *testing.T) {
	scan := englishCase{
		File: testenv.Data(t, "my_receipts", "docs", "2018_de_retail_wardow-20181112.pdf"),
		Rows: [][]any{{nil, 1.0, 110.26, "110.26"}, {"Frachtkosten", 1.0, "", ""}},
	}
	runEnglishCases(t, []englishCase{scan}, checkEnglishRows)
}

func checkEnglishRows(t *testing.T, c englishCase, documents []FileResult) {
	table := documents[0].Field("line_items")
	if table == nil {
		t.Fatal("no line items")
	}
	if len(table.Rows) != len(c.Rows) {
		t.Fatalf("%d rows, want %d", len(table.Rows), len(c.Rows))
	}
	for i, row := range table.Rows {
		cells := map[string]string{}
		for _, cell := range row {
			cells[cell.Name] = cell.Value
		}
		for k, column := range []string{"description", "quantity", "unit_price", "line_total"} {
			want := c.Rows[i][k]
			number, err := strconv.ParseFloat(cells[column], 64)
			if want != nil && want != cells[column] && (err != nil || want != number) {
				t.Errorf("row %d: %s is %q, want %q", i+1, column, cells[column], fmt.Sprint(want))
			}
		}
	}
}
