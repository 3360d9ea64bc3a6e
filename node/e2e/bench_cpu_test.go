//go:build bench

package e2e_test

import (
	"bytes"
	"fmt"
	"image/jpeg"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/recto-edge/recto/lab/floors"
	"github.com/recto-edge/recto/node/e2e/nodetest/deadline"
	"github.com/recto-edge/recto/node/e2e/nodetest/launch"
)

// The figures here are CPU time (user and system) of whole processes, in turn with the
// peer on the same files, so that they hold on a busy machine, too. What a program needs
// to start is taken off on both sides.

// cost runs a command and gives its CPU time and its peak of memory in MB.
func cost(t *testing.T, name string, args ...string) (cpu time.Duration, peak int) {
	t.Helper()
	var says bytes.Buffer
	cmd := exec.Command(name, args...)
	cmd.Stderr = &says
	cmd.Env = append(os.Environ(), "OMP_THREAD_LIMIT=1", "ORT_DISABLE_TELEMETRY=1")
	if err := cmd.Run(); err != nil && !isUnusableResult(cmd) {
		t.Fatalf("%s: %v: %s", name, err, says.String())
	}
	usage, ok := cmd.ProcessState.SysUsage().(*syscall.Rusage)
	if !ok {
		t.Fatal("no usage of a process that ended")
	}
	return cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime(), int(usage.Maxrss >> 10)
}

// first pages of files as pictures of 200 dpi.
func firstPages(t *testing.T, files []string) []string {
	t.Helper()
	var out []string
	for i, f := range files {
		base := filepath.Join(t.TempDir(), strconv.Itoa(i))
		if err := exec.Command("pdftoppm", "-r", "200", "-jpeg", "-singlefile", f, base).Run(); err != nil {
			t.Fatalf("pdftoppm %s: %v", f, err)
		}
		out = append(out, base+".jpg")
	}
	return out
}

// TestP2 compares scanned pages to words, codes and checked fields with tesseract's words.
func TestP2(t *testing.T) {
	bin, err := launch.Binary()
	if err != nil {
		t.Fatal(err)
	}
	blank := filepath.Join(t.TempDir(), "blank.pgm")
	if err := os.WriteFile(blank, append([]byte("P5 64 64 255\n"), bytes.Repeat([]byte{255}, 64*64)...), 0o600); err != nil {
		t.Fatal(err)
	}
	receipts := benchFiles(t, "sroie", "*.jpg", 1000)
	var spaced []string // some of the whole set, not the first vendor's
	for i := 0; i < len(receipts); i += max(1, len(receipts)/12) {
		spaced = append(spaced, receipts[i])
	}
	for _, set := range []struct {
		name, langs, psm string
		pages            []string
	}{
		{"receipts", "eng", "6", spaced},
		{"invoice pages", "deu+eng", "6", firstPages(t, benchFiles(t, "einvoice", "*.pdf", 8))},
	} {
		var ratios []float64
		var recto, peer time.Duration
		begin, _ := cost(t, bin, append([]string{"extract", "--json", "--words", "--workers", "1"}, set.pages[0])...)
		start, _ := cost(t, "tesseract", blank, "-", "-l", set.langs, "--psm", set.psm)
		for turn := range 3 {
			var ours, theirs time.Duration
			run := []func(){
				func() {
					all, _ := cost(t, bin, append([]string{"extract", "--json", "--words", "--workers", "1"}, set.pages...)...)
					ours = all - begin
				},
				func() {
					for _, p := range set.pages[1:] {
						one, _ := cost(t, "tesseract", p, "-", "-l", set.langs, "--psm", set.psm)
						theirs += one - start
					}
				},
			}
			run[turn%2]()
			run[1-turn%2]()
			ratios, recto, peer = append(ratios, ours.Seconds()/theirs.Seconds()), recto+ours, peer+theirs
		}
		slices.Sort(ratios)
		n := time.Duration(3 * (len(set.pages) - 1))
		t.Logf("P2 | %s, %d pages, 3 turns | recto %v a page | tesseract %v | ratio %.2f (%.2f to %.2f)", set.name, len(set.pages)-1,
			(recto / n).Round(time.Millisecond), (peer / n).Round(time.Millisecond), ratios[1], ratios[0], ratios[2])
		floors.Print(ratios[1], "peers/%s:%d/tesseract-ratio", set.name, len(set.pages)-1)
		compareWithRapidOCR(t, set.name, set.pages, recto/n)
	}
}

// compareWithRapidOCR logs RapidOCR's CPU time for a page, with default settings, beside Recto's time ours. The first of
// pages only measures the start-up.
func compareWithRapidOCR(t *testing.T, set string, pages []string, ours time.Duration) {
	t.Helper()
	python := os.Getenv("RECTO_RAPIDOCR")
	if python == "" {
		t.Log("RapidOCR is not measured: run make bench, or set RECTO_RAPIDOCR to a Python that has it")
		return
	}
	const script = "import sys, rapidocr\nengine = rapidocr.RapidOCR()\nfor page in sys.argv[1:]: assert engine(page).txts, page"
	start, _ := cost(t, python, "-c", script, pages[0])
	all, _ := cost(t, python, append([]string{"-c", script}, pages...)...)
	theirs := (all - start) / time.Duration(len(pages)-1)
	t.Logf("P2 | %s, %d pages, 1 turn | rapidocr %v a page | ratio %.2f", set, len(pages)-1, theirs.Round(time.Millisecond), ours.Seconds()/theirs.Seconds())
}

