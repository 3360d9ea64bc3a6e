package typedraft

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/lab/floors"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/reader"
)

// BenchmarkProposalCoverage counts the properties that the proposal covers in the first document of each real series.
// Each column is a property, and those without a labelled value are left out. A property is covered if one proposed
// field or column has its labelled value, or 90% of its values. Names are not compared.
func BenchmarkProposalCoverage(b *testing.B) {
	b.Run("from one document", func(b *testing.B) { measureCoverage(b, 1) })
	b.Run("from five documents", func(b *testing.B) { measureCoverage(b, 5) })
}

func measureCoverage(b *testing.B, documents int) {
	files := must(reader.Open(reader.Config{}))
	b.Cleanup(func() { _ = files.Close() })
	var allCovered, allLabelled, allProposed int
	for _, labels := range must(filepath.Glob(filepath.Join(testenv.Data(b, "real_series"), "*", "labels.jsonl"))) {
		var first struct {
			File string
			Data any
		}
		decoder := json.NewDecoder(bytes.NewReader(must(os.ReadFile(labels))))
		must(0, decoder.Decode(&first))
		var others []Example
		for range documents - 1 {
			var next struct{ File string }
			must(0, decoder.Decode(&next))
			others = append(others, readExample(b.Context(), files, filepath.Join(filepath.Dir(labels), next.File)))
		}
		ex := readExample(b.Context(), files, filepath.Join(filepath.Dir(labels), first.File))
		labelled, proposed := map[string][]any{}, map[string][]doc.Field{}
		collectLabels(labelled, "", first.Data)
		if t := must(Propose(ex, others...)); len(t.Fields) > 0 {
			collectFields(proposed, "", must(ex.Extract(named(t))).Fields)
		}
		missed := slices.DeleteFunc(slices.Sorted(maps.Keys(labelled)), func(property string) bool {
			return isCovered(labelled[property], proposed)
		})
		covered := len(labelled) - len(missed)
		b.Logf("%s: %d of %d with %d proposed; missed %s",
			filepath.Base(filepath.Dir(labels)), covered, len(labelled), len(proposed), missed)
		floors.Print(covered, "proposal/%s/covered-from-%d", filepath.Base(filepath.Dir(labels)), documents)
		allCovered, allLabelled, allProposed = allCovered+covered, allLabelled+len(labelled), allProposed+len(proposed)
	}
	b.ReportMetric(float64(allCovered), "covered")
	b.ReportMetric(float64(allLabelled), "properties")
	b.ReportMetric(float64(allProposed), "proposed")
}

// readExample reads the words of a file once, and extracts it as a node's preview does.
func readExample(ctx context.Context, files *reader.Reader, path string) Example {
	content := bytes.NewReader(must(os.ReadFile(path)))
	in := extract.Input{R: content, Size: content.Size(), Question: extract.Question{Types: types.Shipped()}}
	run := func(t doc.Type) (doc.Result, error) {
		out := files.ReadWithSchema(ctx, in, t, func(_ context.Context, d reader.Document) doc.Result {
			if in.Reading == nil {
				in.Reading = &d.Reading
			}
			return d.Result
		})
		if out.Error != nil {
			return doc.Result{}, out.Error
		}
		return *out.Result, nil
	}
	must(run(must(types.Find(types.Shipped(), "generic"))))
	return Example{*in.Reading, run}
}

func collectLabels(out map[string][]any, path string, v any) {
	switch v := v.(type) {
	case nil:
	case map[string]any:
		for key, member := range v {
			collectLabels(out, path+"/"+key, member)
		}
	case []any:
		for _, item := range v {
			collectLabels(out, path, item)
		}
	default:
		out[path] = append(out[path], v)
	}
}

func collectFields(out map[string][]doc.Field, path string, fields []doc.Field) {
	for _, f := range fields {
		if f.Type == doc.Table {
			collectFields(out, f.Name+"/", slices.Concat(f.Rows...))
		} else {
			out[path+f.Name] = append(out[path+f.Name], f)
		}
	}
}

// isCovered also requires that the field has at most twice as many values, so that no column covers a value by chance.
func isCovered(labels []any, proposed map[string][]doc.Field) bool {
	for _, fields := range proposed {
		rest := slices.Clone(fields)
		for _, label := range labels {
			if i := slices.IndexFunc(rest, func(f doc.Field) bool { return hasValue(f, label) }); i >= 0 {
				rest = slices.Delete(rest, i, i+1)
			}
		}
		if matched := len(fields) - len(rest); 10*matched >= 9*len(labels) && len(fields) <= 2*len(labels) {
			return true
		}
	}
	return false
}

func hasValue(f doc.Field, label any) bool {
	switch label := label.(type) {
	case float64:
		number, err := strconv.ParseFloat(f.Value, 64)
		return err == nil && number == label
	case bool:
		return f.Type == doc.YesNo && label == (f.Value == "yes")
	}
	want := value.Squash(fmt.Sprint(label))
	return want != "" && (want == value.Squash(f.Value) || want == value.Squash(f.Raw))
}
