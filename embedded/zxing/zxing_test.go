package zxing

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"image"
	"image/draw"
	_ "image/jpeg"
	_ "image/png"
	"os"
	"path/filepath"
	"runtime"
	"sort"
	"strings"
	"sync"
	"testing"
	"time"

	_ "golang.org/x/image/webp"

	"github.com/recto-edge/recto/embedded/testenv"
)

func open(t testing.TB) *Engine {
	t.Helper()
	e, err := Open(context.Background(), Config{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := e.Close(); err != nil {
			t.Error(err)
		}
	})
	return e
}

func load(t testing.TB, file string) *image.Gray {
	t.Helper()
	f, err := os.Open(file)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	img, _, err := image.Decode(f)
	if err != nil {
		t.Fatalf("%s: %v", file, err)
	}
	gray := image.NewGray(image.Rect(0, 0, img.Bounds().Dx(), img.Bounds().Dy()))
	draw.Draw(gray, gray.Rect, image.White, image.Point{}, draw.Src)
	draw.Draw(gray, gray.Rect, img, img.Bounds().Min, draw.Over)
	return gray
}

func TestRead(t *testing.T) {
	e := open(t)
	var wg sync.WaitGroup
	for file, want := range map[string]Code{
		"aztec.png":      {Format: "Aztec", Text: "Crédit 48"},
		"datamatrix.png": {Format: "Data Matrix", Text: "recto"},
		"code128.png":    {Format: "Code 128", Text: "104821", GS1: true},
		"databar.png":    {Format: "DataBar Expanded", Text: "1048213B77", GS1: true},
		"microqr.png":    {Format: "Micro QR Code", Text: "4821 RECTO"},
		"code39.png":     {Format: "Code 39 Extended", Text: "Po-7716"},
	} {
		wg.Add(1)
		go func() {
			defer wg.Done()
			codes, err := e.Read(context.Background(), load(t, filepath.Join("testdata", file)), true)
			if err != nil || len(codes) != 1 {
				t.Errorf("%s: %v %v", file, codes, err)
				return
			}
			got := codes[0]
			if got.Format != want.Format || got.Text != want.Text || got.GS1 != want.GS1 {
				t.Errorf("%s: %+v", file, got)
			}
			if got.Corners[0].X >= got.Corners[2].X || got.Corners[0].Y >= got.Corners[2].Y {
				t.Errorf("%s: corners %v", file, got.Corners)
			}
		}()
	}
	wg.Wait()
}

func TestBadImages(t *testing.T) {
	e := open(t)
	ctx := context.Background()
	for _, r := range []image.Rectangle{image.Rect(0, 0, 0, 5), image.Rect(0, 0, 5000, 5000)} {
		if _, err := e.Read(ctx, &image.Gray{Rect: r}, true); err == nil {
			t.Errorf("%v is read", r)
		}
	}
	noise := testenv.Rand(t, 1, 1)
	for _, r := range []image.Rectangle{image.Rect(0, 0, 1, 1), image.Rect(0, 0, 3, 2000), image.Rect(0, 0, 2000, 3), image.Rect(0, 0, 300, 300)} {
		img := image.NewGray(r)
		for i := range img.Pix {
			img.Pix[i] = uint8(noise.Uint32())
		}
		if codes, err := e.Read(ctx, img, true); err != nil || len(codes) > 0 {
			t.Errorf("%v: %v %v", r, codes, err)
		}
	}
}

func TestReadOfAnEndedContext(t *testing.T) {
	e := open(t)
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	img := image.NewGray(image.Rect(0, 0, 9, 9))
	if codes, err := e.Read(ctx, img, true); err == nil {
		t.Errorf("read %v", codes)
	}
}

// TestReadingLeavesLittleBehind: most functions of the reader must let exceptions
// pass. wazero copies its call stack on entering one that catches, which made up
// most of the time of a page and left hundreds of megabytes to collect.
func TestReadingLeavesLittleBehind(t *testing.T) {
	e, code := open(t), load(t, "testdata/code39.png")
	page := image.NewGray(image.Rect(0, 0, 1000, 1400))
	for y := range page.Rect.Dy() {
		for x := range page.Rect.Dx() {
			page.SetGray(x, y, code.GrayAt(x%code.Rect.Dx(), y%code.Rect.Dy()))
		}
	}
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	if codes, err := e.Read(context.Background(), page, true); err != nil || len(codes) == 0 {
		t.Fatalf("%v, %v", codes, err)
	}
	runtime.ReadMemStats(&after)
	if mb := (after.TotalAlloc - before.TotalAlloc) >> 20; mb > 8 {
		t.Errorf("one page took %d MB from the heap", mb)
	}
}

func FuzzDecode(f *testing.F) {
	f.Add([]byte{1, 0, 0, 0, 1, 0, 0, 0, 'Q', 0, 0, 0, 0, 1, 0, 0, 0, 'x', 0, 0, 0, 0})
	f.Add([]byte{255, 255, 255, 255})
	f.Fuzz(func(t *testing.T, raw []byte) {
		if codes, err := decode(raw); err != nil && codes != nil {
			t.Error("codes and an error")
		}
	})
}

// TestSamples counts what is found of the labelled codes.
func TestSamples(t *testing.T) {
	dir := testenv.Data(t, "barcodes")
	raw, err := os.ReadFile(filepath.Join(dir, "labels.jsonl"))
	if err != nil {
		t.Fatal(err)
	}
	e := open(t)
	found, all := map[string]int{}, map[string]int{}
	sum, total, took := 0, 0, time.Duration(0)
	lines := bufio.NewScanner(bytes.NewReader(raw))
	lines.Buffer(nil, 1<<20)
	for lines.Scan() {
		var l struct {
			ID, File, Symbology string
			Negative            bool
			Fields              map[string]string
		}
		if err := json.Unmarshal(lines.Bytes(), &l); err != nil {
			t.Fatal(err)
		}
		img := load(t, filepath.Join(dir, l.File))
		start := time.Now()
		codes, err := e.Read(context.Background(), img, true)
		took += time.Since(start)
		if err != nil {
			t.Errorf("%s: %v", l.ID, err)
		}
		if l.Negative {
			if len(codes) > 0 {
				t.Errorf("%s: found %v", l.ID, codes)
			}
			continue
		}
		if l.Fields["text"] == "" {
			continue // several codes or bytes: no text to compare
		}
		all[l.Symbology]++
		total++
		for _, c := range codes {
			if letters(c.Text) == letters(l.Fields["text"]) {
				found[l.Symbology]++
				sum++
				break
			}
		}
	}
	var names []string
	for s := range all {
		names = append(names, s)
	}
	sort.Strings(names)
	for _, s := range names {
		t.Logf("%-20s %d of %d", s, found[s], all[s])
	}
	t.Logf("%d of %d in %v", sum, total, took)
	if sum*100 < total*85 {
		t.Error("too few are found")
	}
}

// letters is a text without blanks, which some symbols have around add-ons.
func letters(s string) string { return strings.Join(strings.Fields(s), "") }
