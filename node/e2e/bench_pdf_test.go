//go:build bench

package e2e_test

import (
	"bytes"
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/recto-edge/recto/lab/datasets"
	"github.com/recto-edge/recto/lab/floors"
	"github.com/recto-edge/recto/node/e2e/nodetest/launch"
)

// bornDigitalInvoices returns the PDFs of the data set real_invoices that are not scans. Without that set, it says so
// and returns the sample PDFs.
func bornDigitalInvoices(t *testing.T) (files []string) {
	t.Helper()
	dir := filepath.Join(datasets.Root(), "real_invoices")
	labels, err := os.ReadFile(filepath.Join(dir, "labels.jsonl"))
	if errors.Is(err, fs.ErrNotExist) {
		t.Logf("%s does not exist, so the sample PDFs are measured, and the figures are not comparable with docs/benchmarks.md. "+
			"Set RECTO_DATA to the folder that contains real_invoices.", dir)
		if files, err = filepath.Glob("../../packaging/samples/*.pdf"); err != nil || len(files) == 0 {
			t.Fatalf("no sample PDFs: %v", err)
		}
		return files
	}
	if err != nil {
		t.Fatal(err)
	}
	for dec := json.NewDecoder(bytes.NewReader(labels)); dec.More(); {
		var label struct {
			File string
			Scan bool
		}
		if err := dec.Decode(&label); err != nil {
			t.Fatal(err)
		}
		if !label.Scan {
			files = append(files, filepath.Join(dir, label.File))
		}
	}
	return files
}

// extractCosts runs one "recto extract" over files, and returns its CPU time, start-up included, and each file's part of
// that time. The parts are in proportion to the elapsed times that Recto reports.
func extractCosts(t *testing.T, bin string, files []string) (total time.Duration, perFile map[string]time.Duration) {
	t.Helper()
	cmd := exec.Command(bin, append([]string{"extract", "--json", "--workers", "1"}, files...)...)
	cmd.Stderr = os.Stderr
	out, err := cmd.Output()
	if err != nil && !isUnusableResult(cmd) {
		t.Fatalf("recto extract: %v", err)
	}
	total = cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()
	elapsed, sum := map[string]int{}, 0
	for dec := json.NewDecoder(bytes.NewReader(out)); dec.More(); {
		var result struct {
			File    string
			Timings struct{ Total int } `json:"timings_ms"`
		}
		if err := dec.Decode(&result); err != nil {
			t.Fatal(err)
		}
		for !slices.Contains(files, result.File) && result.File != filepath.Dir(result.File) { // a document within a file
			result.File = filepath.Dir(result.File)
		}
		elapsed[result.File] += result.Timings.Total
		sum += result.Timings.Total
	}
	perFile = map[string]time.Duration{}
	for file, ms := range elapsed {
		perFile[file] = total * time.Duration(ms) / time.Duration(max(1, sum))
	}
	return total, perFile
}

// TestP0 compares the CPU time of "recto extract" on born-digital invoices with that of pdftotext, which runs once for
// each file. Both include their start-up.
func TestP0(t *testing.T) {
	bin, err := launch.Binary()
	if err != nil {
		t.Fatal(err)
	}
	files, pages := bornDigitalInvoices(t), 0
	for _, f := range files {
		pages += pagesOf(t, f)
	}
	cost(t, bin, "extract", files[0]) // unpacks the engines on a new machine
	var ours, theirs []time.Duration
	oursByFile, theirsByFile := map[string][]time.Duration{}, map[string][]time.Duration{}
	for range 3 {
		var peer time.Duration
		for _, f := range files {
			one, _ := cost(t, "pdftotext", f, os.DevNull)
			peer, theirsByFile[f] = peer+one, append(theirsByFile[f], one)
		}
		total, perFile := extractCosts(t, bin, files)
		for _, f := range files {
			oursByFile[f] = append(oursByFile[f], perFile[f])
		}
		ours, theirs = append(ours, total), append(theirs, peer)
	}
	var ratios []float64
	for _, f := range files {
		ratios = append(ratios, median(oursByFile[f]).Seconds()/median(theirsByFile[f]).Seconds())
	}
	slices.Sort(ratios)
	perPage := func(turns []time.Duration) time.Duration {
		return (median(turns) / time.Duration(pages)).Round(100 * time.Microsecond)
	}
	t.Logf("P0 | %d files, %d pages, 3 turns | recto %s, %v a page | pdftotext %s, %v a page | total ratio %.1f | ratio of the median file %.1f",
		len(files), pages, spread(ours), perPage(ours), spread(theirs), perPage(theirs), median(ours).Seconds()/median(theirs).Seconds(), ratios[len(ratios)/2])
	floors.Print(median(ours).Seconds()/median(theirs).Seconds(), "pdf/extract:%d/pdftotext-ratio", len(files))
}
