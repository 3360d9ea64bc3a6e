// Command handwriting trains the logistic layer that distinguishes handwriting from print.
//
//	go run ./lab/models/handwriting -fonts FOLDER
//
// It composes lines of DHSD's handwritten names, simulated pen strokes and rendered print, degrades them like scans, and
// passes them through the shipped recogniser. The fonts are those of the Debian packages in fonts.txt.
package main

import (
	"bytes"
	"context"
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"os/signal"
	"path/filepath"

	"github.com/recto-edge/recto/embedded/durable"
	"github.com/recto-edge/recto/embedded/onnx"
	"github.com/recto-edge/recto/lab/datasets"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/ocr"
	"github.com/recto-edge/recto/node/extract/read/ocr/handwriting"
)

func main() {
	data := flag.String("data", datasets.Root(), "folder of the data sets")
	fonts := flag.String("fonts", "", "folder into which the packages of fonts.txt were unpacked")
	lines := flag.Int("lines", 12000, "number of lines to train on")
	out := flag.String("out", "node/extract/read/ocr/handwriting/weights.txt", "file for the weights")
	graph := flag.String("graph", "", "write backbone.onnx to this file, and do not train")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	var err error
	if *graph != "" {
		err = durable.WriteFile(*graph, bytes.NewReader(encodeBackbone()))
	} else {
		err = run(ctx, filepath.Join(*data, "handwriting", "training"), *fonts, *lines, *out)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "handwriting:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, training, fonts string, lines int, out string) error {
	g := generator{Rand: rand.New(rand.NewPCG(1, 2))}
	var err error
	if g.names, err = loadNames(training); err != nil {
		return fmt.Errorf("load the handwritten names: %w; set RECTO_DATA or -data (docs/develop/data.md)", err)
	}
	if fonts == "" {
		return errors.New("no fonts were given; set -fonts (lab/models/README.md)")
	}
	if g.fonts, err = loadFonts(fonts); err != nil {
		return fmt.Errorf("load the fonts: %w; set -fonts (lab/models/README.md)", err)
	}
	examples, err := collectExamples(ctx, g, lines)
	if err != nil {
		return err
	}
	var text []byte
	for _, w := range fit(examples, g.Rand) {
		text = fmt.Appendf(text, "%.5g\n", w)
	}
	fmt.Printf("trained on %d parts of %d lines, with %d names and %d fonts\n", len(examples), lines, len(g.names), len(g.fonts))
	return durable.WriteFile(out, bytes.NewReader(text))
}

// recorder is a recogniser that stores the backbone's features of each step of the last line.
type recorder struct {
	ocr.Net
	steps [][]float32
}

// Run implements ocr.Net.
func (r *recorder) Run(ctx context.Context, in []float32, shape []int64) ([]float32, []int64, error) {
	out, outShape, err := r.Net.Run(ctx, in, shape)
	if err != nil {
		return nil, nil, err
	}
	r.steps = nil
	for width, end := int(outShape[2]), int(outShape[2]); end <= len(out); end += width {
		r.steps = append(r.steps, append([]float32(nil), out[end-handwriting.Features:end]...))
	}
	return out, outShape, nil
}

// collectExamples generates lines, and returns parts of them that are as long as words. The OCR engine prepares each line
// for the recogniser, so the features are the same as in the product.
func collectExamples(ctx context.Context, g generator, lines int) (examples []example, err error) {
	rt, err := onnx.Open(onnx.Config{})
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, rt.Close()) }()
	net, err := rt.Net(onnx.Recogniser)
	if err != nil {
		return nil, err
	}
	rec := &recorder{Net: net}
	engine := ocr.New(ocr.Config{Detector: net, Recogniser: rec, Charset: onnx.Charset(), Spelling: onnx.Spelling()}) // ReadBoxes detects nothing
	for range lines {
		img, spans, err := g.composeLine()
		if err != nil {
			return nil, err
		}
		if _, err := engine.ReadBoxes(ctx, img, []doc.Box{{0, 0, img.Bounds().Dx(), img.Bounds().Dy()}}); err != nil {
			return nil, err
		}
		for _, s := range spans {
			n := float64(len(rec.steps))
			steps := rec.steps[int(s.from*n):min(len(rec.steps), int(s.to*n)+1)]
			for range 2 + len(steps)/8 {
				length := min(len(steps), 3+g.IntN(12))
				examples = append(examples, example{average(steps[g.IntN(len(steps)-length+1):][:length]), s.isHandwritten})
			}
		}
	}
	return examples, nil
}
