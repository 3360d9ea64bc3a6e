package replay

import (
	"context"
	"io"
	"strconv"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/learn/eval"
)

// splittingNode splits every file into parts, whose IDs are their indices. A review panics.
type splittingNode struct {
	Node
	parts []doc.Record
}

func (splittingNode) Type(context.Context, string) (doc.Type, error) { return invoiceType, nil }

func (splittingNode) Submit(context.Context, string, io.Reader, int64, client.SubmitOptions) (doc.Receipt, error) {
	return doc.Receipt{ID: "file"}, nil
}

func (n splittingNode) Wait(_ context.Context, id doc.ID, _ func(doc.Event)) (doc.Record, error) {
	if i, err := strconv.Atoi(string(id)); err == nil {
		return n.parts[i], nil
	}
	split := &doc.Split{Documents: make([]doc.SplitDocument, len(n.parts))}
	file := doc.Record{State: doc.StateDone, Result: &doc.Result{Type: "generic", Pages: 3, Split: split}}
	for i := range n.parts {
		file.Children = append(file.Children, doc.ID(strconv.Itoa(i)))
	}
	return file, nil
}

func TestSplitFileIsScoredByItsParts(t *testing.T) {
	t.Parallel()
	c := labelledCase(t, `"total": 119`)
	c.Path = "parts_test.go"
	right := doc.Record{State: doc.StateDone, Result: resultOf("gross_total=119.00")}
	wrong := doc.Record{State: doc.StateDone, Result: resultOf("gross_total=50.00")}
	waiting := doc.Record{State: doc.StateReview, Result: resultOf("gross_total=119.00 tax_total=1.00")}
	for name, tc := range map[string]struct {
		parts           []doc.Record
		straightThrough bool
		wrong           string
	}{
		"one part":             {[]doc.Record{right}, true, ""},
		"all wait":             {[]doc.Record{waiting, waiting}, false, taxField},
		"a right part is done": {[]doc.Record{right, waiting}, false, taxField},
		"a wrong part is done": {[]doc.Record{waiting, wrong}, true, grossField},
		"delivered twice":      {[]doc.Record{right, right, waiting}, true, "split"},
	} {
		report, err := Run(t.Context(), splittingNode{parts: tc.parts}, []eval.Case{c}, Options{})
		if err != nil {
			t.Fatal(err)
		}
		if o := report.Documents[0]; o.StraightThrough != tc.straightThrough || strings.Join(o.Wrong, " ") != tc.wrong {
			t.Errorf("%s: got %+v", name, o)
		}
	}
}
