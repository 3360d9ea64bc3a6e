// Package tesseract implements ocr.LineRecogniser with an installed Tesseract, version 4 or later.
//
// Tesseract receives only images of lines that this package encoded, through a pipe. Each call runs one process with
// one thread, a clean environment, and limits on time, memory and output. The process cannot write to files.
package tesseract

import (
	"context"
	"fmt"
	"image"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/recto-edge/recto/node/extract/read/ocr"
	"github.com/recto-edge/recto/node/extract/read/ocr/alphabet"
)

// smallAlphabets names the language data that lacks letters of other languages in its script, the smallest last.
var smallAlphabets = []string{"rus", "bul"}

// Recogniser reads lines of text with the Tesseract in PATH. It detects when Tesseract or its language data is installed,
// upgraded or removed. It is safe for concurrent use.
type Recogniser struct {
	timeout time.Duration

	mu    sync.Mutex
	found Installation
}

// New returns a Recogniser that allows each process the given CPU time. It starts no process.
func New(timeout time.Duration) *Recogniser { return &Recogniser{timeout: timeout} }

// Installed implements ocr.LineRecogniser.
func (r *Recogniser) Installed(language string) bool { return r.Installation().Has(language) }

// Recognise implements ocr.LineRecogniser.
func (r *Recogniser) Recognise(ctx context.Context, languages []string, lines []*image.Gray) ([]ocr.ExternalLine, error) {
	if len(lines) == 0 {
		return nil, nil
	}
	found := r.Installation()
	var names []string
	var script alphabet.Script
	for _, code := range languages {
		language, _ := alphabet.Lookup(code)
		if !found.Has(code) {
			return nil, fmt.Errorf("tesseract has no data for the language %q", code)
		}
		names, script = append(names, language.Tesseract), language.Script
	}
	// Tesseract keeps the first plausible reading, so a language whose letters are a subset of another's must come later.
	slices.SortStableFunc(names, func(a, b string) int { return slices.Index(smallAlphabets, a) - slices.Index(smallAlphabets, b) })
	// Tesseract's table has a row for each syllable of these scripts, and only its plain text shows the spaces.
	fragmented := script == alphabet.Hangul || script == alphabet.Thai
	// English is not added: it costs half as much time again, and Recto's own recogniser reads the Latin words.
	args := []string{
		"stdin", "stdout", "-l", strings.Join(names, "+"), "--oem", "1", "--psm", "7", "--dpi", "300",
		"-c", "tessedit_do_invert=0", "-c", "tessedit_create_tsv=1",
	}
	if fragmented {
		args = append(args, "-c", "tessedit_create_txt=1", "-c", "preserve_interword_spaces=1")
	}
	out, diagnostics, err := run(ctx, found.Program, args, encodeTIFF(lines), r.timeout)
	if err != nil {
		return nil, err
	}
	if strings.Contains(diagnostics, "Failed loading language") { // Tesseract continues if another language was loaded
		return nil, fmt.Errorf("tesseract cannot load its data for %s", strings.Join(names, "+"))
	}
	return parseOutput(out, lines, fragmented)
}
