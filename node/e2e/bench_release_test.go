//go:build bench

package e2e_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/lab/floors"
	"github.com/recto-edge/recto/node/e2e/nodetest/launch"
)

// The size of the comparison with an earlier release, which takes about five minutes.
const (
	releaseInvoices = 48
	releaseSingles  = 9 // invoices that get a process each
	releaseReceipts = 10
	releaseTurns    = 4 // even, so that each binary runs first equally often
)

// TestAgainstRelease compares the CPU time of this build with that of the binary RECTO_PREVIOUS on the same files.
// "recto extract" is measured with its start-up, and a node from its second document on.
func TestAgainstRelease(t *testing.T) {
	previous := os.Getenv("RECTO_PREVIOUS")
	if previous == "" {
		t.Skip("RECTO_PREVIOUS does not name an earlier binary; run make bench NAME=release")
	}
	current, err := launch.Binary()
	if err != nil {
		t.Fatal(err)
	}
	invoices, receipts := sampleEvenly(bornDigitalInvoices(t), releaseInvoices), benchFiles(t, "sroie", "*.jpg", releaseReceipts)
	bins := [2]string{previous, current}
	caches := map[string]string{previous: t.TempDir(), current: t.TempDir()} // in one folder, each would replace the other's engines
	for _, bin := range bins {
		t.Setenv("XDG_CACHE_HOME", caches[bin])
		cost(t, bin, "extract", invoices[0], receipts[0]) // unpacks the engines
	}
	singles := sampleEvenly(invoices, releaseSingles)
	compareCPU(t, "born-digital invoices, one process each", len(singles), bins, func(bin string) (total time.Duration) {
		t.Setenv("XDG_CACHE_HOME", caches[bin])
		for _, file := range singles {
			cpu, _ := extractCosts(t, bin, []string{file})
			total += cpu
		}
		return total
	})
	for _, set := range []struct {
		name  string
		files []string
	}{{"born-digital invoices", invoices}, {"scanned receipts", receipts}} {
		compareCPU(t, set.name+", recto extract", len(set.files), bins, func(bin string) time.Duration {
			t.Setenv("XDG_CACHE_HOME", caches[bin])
			cpu, _ := extractCosts(t, bin, set.files)
			return cpu
		})
		compareCPU(t, set.name+", node", len(set.files), bins, func(bin string) time.Duration {
			_, cpu := rectoReads(t, bin, set.files)
			return cpu
		})
	}
}

// compareCPU measures the previous and the current binary in alternating order, and logs their mean CPU time for a file.
func compareCPU(t *testing.T, title string, files int, bins [2]string, measure func(bin string) time.Duration) {
	t.Helper()
	var total [2]time.Duration
	for turn := range releaseTurns {
		for _, i := range []int{turn % 2, 1 - turn%2} {
			total[i] += measure(bins[i])
		}
	}
	perFile := func(d time.Duration) time.Duration {
		return (d / time.Duration(releaseTurns*files)).Round(time.Millisecond)
	}
	t.Logf("%s | %d files, %d turns | %s %v a file | this build %v | ratio %.2f",
		title, files, releaseTurns, filepath.Base(bins[0]), perFile(total[0]), perFile(total[1]), total[1].Seconds()/total[0].Seconds())
	floors.Print(total[1].Seconds()/total[0].Seconds(), "release/%s", strings.ReplaceAll(title, ", ", "/"))
}

// sampleEvenly returns at most n of files, at equal distances.
func sampleEvenly(files []string, n int) (sample []string) {
	n = min(n, len(files))
	for i := range n {
		sample = append(sample, files[i*len(files)/n])
	}
	return sample
}
