package reader

import (
	"bytes"
	"encoding/json"
	"os"
	"slices"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/outcomes"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/extract/core/types"
)

const plainFiles = "testdata/plain/"

// plainCase is a line of cases.jsonl: a generated invoice or receipt of the kind that people try first.
type plainCase struct {
	File, Type string
	Fields     map[string]string
	LineTotals []string `json:"line_totals"`
}

// TestPlainDocuments reads each document without a node or a learned layout. All must be right with their rows, and 90 %
// must need no review.
func TestPlainDocuments(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	lines, err := os.ReadFile(plainFiles + "cases.jsonl")
	if err != nil {
		t.Fatal(err)
	}
	known, err := LoadKnowledge("")
	if err != nil {
		t.Fatal(err)
	}
	r, in := openReader(t), extract.Input{Question: extract.Question{Types: types.Shipped(), Knowledge: known}}
	read, waiting, record := 0, []string{}, outcomes.Open(t, plainFiles+"outcomes.txt")
	for line := range bytes.Lines(lines) {
		var c plainCase
		if err := json.Unmarshal(line, &c); err != nil {
			t.Fatal(err)
		}
		t.Run(c.File, func(t *testing.T) {
			documents := r.File(t.Context(), in, plainFiles+c.File, FileOptions{})
			if len(documents) != 1 || documents[0].Error != nil {
				t.Fatalf("want one document, got %+v", documents)
			}
			res := documents[0].Result
			c.check(t, res)
			record.Check(t, c.File, outcomes.Route(res.Route != doc.RouteLocal))
			if read++; res.Route != doc.RouteLocal {
				waiting = append(waiting, c.File)
				typ, _ := types.Find(in.Types, res.Type) // a built-in type
				t.Logf("waits for %v %q", res.ReviewReasons(typ), res.Warnings)
			}
		})
	}
	if 10*len(waiting) > read {
		t.Errorf("%d of %d documents wait for review, want at most 10 %%: %q", len(waiting), read, waiting)
	}
}

func (c plainCase) check(t *testing.T, res *doc.Result) {
	if res.Type != c.Type {
		t.Fatalf("the type is %s by the rule %s, want %s: %+v", res.Type, res.TypeDecidedBy, c.Type, res.TypeEvidence)
	}
	for name, want := range c.Fields {
		if got := res.Values(name); !slices.Equal(got, []string{want}) {
			t.Errorf("%s is %q, want %q", name, got, want)
		}
	}
	var totals []string
	if table := res.Field("line_items"); table != nil {
		for _, cell := range slices.Concat(table.Rows...) {
			if cell.Name == "line_total" {
				totals = append(totals, cell.Value)
			}
		}
	}
	if !slices.Equal(totals, c.LineTotals) {
		t.Errorf("the line totals are %q, want %q", totals, c.LineTotals)
	}
}