// TestP4 measures what reading an invoice that is exact data costs, start included, and
// the peak of memory when everything is in use.
func TestP4(t *testing.T) {
	bin, err := launch.Binary()
	if err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(t.TempDir(), "invoice.xml")
	if err := os.WriteFile(file, invoiceXML("P4"), 0o600); err != nil {
		t.Fatal(err)
	}
	var xml []time.Duration
	for range turns {
		cpu, _ := cost(t, bin, "extract", "--json", file)
		xml = append(xml, cpu)
	}
	all := append(benchFiles(t, "einvoice", "*.pdf", 4), benchFiles(t, "sroie", "*.jpg", 4)...)
	all = append(all, benchFiles(t, "mrz", "*", 2)...)
	_, peak := cost(t, bin, append([]string{"extract", "--json", "--workers", "2"}, append(all, firstPages(t, all[:4])...)...)...)
	t.Logf("P4 | an e-invoice's XML %s of CPU, start included | peak memory, two workers and all engines %d MB", spread(xml), peak)
}

// TestP5 compares a scan of 30 pages on a node with two workers with one page after the
// other: wall time, so only a quiet machine says something.
func TestP5(t *testing.T) {
	pages := firstPages(t, benchFiles(t, "einvoice", "*.pdf", 10))
	scan := filepath.Join(t.TempDir(), "scan.pdf")
	writeScan(t, scan, slices.Concat(pages, pages, pages))
	body := mustRead(t, scan)
	reads := func(workers int) time.Duration {
		p := newProcess(t)
		p.configure(fmt.Sprintf("workers = %d\n", workers))
		p.http.Timeout = 10 * time.Minute
		p.start()
		p.ready()
		start := time.Now()
		r, ok := p.upload("scan.pdf", body)
		if !ok {
			t.Fatal("not acknowledged")
		}
		p.within(deadline.Journey, "the scan is read", func() bool { return p.record(r.ID).State.Settled() })
		defer p.kill()
		return time.Since(start)
	}
	one, two := reads(1), reads(2)
	t.Logf("P5 | 30 scanned pages | one worker %v | two %v | ratio %.2f", one.Round(time.Second), two.Round(time.Second), two.Seconds()/one.Seconds())
}

// writeScan makes a PDF with a picture a page.
func writeScan(t *testing.T, path string, pictures []string) {
	t.Helper()
	var b bytes.Buffer
	var at []int
	object := func(format string, args ...any) {
		at = append(at, b.Len())
		fmt.Fprintf(&b, "%d 0 obj\n"+format+"\nendobj\n", append([]any{len(at)}, args...)...)
	}
	b.WriteString("%PDF-1.4\n")
	object("<</Type/Catalog/Pages 2 0 R>>")
	var kids strings.Builder
	for i := range pictures {
		fmt.Fprintf(&kids, "%d 0 R ", 3+3*i)
	}
	object("<</Type/Pages/Count %d/Kids[%s]>>", len(pictures), kids.String())
	for i, p := range pictures {
		raw := mustRead(t, p)
		size, err := jpeg.DecodeConfig(bytes.NewReader(raw))
		if err != nil {
			t.Fatal(err)
		}
		w, h := size.Width, size.Height
		object("<</Type/Page/Parent 2 0 R/MediaBox[0 0 %d %d]/Contents %d 0 R/Resources<</XObject<</I %d 0 R>>>>>>", w*72/200, h*72/200, 4+3*i, 5+3*i)
		paint := fmt.Sprintf("q %d 0 0 %d 0 0 cm /I Do Q %% page %d", w*72/200, h*72/200, i)
		object("<</Length %d>>stream\n%s\nendstream", len(paint), paint)
		object("<</Type/XObject/Subtype/Image/Width %d/Height %d/ColorSpace/DeviceRGB/BitsPerComponent 8/Filter/DCTDecode/Length %d>>stream\n%s\nendstream", w, h, len(raw), raw)
	}
	xref := b.Len()
	fmt.Fprintf(&b, "xref\n0 %d\n0000000000 65535 f \n", len(at)+1)
	for _, o := range at {
		fmt.Fprintf(&b, "%010d 00000 n \n", o)
	}
	fmt.Fprintf(&b, "trailer<</Size %d/Root 1 0 R>>\nstartxref\n%d\n%%%%EOF\n", len(at)+1, xref)
	if err := os.WriteFile(path, b.Bytes(), 0o600); err != nil {
		t.Fatal(err)
	}
}
