//go:build bench

package handwriting

import (
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/lab/floors"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/learn/eval"
	"github.com/recto-edge/recto/node/reader"
)

// TestPrintedScans measures what the checks of ink cost and catch on scanned receipts and invoices. The files in
// testdata list the scans. Choose rules only on those for development, whose doubts the test logs.
func TestPrintedScans(t *testing.T) {
	for _, part := range []string{"development", "held-back"} {
		t.Run(part, func(t *testing.T) {
			c := counts{}
			scans := loadScans(t, part)
			results := extractScans(t, scans)
			for _, scan := range scans {
				res := results[scan.Path]
				wrong, isRight := findWrongValues(t, scan, res)
				c.addScan(res, wrong, isRight)
				for _, f := range res.Fields {
					if hasInkDoubt(f) && part == "development" {
						t.Logf("%s (right: %t): %s %q (wrong: %t) fails %s", scan.ID, isRight, f.Name, f.Value, wrong[f.Name], f.FailedChecks)
					}
				}
			}
			for _, figure := range slices.Sorted(maps.Keys(c)) {
				floors.Print(c[figure], "handwriting/scans/%s/%s", part, figure)
			}
		})
	}
}

// addScan counts the result of a scan. wrong has the names of its wrong values.
func (c counts) addScan(res doc.Result, wrong map[string]bool, isRight bool) {
	isDoubted := isRight && slices.ContainsFunc(res.Fields, hasInkDoubt)
	c.add("scans", true)
	c.add("right", isRight)
	c.add("right-doubted", isDoubted)
	c.add("right-doubted-only-for-ink", isDoubted && !hasOtherDoubt(res))
	for _, f := range res.Fields {
		c.add("wrong-values", wrong[f.Name])
		c.add("wrong-values-caught", wrong[f.Name] && hasInkDoubt(f))
	}
}

func hasInkDoubt(f doc.Field) bool { return slices.ContainsFunc(f.FailedChecks, accept.IsInkCheck) }

// hasOtherDoubt reports whether res has a hold, a failed check or an open required value that its ink does not explain.
func hasOtherDoubt(res doc.Result) bool {
	isOther := func(name string) bool { return res.Field(name) == nil || !hasInkDoubt(*res.Field(name)) }
	shipped := types.Shipped()
	i := slices.IndexFunc(shipped, func(t doc.Type) bool { return t.Name == res.Type })
	return i < 0 || slices.ContainsFunc(res.Holds, func(h doc.ReviewHold) bool { return isOther(h.Field) }) ||
		slices.ContainsFunc(slices.Collect(maps.Keys(accept.FailedChecks(res.Fields))), isOther) ||
		slices.ContainsFunc(shipped[i].ReviewReasons(res.Fields, nil), func(r doc.ReviewReason) bool { return isOther(r.Field) })
}

// loadScans returns the labels of the scans in the named list.
func loadScans(t *testing.T, list string) (scans []eval.Case) {
	raw, err := os.ReadFile(filepath.Join("testdata", list+".txt"))
	if err != nil {
		t.Fatal(err)
	}
	sets := map[string][]eval.Case{}
	for _, file := range strings.Fields(string(raw)) {
		set := filepath.Dir(filepath.Dir(file))
		if sets[set] == nil {
			if sets[set], err = eval.Load(testenv.Data(t, set)); err != nil {
				t.Fatal(err)
			}
		}
		i := slices.IndexFunc(sets[set], func(c eval.Case) bool { return strings.HasSuffix(c.Path, file) })
		if i < 0 {
			t.Fatalf("%s has no label", file)
		}
		scans = append(scans, sets[set][i])
	}
	return scans
}

// extractScans returns what "recto extract" finds in each scan, by its path.
func extractScans(t *testing.T, scans []eval.Case) map[string]doc.Result {
	var paths []string
	for _, scan := range scans {
		paths = append(paths, scan.Path)
	}
	results := map[string]doc.Result{}
	err := reader.Extract(t.Context(), reader.FileOptions{Workers: 1, Whole: true}, paths, func(r reader.FileResult) error {
		if r.Error != nil {
			return r.Error
		}
		results[r.File] = *r.Result
		return nil
	})
	if err != nil || len(results) != len(scans) {
		t.Fatalf("got %d results for %d scans: %v", len(results), len(scans), err)
	}
	return results
}

// findWrongValues returns the names of the values in res that differ from their labels, or that have a digit and are
// missing from the scan's transcript. A value with neither counts as right. isRight is also false if a value is missing.
func findWrongValues(t *testing.T, scan eval.Case, res doc.Result) (wrong map[string]bool, isRight bool) {
	outcome := eval.Outcome{ID: scan.ID, Answer: eval.Answer{Result: res}}
	misses := eval.Score([]eval.Case{scan}, []eval.Outcome{outcome}, eval.Options{Types: types.Shipped(), Form: value.CompareForm}).Misses
	truth, err := eval.Transcript(scan)
	if err != nil {
		t.Fatal(err)
	}
	var transcript strings.Builder
	if truth != nil {
		for _, w := range truth.Pages[0].Words {
			transcript.WriteString(value.Squash(w.Text))
		}
	}
	wrong = map[string]bool{}
	for _, f := range res.Fields {
		isMiss := func(m eval.Miss) bool { return m.Got != "" && m.Got == f.Value }
		isNumber := scan.Label(f.Name) == "" && f.Method != accept.Derived && value.HasDigit(f.Raw)
		if slices.ContainsFunc(misses, isMiss) || truth != nil && isNumber && !strings.Contains(transcript.String(), value.Squash(f.Raw)) {
			wrong[f.Name] = true
		}
	}
	return wrong, len(misses)+len(wrong) == 0
}
