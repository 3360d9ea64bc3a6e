package ocrcache

import (
	"context"
	"errors"
	"image"
	"reflect"
	"testing"

	"github.com/recto-edge/recto/embedded/onnx"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/ocr"
)

// blankNet is a detector that finds no text, and counts its runs.
type blankNet struct {
	digest string
	runs   *int
	err    error
}

func (n blankNet) Digest() string { return n.digest }

func (n blankNet) Run(_ context.Context, _ []float32, shape []int64) ([]float32, []int64, error) {
	*n.runs++
	return make([]float32, shape[2]*shape[3]), []int64{1, 1, shape[2], shape[3]}, n.err
}

// reading is one request to a new Engine.
type reading struct {
	net      blankNet
	cfg      ocr.Config
	runtime  onnx.Config
	img      *image.Gray
	isRegion bool
}

func newReading() reading {
	return reading{
		net: blankNet{digest: "a", runs: new(int)},
		cfg: ocr.Config{Charset: onnx.Charset(), Spelling: onnx.Spelling()},
		img: image.NewGray(image.Rect(0, 0, 64, 32)),
	}
}

// runsNet reads the image, and reports whether that ran a network.
func (r reading) runsNet(t *testing.T) bool {
	t.Helper()
	r.cfg.Detector, r.cfg.Recogniser = r.net, r.net
	e, before := New(r.cfg, r.runtime), *r.net.runs
	var err error
	if r.isRegion {
		_, err = e.ReadRegion(t.Context(), r.img, true)
	} else {
		_, err = e.ReadPage(t.Context(), r.img)
	}
	if !errors.Is(err, r.net.err) {
		t.Fatalf("got the error %v, want %v", err, r.net.err)
	}
	return *r.net.runs > before
}

func enableInTempDir(t *testing.T) {
	t.Helper()
	t.Setenv(FolderVariable, t.TempDir())
	Enable()
	t.Cleanup(func() { enabled.Store(false) })
}

func TestEveryChangeIsRecognisedAgain(t *testing.T) {
	enableInTempDir(t)
	newReading().runsNet(t)
	for name, change := range map[string]func(*reading){
		"pixel":     func(r *reading) { r.img.Pix[len(r.img.Pix)-1]++ },
		"shape":     func(r *reading) { r.img = image.NewGray(image.Rect(0, 0, 32, 64)) },
		"model":     func(r *reading) { r.net.digest = "b" },
		"language":  func(r *reading) { r.cfg.Languages = []string{"de"} },
		"setting":   func(r *reading) { r.cfg.DetectorSide = 640 },
		"kernel":    func(r *reading) { r.runtime.DisableAVX2Kernel = true },
		"operation": func(r *reading) { r.isRegion = true },
	} {
		r := newReading()
		change(&r)
		if first, second := r.runsNet(t), r.runsNet(t); !first || second {
			t.Errorf("another %s: the first reading ran a network: %t, the second: %t", name, first, second)
		}
	}
}

func TestUncachedReadings(t *testing.T) {
	for name, change := range map[string]func(*testing.T, *reading){
		"not enabled": func(*testing.T, *reading) { enabled.Store(false) },
		"no folder":   func(t *testing.T, _ *reading) { t.Setenv(FolderVariable, "") },
		"Tesseract":   func(_ *testing.T, r *reading) { r.cfg.Languages = []string{"he"} },
		"failure":     func(_ *testing.T, r *reading) { r.net.err = errors.New("out of memory") },
	} {
		t.Run(name, func(t *testing.T) {
			enableInTempDir(t)
			r := newReading()
			change(t, &r)
			if r.runsNet(t); !r.runsNet(t) {
				t.Error("the second reading came from the cache")
			}
		})
	}
}

func TestResultIsStoredWholeOrNotAtAll(t *testing.T) {
	e, img := &Engine{dir: t.TempDir()}, newReading().img
	for text, wantCalls := range map[string]int{"Total": 1, "invalid UTF-8: \xff": 2} {
		want, calls := ocr.Page{Words: []doc.Word{{Text: text, Confidence: 1.0 / 3}}, Skew: new(0.01), Letters: []image.Point{{1, 2}}}, 0
		for range 2 {
			got, err := loadOrRecognise(t.Context(), e, text, img, func() (ocr.Page, error) { calls++; return want, nil })
			if err != nil || !reflect.DeepEqual(got, want) {
				t.Errorf("got %+v, %v; want %+v", got, err, want)
			}
		}
		if calls != wantCalls {
			t.Errorf("%q was recognised %d times, want %d", text, calls, wantCalls)
		}
	}
}
