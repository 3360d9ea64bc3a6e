package pageedit

import (
	"bytes"
	"fmt"
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestAssemblies_AttributeOmittedPages(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name      string
		separator int
		documents [][]int
		omit      int
		want      string // the number of dropped pages of each document
	}{
		{"within a document", 0, [][]int{{1, 3}, {4, 5}}, 2, "[1 0]"},
		{"between two documents", 0, [][]int{{1, 2}, {4}, {5}}, 3, "[1 1 0]"},
		{"behind a separator", 3, [][]int{{1, 2}, {5}}, 4, "[0 1]"},
		{"alone behind a separator", 4, [][]int{{1}, {2, 3}}, 5, "[0 1]"},
	} {
		anchor := doc.Record{Arrival: doc.Arrival{ID: "a"}, Result: &doc.Result{Pages: 5, Split: &doc.Split{Sheets: []int{c.separator}}}}
		anchor.Cut = &doc.Cut{Omit: []doc.PageRef{{Document: "a", Page: c.omit}}}
		for _, pages := range c.documents {
			anchor.Cut.Documents = append(anchor.Cut.Documents, doc.SplitDocument{Pages: pages})
		}
		var got []int
		for _, a := range Assemblies(anchor, map[doc.ID]doc.Record{"a": anchor}) {
			got = append(got, len(DroppedPages(&a)))
		}
		if fmt.Sprint(got) != c.want {
			t.Errorf("%s: got %v, want %s", c.name, got, c.want)
		}
	}
}

func TestMark_DependsOnAnchorAndKeepsTheEnd(t *testing.T) {
	t.Parallel()
	pdf, refs := []byte("%PDF-1.7\n%%EOF\n%last\n"), []doc.PageRef{{Document: "a", Page: 2}, {Document: "a", Page: 1}}
	first, second := Mark(slices.Clone(pdf), "a", refs), Mark(slices.Clone(pdf), "b", refs)
	if bytes.Equal(first, second) || !bytes.Equal(first, Mark(slices.Clone(pdf), "a", refs)) || !bytes.HasSuffix(first, []byte("\n%last\n")) {
		t.Errorf("got %q and %q", first, second)
	}
}
